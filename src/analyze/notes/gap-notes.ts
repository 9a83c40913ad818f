/** Repeats the gaps that an import recorded in a scenario. */
import type { RunWarning } from '../../run/index.ts';
import { type CaptureGap, printable, type Scenario } from '../../scenario/index.ts';

export function importGaps({ kubernetes, etcd }: Scenario): CaptureGap[] {
  return [...(kubernetes?.gaps ?? []), ...(etcd.gaps ?? [])];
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
  const texts = importGaps(scenario).map(gapText);
  const clause = `the import has ${texts.length === 1 ? 'a gap' : `${texts.length} gaps`}`;
  return texts.map((message) => ({ code: 'import-gap', message, hint: '', clause }));
}
