/** The opening of a review: one row for each drill, and the remedies. */

import { groupsBy } from '../../../engine/core/index.ts';
import type { Remedy } from '../../analyze/causes/cause.ts';
import {
  harmsClients,
  type ImpactFigure,
  risksLeases,
} from '../../analyze/drills/client-impact.ts';
import type { Drill } from '../../analyze/drills/drills.ts';
import type { Failover } from '../../analyze/drills/failover.ts';
import { REAL_RUNS } from '../../analyze/drills/real-runs.ts';
import {
  type AnswerNote,
  abridged,
  type Block,
  type Cell,
  firstOf,
  fitted,
  ledBy,
  lines,
  type Part,
  paragraphs,
  right,
  type Section,
  type Span,
  section,
  span,
  table,
  verbatim,
  withFact,
} from '../../output/answer.ts';
import { causeText, tryText } from '../../output/diagnosis/cause-text.ts';
import { changeText, followUpTexts } from '../../output/diagnosis/remedy-text.ts';
import { untriedParagraphs } from '../../output/diagnosis/trial-text.ts';
import { caseText, uncheckedNames, uncheckedText } from '../../output/drills/case-text.ts';
import {
  costText,
  failoverText,
  IMPACT_NAMES,
  impactValue,
  stopText,
} from '../../output/drills/impact-text.ts';
import { counted, formatBytes, formatSeconds, inWords } from '../../output/format.ts';
import type { ReviewedDrill } from './result.ts';
import { isFatalDrill } from './verdict.ts';

const FIGURES = Object.keys(IMPACT_NAMES) as readonly ImpactFigure[];
const LABELS = { roll: 'roll', crash: 'crashed host', freeze: 'frozen host', zone: 'lost zone' };
const COLUMNS = Object.values({ ...IMPACT_NAMES, nodesLost: 'NotReady' });
const OBSTACLES: Readonly<Record<NonNullable<Drill['obstacle']>, string>> = {
  managed: 'the provider runs the hosts of this control plane.',
  'one zone': 'an outage, as all hosts are in one zone. If not, set `zones`.',
  invalid: 'the scenario is invalid with this drill. Its command in --details prints the error.',
};
const ASSUMPTIONS = {
  'no reboot':
    'This roll upgrades Kubernetes, and leaves etcd running. For Talos itself, add --roll reboot.',
  balancer:
    'The load balancer is assumed to retry connections. To set yours: docs/guide/failover.md',
  memory: 'The peak memory has no margin for a cluster that was not imported. `size` adds one.',
};

function namesOf(drills: readonly ReviewedDrill[], word?: 'or'): string {
  const names = drills.map(({ drill }) => `a ${LABELS[drill.kind]}`);
  return inWords(names, word);
}

/** Undefined if no drill applies. */
export function drillVerdict(drills: readonly ReviewedDrill[]): Span | undefined {
  const fatal = drills.filter(isFatalDrill);
  if (fatal.length > 0)
    return span(`The control plane does not survive ${namesOf(fatal, 'or')}.`, 'bad');
  const impacts = drills.flatMap(({ failover }) => failover?.clients ?? []);
  if (impacts.length === 0) return undefined;
  const survives = `The control plane survives ${namesOf(drills.filter((one) => one.failover))}`;
  return impacts.some(harmsClients)
    ? span(`${survives}, with up to ${costText(impacts)}.`, 'warn')
    : span(`${survives}. No write fails, and no lease or node is lost.`, 'good');
}

function rowOf(label: string, { drill, failover }: ReviewedDrill): Cell[] {
  if (failover?.clients === undefined) {
    const first = drill.stops ? span('outage', 'bad') : span('not run', 'dim');
    return [label, first, ...FIGURES.map(() => '-')];
  }
  const { clients, peakBytes } = failover;
  const suffixes: Partial<Record<ImpactFigure, string>> = {
    failedWrites: ` of ${clients.writes}`,
    nodesLost: clients.nodesDown > 0 ? ` + ${clients.nodesDown}` : '',
  };
  const cells = FIGURES.map((one) => `${impactValue(one, clients[one])}${suffixes[one] ?? ''}`);
  return [
    span(label, isFatalDrill({ drill, failover }) ? 'bad' : 'plain'),
    ...cells,
    formatBytes(peakBytes),
  ];
}

