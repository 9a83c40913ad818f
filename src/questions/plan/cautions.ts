/**
 * Selects the notes of a plan from src/analyze/notes/all-notes.ts, and adds what the planner itself
 * replaced or left out.
 */

import type { Scenario } from '../../../spec/scenario/index.ts';
import { etcdDisks } from '../../analyze/figures/disk-stalls.ts';
import { diskFrom, type PlannedDisk } from '../../analyze/figures/disk-use.ts';
import { hasCode, type NoteCode } from '../../analyze/notes/all-notes.ts';
import { type AnswerFacts, answerFacts, nearlyFull } from '../../analyze/notes/answer-facts.ts';
import { decisiveNotes } from '../../analyze/notes/decisive-notes.ts';
import type { Note } from '../../analyze/notes/note.ts';
import { notesOfPlan } from '../../analyze/notes/plan-notes.ts';
import { endsBeforeReaction } from '../../analyze/verdicts/doubts.ts';
import type { Headroom } from '../../analyze/verdicts/headroom.ts';
import { hasFaults } from '../../analyze/verdicts/point-verdict.ts';
import { startupCautions } from '../../assess/implied-slos.ts';
import type { Judged } from '../../assess/judge.ts';
import { MODEL_ERROR, OS_GIB } from './limits/margin.ts';
import type { HostPlan } from './size/hosts.ts';
import type { SizeQuestion } from './size/question.ts';

export interface PlanNote {
  readonly text: string;
  /** It is about this scenario. The others hold for most plans. */
  readonly isProminent: boolean;
}

export const warning = (text: string): PlanNote => ({ text, isProminent: true });
export const remark = (text: string): PlanNote => ({ text, isProminent: false });

export const MANAGED_NOTE = remark(
  "The provider's hosts and flags are not published, so they are not checked.",
);

/** Each text once, the prominent ones first. */
export function distinctNotes(notes: readonly PlanNote[]): PlanNote[] {
  const all = notes.toSorted((a, b) => Number(b.isProminent) - Number(a.isProminent));
  return all.filter((note, i) => all.findIndex(({ text }) => text === note.text) === i);
}

/** What a plan rests on. */
export interface PlanGrounds {
  /** The runs that decide it. */
  readonly judged?: readonly Judged[];
  /** The use of resources, if it is an estimate. */
  readonly headroom?: readonly Headroom[];
  readonly varied?: AnswerFacts['varied'];
}

function textOf({ message, hint }: Pick<Note, 'message' | 'hint'>): string {
  return `${message} ${hint}`.trim();
}

/** Where the result can be wrong. `own` has the warnings of the planner itself. */
export function notesOn(
  scenario: Scenario,
  own: readonly string[],
  { judged = [], headroom = [], varied }: PlanGrounds = {},
  omitted: readonly NoteCode[] = [],
): PlanNote[] {
  const runs = judged.map(({ run }) => run);
  const notes = notesOfPlan(scenario, runs).filter((note) => !hasCode(note, ...omitted));
  const points = judged.map(({ summary }) => summary);
  const facts = answerFacts(points, varied);
  const limiting = [...facts.limiting, ...nearlyFull(headroom)];
  const decisive = decisiveNotes(notes, { ...facts, limiting, passes: true });
  const isTrouble = (note: Note): boolean => hasCode(note, 'real-trouble');
  const warnings = [
    ...decisive.filter(isTrouble).map(textOf),
    ...shortRunTexts(scenario),
    ...own,
    ...decisive.filter((note) => !isTrouble(note)).map(textOf),
  ];
  const others = notes.filter(({ bias, isMet }) => isMet || bias === 'optimistic').map(textOf);
  const remarks = [...others, ...startupCautions(scenario)];
  return distinctNotes([...warnings.map(warning), ...remarks.map(remark)]);
}

export const when = <T>(applies: unknown, item: T): T[] => (applies ? [item] : []);

/** Any volume can be ordered with more IOPS, but not with a lower latency. */
function isSlower(own: PlannedDisk, planned: Pick<PlannedDisk, 'fsyncP99Seconds'>): boolean {
  return own.fsyncP99Seconds > MODEL_ERROR.cpu * planned.fsyncP99Seconds;
}

export function sizeNotes(
  { goal, managed }: SizeQuestion,
  { size, disk }: HostPlan,
  judged: Judged | undefined,
): PlanNote[] {
  const { etcd, kubernetes } = goal;
  const isOwn = managed === undefined;
  const own = [
    ...when(
      isOwn && size.hosts > 1 && (kubernetes?.apiServer.replicas ?? etcd.members).length === 1,
      `The scenario has one host. The plan has ${size.hosts}, to survive a crash; --hosts 1 sizes one.`,
    ),
    ...when(
      isOwn && etcdDisks(goal).some((one) => isSlower(diskFrom(one), disk)),
      "The scenario's disks are slower than the plan's, and were not tried. `wavetank run` judges them.",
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
      'On volumes with too few IOPS, real compactions delayed writes for longer than simulated.',
    `Memory includes ${OS_GIB} GiB for the OS, plus the etcd database file.`,
    `${omitted} are not simulated; \`wavetank review\` covers them.`,
  ];
  const steady = { ...goal, faults: [], randomFaults: [] };
  const notes = notesOn(steady, own, { judged: judged && [judged] });
  return [...notes, ...(isOwn ? ofHosts.map(remark) : [MANAGED_NOTE])];
}

/** Why no value of such a scenario passes. */
function shortRunTexts(scenario: Scenario): string[] {
  const fault = endsBeforeReaction(scenario);
  if (fault === undefined) return [];
  return [`The run ends before the reaction to the fault "${fault}". Use -s horizon=auto.`];
}
