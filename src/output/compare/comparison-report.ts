/** The full report of `compare`, for the terminal, Markdown and HTML. */
import {
  type ComparisonFindings,
  type ComparisonOptions,
  comparisonSections,
} from '../comparison.ts';
import type { Report } from '../report.ts';
import { comparisonLead } from './comparison-brief.ts';

export function comparisonReport(
  comparison: ComparisonFindings,
  options: ComparisonOptions,
): Report {
  return {
    title: 'Effect of the change',
    lead: comparisonLead(comparison),
    facts: [
      '~ means no significant difference (95 % confidence). All metrics are in comparison.csv.',
      ...(comparison.notes ?? []),
    ],
    sections: comparisonSections(comparison, options),
  };
}
