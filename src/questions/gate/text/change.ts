/** The answer of `gate` for manifests: which object does harm, and how the rest was tested. */

import { groupBy } from '../../../../engine/core/index.ts';
import { readLogfmt } from '../../../analyze/verdicts/compare.ts';
import type { Verdict } from '../../../analyze/verdicts/thresholds.ts';
import { listed } from '../../../import/text/listed.ts';
import {
  type Answer,
  abridged,
  type Block,
  type Details,
  type Fitted,
  firstOf,
  fitted,
  hiddenRows,
  ledBy,
  type Part,
  paragraphs,
  type Section,
  type Span,
  section,
  span,
  table,
  verbatim,
} from '../../../output/answer.ts';
import { checkTable, isGood, markOf } from '../../../output/diagnosis/check-rows.ts';
import {
  conditionParagraphs,
  conditionsAt,
  withConditionText,
} from '../../../output/diagnosis/condition-text.ts';
import { counted, formatCount } from '../../../output/format.ts';
import { printable } from '../../../scenario/syntax/saved-text.ts';
import type { ChangeResult, ClusterResult, Doubt, JudgedChange, Located } from '../result.ts';
import {
  accused,
  failedChecks,
  isUndecided,
  uncomparedIn,
  unjudgedControlPlane,
} from '../verdict.ts';
import { causeOf, type GateCheck, gateChecks } from './checks.ts';
import { CIRCUMSTANCES } from './circumstances.ts';
import { costParts } from './cost.ts';
import {
  fileParts,
  filesSection,
  filesText,
  idleText,
  listPart,
  placeText,
  ROWS_MAX,
} from './file-states.ts';
import { joinedOmissions, omissionLines } from './omissions.ts';
import { gateDetails } from './written.ts';

const CHECKS_MAX = 5;
const SCREEN_CHANGES = 12;
/** With fewer entries in each list, a change has only its first effect. */
const ITEMS_OF_LONG_ROWS = 3;
const EFFECTS_MAX = 3;
const NAMES_MAX = 3;
const ACCEPT_UNJUDGED = 'Review it yourself. Then merge it, or leave its file out with --exclude.';
const DOUBTS: Readonly<Record<Exclude<Doubt['kind'], 'bound' | 'claim'>, string>> = {
  nodes: 'The size of the nodes is assumed. Pass your own with --over, or as Node objects.',
  volume:
    'The nodes are assumed. A ReadWriteOnce volume blocks the new pod only if that gets another ' +
    'node than the old pod. The strategy Recreate is safe on any nodes.',
  selector:
    'The webhook has label selectors or conditions, which may skip Leases. To be sure, exclude ' +
    'kube-system and kube-node-lease by the label kubernetes.io/metadata.name.',
  baseline: 'The baseline misses this too, so the runs say little about the change.',
};

function namesText(all: readonly Located[]): string {
  const files = [...groupBy(all, ({ file }) => file)].map(([file, own]) => {
    const objects = firstOf(
      own.map(({ object }) => object),
      NAMES_MAX,
    );
    return placeText({ file, line: 0, object: objects.join(', ') });
  });
  return firstOf(files, NAMES_MAX).join(', ');
}

function harmClause({ clause, axes }: GateCheck): string {
  if (axes in CIRCUMSTANCES) return `${CIRCUMSTANCES[axes]}, ${clause}`;
  const { leader } = readLogfmt(axes);
  return leader === undefined ? clause : `if ${leader} leads, ${clause}`;
}

function nodesText({ nodes, hasAssumedNodes }: ClusterResult): string {
  return `${formatCount(nodes)} ${hasAssumedNodes ? 'assumed ' : ''}node${nodes === 1 ? '' : 's'}`;
}

function clustersText(all: readonly ClusterResult[]): string {
  return firstOf(
    all.flatMap(({ names }) => names),
    NAMES_MAX + 1,
  ).join(', ');
}

