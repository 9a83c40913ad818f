/** Finds what the reconciles of operators, and the restarts of JobSets, waited for. */
import { WORK_DEADLINE_NS } from '../../../engine/metrics/index.ts';
import { RESTART_STAGE_METRIC, RESTART_WORK } from '../../../models/operators/index.ts';
import { operatorClient } from '../../../spec/scenario/index.ts';
import type { MissedWork } from './cause.ts';
import { deletionEvidence, type Evidence, evidenceOf, podEvidence } from './evidence.ts';
import { type LabelFilter, merged, type Wait } from './wait-reader.ts';
import { clientOfProcess, dividing, type WaitTracer } from './wait-tracer.ts';

/** `work.load` is the name of an operator or of a component from the library. */
export function reconcileEvidence(tracer: WaitTracer, work: MissedWork): Evidence {
  const clients = [operatorClient(work.load), work.load];
  const isOwn: LabelFilter = ({ component }) => clients.includes(clientOfProcess(component));
  const keys = tracer.reader.selectNear('keys', isOwn, WORK_DEADLINE_NS);
  const { refusals } = tracer.reader.select(
    'calls',
    ({ client, resource }) => clients.includes(client) && resource !== 'events',
    Infinity,
  );
  return evidenceOf(tracer, work, WORK_DEADLINE_NS, { ...keys, refusals });
}

/** Divides each stage of the restarts as the work that goes on in it. */
export function restartEvidence(tracer: WaitTracer, limitNs: number): Evidence {
  const work = { kind: RESTART_WORK, load: '' };
  const stage = (...names: string[]): Wait => {
    const { ns, count } = tracer.reader.sampled(RESTART_STAGE_METRIC, (labels) =>
      names.includes(labels.stage),
    );
    return { kind: 'failed-node', name: '', ns, meanNs: (ns * names.length) / count };
  };
  const query = { slowNs: 1e9, fromRequest: false, unschedulable: true, everyStage: true };
  const [detection, deletion] = [stage('detection'), stage('deletion')];
  const creating = podEvidence(tracer, work, { ...query, slowNs: Infinity }, 1);
  const waits = [
    detection,
    ...dividing(deletion, deletionEvidence(tracer, work).waits),
    ...dividing(stage('creation'), creating.waits),
    ...dividing(stage('scheduling', 'start'), podEvidence(tracer, work, query, 0).waits),
  ];
  return { work, limitNs, waits: merged(waits), refusal: creating.refusal, whenNs: [] };
}
