/** The client library of a user's components: each of its clients merges the custom kinds. */
import type { ClientLibrary } from '../library.ts';
import type { ApiClient, ClientPopulation, PopulationOptions } from '../types.ts';
import { MergedClient } from './client.ts';
import { MERGED } from './kinds.ts';

/** The other methods stay bound to the target, which has their private fields. */
function overriding<T extends object>(target: T, overrides: Partial<T>): T {
  return new Proxy(target, {
    get(_, name) {
      const value = Reflect.get(Object.hasOwn(overrides, name) ? overrides : target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}

export function mergingLibrary(library: ClientLibrary): ClientLibrary {
  const kinds = library.mergedKinds;
  if (kinds === null) return library;
  const merged = (client: ApiClient): ApiClient => new MergedClient(client, kinds);
  const population = (options: PopulationOptions): ClientPopulation => {
    const plain = library.population(options);
    const client = (member: number): ApiClient => merged(plain.client(member));
    return overriding(plain, {
      client,
      call(member, call, tag) {
        if (call.resource !== MERGED) plain.call(member, call, tag);
        else client(member).call(call, (result) => options.onResult(member, tag, result));
      },
    });
  };
  return overriding(library, {
    client: (options, process) => merged(library.client(options, process)),
    cohort: (...args) =>
      library.cohort(...args).map((part) => ({ ...part, client: merged(part.client) })),
    population,
  });
}
