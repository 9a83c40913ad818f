/**
 * A watch cache decodes each listed object into its own version. With a conversion webhook, that is
 * one call after the other (apiserver pkg/storage/etcd3/store.go `GetList`).
 */
import type { ResourceName } from '../../../spec/objects/index.ts';

/** See `Webhook.call`. */
export interface Converter {
  call(atNs: number): number;
}

export type ConverterOf = (resource: ResourceName) => Converter | null;

/** The time until all objects are converted, or until the first call has failed. */
export function converted(
  converter: Converter,
  objects: number,
  nowNs: number,
): { readonly ns: number; readonly hasFailed: boolean } {
  let ns = 0;
  for (let i = 0; i < objects; i++) {
    const took = converter.call(nowNs + ns);
    if (took < 0) return { ns: ns - took - 1, hasFailed: true };
    ns += took;
  }
  return { ns, hasFailed: false };
}
