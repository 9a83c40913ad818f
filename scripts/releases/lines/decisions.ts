/** The differences from a release that are intended, each with its reason. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { Difference } from './differences.ts';

export interface Decision {
  /** The older side. */
  readonly releases: readonly string[];
  readonly kind: Difference['kind'];
  /** A regular expression for the whole subject. */
  readonly subject: string;
  /** A regular expression for a part of the minimal line. Without it, every line is meant. */
  readonly line?: string;
  readonly reason: string;
}

export const DECISIONS = 'scripts/releases/lines/decisions.yaml';

export function decisionsFor(release: string): Decision[] {
  const all: Decision[] = parse(readFileSync(new URL('decisions.yaml', import.meta.url), 'utf8'));
  return all.filter(({ releases }) => releases.some((commit) => release.startsWith(commit)));
}

/** Without `minimalLine`, only the decisions that hold for every line count. */
export function decisionOn(
  decisions: readonly Decision[],
  difference: Difference,
  minimalLine?: string,
): Decision | undefined {
  return decisions.find(
    ({ kind, subject, line }) =>
      kind === difference.kind &&
      new RegExp(`^(${subject})$`).test(difference.subject) &&
      (line === undefined || (minimalLine !== undefined && new RegExp(line).test(minimalLine))),
  );
}