function passedVerdict(result: ChangeResult): Span {
  const { clusters, unjudged } = result;
  const changes = clusters.flatMap((one) => one.changes);
  const count = changes.filter(({ hasTick }) => hasTick).length;
  const open = joinedOmissions(unjudged).length;
  if (count === 0 && changes.some(({ evidence }) => evidence)) {
    return span(
      `Partly judged: the runs showed no harm, but no change was tried in full. Not judged: ${open}, listed below.`,
      'warn',
    );
  }
  if (count === 0) {
    const why = idleText(result);
    if (why === '') return span('Pass: nothing that wavetank models has changed.', 'good');
    return span(`Nothing was judged: ${why}.`, open > 0 ? 'warn' : 'strong');
  }
  const names = clustersText(clusters);
  const [size, ...otherSizes] = new Set(clusters.map(nodesText));
  const text = `${counted(count, 'change')} did no harm${names && ` in ${names}`}${otherSizes.length === 0 ? ` on ${size}` : ''}.`;
  return open > 0
    ? span(`Partly judged: ${text} Not judged: ${open}, listed below.`, 'warn')
    : span(`Pass: ${text}`, 'good');
}

/** The first cluster's verdict is that of the whole change. */
export function clusterVerdict(cluster: ClusterResult, whole: ChangeResult): Span {
  const own = { ...whole, clusters: [cluster], unread: [], unjudged: [], isRefused: undefined };
  const result = cluster === whole.clusters[0] ? whole : own;
  const bad = failedChecks(cluster);
  const names = clustersText([cluster]);
  const where = names && `in ${names}, `;
  const [{ doubt }, { unread }] = [cluster, result];
  const [first] = bad;
  const who = namesText(accused(cluster));
  if (first?.verdict === 'fail')
    return span(`Fail (exit 99): ${where}${who}: ${harmClause(first)}.`, 'bad');
  const open = (text: string, start = where): Span =>
    span(`Inconclusive (exit 98): ${start}${text}.`, 'warn');
  if (unread.length > 0) {
    const text = [unread[0].file, unread[0].text].filter(Boolean).join(': ');
    return unread[0].verdict === 'fail' ? span(`Fail (exit 99): ${text}.`, 'bad') : open(text, '');
  }
  if (result.isRefused) return open(uncomparedIn(result), '');
  const unjudged = unjudgedControlPlane(result);
  if (first === undefined && unjudged) return open(unjudged, '');
  if (first === undefined) return passedVerdict(result);
  if (doubt?.kind === 'bound') {
    const [{ reads }] = doubt.clients;
    // What the client costs says more than which calls of the standard load were late.
    const { clause } = bad.find(({ change }) => change?.facts?.kind === 'cpu') ?? first;
    const harm = `on ${nodesText(cluster)}, ${clause}`;
    return open(`${namesText(doubt.clients)} may list and watch ${reads}. If it does, ${harm}`);
  }
  if (doubt !== undefined) return open([who, harmClause(first)].filter(Boolean).join(': '));
  return open(`${harmClause(first)}, and the runs cannot tell whether that is chance`);
}

function doubtParts(doubt: Doubt): Part[] {
  if (doubt.kind === 'claim') {
    const creator = firstOf(doubt.creators, NAMES_MAX).join(' or ') || 'Something else';
    const missing = `Nothing defines ${listed(doubt.claims)}. ${creator} may create it.`;
    return [paragraphs('Caution', [`${printable(missing)} If so, add the claim with --over.`])];
  }
  if (doubt.kind !== 'bound') return [paragraphs('Caution', [DOUBTS[doubt.kind]])];
  const text =
    'A permission is no proof. Declare what it really reads, in an annotation of the workload ' +
    'or of its pod template. For example:';
  return [paragraphs('Caution', [text]), verbatim([`  ${doubt.clients[0].declaration}`])];
}

/** One example is enough, because the declarations of all kinds have the same form. */
function declarationSections({ unjudged }: ChangeResult): Section[] {
  const { object, declaration } = unjudged.find((one) => one.declaration) ?? {};
  if (declaration === undefined) return [];
  const text = `To simulate ${object}, put your own values into this file, and pass it with --over:`;
  return [
    section('Declare', paragraphs('', [text]), verbatim(declaration.map((line) => `  ${line}`))),
  ];
}

function triedText(cluster: ClusterResult): string {
  const { changes, reruns } = cluster;
  const count = accused(cluster).length;
  if (reruns === 0) return '';
  if (!changes.some(({ role }) => role === 'guilty')) {
    return `${counted(reruns, 'rerun')} could not tell ${count} of the changes apart.`;
  }
  const which = count === 1 ? 'this one' : `these ${count}`;
  return `Of ${changes.length} changes, ${counted(reruns, 'rerun')} traced the harm to ${which}.`;
}

