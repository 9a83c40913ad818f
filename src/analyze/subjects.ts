/** Finds what a set of scenarios asks about, from their differences and their load. */
import { isOpenEnded, type Scenario, WITH_PODS } from '../scenario/index.ts';

export type QuestionSubject = 'clock' | 'scheduler' | 'operator' | 'storage';

function clockParts({ hosts, faults }: Scenario): unknown[] {
  return [
    ...hosts
      .map(({ clock }) => clock)
      .filter((clock) => clock.offsetNs || clock.stepNs || clock.driftPpm || clock.amplitudeNs),
    ...faults.filter(({ action }) => ['clockStep', 'clockDrift', 'ntp'].includes(action.kind)),
  ];
}

function bursts({ kubernetes }: Scenario): unknown[] {
  return (kubernetes?.load ?? []).filter(
    (load) =>
      load.kind === 'scale' || (load.kind === 'create' && WITH_PODS.includes(load.set.kind)),
  );
}

function operators({ kubernetes }: Scenario): readonly unknown[] {
  return kubernetes?.operators ?? [];
}

/** The settings of each subject. `storage` is etcd's write path: its disks and the network. */
const SETTINGS: readonly (readonly [QuestionSubject, (scenario: Scenario) => unknown])[] = [
  ['clock', clockParts],
  ['operator', operators],
  ['storage', ({ hosts, network }) => [hosts.map(({ disks }) => disks), network]],
  ['scheduler', (one) => [{ ...one.kubernetes?.scheduler, replicas: null }, bursts(one)]],
];

/** The subjects whose settings differ between the scenarios. */
export function variedSubjects(scenarios: readonly Scenario[]): QuestionSubject[] {
  if (scenarios.length < 2) return [];
  return SETTINGS.flatMap(([subject, settingsOf]) => {
    const first = JSON.stringify(settingsOf(scenarios[0]));
    return scenarios.some((one) => JSON.stringify(settingsOf(one)) !== first) ? subject : [];
  });
}

/** The varied subjects, then those that the load exercises. Every scenario uses storage. */
export function subjectsOf(scenarios: readonly Scenario[]): QuestionSubject[] {
  const subjects = new Set(variedSubjects(scenarios));
  for (const scenario of scenarios) {
    if (clockParts(scenario).length > 0) subjects.add('clock');
    if (operators(scenario).length > 0) subjects.add('operator');
    if (bursts(scenario).length > 0 || isOpenEnded(scenario)) subjects.add('scheduler');
  }
  return [...subjects.add('storage')];
}
