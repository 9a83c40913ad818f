/**
 * Models image pulls and the layers present on each node. A pull gets the manifest from the
 * registry and downloads up to three layers at once (containerd max_concurrent_downloads) over
 * shared bandwidth. It unpacks them in order on one core, each as soon as it and the previous one
 * are there. Layers are identified by id, so images share them, and a pull waits for a layer that
 * another pull on the node is downloading.
 *
 * The kubelet pulls one image at a time (`serializeImagePulls`), or a set number. Its registry
 * token bucket rejects pulls beyond registryPullQPS, which count as failed (pkg/kubelet/images:
 * puller.go, helpers.go).
 *
 * Not modelled: slow disks, lazy snapshotters.
 */

import type { Stream } from '../../../engine/core/index.ts';
import { NS_PER_S } from '../../../engine/core/index.ts';
import { createSampler, type Sampler } from '../../../engine/dist/index.ts';
import type { ResourceShare, Tally, WaitPlace, Waits } from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { ContainerImage } from '../../../spec/objects/index.ts';
import type { KubeletScenario, RuntimeScenario } from '../../../spec/scenario/index.ts';
import { nodeLimit } from '../limits.ts';
import type { DownloadShares } from './download-shares.ts';
import { bytesOf, type ImageStore } from './image-store.ts';

/** containerd: max_concurrent_downloads. */
const LAYERS_AT_ONCE = 3;
/** Parallel pulls per node that count as 100 % utilization if there is no lower limit. */
const UNLIMITED_PULLS = 10;

export type PullOutcome = 'pulled' | 'failed';
/** `a` and `b` as given to `pull`. */
export type PullDone = (a: number, b: number, outcome: PullOutcome) => void;

export interface ImagePullerOptions {
  readonly name: string;
  /** Resource name in metrics; defaults to `name`. */
  readonly resource?: string;
  readonly nodes: number;
  /** Index of the group's limits in `downloads`. */
  readonly limits: number;
  readonly kubelet: KubeletScenario;
  readonly runtime: RuntimeScenario;
  readonly store: ImageStore;
  readonly done: PullDone;
}

interface Pull {
  readonly node: number;
  readonly image: ContainerImage;
  readonly a: number;
  readonly b: number;
  readonly sinceNs: number;
  /** When the pull left the queue. */
  beganNs: number;
  /** Image layers that the node lacked when the pull began, in order. */
  layers: ContainerImage['layers'];
  /** Next layer to fetch, and to unpack. */
  fetch: number;
  unpack: number;
  /** Whether each layer has been downloaded. */
  fetched: boolean[];
  unpacking: boolean;
}

/** Pull state of a node, created on its first pull. */
interface NodePulls {
  /** Layers being downloaded, each with the other pulls that wait for it. */
  readonly fetching: Map<string, { readonly pull: Pull; readonly layer: number }[]>;
  readonly queue: Pull[];
  pulling: number;
  /** Tokens in the registryPullQPS bucket at `tokensNs`. */
  tokens: number;
  tokensNs: number;
}

export class ImagePuller {
  /** If false, every pull fails with a registry error. */
  registryAvailable = true;
  readonly #o: ImagePullerOptions;
  readonly #sim: ModelContext['sim'];
  readonly #downloads: DownloadShares;
  readonly store: ImageStore;
  readonly #nodes = new Map<number, NodePulls>();
  readonly #pulls: (Pull | null)[] = [];
  readonly #free: number[] = [];
  readonly #latency: Sampler;
  readonly #stepType: number;
  readonly #fetchedType: number;
  readonly #parallel: number;
  readonly #duration: Tally;
  readonly #probe: ResourceShare;
  readonly #waits: Waits;
  readonly #rateLimit: WaitPlace;
  #waiting = 0;
  #pulling = 0;
  /** Pulls beyond a node's measured slots. They share its bandwidth, so they count as queued. */
  #sharing = 0;

