/**
 * Parses an experiment's symptoms: causes, each with the metrics that distinguish it from others.
 */

import type { ExperimentValue } from '../fields/experiment.ts';
import type { Checker } from '../reader/checker.ts';
import { type ClaimFigure, checkNames, type Where } from './claims.ts';

/** An observable symptom and its possible causes. Used to generate experiments/symptoms.md. */
export interface Symptom {
  readonly name: string;
  readonly symptom: string;
  readonly causes: readonly SymptomCause[];
}

export interface SymptomCause {
  readonly cause: string;
  readonly figures: readonly ClaimFigure[];
}

/** `wheres` and `figures` have one entry per item of `value.thresholds`. */
export function readSymptoms(
  value: ExperimentValue,
  wheres: readonly Where[],
  figures: readonly ClaimFigure[],
  checker: Checker,
): Symptom[] {
  const names = value.symptoms.map(({ name }) => name);
  checkNames(value, 'symptom', names, checker);
  return value.symptoms.map(({ name, symptom }, i) => {
    const causes = new Map<string, ClaimFigure[]>();
    value.thresholds.forEach((threshold, at) => {
      if (threshold.symptom !== name) return;
      // If `cause` is not set, use the axis labels from `where`.
      const point = () => (wheres[at] ?? []).flatMap(([, labels]) => labels).join(', ');
      const cause = threshold.cause === '' ? point() : threshold.cause;
      causes.set(cause, [...(causes.get(cause) ?? []), figures[at]]);
    });
    if (causes.size === 0) {
      checker.at(`symptoms[${i}]`, 'WT1606', `no threshold shows a cause of the symptom ${name}`, {
        hint: `add \`symptom: ${name}\` to the thresholds that identify its causes`,
      });
    }
    return { name, symptom, causes: [...causes].map(([cause, own]) => ({ cause, figures: own })) };
  });
}
