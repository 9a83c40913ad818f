/** The checks of `gate` as test cases, for its details and for JUnit. */

import type { ThresholdResult } from '../../../analyze/verdicts/thresholds.ts';
import { changeText } from '../../../output/compare/change-text.ts';
import type { CheckedChange } from '../../../output/compare/checked-change.ts';
import { inWindow, thresholdValue } from '../../../output/figures.ts';
import { formatValue } from '../../../output/format.ts';
import { sloTitle } from '../../../scenario/thresholds/slos.ts';
import { causeOf, type GateCheck, gateChecks, triedOf } from './checks.ts';
import type { CheckReport } from './ci.ts';
import { refusalsIn, unjudgedControlPlane } from './omissions.ts';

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

export interface Case {
  readonly suite: string;
  /** The point of a sweep. */
  readonly axes?: string;
  readonly name: string;
  readonly verdict: string;
  readonly message: string;
  /** The cause and the remedy of a failure. */
  readonly explanation?: string;
}

function explanationOf(check: GateCheck, report: CheckReport): string {
  if (check.verdict !== 'fail') return '';
  const tried = triedOf(check, report);
  if (tried) return tried.map(({ label, texts }) => `${label}: ${texts.join(' ')}`).join('\n');
  const { cause, suspect, remedy, untried } = causeOf(check, report);
  return [
    cause && `Cause: ${cause}`,
    suspect && `Suspect: ${suspect}`,
    remedy && `Try: ${remedy}`,
    untried && `Not tried: ${untried}`,
  ]
    .filter(Boolean)
    .join('\n');
}

function described(check: GateCheck): Pick<Case, 'name' | 'message'> {
  if (check.change) return { name: check.change.text, message: changeFound(check.change) };
  if ('objection' in check)
    return { name: check.row.name, message: `${check.verdict}: ${check.clause}` };
  return { name: thresholdName(check.threshold), message: found(check.threshold) };
}

/** The cases that do not pass come first. */
export function casesOf(report: CheckReport): Case[] {
  const { incomplete = [], uncompared = [], proposal } = report;
  const name = [report.name, ...(proposal?.clusters ?? [])].join(' ');
  const obstacles = (
    expected: string,
    verdict: string,
    messages: string | readonly string[],
  ): Case[] =>
    [messages].flat().map((message) => ({ suite: name, name: expected, verdict, message }));
  const refusals = refusalsIn(proposal).map(({ text }) => text);
  const suite = (axes: string, kind: string) => `${name}${axes === '' ? '' : ` ${axes}`}${kind}`;
  return [
    ...obstacles('a real cluster can apply the change', 'fail', refusals),
    ...obstacles(
      'the results are compared with a baseline',
      'inconclusive',
      refusals.length > 0 ? [] : uncompared,
    ),
    ...obstacles(
      'the control plane is judged',
      'inconclusive',
      unjudgedControlPlane(proposal) || [],
    ),
    ...obstacles('the results are complete', 'incomplete', incomplete),
    ...gateChecks(report).map((check) => ({
      verdict: check.verdict,
      axes: check.axes,
      explanation: explanationOf(check, report),
      suite: suite(check.axes, check.change ? ' against the baseline' : ''),
      ...described(check),
    })),
    ...(report.untested ?? []).map(({ axes, threshold }) => ({
      suite: suite(axes, ''),
      axes,
      name: thresholdName(threshold),
      verdict: threshold.verdict,
      message: found(threshold),
    })),
    ...(proposal?.others ?? []).flatMap((one) => casesOf({ ...one, name: report.name })),
  ];
}
