/** What a reader must know besides the plan: what it assumed, replaced or left out. */
import { cautionsWithout, hasFaults, type NoteCode, reactionFindings } from '../analyze/index.ts';
import { hasProduction, type Scenario } from '../scenario/index.ts';
import { startupCautions } from '../trial/index.ts';
import type { HostPlan } from './hosts.ts';
import { OS_GIB } from './margin.ts';
import type { SizeQuestion } from './size-question.ts';

export const MANAGED_NOTE =
  "The provider's hosts and flags are not published, so they are not checked.";

/** These apply to nearly every production cluster, so they stay out of the first screen. */
const ROUTINE: readonly NoteCode<'model'>[] = ['crd-costs', 'agent-rates', 'scheduler-throughput'];

export interface Notes {
  readonly cautions: readonly string[];
  /** The cautions that are about this scenario, most important first. */
  readonly warnings: readonly string[];
}

/** Where the result is optimistic. `own` has the warnings of the planner itself. */
export function notesOn(
  scenario: Scenario,
  own: readonly string[],
  omitted: readonly NoteCode<'model'>[] = [],
): Notes {
  const early = reactionFindings(0, scenario, false).map((one) => `${one.message} ${one.hint}`);
  const warnings = [
    ...early.slice(0, 1),
    ...own,
    ...cautionsWithout(scenario, [...omitted, ...ROUTINE]),
  ];
  const all = [...warnings, ...cautionsWithout(scenario, omitted), ...startupCautions(scenario)];
  return { warnings, cautions: [...new Set(all)] };
}

export const when = (applies: unknown, text: string): string[] => (applies ? [text] : []);

export function sizeNotes(
  { goal, managed }: SizeQuestion,
  { size }: HostPlan,
): Notes & { readonly profile?: string } {
  const { etcd, kubernetes } = goal;
  const isOwn = managed === undefined;
  const own = [
    ...when(
      isOwn && size.hosts > 1 && (kubernetes?.apiServer.replicas ?? etcd.members).length === 1,
      `The scenario has one host. The plan has ${size.hosts}, to survive a crash; --hosts 1 sizes one.`,
    ),
    ...when(hasFaults(goal), "The scenario's faults and the thresholds on them are left out."),
  ];
  const omitted = kubernetes === null ? 'The failover itself and disk stalls' : 'Disk stalls';
  const ofHosts = [
    ...when(
      etcd.members.some(({ walDisk, backendDisk }) => walDisk !== backendDisk),
      "One disk replaces the scenario's `walDisk` and `backendDisk`.",
    ),
    "The disk's IOPS and throughput cover the steady writes and a compaction of a full interval. " +
      'On volumes with too few IOPS, real compactions delayed writes up to four times as long as simulated.',
    `Memory includes ${OS_GIB} GiB for the OS, plus the etcd database file.`,
    `${omitted} are not simulated; \`wavetank review\` covers them.`,
  ];
  const { profile } = Object(hasProduction(kubernetes) && kubernetes?.written.production);
  const { cautions, warnings } = notesOn({ ...goal, faults: [], randomFaults: [] }, own);
  return { cautions: [...cautions, ...(isOwn ? ofHosts : [MANAGED_NOTE])], warnings, profile };
}
