/** The answer of `gate`: the one report of the baseline and the change, and its JSON. */

import { groupsBy } from '../../../engine/core/index.ts';
import type { Verdict } from '../../../spec/scenario/index.ts';
import { isNamedLimit } from '../../explain/causes/main-limit.ts';
import type { CaseResult } from '../../explain/causes/other-cases.ts';
import { counted, sentences } from '../../host/format.ts';
import { listed } from '../../import/text/listed.ts';
import { type CaseOutcome, compareOutcomes } from '../../judge/verdicts/outcome.ts';
import { type Answer, headless, type Span, span, table } from '../../report/answer.ts';
import { outcomeSpan } from '../../report/cases/case.ts';
import { factsText } from '../../report/cases/facts.ts';
import type { ReportInput } from '../../report/cases/report.ts';
import { jsonText } from '../../report/manifest.ts';
import { runAnswer } from '../../report/run-answer.ts';
import { missedChecks } from '../sides/checks.ts';
import { comparisonReport } from '../sides/report.ts';
import type { ComparedCase, ComparisonFindings } from '../sides/result.ts';
import { namedAt } from '../sides/sides.ts';
import { gateComparison, gateStatus, sourceChecks } from './checks.ts';
import { decidingComparison, type GateResult } from './result.ts';
import { changeTexts, fileStates, firstOf, omissionTexts, SHOWN } from './text/changes.ts';
import { checkClause, limitFlag, testCases } from './text/check-text.ts';
import { costRows } from './text/cost.ts';
import { gateDetails } from './text/details.ts';
import { gateLine, lineText } from './text/gate-line.ts';

const MOST = { cases: 3, names: 3 } as const;
const REVIEW = 'Review it yourself. Then merge it, or leave its file out with --exclude.';

type Parts = Required<Pick<ReportInput, 'gates' | 'below' | 'assumed' | 'next' | 'cluster'>>;

function clusterText(result: GateResult): string {
  const { written, clusters, cluster } = result;
  if (written) {
    const pairs = Math.min(...written.diagnosis.map(({ runs = 0 }) => runs));
    return sentences(cluster, written.cases.length > 0 && `${counted(pairs, 'paired run')}.`);
  }
  const [{ nodes, hasAssumedNodes, seeds }] = clusters;
  const size = counted(nodes, hasAssumedNodes ? 'assumed node' : 'node');
  const files = fileStates(result).map(([state, { length }]) => `${length} ${state}`);
  return sentences(
    seeds > 0
      ? `${size}, in ${counted(seeds, 'paired run')}, without your containers.`
      : 'Nothing was simulated.',
    files.length > 0 && `Changed files: ${files.join(', ')}.`,
  );
}

/** What a gate adds to a report. It needs no run. */
function gateParts(result: GateResult): Parts {
  const { written, clusters, unread, unjudged, files, assumptions } = result;
  const [first] = missedChecks(decidingComparison(result));
  const note = first?.verdict === 'fail' ? undefined : clusters.at(0)?.note;
  const flag = first?.change && limitFlag(first.change);
  const leftOut = listed(files?.leftOut ?? [], MOST.names);
  // The first line can have the first of these.
  const others = unread.slice(missedChecks(gateComparison(result))[0]?.note ? 1 : 0);
  const omitted = omissionTexts({ unread: others, unjudged }).map((text) => `Not judged: ${text}`);
  // The note of a figure says what decides it.
  const isOpen =
    !note && first?.change?.verdict === 'inconclusive' && first.change.kind !== 'figure';
  return {
    gates: written ? [gateLine(result)] : clusters.map((one) => gateLine(result, one)),
    below: firstOf(changeTexts(result), SHOWN.changes, 'change'),
    assumed: [
      ...firstOf(omitted, SHOWN.omissions, 'omission'),
      sentences(
        note?.message,
        ...(written?.skipped ?? []),
        leftOut && `Left out: ${leftOut}.`,
        ...assumptions,
      ),
    ],
    next: [
      note?.hint ?? '',
      note?.declaration ?? '',
      isOpen ? 'Add paired runs: raise --seeds, or `replications` for stored results.' : '',
      !first && unjudged.some(({ verdict }) => verdict) ? REVIEW : '',
    ],
    cluster: sentences(clusterText(result), flag && `To allow this change, use ${flag}.`),
  };
}

/** The change at each point or in each exercise, the worst first. */
function changedCases({ cases }: ComparisonFindings): ComparedCase[] {
  const own = cases.filter(({ isFirst }) => !isFirst);
  return own.sort((a, b) => compareOutcomes(b.result.outcome, a.result.outcome));
}