/** The first line already says that the gate stopped the webhook. */
function withoutOwnFault(check: GateCheck): GateCheck {
  const { point, axes } = check;
  if (point?.diagnosis === undefined || !(axes in CIRCUMSTANCES)) return check;
  const causes = point.diagnosis.causes.filter(({ kind }) => kind !== 'fault');
  return { ...check, point: { ...point, diagnosis: { ...point.diagnosis, causes } } };
}

function diagnosisOf(cluster: ClusterResult, bad: readonly GateCheck[]): Part[] {
  const [first] = bad;
  if (first === undefined) return [];
  const { doubt, rejected } = cluster;
  if (first.verdict !== 'fail') {
    return doubt
      ? doubtParts(doubt)
      : [
          paragraphs('Try', [
            first.verdict === 'no-data' ? `${first.note}.` : 'More paired runs, with --seeds.',
          ]),
        ];
  }
  const files = [...new Set(accused(cluster).flatMap(({ causes = [] }) => causes))];
  const isOneKind = bad.every(({ change }) => change?.facts?.kind === first.change?.facts?.kind);
  const clients = firstOf(rejected, 2 * NAMES_MAX).join(', ');
  const { cause, suspect = '', remedy } = causeOf(withoutOwnFault(first), cluster.compared);
  const full = bad.find(
    ({ change, verdict }) =>
      verdict === 'fail' && change?.facts?.kind === 'headroom' && 'quota' in change.facts,
  );
  const room = full && full !== first ? `${full.clause}.` : '';
  return [
    paragraphs(
      'Detail',
      ledBy('from', [files.length > 1 ? firstOf(files, 2 * NAMES_MAX).join(', ') : '']),
    ),
    paragraphs('Cause', [room, cause]),
    paragraphs('Suspect', [suspect]),
    paragraphs('Effect', [clients && `These clients now get 429: ${clients}.`]),
    paragraphs('Tried', [triedText(cluster)]),
    paragraphs('', [isOneKind ? acceptText(first, remedy) : ''], 'dim'),
  ];
}

function checksPart(bad: readonly GateCheck[]): Fitted {
  const rows = bad.map(({ row, axes }) => ({
    ...row,
    name: axes in CIRCUMSTANCES ? `${row.name}, ${CIRCUMSTANCES[axes]}` : row.name,
  }));
  return fitted((items) => {
    // The first line has the first check, and the last line counts them.
    const count = Math.min(items - 1, CHECKS_MAX);
    const hidden = items === Infinity ? rows.length - count : 0;
    return [...checkTable(rows.slice(0, count)), hiddenRows(hidden, 'check')];
  });
}

function changeSentences(change: JudgedChange, cluster: string): string {
  const { action, effects, exercised, object, file } = change;
  const what = firstOf([...(action === 'changed' ? [] : [action]), ...effects], EFFECTS_MAX);
  const place = [object && file, cluster && `in ${cluster}`].filter(Boolean).join(', ');
  return `${object || file}: ${what.join('; ') || action}${place && ` (${place})`}. Exercised by ${exercised}.`;
}

interface ChangeRow {
  readonly state: Verdict | null;
  readonly text: string;
  readonly short: string;
}

/** Those that did harm come first. */
function changeRows({ clusters }: ChangeResult): ChangeRow[] {
  const rows = clusters.flatMap((own) => {
    const [{ verdict = 'pass' } = {}] = failedChecks(own);
    const isOpen = isUndecided(own);
    const cluster = clusters.length > 1 ? clustersText([own]) : '';
    return own.changes.flatMap((change): ChangeRow[] => {
      const { role, object, file, action, effects, evidence, hasTick } = change;
      const text = changeSentences(change, cluster);
      const short = `${object || file}${cluster && ` in ${cluster}`}: ${firstOf(effects, 1)[0] ?? action}`;
      if (role === 'guilty' && verdict === 'fail') return [{ state: 'fail', text, short }];
      if (role !== 'harmless' || isOpen) return [{ state: 'inconclusive', text, short }];
      if (evidence === undefined) return [];
      // Without a tick it is listed as not judged, and this line shows the part that was tried.
      return [
        hasTick
          ? { state: 'pass', text: `${text} ${evidence.text}.`, short }
          : { state: null, text, short },
      ];
    });
  });
  return rows.toSorted((a, b) => Number(b.state === 'fail') - Number(a.state === 'fail'));
}

