/** A note is what a reader should know besides the diagnosis. This file types and ranks them. */
import { compareText, groupsBy } from '../../../engine/core/index.ts';
import type { Bias, Omission } from '../../../spec/scenario/index.ts';

/** What a note is about: the user's file, this run, or the model. They are ranked in this order. */
export type NoteScope = 'file' | 'run' | 'model';

export interface Note extends Pick<Omission, 'object' | 'field' | 'topics'> {
  /** A `NoteCode`, the kind of a model's omission, or the code of a custom component's warning. */
  readonly code: string;
  /** The affected resource or workload. Together with `code`, it identifies the note. */
  readonly subject: string;
  readonly scope: NoteScope;
  /** A lower rank is more important. */
  readonly rank: number;
  readonly message: string;
  /** What to do; '' if the message says it. */
  readonly hint: string;
  /** The direction of the model's error, in a note about the model. */
  readonly bias?: Bias;
  /** Set if a run met what the model leaves out. */
  readonly isMet?: boolean;
  /** A short form, if the note belongs in the first line of an answer. */
  readonly clause?: string;
  /** Severity, in a unit of the note's own. It selects the worst of several points. Absent if 0. */
  readonly weight?: number;
  /** The affected points, ascending. The message describes the worst one. */
  readonly points: readonly number[];
}

/** A note about one point, before it is ranked. */
export interface Finding extends Omit<Note, 'scope' | 'rank' | 'points'> {
  readonly point: number;
  /** Severity. When findings are merged, the message with the largest weight is shown. */
  readonly weight: number;
}

/** The codes of each scope, most important first. */
const CODES = {
  file: [
    'real-trouble',
    'daily-stalls',
    'beside-stalls',
    'measured-disk',
    'too-large',
    'skipped-checks',
    'assumed-labels',
    'skipped-parts',
    'overridden-flag',
    'idle-setting',
    'approximated-load',
    'idle-field',
    'managed-paths',
    'approximated-field',
    'unused-flow-schema',
    'unused-webhook',
    'unplaced',
    'starting-jobs',
    'kinds-apart',
    'neighbour-in-flight',
    'no-cni-pod',
    'booted-with-clock-behind',
    'clock-offset',
    'flags-without-effect',
    'supported-limit',
    'etcd-guidance',
    'default-variables',
    'no-operator',
  ],
  run: [
    'interrupted',
    'no-space',
    'stock-over-quota',
    'message-too-large',
    'breakdown',
    'late-renewal',
    'overload',
    'missing-pods',
    'dropped',
    'coordinated-omission',
    'utilization',
    'fan-out',
    'uneven-watches',
    'page-faults',
    'failed-load',
    // Every code that is not listed, such as those of unfinished work.
    'other',
    'unknown-stalls',
    'warm-up',
    'response-disk',
    'stalls-assumed',
  ],
  model: [
    // Every omission of a model that is not listed.
    'omission',
    'import-gap',
    'maintenance-script',
    'restore-index',
    'lost-data',
    'patient-clients',
    'nodes-without-load',
    'extrapolation',
    'etcd-version',
    'etcd-members',
    'etcd-timers',
    'member-clients',
    'etcd-pre-vote',
    'cpu-speed',
    'etcd-without-tls',
    'slow-fsync',
    'variable-fsync',
    'disk-queue',
    'slow-compaction',
    'distant-members',
    'peer-bytes',
    'packet-loss',
    'large-values',
    'busy-tls',
    'many-clients',
    'etcd-operation',
    'kwok-nodes',
    'large-benchmark',
    'bare-nodes',
    'no-margin',
    'kubernetes-costs',
    'runtime-times',
    'many-nodes',
    'heartbeat-cohorts',
    'call-groups',
    'api-without-tls',
    'go-memory',
    'contention-profiling',
    'large-lists',
    'scheduler-throughput',
    'kine',
    'distribution-processes',
    'crd-costs',
    'agent-rates',
    'agent-storm',
    'listed-sizes',
    'agent-memory',
    'network-plugin',
    'merged-updates',
    'webhook-latency',
    'cloud-times',
    'planning-fields',
  ],
} as const;

export type NoteCode<Scope extends NoteScope = NoteScope> = (typeof CODES)[Scope][number];

const RANKED = (['file', 'run', 'model'] as const).flatMap((scope) =>
  CODES[scope].map((code: string) => ({ code, scope })),
);

function placeOfCode(code: string, isMet = false): Pick<Note, 'scope' | 'rank'> {
  const rank = RANKED.findIndex((known) => known.code === code);
  return rank < 0 ? placeOfCode(isMet ? 'omission' : 'other') : { scope: RANKED[rank].scope, rank };
}

export function hasCode(note: Pick<Note, 'code'>, ...codes: readonly NoteCode[]): boolean {
  return codes.some((code) => code === note.code);
}

/** Merges the findings that have the same code and subject, and sorts them by rank. */
export function rankedNotes(findings: readonly Finding[]): Note[] {
  return groupsBy(findings, ({ code, subject }) => `${code} ${subject}`)
    .map((group): Note => {
      const { point: _, weight, ...worst } = group.reduce((a, b) => (b.weight > a.weight ? b : a));
      // JSON has no infinity.
      const severity = weight ? { weight: Math.min(weight, Number.MAX_VALUE) } : {};
      const points = [...new Set(group.map(({ point }) => point))].sort((a, b) => a - b);
      return { ...worst, ...placeOfCode(worst.code, worst.isMet), ...severity, points };
    })
    .sort(
      (a, b) => a.rank - b.rank || compareText(a.code, b.code) || compareText(a.subject, b.subject),
    );
}
