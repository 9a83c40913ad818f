/** Checks every law on the answers to one question, and shrinks a question that violates one. */
import type { Cause } from '../../src/analyze/index.ts';
import { fails } from '../../src/trial/reruns.ts';
import type { Plain } from '../fuzz-draw.ts';
import { eventPaths, without } from '../fuzz-minimise.ts';
import {
  adviceViolations,
  causeViolations,
  firstCauses,
  triedDiagnosis,
} from './diagnosis-laws.ts';
import { limitViolations, needViolations } from './plan-laws.ts';
import { LAWS, type Law, type Question, type Violation } from './question.ts';
import { Runs, read } from './runs.ts';
import { seedViolations } from './seed-law.ts';
import { endingViolations, lastingViolations } from './time-laws.ts';

export interface Checked {
  readonly hasHarm: boolean;
  /** The causes that `wavetank run` names for its first line. */
  readonly causes: readonly Cause['kind'][];
  readonly violations: readonly Violation[];
}

/** The parts that shrinking removes. What is left keeps its values, and so its meaning. */
const PARTS =
  /^((faults|thresholds|workload|kubernetes,(load|objects|operators)),\d+|kubernetes,(agents|crds|uptime|kube\w+|cloud\w+))$/;

async function checkLaws(question: Question, runs: Runs, laws: readonly Law[]): Promise<Checked> {
  const { scenario: value, vary, need } = question;
  const violations: Violation[] = [];
  const asks = (...some: Law[]): boolean =>
    laws.some((law) => law === 'answers' || some.includes(law));
  if (need)
    return { hasHarm: false, causes: [], violations: await needViolations(value, need, runs) };
  const answered = { value, runs, outcome: runs.outcome(read(value)!) };
  const hasHarm = fails(answered.outcome);
  const tried = hasHarm && asks('cause', 'advice') ? await triedDiagnosis(answered) : undefined;
  for (const diagnosis of tried ? new Set([answered.outcome.point.diagnosis!, tried]) : []) {
    if (asks('cause')) violations.push(...causeViolations(answered, diagnosis));
    if (asks('advice')) violations.push(...adviceViolations(answered, diagnosis));
  }
  if (asks('lasts')) violations.push(...lastingViolations(answered));
  if (asks('ends')) violations.push(...endingViolations(answered));
  if (asks('seeds')) violations.push(...(await seedViolations(value, runs)));
  if (vary && asks('limit', 'lasts'))
    violations.push(...(await limitViolations(value, vary, runs)));
  return { hasHarm, causes: tried ? firstCauses(tried).map(({ kind }) => kind) : [], violations };
}

export function crashed(error: unknown): Checked {
  const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { hasHarm: false, causes: [], violations: [{ law: 'answers', message }] };
}

export function checkQuestion(
  question: Question,
  runs: Runs = new Runs(),
  laws: readonly Law[] = LAWS,
): Promise<Checked> {
  return checkLaws(question, runs, laws).catch(crashed);
}

/** Removes each fault, load, object set and threshold without which the law is still violated. */
export async function shrink(question: Question, law: Law): Promise<Question> {
  const range = question.vary ?? question.need;
  let best = question;
  for (const path of eventPaths(question.scenario, PARTS)) {
    const candidate = { ...best, scenario: without(best.scenario, path) as Plain };
    if (read(candidate.scenario, range ? [`${range.path}=${range.low}`] : []) === null) continue;
    const { violations } = await checkQuestion(candidate, new Runs(), [law]);
    if (violations.some((one) => one.law === law)) best = candidate;
  }
  return best;
}
