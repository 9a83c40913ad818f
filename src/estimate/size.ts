/** Sizes the hosts for any node count from a scale model, without a simulation. */
import type { HostSize } from '../analyze/index.ts';
import { type GrowthCurve, growthCurve, largestNodes } from './growth.ts';
import { GIB } from './host-demand.ts';
import { type HostChoices, type HostPlan, planHosts } from './hosts.ts';
import { demandAt, type ScaleModel } from './scale-model.ts';

export interface SizingModel extends ScaleModel, HostChoices {}

export interface SizeEstimate extends HostPlan {
  readonly nodes: number;
  readonly pods: number;
  /** The node counts that were simulated. */
  readonly fromNodes: readonly number[];
}

export function sizeAt(model: SizingModel, nodes: number): SizeEstimate {
  const demand = demandAt(model, nodes);
  const fromNodes = [model.small.nodes, model.large.nodes];
  return { ...planHosts(demand, model.scenario, model), nodes, pods: demand.pods, fromNodes };
}

/** Use against growth on hosts of this size. The limit is where the cluster needs larger ones. */
export function sizeCurve(model: SizingModel, nodes: number, size: HostSize): GrowthCurve {
  const limit = largestNodes(model, (demand) => {
    const { fits, size: needed } = planHosts(demand, model.scenario, model, size);
    const fields = ['hosts', 'cores', 'memoryGiB', 'disk'] as const;
    return fits && fields.every((field) => needed[field] === size[field]);
  });
  const servers = Math.max(1, size.hosts - 1);
  return growthCurve(model, { servers, cores: size.cores, memoryBytes: size.memoryGiB * GIB }, [
    { label: 'this cluster', nodes },
    { label: 'limit with margin', nodes: limit, isLimit: true },
  ]);
}
