/** Keeps watches open for clients that are not simulated otherwise. They start synced. */
import type { LoadScenario } from '../../spec/scenario/index.ts';
import { type ClientOptions, NO_SINK } from '../client-go/index.ts';
import type { LoadWorld } from './loads.ts';

const NO_OBJECT = { fieldSelector: { field: 'metadata.name', value: 'unchanging' } } as const;

export function openWatches(
  { resource, count, perNode, idle }: Extract<LoadScenario, { readonly kind: 'watches' }>,
  options: ClientOptions,
  world: LoadWorld,
): { start(): void } {
  const total = Math.round(count + perNode * world.pathsOf('nodes').length);
  const reflectors = (total === 0 ? [] : world.library.cohort(options, total)).map(
    ({ client, members }) =>
      world.library.reflector(client, resource, { ...(idle ? NO_OBJECT : {}), members }, NO_SINK),
  );
  return {
    start(): void {
      for (const reflector of reflectors) reflector.start(true);
    },
  };
}