function drillTable(drills: readonly ReviewedDrill[]): Block {
  const rows = drills.flatMap((one) => [
    rowOf(LABELS[one.drill.kind], one),
    ...(one.remedied ? [rowOf('+ remedy', { ...one, failover: one.remedied })] : []),
  ]);
  return table(['drill', ...[...COLUMNS, 'peak memory'].map(right)], rows);
}

/** One row for each drill. An arrow leads to the figure with the remedies. */
function screenTable(drills: readonly ReviewedDrill[]): Block {
  const rows = drills.map((one): Cell[] => {
    const [label, ...cells] = rowOf(LABELS[one.drill.kind], one);
    const after = one.remedied?.clients;
    if (after === undefined) return [label, ...cells];
    const changes = FIGURES.map((figure) =>
      [
        ...new Set([one.failover!.clients, after].map((its) => impactValue(figure, its[figure]))),
      ].join(' → '),
    );
    return [label, ...changes, cells.at(-1)!];
  });
  return table(['drill', ...[...COLUMNS, 'peak memory'].map(right)], rows);
}

/** Only the first reason fits in a row. JSON has them all. */
function checkedCell(failover: Failover): Cell {
  const [reason] = uncheckedNames([failover]);
  return reason ? span(`no: ${reason}`, 'warn') : `yes, at up to ${REAL_RUNS.nodesMax} nodes`;
}

function latencyCell({ outcome, clients }: Failover): Cell {
  if (outcome !== 'recovered') return '-';
  const { before, after } = clients.writeSeconds;
  return `${formatSeconds(after)} (${formatSeconds(before)})`;
}

function caseTables(drills: readonly ReviewedDrill[]): Block[] {
  const rows = drills.flatMap(({ drill, failover }): Cell[][] => {
    if (failover === undefined) return [];
    const runs = `${failover.cases?.length ?? 1}`;
    return [
      [LABELS[drill.kind], caseText(drill), runs, latencyCell(failover), checkedCell(failover)],
    ];
  });
  const columns = ['drill', 'worst case', right('runs'), right('latency after (before)')];
  return rows.length > 0 ? [table([...columns, 'checked by real runs'], rows)] : [];
}

function runSections({ drill, failover }: ReviewedDrill): Section[] {
  const rows = (failover?.cases ?? []).map((one) => {
    const label = caseText(one.drill);
    return rowOf(one.seed ? `${label}, seed ${one.seed}` : label, one).slice(0, -1);
  });
  const runs = table(['case', ...COLUMNS.map(right)], rows);
  return rows.length > 1 ? [section(`Runs of the ${LABELS[drill.kind]}`, runs)] : [];
}

/** One text for the drills that share it. */
function shared(
  drills: readonly ReviewedDrill[],
  textsOf: (one: ReviewedDrill) => readonly string[],
): string[] {
  const all = drills.flatMap((one) => textsOf(one).map((text) => ({ one, text })));
  return groupsBy(all, ({ text }) => text).map(
    (group) => `${group.map(({ one }) => LABELS[one.drill.kind]).join(', ')}: ${group[0].text}`,
  );
}

function outageTexts({ drill, failover }: ReviewedDrill): string[] {
  if (drill.stops) return [stopText(drill)];
  return failover && failover.outcome !== 'recovered' ? [failoverText(failover)] : [];
}

function riskTexts({ failover, remedied, omissions = [] }: ReviewedDrill): string[] {
  const isRisky = [failover, remedied]
    .flatMap((one) => one?.cases?.map((run) => run.failover) ?? one)
    .some((one) => one && risksLeases(one.clients));
  return [
    ...(isRisky
      ? ['the hang is near the renew deadline of 10 s, so more leases can be lost.']
      : []),
    ...omissions.map(({ text }) => text),
  ];
}

