/** Finds what is in the scenario of a change, and still was not tried by any run. */
import { formatCount } from '../../output/index.ts';
import { podsOf } from '../cluster/sets.ts';
import type { MatchingCalls } from '../exercises/calls.ts';
import type { ScenarioSource } from '../exercises/exercise.ts';
import { changedFailureSettings } from '../exercises/failures.ts';
import { concurrentRuns, mayOverlap, OVERLAP_PODS_MAX } from '../exercises/overlap.ts';
import { type ChangeOmission, omissionOf } from '../proposal/omission.ts';
import type { Proposal } from '../proposal/types.ts';
import type { ChangeComparison } from './comparisons.ts';
import { callsTo } from './counts.ts';
import type { ChangedObject } from './subject.ts';

function idleFlags(
  subjects: readonly ChangedObject[],
  all: readonly ChangeComparison[],
): ChangeOmission[] {
  const idle = all
    .flatMap(({ before, after }) => (before ? [before, after] : [after]))
    .flatMap(({ scenario: { etcd, kubernetes } }) => [
      ...etcd.flagsWithoutEffect,
      ...(kubernetes?.flagsWithoutEffect ?? []),
    ]);
  return subjects.flatMap(({ change, settings }) =>
    settings
      .flatMap((path) => (path.at(-2) === 'extraArgs' ? `${path.at(-1)}` : []))
      .filter((flag) => idle.some((name) => name.endsWith(flag)))
      .map((flag) => omissionOf(change, 'not-modelled', `--${flag} is not modelled`)),
  );
}

/** A configuration can have several webhooks, and each needs its own calls. */
function unmatchedRules(
  rules: readonly MatchingCalls[],
  subjects: readonly ChangedObject[],
  all: readonly ChangeComparison[],
): ChangeOmission[] {
  const sides = all.flatMap(({ before, after }) => (before ? [before, after] : [after]));
  const owners = subjects.filter(({ change }) => change.kind !== 'PriorityLevelConfiguration');
  return rules
    .filter((rule) => sides.every((side) => callsTo(rule, side) === 0))
    .map(({ kind, name }) => {
      const owner = owners.find((one) => one.rules?.some((rule) => rule.name === name));
      return omissionOf(owner?.change, 'not-tried', `no call matched the ${kind} ${name}`);
    });
}

function cutOverlaps(subjects: readonly ChangedObject[]): ChangeOmission[] {
  const text = `its runs pile up to more than the ${formatCount(OVERLAP_PODS_MAX)} pods that were tried`;
  return subjects
    .filter(({ set }) => mayOverlap(set) && concurrentRuns(set) * podsOf(set, 0) > OVERLAP_PODS_MAX)
    .map(({ change }) => omissionOf(change, 'not-tried', text));
}

function untriedSettings(
  proposal: Proposal,
  source: ScenarioSource,
  subjects: readonly ChangedObject[],
  [first]: readonly ChangeComparison[],
): ChangeOmission[] {
  if (first?.trial.exercise.kind !== 'standard' || first.after.scenario.faults.length > 0)
    return [];
  const [before, after] = [[], proposal.changes].map((changes) => proposal.scenarioWith(changes));
  const text = 'the settings for evictions and for new nodes were not tried. --over adds faults';
  if (!changedFailureSettings(before, after, source).includes('evictions')) return [];
  const owner = subjects.find(({ settings }) =>
    settings.some((path) => path.includes('kubeControllerManager')),
  );
  return [omissionOf(owner?.change, 'not-tried', text)];
}

export function untriedParts(
  proposal: Proposal,
  source: ScenarioSource,
  subjects: readonly ChangedObject[],
  rules: readonly MatchingCalls[],
  all: readonly ChangeComparison[],
): ChangeOmission[] {
  return [
    ...idleFlags(subjects, all),
    ...unmatchedRules(rules, subjects, all),
    ...cutOverlaps(subjects),
    ...untriedSettings(proposal, source, subjects, all),
  ];
}
