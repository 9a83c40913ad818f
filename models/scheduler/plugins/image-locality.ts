/**
 * Models ImageLocality, which prefers nodes that have the pod's images. Widespread images weigh
 * more.
 *
 * Source: kubernetes/pkg/scheduler/framework/plugins/imagelocality/image_locality.go.
 */
import type { PodSpec } from '../../../spec/objects/index.ts';
import type { ImageState, ImageTable } from '../cache/images.ts';
import { MAX_NODE_SCORE } from './resource-scores.ts';

const MB = 1024 * 1024;
const MIN_THRESHOLD = 23 * MB;
const MAX_CONTAINER_THRESHOLD = 1000 * MB;

export class ImageScore {
  readonly #images: ImageTable;
  readonly #states: ImageState[] = [];
  readonly #scaled: number[] = [];
  #containers = 0;

  constructor(images: ImageTable) {
    this.#images = images;
  }

  /** False if the pod's images are too rare or too small, so that every score is 0. */
  prepare(spec: PodSpec, nodes: number): boolean {
    this.#states.length = 0;
    this.#scaled.length = 0;
    this.#containers = spec.containers.length + spec.initContainers.length;
    for (const { image } of spec.initContainers) this.#add(image.name, nodes);
    for (const { image } of spec.containers) this.#add(image.name, nodes);
    return this.#scaled.reduce((sum, bytes) => sum + bytes, 0) > MIN_THRESHOLD;
  }

  score(rows: Int32Array, count: number, total: Float64Array, weight: number): void {
    // Most nodes have the same images as the one before.
    let lastSum = 0;
    let score = 0;
    for (let i = 0; i < count; i++) {
      let sum = 0;
      for (let k = 0; k < this.#states.length; k++) {
        const { has } = this.#states[k];
        if (rows[i] < has.length && has[rows[i]] === 1) sum += this.#scaled[k];
      }
      if (sum !== lastSum) score = weight * priorityOf(sum, this.#containers);
      lastSum = sum;
      total[i] += score;
    }
  }

  #add(name: string, nodes: number): void {
    const state = this.#images.get(name);
    if (state === undefined) return;
    this.#states.push(state);
    this.#scaled.push(Math.trunc(state.sizeBytes * (state.nodes / nodes)));
  }
}

function priorityOf(sumBytes: number, containers: number): number {
  const most = MAX_CONTAINER_THRESHOLD * containers;
  const sum = Math.min(Math.max(sumBytes, MIN_THRESHOLD), most);
  return Math.floor((MAX_NODE_SCORE * (sum - MIN_THRESHOLD)) / (most - MIN_THRESHOLD));
}