function noRemedyTexts({ remedied, unhelpful }: ReviewedDrill): string[] {
  if (remedied !== undefined || unhelpful === undefined) return [];
  return [unhelpful.length > 0 ? 'no tried setting helped.' : 'no known setting applies.'];
}

function remedyBlocks(drills: readonly ReviewedDrill[], items: number): Block[] {
  const isFull = items === Infinity;
  const textOf = (one: Remedy, isTried: boolean): string =>
    [`${changeText(one)}.`, ...(isTried && isFull ? followUpTexts(one) : [])].join(' ');
  const textsOf = (isTried: boolean): string[] =>
    shared(drills, ({ remedies = [], remedied }) =>
      (remedied !== undefined) === isTried ? remedies.map((one) => textOf(one, isTried)) : [],
    );
  const [tried, untried] = [textsOf(true), textsOf(false)];
  return [
    paragraphs('Try', firstOf(ledBy(isFull ? '' : '(→)', tried), items)),
    paragraphs('Tried', shared(drills, noRemedyTexts)),
    paragraphs('Try', firstOf(untried, items)),
    paragraphs('Not tried', untried.length > 0 ? ['this advice. To try it, add --try.'] : []),
  ];
}

/** The risks of the drills, and what they assume. */
export function drillNotes(drills: readonly ReviewedDrill[]): AnswerNote[] {
  const assumed = drills.find(({ assumes }) => assumes)?.assumes ?? [];
  const nodesDown = drills.at(-1)?.failover?.clients?.nodesDown;
  const zone = nodesDown && `The zone has ${counted(nodesDown, 'node')}. Its pods are not judged.`;
  const unchecked = uncheckedText(drills.flatMap(({ failover }) => failover ?? []));
  const notes = (label: AnswerNote['label'], isProminent: boolean, texts: readonly string[]) =>
    texts.filter(Boolean).map((text): AnswerNote => ({ label, text, isProminent }));
  return [
    ...notes('Caution', true, [...shared(drills, riskTexts), unchecked]),
    ...assumed.flatMap((one) => notes('Note', one === 'no reboot', [ASSUMPTIONS[one]])),
    ...notes('Note', false, [zone || '']),
  ];
}

export function drillBlocks(drills: readonly ReviewedDrill[]): Part[] {
  const { diagnosis } = drills.find((one) => one.diagnosis) ?? {};
  const causes = diagnosis?.causes.filter(({ kind }) => kind !== 'fault') ?? [];
  const obstacles = shared(drills, ({ drill }) =>
    drill.obstacle ? [OBSTACLES[drill.obstacle]] : [],
  );
  return [
    abridged([drillTable(drills), ...caseTables(drills)], () => [screenTable(drills)]),
    withFact(
      'drill-outage',
      paragraphs('Effect', ledBy('outage:', shared(drills, outageTexts)), 'bad'),
    ),
    paragraphs('Cause', [causeText({ causes })]),
    ...untriedParagraphs(causes),
    fitted((items) => remedyBlocks(drills, items)),
    paragraphs('Not tried', obstacles),
  ];
}

export function drillSections(drills: readonly ReviewedDrill[]): Section[] {
  const unhelpful = (one: Remedy): string => `${changeText(one)}.`;
  return [
    section(
      'Remedies for the drills',
      paragraphs(
        'Try',
        shared(drills, (one) => one.remedies?.map(tryText) ?? []),
      ),
      paragraphs(
        'Tried',
        ledBy(
          'no gain:',
          shared(drills, (one) => one.unhelpful?.map(unhelpful) ?? []),
        ),
      ),
    ),
    ...drills.flatMap(runSections),
    section(
      'Repeat the drills',
      ...drills.flatMap(({ drill, repeat }) =>
        repeat ? [lines(`${LABELS[drill.kind]} (${caseText(drill)})`), verbatim([repeat])] : [],
      ),
    ),
  ];
}
