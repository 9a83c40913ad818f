/** Renders the JSON documents of the commands. Programs rely on their kinds and keys. */
import type { Summary } from '../analyze/notes/notes.ts';
import type { Advice } from './advice.ts';
import type { ComparisonFindings } from './compare/comparison-details.ts';
import { capacityVerdict } from './plan/capacity-answer.ts';
import type { CapacityFindings } from './plan/capacity-details.ts';
import type { SizeFindings } from './plan/size-details.ts';
import { worstVerdict } from './plan/sizes-answer.ts';
import type { ReviewFindings } from './review.ts';

/** NaN and infinities become null. */
export function jsonText(data: unknown): string {
  return `${JSON.stringify(data, null, 2)}\n`;
}

/** The data behind the tables of a run, in the order of the summary's fields. */
export function renderJson(summary: Summary): string {
  return jsonText({ kind: 'wavetank/summary/v1', ...summary });
}

export function adviceJson({ constants: _, ...advice }: Advice): string {
  return jsonText({ kind: 'wavetank/advice/v1', ...advice });
}

export function reviewJson(findings: ReviewFindings): string {
  return jsonText({ kind: 'wavetank/review/v1', ...findings });
}

export function comparisonJson(findings: ComparisonFindings): string {
  return jsonText({ kind: 'wavetank/comparison/v1', ...findings });
}

export function capacityJson({ name, command, answers }: CapacityFindings): string {
  const verdict = capacityVerdict(answers);
  return jsonText({ kind: 'wavetank/capacity/v1', name, command, verdict, answers });
}

export function sizesJson(all: readonly SizeFindings[]): string {
  const sizes = all.map((findings) => ({ kind: 'wavetank/size/v1', ...findings }));
  if (all.length === 1) return jsonText(sizes[0]);
  return jsonText({ kind: 'wavetank/sizes/v1', verdict: worstVerdict(all), sizes });
}
