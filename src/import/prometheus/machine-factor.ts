/** Estimates how much slower a cluster's machines are than the model's reference machine. */
import { exp, log, sumBy } from '../../../engine/core/index.ts';
import type { Use } from './components.ts';

/** Beyond this, a slow machine is not a plausible reason for CPU use. */
const SLOWER_MAX = 2;
const FASTER_MAX = 4;

/**
 * Returns the CPU factor of a component without metrics. Other components show the speed best,
 * because the scenario has their load. The API server's factor also contains load that the import
 * missed. So if it is the only one and above 1, half of it counts as speed, on a logarithmic scale.
 */
export function machineFactor(observed: readonly Use[], unfitted: readonly Use[]): number {
  const factors = observed.flatMap(({ component, cores }) => {
    const model = unfitted.find((use) => use.component === component);
    return model === undefined ? [] : { component, factor: cores / model.cores };
  });
  const others = factors.filter(({ component }) => component !== 'kube-apiserver');
  const server = factors[0]?.factor ?? 1;
  const factor =
    others.length > 0
      ? exp(sumBy(others, (one) => log(one.factor)) / others.length)
      : Math.min(server, Math.sqrt(server));
  return Math.min(SLOWER_MAX, Math.max(1 / FASTER_MAX, factor));
}
