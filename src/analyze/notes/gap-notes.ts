/** Repeats the gaps that an import recorded in a scenario. */

import type { CaptureGap, Scenario } from '../../../spec/scenario/index.ts';
import type { RunWarning } from '../../run/result.ts';
import { printable } from '../../scenario/syntax/saved-text.ts';

export function importGaps({ kubernetes, etcd }: Scenario): CaptureGap[] {
  return [...(kubernetes?.gaps ?? []), ...(etcd.gaps ?? [])];
}

/** The gaps that limit what the scenario can show. Trouble has a note of its own. */
export function openGaps(scenario: Scenario): CaptureGap[] {
  return importGaps(scenario).filter(({ kind }) => kind !== 'trouble');
}

/** The faults that an imported or measured file showed. A run need not reproduce them. */
export function troubleWarnings(scenario: Scenario): RunWarning[] {
  const texts = [...importGaps(scenario), ...(scenario.fieldNotes ?? [])]
    .filter(({ kind }) => kind === 'trouble')
    .map(({ text }) => printable(text).replace(/\.$/, ''));
  if (texts.length === 0) return [];
  return [
    {
      code: 'real-trouble',
      message: `The real cluster was in trouble: ${[...new Set(texts)].join('; ')}.`,
      hint: 'This result does not rule that out.',
      clause: 'the real cluster was in trouble',
    },
  ];
}

export function gapText({ text }: Pick<CaptureGap, 'text'>): string {
  return `Import gap: ${printable(text)}`;
}

/** Whether the number of control-plane hosts is that of an imported cluster, and no default. */
export function hasObservedHosts({ kubernetes }: Scenario): boolean {
  const isImported = kubernetes?.gaps?.every(({ kind }) => kind !== 'assumed-hosts') ?? false;
  return isImported || kubernetes?.calibration !== undefined;
}

/** The gaps as `validate` reports them. */
export function gapWarnings(scenario: Scenario): RunWarning[] {
  const texts = openGaps(scenario).map(gapText);
  const clause = `the import has ${texts.length === 1 ? 'a gap' : `${texts.length} gaps`}`;
  return texts.map((message) => ({ code: 'import-gap', message, hint: '', clause }));
}
