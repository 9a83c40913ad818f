/**
 * Formats verdicts for CI tools: JUnit XML, a Markdown summary, github-action-benchmark and Bencher
 * Metric Format. All are pure functions of the checked thresholds.
 */

import {
  type Cause,
  type HealthChange,
  isUpper,
  type Summary,
  type ThresholdResult,
  type UseChange,
} from '../analyze/index.ts';
import { sloTitle } from '../scenario/index.ts';
import { thresholdValue } from './figures.ts';
import { formatValue } from './format.ts';
import { changeText } from './gate/change-text.ts';
import { causeOf, type GateCheck, gateChecks, gateLead } from './gate/gate-brief.ts';
import { briefMarkdown } from './markdown.ts';
import { markdownTable } from './markdown-table.ts';

export interface Checked {
  /** Axes of the point; '' for a single scenario. */
  readonly axes: string;
  readonly threshold: ThresholdResult;
}

/** The statistic of a threshold. */
interface FigureFacts extends Pick<ThresholdResult, 'metric' | 'statistic' | 'window'> {
  readonly kind: 'figure';
  readonly limit: string;
  /** Where the added time went, if a latency fails. */
  readonly causes?: readonly Cause[];
}

interface WorkFacts {
  readonly kind: 'work';
  readonly name: string;
  readonly limit: string;
}

/** A change from the baseline, with its verdict. */
export interface CheckedChange {
  readonly axes: string;
  readonly text: string;
  readonly verdict: ThresholdResult['verdict'];
  readonly before: number | null;
  readonly after: number | null;
  readonly unit: ThresholdResult['unit'];
  readonly note: string;
  /** What was compared. */
  readonly facts?: FigureFacts | WorkFacts | UseChange | HealthChange;
}

export interface CheckReport {
  readonly name: string;
  readonly thresholds: readonly Checked[];
  readonly changes: readonly CheckedChange[];
  /** The durations of the steps. They have no limit, and go only into benchmark files. */
  readonly durations?: readonly Checked[];
  /** What is missing from the results or the baseline. Each entry is a case that cannot pass. */
  readonly incomplete?: readonly string[];
  /** Why the results were not compared with the baseline that was asked for. */
  readonly uncompared?: string;
  /** What the comparison had to leave out, one sentence each. */
  readonly skipped?: readonly string[];
  /** The summary of the results, for their diagnosis and notes. */
  readonly summary?: Summary;
}

