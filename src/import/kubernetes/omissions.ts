/** Turns what the import of a dump left out into gaps, with one sentence for each kind of gap. */

import { kindIs, kindsWith } from '../../../spec/objects/index.ts';
import { COMPONENTS, type ControlPlaneComponent } from '../../scenario/index.ts';
import type { KindGrowth } from '../growth/trend.ts';
import { listed } from '../listed.ts';
import { setNameOf } from './other-objects.ts';
import type { ImportTally } from './tally.ts';

/** A part of the cluster that the scenario lacks. */
export interface ImportOmission {
  readonly kind: 'unread-settings' | 'not-modelled' | 'skipped-objects' | 'partial-input';
  /** A noun phrase. */
  readonly what: string;
  readonly affects: readonly ControlPlaneComponent[];
}

const LEADS: Readonly<Record<ImportOmission['kind'], string>> = {
  'partial-input': 'Some input could not be read to its end',
  'skipped-objects': 'Some objects could not be imported',
  'unread-settings': 'Some settings were not read',
  'not-modelled': 'The scenario leaves out',
};
/** Kinds that decide the size of a cluster. */
const OF_THE_SIZE = [
  'Node',
  'Pod',
  '(no kind)',
  ...kindsWith('workload').filter((kind) => !kindIs(kind, 'batch')),
];
/** A smaller share of one kind is within the narrow margin of a plan. */
const REFUSED_SHARE_MIN = 0.05;
const UNSTORED_SHARE_MIN = 0.1;

/** The settings of a node's components change the load on the API server. */
const affectedBy = (program: string): ControlPlaneComponent[] => [
  COMPONENTS.find((name) => name === program) ?? 'kube-apiserver',
];

export function unread(what: string, program: string): ImportOmission {
  return { kind: 'unread-settings', what: `${what} of ${program}`, affects: affectedBy(program) };
}

export function unmodelled(what: string, program: string): ImportOmission {
  return { kind: 'not-modelled', what, affects: affectedBy(program) };
}

export function partlyRead(what: string): ImportOmission {
  return { kind: 'partial-input', what, affects: COMPONENTS };
}

function ofCounts({ kinds, lost }: ImportTally, growth: readonly KindGrowth[]): ImportOmission[] {
  const counts = kinds.map((one) => ({ refused: 0, unstored: 0, ...one, ...lost.get(one.kind) }));
  const omissions = counts.flatMap(({ kind, read, refused }): ImportOmission[] => {
    const matters = OF_THE_SIZE.includes(kind) && refused >= REFUSED_SHARE_MIN * read;
    const what = `${refused} of ${read} ${kind}`;
    return refused > 0
      ? [{ kind: 'skipped-objects', what, affects: matters ? COMPONENTS : [] }]
      : [];
  });
  const accumulated = (kind: string): number =>
    growth.reduce(
      (sum, { resource, stored = 0 }) => sum + (resource === setNameOf(kind) ? stored : 0),
      0,
    );
  const unstored = counts
    .filter((one) => one.unstored > 0)
    .map((one) => ({
      kind: one.kind,
      bytes: (one.bytes * (one.unstored - accumulated(one.kind))) / one.read,
    }))
    .sort((a, b) => b.bytes - a.bytes);
  const sum = (all: readonly { bytes: number }[]) => all.reduce((a, { bytes }) => a + bytes, 0);
  const share = sum(unstored) / sum(kinds);
  if (!(share >= UNSTORED_SHARE_MIN)) return omissions;
  const what = `${Math.round(100 * share)} % of the stored bytes (most are ${unstored[0].kind})`;
  return [...omissions, { kind: 'not-modelled', what, affects: ['kube-apiserver', 'etcd'] }];
}

/** Call it after the last object has been counted. */
export function recordOmissions(tally: ImportTally, growth: readonly KindGrowth[]): void {
  const all = [...tally.omissions, ...ofCounts(tally, growth)];
  for (const kind of new Set(all.map((one) => one.kind))) {
    const own = all.filter((one) => one.kind === kind);
    const affects = COMPONENTS.filter((name) => own.some((one) => one.affects.includes(name)));
    tally.gap(kind, `${LEADS[kind]}: ${listed(own.map(({ what }) => what))}.`, affects);
  }
}