/** A change that fails knows where its own time went. */
function withLimit(result: CaseResult, found: ComparisonFindings): CaseResult {
  const [check] = missedChecks(found);
  const { kind, causes = [] } = check?.change ?? {};
  if (check?.verdict !== 'fail' || kind === 'cpu' || kind === 'memory') return result;
  const own = found.diagnosis.find(({ axes }) => axes === check.axes)?.after.causes ?? [];
  return { ...result, limit: [...causes, ...own].find(isNamedLimit) ?? result.limit };
}

/** The point or exercise of the first check has the columns. Others that differ get a line. */
function comparedAnswer(result: GateResult, found: ComparisonFindings, parts: Parts): Answer {
  const missed = missedChecks(found);
  const changed = changedCases(found);
  const { axes } =
    changed.find((one) => one.axes === missed.at(0)?.axes) ??
    (result.written ? changed[0] : found.cases[0]);
  const cases = found.cases
    .filter((one) => one.axes === axes)
    .map((one) => (one.isFirst ? one : { ...one, result: withLimit(one.result, found) }));
  const diagnosis = found.diagnosis.filter((one) => one.axes === axes);
  const answer = comparisonReport(
    { ...found, cases, diagnosis },
    {
      ...parts,
      amounts: costRows(result.clusters.at(0)?.cost ?? null).map(([name, amount]) => [
        `cost: ${name}`,
        amount,
      ]),
      // What else could go wrong does not change a failure.
      notes: result.cautions.filter(
        ({ scope }) => result.written || missed.length === 0 || scope === 'model',
      ),
    },
  );
  const others = groupsBy(changed, (one) => one.axes).flatMap(([one]): Span[][] => {
    const check = missed.find((other) => other.axes === one.axes);
    const baseline = found.cases.find((other) => other.isFirst && other.axes === one.axes);
    const isSame = one.result.outcome === (baseline?.result.outcome ?? 'fine');
    if (one.axes === axes || (isSame && !check)) return [];
    const facts = check ? checkClause(check) : factsText(one.result);
    return [[span(namedAt(one.setting, one.axes), 'strong'), outcomeSpan(one.result), span(facts)]];
  });
  const rows = [...answer.cases!.rows, ...others.slice(0, MOST.cases)];
  return { ...answer, cases: { ...answer.cases!, rows } };
}

/**
 * Without a baseline it is the answer of `run`. Only a check of its source adds the gate's line.
 */
function screenOf(result: GateResult): Answer {
  const report = decidingComparison(result);
  const parts = gateParts(result);
  const line = gateLine(result);
  const verdict = span(lineText(line), line[1].tone);
  if (report.cases.length > 0) return { ...comparedAnswer(result, report, parts), verdict };
  const { gates, below, assumed, next, cluster } = parts;
  const lines = headless(table(['case', 'outcome', 'facts'], gates));
  if (!report.summary) return { verdict, cases: lines, belowTable: below, assumed, next, cluster };
  const run = runAnswer(report.summary, { cluster });
  const own = { ...run, assumed: [...assumed, ...(run.assumed ?? [])] };
  if (sourceChecks(result).length === 0) return own;
  return { ...own, verdict, cases: { ...lines, rows: [...gates, ...(run.cases?.rows ?? [])] } };
}

export function gateAnswer(result: GateResult): Answer {
  return { ...screenOf(result), details: () => gateDetails(result) };
}

/** The worst outcome of the change; 'unknown' if nothing was simulated. */
function outcomeOf(result: GateResult): CaseOutcome {
  const { written, clusters } = result;
  const found = written ? [written] : clusters.map(({ compared }) => compared);
  const results = written?.summary?.points ?? found.flatMap(changedCases).map((one) => one.result);
  const outcomes = results.map(({ outcome }) => outcome);
  return outcomes.sort(compareOutcomes).at(-1) ?? 'unknown';
}

/** A change passes only if all of it was judged. */
function verdictOf(result: GateResult): Verdict {
  const { text } = gateLine(result)[1];
  return text === 'pass' || text === 'fail' || text === 'inconclusive' ? text : 'untested';
}

/** The whole result, after what a CI job reads. */
export function gateJson(result: GateResult): string {
  return jsonText({
    kind: 'wavetank/gate/v1',
    exitCode: gateStatus(result),
    verdict: verdictOf(result),
    outcome: outcomeOf(result),
    answer: gateAnswer(result).verdict.text,
    checks: testCases(result),
    ...result,
  });
}
