/** Which answers each note about the model can change. */
import type { OmissionTopic } from '../../../spec/scenario/index.ts';
import type { Note, NoteCode } from './note.ts';

interface NoteReach {
  /**
   * `topic`: an answer that varies one of the topics, or is limited by one.
   * `cluster`: also an answer about the whole cluster. Without topics, every answer.
   * `met`: the run did what the note is about, so it concerns every pass.
   */
  readonly extent: 'topic' | 'cluster' | 'met';
  readonly topics: readonly OmissionTopic[];
}

const topic = (...topics: OmissionTopic[]): NoteReach => ({ extent: 'topic', topics });
const cluster = (...topics: OmissionTopic[]): NoteReach => ({ extent: 'cluster', topics });
const met = (...topics: OmissionTopic[]): NoteReach => ({ extent: 'met', topics });

/** For a note that is the same for most files. */
const DETAILS_ONLY = topic();
const MORE_LOAD = cluster('cpu', 'memory', 'seats', 'storage');

const REACH: Readonly<Record<string, NoteReach | undefined>> = {
  'import-gap': cluster(),
  'maintenance-script': met(),
  'restore-index': met('storage'),
  'lost-data': met('storage'),
  'patient-clients': met('requests'),
  'slow-compaction': met('storage'),
  'member-clients': met('requests'),
  'etcd-without-tls': cluster('cpu'),
  'slow-fsync': cluster('storage'),
  'distant-members': cluster('storage'),
  'peer-bytes': topic('storage'),
  'packet-loss': cluster('storage'),
  'large-values': cluster('storage', 'cpu'),
  'busy-tls': cluster('cpu'),
  'many-clients': cluster('cpu'),
  'etcd-operation': topic('cpu'),
  'kwok-nodes': MORE_LOAD,
  'bare-nodes': MORE_LOAD,
  'no-margin': cluster('cpu', 'memory'),
  'runtime-times': topic('nodes'),
  'heartbeat-cohorts': topic('seats'),
  'call-groups': topic('seats'),
  'api-without-tls': cluster('cpu'),
  'go-memory': cluster('cpu', 'memory'),
  'contention-profiling': topic('go-runtime'),
  'large-lists': cluster('cpu', 'seats'),
  'scheduler-throughput': topic('scheduler'),
  'distribution-processes': cluster('cpu', 'memory'),
  'crd-costs': DETAILS_ONLY,
  'agent-rates': DETAILS_ONLY,
  'agent-storm': cluster('cpu', 'memory', 'seats'),
  'listed-sizes': cluster('memory'),
  'agent-memory': cluster('memory'),
  'network-plugin': cluster('nodes', 'scheduler'),
  'merged-updates': topic('seats'),
  'webhook-latency': cluster('webhooks', 'scheduler', 'operator'),
  'cloud-times': topic('cloud'),
} satisfies Partial<Record<NoteCode<'model'>, NoteReach>>;

/** An optimistic note that is not listed concerns every pass. */
export function reachOf({ code, bias, topics, isMet }: Note): NoteReach {
  const listed = REACH[code] ?? (bias === 'optimistic' ? cluster() : DETAILS_ONLY);
  return { extent: isMet ? 'met' : listed.extent, topics: topics ?? listed.topics };
}