function changesPart(rows: readonly ChangeRow[]): Fitted {
  const blocksOf = (count: number, isLong: boolean): Block[] => [
    table(
      ['', ''],
      rows.slice(0, count).map(({ state, text, short }) => [markOf(state), isLong ? text : short]),
    ),
    hiddenRows(rows.length - count, 'change'),
  ];
  return abridged(blocksOf(ROWS_MAX, true), (items) =>
    blocksOf(items === 1 ? NAMES_MAX : SCREEN_CHANGES, items >= ITEMS_OF_LONG_ROWS),
  );
}

/** The flag that lets a failing check pass, for a harm that can be intended. */
function acceptText({ change }: GateCheck, remedy: string): string {
  const { facts, before, after } = change ?? {};
  if (facts?.kind === 'figure' && before && after && after > before) {
    const percent = 10 * Math.ceil(11 * (after / before - 1));
    return `If this is intended, accept it with --max-change ${percent}%.`;
  }
  const isSpare = facts?.kind === 'health' && facts.measure === 'spare';
  return isSpare || ['cpu', 'memory', 'headroom', 'stall', 'clients'].includes(facts?.kind ?? '')
    ? remedy
    : '';
}

export function changeAnswer(result: ChangeResult): Answer {
  const { clusters, unread, unjudged, assumptions, cautions } = result;
  const [lead, ...rest] = clusters;
  const checks = gateChecks(lead.compared);
  const bad = checks.filter(({ row }) => !isGood(row));
  const omissions = [...unread.slice(checks[0]?.verdict === 'fail' ? 0 : 1), ...unjudged];
  const others = rest.map((cluster) =>
    failedChecks(cluster).length === 0
      ? `No harm was found in ${clustersText([cluster]) || 'the rest'} on ${nodesText(cluster)}.`
      : clusterVerdict(cluster, result).text,
  );
  const passed = `${checks.length - bad.length} of ${counted(checks.length, 'check')} passed`;
  const runs = counted(lead.seeds, 'paired run');
  const isSimulated = lead.seeds > 0;
  const conditions = clusters.flatMap(({ compared }) =>
    conditionsAt(compared.summary?.points ?? []),
  );
  const declarations = declarationSections(result);
  const changes = changeRows(result);
  const details = (): Details => {
    const own = isSimulated ? gateDetails(result) : { title: '', sections: [] };
    return { ...own, sections: [...declarations, filesSection(result), ...own.sections] };
  };
  return {
    verdict: withConditionText(clusterVerdict(lead, result), conditions, bad.length > 0),
    diagnosis: [
      ...diagnosisOf(lead, bad),
      paragraphs('Try', [bad.length === 0 && unjudgedControlPlane(result) ? ACCEPT_UNJUDGED : '']),
      ...conditionParagraphs(conditions),
    ],
    blocks: [
      checksPart(bad),
      changesPart(changes),
      ...clusters.flatMap((one) => costParts(one.cost, rest.length > 0 ? clustersText([one]) : '')),
      listPart('Effect', ledBy('in other clusters:', bad.length > 0 ? others : [])),
      listPart('Caution', ledBy('not judged:', omissionLines(omissions)), 'warn'),
      ...fileParts(result),
      listPart('Assumed', assumptions),
    ],
    notes: cautions.map((text) => ({ label: 'Caution', text, isProminent: true })),
    footer:
      `${filesText(result)} ${isSimulated ? `${passed} on ${nodesText(lead)}, in ${runs}.` : 'Nothing was simulated.'}`.trim(),
    more:
      declarations.length > 0 ? 'How to declare it' : isSimulated ? 'Every check' : 'Every file',
    moreLines: Math.max(0, Math.min(SCREEN_CHANGES, changes.length) - 1),
    ...((isSimulated || omissions.length > 1 || declarations.length > 0) && { details }),
  };
}
