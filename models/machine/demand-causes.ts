/** The causes of a process's CPU and memory use, each with what it counts ('' for nothing). */

export const CPU_CAUSES = {
  baseline: '',
  'wake-ups': 'wake-ups',
  requests: 'requests',
  lists: 'requests',
  handshakes: 'handshakes',
  'etcd calls': 'jobs',
  'cache reads': 'jobs',
  'event decoding': 'jobs',
  'cache updates': 'events',
  'event delivery': 'events',
  watches: 'bookmarks',
  Raft: 'jobs',
  apply: 'jobs',
  backend: 'jobs',
  background: '',
  'extra collections': '',
  'API calls': 'jobs',
  syncs: 'jobs',
  scheduling: 'jobs',
  other: 'jobs',
} as const;

export const MEMORY_CAUSES = {
  baseline: '',
  CRDs: 'CRDs',
  objects: 'objects',
  'event history': 'events',
  watches: 'watches',
  connections: 'connections',
  lists: 'lists',
  requests: 'requests',
  'GC headroom': '',
  'key index': 'keys',
  revisions: 'revisions',
  'Raft log': 'entries',
  'mapped database': '',
  leaks: '',
  unexplained: '',
} as const;

export type CpuCause = keyof typeof CPU_CAUSES;
export type MemoryCause = keyof typeof MEMORY_CAUSES;

/** Maps event names to CPU causes. The first match wins. */
const BY_EVENT: readonly (readonly [eventName: RegExp, cause: CpuCause])[] = [
  [/\/(healthz|timers\/task)$/, 'baseline'],
  [/\/(raft|peer)\//, 'Raft'],
  [/\/apply\//, 'apply'],
  [/\/(backend|snapshot)\//, 'backend'],
  [/\/grpc\/|\/(created|progressDone)$/, 'requests'],
  [/\/watch\/(sent|victim)/, 'event delivery'],
  [/\/decoded?$/, 'event decoding'],
  [/\/storage\/task$/, 'cache reads'],
  [/^kube-apiserver.*\/(send|received|beside|read\/.*)$/, 'etcd calls'],
  [/\/beside$/, 'background'],
  [/^client-go\//, 'API calls'],
  [/\/(cycle|move|bind)$/, 'scheduling'],
  [/\/wake$/, 'syncs'],
];

/** The cause of a CPU job that names no account, from the event that ends the job. */
export function causeOfEvent(eventName: string): CpuCause {
  return BY_EVENT.find(([pattern]) => pattern.test(eventName))?.[1] ?? 'other';
}
