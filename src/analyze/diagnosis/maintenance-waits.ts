/** Finds the link or the disk whose bandwidth held up a maintenance step of etcd. */
import { STEP_METRIC, STEP_WORK } from '../../../engine/metrics/index.ts';
import type { FaultScenario } from '../../../spec/scenario/index.ts';
import type { Evidence } from './evidence.ts';
import { largestFirst } from './wait-reader.ts';
import type { WaitTracer } from './wait-tracer.ts';

/** A resource that was busy for a smaller share of the step does not explain it. */
const BUSY_SHARE_MIN = 0.25;

export function maintenanceEvidence(
  { reader, scenario }: WaitTracer,
  load: string,
  { atNs }: FaultScenario,
): Evidence {
  const finished = reader.sampled(STEP_METRIC, (labels) => labels.load === load, 0);
  const stepNs = finished.count > 0 ? finished.ns / finished.count : scenario.horizonNs - atNs;
  const waits = ['network-bandwidth', 'disk-bandwidth']
    .flatMap((kind) => reader.resources(kind))
    .map(({ limit, serviceNsMean, arrivals }) => {
      const ns = Math.min(stepNs, serviceNsMean * arrivals);
      return { ...limit, ns, meanNs: ns };
    })
    .filter(({ ns }) => ns >= BUSY_SHARE_MIN * stepNs);
  const work = { kind: STEP_WORK, load };
  return { work, limitNs: 0, waits: largestFirst(waits), refusal: null, whenNs: [] };
}