  constructor(
    ctx: ModelContext,
    downloads: DownloadShares,
    stream: Stream,
    options: ImagePullerOptions,
  ) {
    this.#o = options;
    this.#sim = ctx.sim;
    this.#downloads = downloads;
    this.#latency = createSampler(options.runtime.registryLatency, stream);
    this.store = options.store;
    const { serializeImagePulls, maxParallelImagePulls } = options.kubelet;
    this.#parallel = serializeImagePulls ? 1 : maxParallelImagePulls || Number.POSITIVE_INFINITY;
    const servers = Math.max(1, options.nodes) * Math.min(this.#parallel, UNLIMITED_PULLS);
    const resource = options.resource ?? options.name;
    this.#probe = ctx.metrics.resourceShare(resource, servers, nodeLimit('image-pulls', resource));
    this.#waits = ctx.metrics.waits;
    this.#rateLimit = nodeLimit('pull-rate-limit', resource);
    this.#duration = ctx.metrics.tally('kubelet_image_pull_duration_seconds');
    const { name } = options;
    this.#stepType = ctx.sim.eventType(`${name}/step`, (slot, layer) => this.#step(slot, layer));
    this.#fetchedType = ctx.sim.eventType(`${name}/fetched`, (slot, layer) =>
      this.#fetched(slot, layer),
    );
  }

  isPresent(node: number, image: ContainerImage): boolean {
    return image.layers.every(({ id }) => this.store.has(node, id));
  }

  /** Pulls an image to a node; `done(a, b, outcome)` is called once, unless the node dies. */
  pull(node: number, image: ContainerImage, a: number, b: number): void {
    const images = this.#pullsOf(node);
    images.queue.push({
      node,
      image,
      a,
      b,
      sinceNs: this.#sim.nowNs,
      beganNs: this.#sim.nowNs,
      layers: image.layers,
      fetch: 0,
      unpack: 0,
      fetched: [],
      unpacking: false,
    });
    this.#waiting++;
    this.#probe.arrive();
    this.#dispatch(images);
  }

  /** Cancels the pulls of a crashed node without calling `done`. Stored layers are kept. */
  clear(node: number): void {
    const images = this.#nodes.get(node);
    if (images === undefined) return;
    // Do not reuse these slots: events for them may still be scheduled.
    for (let slot = 0; slot < this.#pulls.length; slot++) {
      if (this.#pulls[slot]?.node === node) this.#pulls[slot] = null;
    }
    this.#waiting -= images.queue.length;
    this.#countPulls(images, -images.pulling);
    images.queue.length = 0;
    images.fetching.clear();
    this.#measure();
    this.#downloads.clear(node);
  }

  #pullsOf(node: number): NodePulls {
    let images = this.#nodes.get(node);
    if (images === undefined) {
      images = {
        fetching: new Map(),
        queue: [],
        pulling: 0,
        tokens: this.#o.kubelet.registryBurst,
        tokensNs: this.#sim.nowNs,
      };
      this.#nodes.set(node, images);
    }
    return images;
  }