/** Escapes XML's five special characters, and replaces those invalid in XML 1.0 with U+FFFD. */
function xml(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: it must match control characters.
  const clean = text.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/g, '\ufffd');
  return clean
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/>/g, '&gt;')
    .replace(/"/g, '&quot;')
    .replace(/'/g, '&apos;');
}

/** Returns a suffix that distinguishes thresholds by window; '' for the whole measured time. */
export function inWindow(window: string): string {
  return window === 'all' ? '' : ` in ${window}`;
}

export function thresholdName({ metric, expect, window }: ThresholdResult): string {
  return `${sloTitle(metric)} ${expect}${inWindow(window)}`;
}

function found(threshold: ThresholdResult): string {
  const { low, high, unit, note, verdict } = threshold;
  const interval =
    low === null || high === null || low === high
      ? ''
      : ` (${formatValue(low, unit)} .. ${formatValue(high, unit)})`;
  return `${verdict}: ${thresholdValue(threshold)}${interval}${note === '' ? '' : `, ${note}`}`;
}

function changeFound(change: CheckedChange): string {
  const { verdict, note } = change;
  const { before, after } = changeText(change);
  const text = `${verdict}: ${before} before, ${after} now`;
  return note === '' ? text : `${text}, ${note}`;
}

interface Case {
  readonly suite: string;
  readonly name: string;
  readonly verdict: string;
  readonly message: string;
  /** The cause and the remedy of a failure. */
  readonly explanation?: string;
}

function explanationOf(check: GateCheck): string {
  if (check.verdict !== 'fail') return '';
  const { cause, remedy } = causeOf(check);
  return [cause && `Cause: ${cause}`, remedy && `Try: ${remedy}`].filter(Boolean).join('\n');
}

/** The cases that do not pass come first. */
function casesOf(report: CheckReport): Case[] {
  const { name, incomplete = [], uncompared } = report;
  const suite = (axes: string, kind: string) => `${name}${axes === '' ? '' : ` ${axes}`}${kind}`;
  return [
    ...(uncompared === undefined
      ? []
      : [
          {
            suite: name,
            name: 'the results are compared with a baseline',
            verdict: 'inconclusive',
            message: uncompared,
          },
        ]),
    ...incomplete.map((message) => ({
      suite: name,
      name: 'the results are complete',
      verdict: 'incomplete',
      message,
    })),
    ...gateChecks(report).map((check) => ({
      verdict: check.verdict,
      explanation: explanationOf(check),
      ...(check.change === undefined
        ? {
            suite: suite(check.axes, ''),
            name: thresholdName(check.threshold),
            message: found(check.threshold),
          }
        : {
            suite: suite(check.axes, ' against the baseline'),
            name: check.change.text,
            message: changeFound(check.change),
          }),
    })),
  ];
}

/** Renders JUnit XML. A failed check is a failure and an inconclusive one is an error. */
export function junitXml(report: CheckReport): string {
  const cases = casesOf(report);
  const failed = (of: readonly Case[]) => of.filter((c) => c.verdict === 'fail').length;
  const undecided = (of: readonly Case[]) =>
    of.filter((c) => c.verdict !== 'fail' && c.verdict !== 'pass').length;
  const counts = (of: readonly Case[]) =>
    `tests="${of.length}" failures="${failed(of)}" errors="${undecided(of)}"`;
  const answer = xml(gateLead(report).title);
  const lines = ['<?xml version="1.0" encoding="UTF-8"?>'];
  lines.push(`<testsuites name="wavetank" ${counts(cases)}>`);
  for (const suite of new Set(cases.map((c) => c.suite))) {
    const own = cases.filter((c) => c.suite === suite);
    lines.push(`  <testsuite name="${xml(suite)}" ${counts(own)}>`);
    lines.push(`    <properties><property name="answer" value="${answer}"/></properties>`);
    for (const { name, verdict, message, explanation } of own) {
      const head = `    <testcase classname="${xml(suite)}" name="${xml(name)}"`;
      if (verdict === 'pass') {
        lines.push(`${head}/>`);
        continue;
      }
      const tag = verdict === 'fail' ? 'failure' : 'error';
      const text = `message="${xml(message)}" type="${xml(verdict)}"`;
      const end = explanation ? `>${xml(explanation)}</${tag}>` : '/>';
      lines.push(`${head}>`, `      <${tag} ${text}${end}`, '    </testcase>');
    }
    lines.push('  </testsuite>');
  }
  lines.push('</testsuites>');
  return `${lines.join('\n')}\n`;
}

/** Escapes scenario text so that it is not interpreted as Markdown or HTML. */
function plain(text: string): string {
  return text
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/([\\`*_[\]|~#])/g, '\\$1');
}

/** Renders the report as Markdown for a pull request or GITHUB_STEP_SUMMARY. */
export function checkMarkdown(report: CheckReport): string {
  const cases = casesOf(report);
  const rows = cases.map((c) => [
    plain(c.verdict),
    plain(c.suite),
    plain(c.name),
    plain(c.message),
  ]);
  const columns = ['verdict', 'of', 'expected', 'found'];
  const bad = cases.filter((c) => c.verdict !== 'pass').length;
  const head = bad === 0 ? 'all thresholds pass' : `${bad} of ${cases.length} do not pass`;
  const table = rows.length === 0 ? ['No thresholds.'] : markdownTable(columns, rows);
  return [
    `### wavetank: ${plain(report.name)}: ${head}`,
    '',
    ...briefMarkdown(gateLead(report)),
    ...table,
    '',
    '',
  ].join('\n');
}

function benchmarkName({ axes, threshold }: Checked): string {
  const { metric, statistic, window } = threshold;
  return `${axes === '' ? '' : `${axes} `}${metric} ${statistic}${inWindow(window)}`;
}

function benchmarked({ thresholds, durations = [] }: CheckReport): Checked[] {
  return [...thresholds, ...durations];
}

/** Whether smaller values are better for this threshold. */
function wantsSmall({ threshold }: Checked): boolean {
  return isUpper(threshold.operator);
}

/**
 * Input of github-action-benchmark (tool `customSmallerIsBetter` or `customBiggerIsBetter`): an
 * array of { name, unit, value, range, extra }.
 */
export function githubBenchmark(report: CheckReport, smallerIsBetter: boolean): string {
  const seen = new Set<string>();
  const entries = benchmarked(report).flatMap((checked) => {
    const { value, low, high, unit, expect, verdict } = checked.threshold;
    const name = benchmarkName(checked);
    if (value === null || wantsSmall(checked) !== smallerIsBetter || seen.has(name)) return [];
    seen.add(name);
    const range = low === null || high === null ? {} : { range: `± ${(high - low) / 2}` };
    return [
      {
        name,
        unit,
        value,
        ...range,
        extra: report.thresholds.includes(checked) ? `${expect}: ${verdict}` : 'no limit',
      },
    ];
  });
  return `${JSON.stringify(entries, null, 2)}\n`;
}

/** Returns a Bencher measure slug. Latency and throughput are built in; Bencher creates others. */
function measureOf({ unit, statistic }: ThresholdResult): string {
  if (unit === 's') return 'latency';
  if (unit === '1/s') return 'throughput';
  return statistic.replace(/[^A-Za-z0-9]+/g, '-');
}

/** Bencher Metric Format, latency in ns: { name: { measure: { value, bounds } } }. */
export function bencherJson(report: CheckReport): string {
  const result: Record<string, Record<string, object>> = {};
  for (const checked of benchmarked(report)) {
    const { value, low, high, unit } = checked.threshold;
    if (value === null) continue;
    const scale = unit === 's' ? 1e9 : 1;
    const bounds =
      low === null || high === null ? {} : { lower_value: low * scale, upper_value: high * scale };
    const metric = { value: value * scale, ...bounds };
    result[benchmarkName(checked)] = { [measureOf(checked.threshold)]: metric };
  }
  return `${JSON.stringify(result, null, 2)}\n`;
}
