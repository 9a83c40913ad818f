/** Follows the scale models of both sides to the size at which a check of CPU or memory fails. */
import { checkGrowth, type Tolerances } from '../../analyze/index.ts';
import { demandAt, type ScaleModel } from '../../plan/index.ts';
import { COMPONENTS } from '../../scenario/index.ts';
import type { HarmSize } from './types.ts';

/** The largest cluster that Kubernetes supports. */
export const HARM_NODES_MAX = 5000;
const SCAN_RATIO = 1.1;

function usesAt(models: readonly ScaleModel[], nodes: number): HarmSize[] {
  const demands = models.map((model) => demandAt(model, nodes));
  return COMPONENTS.flatMap((component) =>
    (['memory', 'cpu'] as const).map((resource) => {
      const [before, after] = demands.map(({ components }, i) => {
        const servers = models[i].scenario.kubernetes?.apiServer.replicas.length ?? 1;
        return components[component][resource].reduce(
          (sum, { amount, isSpread }) => sum + (isSpread ? amount / servers : amount),
          0,
        );
      });
      return { nodes, component, resource, before, after };
    }),
  );
}

/** `models` are those of the baseline and of the change, which passes on `passedNodes`. */
export function harmSize(
  models: readonly ScaleModel[],
  passedNodes: number,
  tolerances: Tolerances,
): HarmSize | null {
  for (let nodes = passedNodes; nodes < HARM_NODES_MAX; ) {
    nodes = Math.min(HARM_NODES_MAX, Number(Math.ceil(nodes * SCAN_RATIO).toPrecision(2)));
    const harm = usesAt(models, nodes).find(
      ({ resource, before, after }) =>
        checkGrowth([[before, after]], tolerances[resource]).verdict === 'fail',
    );
    if (harm !== undefined) return harm;
  }
  return null;
}