  #dispatch(images: NodePulls): void {
    while (images.pulling < this.#parallel && images.queue.length > 0) {
      const [pull] = images.queue.splice(0, 1);
      this.#waiting--;
      this.#countPulls(images, 1);
      pull.beganNs = this.#sim.nowNs;
      this.#probe.wait(pull.beganNs - pull.sinceNs);
      const slot = this.#free.pop() ?? this.#pulls.length;
      this.#pulls[slot] = pull;
      // Fetch the manifest and config, or fail at once if the kubelet's rate limit is exceeded.
      const refused = !this.#takeToken(images);
      if (refused) this.#waits.stop(this.#rateLimit.kind, this.#rateLimit.name, this.#sim.nowNs);
      const delayNs = refused ? 0 : this.#latency.next(this.#sim.nowNs);
      this.#sim.schedule(delayNs, this.#stepType, slot, refused ? -2 : -1);
    }
    this.#measure();
  }

  #countPulls(images: NodePulls, change: number): void {
    this.#sharing -= Math.max(0, images.pulling - UNLIMITED_PULLS);
    images.pulling += change;
    this.#pulling += change;
    this.#sharing += Math.max(0, images.pulling - UNLIMITED_PULLS);
  }

  #measure(): void {
    this.#probe.queue(this.#sim.nowNs, this.#waiting + this.#sharing);
    this.#probe.busy(this.#sim.nowNs, this.#pulling - this.#sharing);
  }

  #takeToken(images: NodePulls): boolean {
    const { registryQps, registryBurst } = this.#o.kubelet;
    if (registryQps <= 0) return true;
    const elapsedNs = this.#sim.nowNs - images.tokensNs;
    images.tokensNs = this.#sim.nowNs;
    images.tokens = Math.min(registryBurst, images.tokens + (elapsedNs * registryQps) / NS_PER_S);
    if (images.tokens < 1) return false;
    images.tokens -= 1;
    return true;
  }

  /**
   * Advances a pull. `layer` is -2 if rate-limited, -1 if the manifest arrived, or the index of a
   * layer to download. A larger value means that a layer was unpacked.
   */
  #step(slot: number, layer: number): void {
    const pull = this.#pulls[slot];
    if (pull === null) return;
    if (layer === -2 || (layer === -1 && !this.registryAvailable)) this.#finish(slot, 'failed');
    else if (layer === -1) this.#begin(slot, pull);
    else if (layer >= pull.layers.length) this.#unpacked(slot, pull);
    else this.#fetch(slot, pull, layer);
  }

  #begin(slot: number, pull: Pull): void {
    pull.layers = pull.layers.filter(({ id }) => !this.store.has(pull.node, id));
    pull.fetched = pull.layers.map(() => false);
    if (this.store.usedPart(pull.node, bytesOf(pull)) > 1) {
      // No space left on device.
      this.#finish(slot, 'failed');
      return;
    }
    if (pull.layers.length === 0) this.#finish(slot, 'pulled');
    for (let i = 0; i < LAYERS_AT_ONCE; i++) this.#request(slot, pull);
  }

  /** Asks the registry for the next layer. */
  #request(slot: number, pull: Pull): void {
    if (pull.fetch >= pull.layers.length) return;
    this.#sim.schedule(this.#latency.next(this.#sim.nowNs), this.#stepType, slot, pull.fetch++);
  }

  #fetch(slot: number, pull: Pull, layer: number): void {
    const { id, bytes } = pull.layers[layer];
    const images = this.#pullsOf(pull.node);
    const waiting = images.fetching.get(id);
    if (waiting !== undefined) {
      waiting.push({ pull, layer });
    } else if (this.store.has(pull.node, id)) {
      this.#fetched(slot, layer);
    } else {
      images.fetching.set(id, []);
      const { limits } = this.#o;
      this.#downloads.fetch(pull.node, limits, Math.max(1, bytes), this.#fetchedType, slot, layer);
    }
  }

  #fetched(slot: number, layer: number): void {
    const pull = this.#pulls[slot];
    if (pull === null) return;
    pull.fetched[layer] = true;
    const { fetching } = this.#pullsOf(pull.node);
    const waiting = fetching.get(pull.layers[layer].id) ?? [];
    fetching.delete(pull.layers[layer].id);
    this.#request(slot, pull);
    this.#unpackNext(slot, pull);
    for (const other of waiting) {
      const otherSlot = this.#pulls.indexOf(other.pull);
      if (otherSlot >= 0) this.#fetched(otherSlot, other.layer);
    }
  }

  #unpackNext(slot: number, pull: Pull): void {
    if (pull.unpacking || !pull.fetched[pull.unpack]) return;
    pull.unpacking = true;
    const { bytes } = pull.layers[pull.unpack];
    const unpackNs = Math.round((bytes / this.#o.runtime.unpackBytesPerSecond) * NS_PER_S);
    this.#sim.schedule(unpackNs, this.#stepType, slot, pull.layers.length + pull.unpack);
  }

  #unpacked(slot: number, pull: Pull): void {
    this.store.addLayer(pull.node, pull.layers[pull.unpack]);
    pull.unpacking = false;
    pull.unpack++;
    if (pull.unpack === pull.layers.length) this.#finish(slot, 'pulled');
    else this.#unpackNext(slot, pull);
  }

  #finish(slot: number, outcome: PullOutcome): void {
    const pull = this.#pulls[slot];
    if (pull === null) return;
    this.#release(slot);
    const images = this.#pullsOf(pull.node);
    this.#countPulls(images, -1);
    this.#probe.service(this.#sim.nowNs - pull.beganNs);
    if (outcome === 'pulled') {
      this.store.addImage(pull.node, pull.image, this.#sim.nowNs);
      this.#duration.record(this.#sim.nowNs - pull.sinceNs);
    }
    this.#dispatch(images);
    this.#o.done(pull.a, pull.b, outcome);
  }

  #release(slot: number): void {
    this.#pulls[slot] = null;
    this.#free.push(slot);
  }
}
