/**
 * Rare, serially correlated stalls. A two-state process freezes a device for an episode. A draw
 * that overlaps an episode lasts until the episode ends. One long stall therefore appears as one
 * long sync with a queue behind it, not as independent slow draws. An episode that ends during a
 * draw's own work adds nothing.
 *
 * Not modelled: work during an episode. A draw is not caught again if the next episode starts at
 * the instant at which the previous one releases it.
 */

import { DOUBLE_ZERO, NS_PER_S, type Stream } from '../core/index.ts';

/** A draw before rounding. */
export interface Draw {
  draw(nowNs: number): number;
}

/** Current and future stall episodes in time order, generated on demand. */
export class EpisodeTimeline {
  readonly startsNs: number[] = [];
  readonly endsNs: number[] = [];
  readonly #gapNs: number;
  readonly #length: Draw;
  readonly #correlation: number;
  readonly #stream: Stream;
  #lastEndNs = DOUBLE_ZERO;

  constructor(perSecond: number, length: Draw, correlation: number, stream: Stream) {
    this.#gapNs = NS_PER_S / perSecond;
    this.#length = length;
    this.#correlation = correlation;
    this.#stream = stream;
    this.#append(false);
  }

  #append(mayFollow: boolean): void {
    const stream = this.#stream;
    // Gaps are always sampled by inversion, so they do not depend on the sampler's options.
    const follows = mayFollow && this.#correlation > 0 && stream.uniform() < this.#correlation;
    const gap = follows ? 0 : this.#gapNs * stream.exponentialInverse();
    const start = this.#lastEndNs + gap;
    this.#lastEndNs = start + Math.max(1, this.#length.draw(start));
    this.startsNs.push(start);
    this.endsNs.push(this.#lastEndNs);
  }

  /** Drops episodes that ended by `fromNs` and generates all that start before `toNs`. */
  cover(fromNs: number, toNs: number): void {
    while (this.endsNs.length > 0 && this.endsNs[0] <= fromNs) {
      this.startsNs.shift();
      this.endsNs.shift();
      if (this.endsNs.length === 0) this.#append(true);
    }
    while (this.startsNs[this.startsNs.length - 1] < toNs) this.#append(true);
  }
}

/** Stalls that start at a rate in simulated time, whether or not a draw is in progress. */
export class StallByRate implements Draw {
  readonly #body: Draw;
  readonly #episodes: EpisodeTimeline;

  constructor(body: Draw, episodes: EpisodeTimeline) {
    this.#body = body;
    this.#episodes = episodes;
  }

  draw(nowNs: number): number {
    let end = nowNs + this.#body.draw(nowNs);
    const { startsNs, endsNs } = this.#episodes;
    if (startsNs[0] >= end) return end - nowNs;
    this.#episodes.cover(nowNs, end);
    for (let i = 0; i < startsNs.length; i += 1) {
      if (startsNs[i] < end && endsNs[i] > end) end = endsNs[i];
    }
    return end - nowNs;
  }
}

/** Stalls that start with a probability per draw, such as per fsync. */
export class StallByDraw implements Draw {
  readonly #body: Draw;
  readonly #length: Draw;
  readonly #probability: number;
  readonly #correlation: number;
  readonly #stream: Stream;
  #episodeEndNs = 0;
  #afterEpisode = false;

  constructor(body: Draw, length: Draw, probability: number, correlation: number, stream: Stream) {
    this.#body = body;
    this.#length = length;
    this.#probability = probability;
    this.#correlation = correlation;
    this.#stream = stream;
  }

  draw(nowNs: number): number {
    const body = this.#body.draw(nowNs);
    if (nowNs >= this.#episodeEndNs) {
      const p = this.#probability;
      const chance = this.#afterEpisode ? this.#correlation + (1 - this.#correlation) * p : p;
      this.#afterEpisode = this.#stream.uniform() < chance;
      if (!this.#afterEpisode) return body;
      this.#episodeEndNs = nowNs + this.#length.draw(nowNs);
    }
    return Math.max(body, this.#episodeEndNs - nowNs);
  }
}
