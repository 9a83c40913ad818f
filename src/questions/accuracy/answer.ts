/** The answer of `accuracy`. */
import { type Answer, lines, type Span, section, span, table } from '../../output/answer.ts';
import { headline } from '../../output/diagnosis/headline.ts';
import { counted } from '../../output/format.ts';
import { etcdRunConstants } from '../../run/constants.ts';
import { validationSections } from './page.ts';
import type { ValidationReport } from './result.ts';

function accuracyVerdict({ goals, interrupted }: ValidationReport): Span {
  if (interrupted !== null) return headline([], { interrupted: true });
  const met = goals.filter((goal) => goal.met).length;
  const text = `${met} of ${counted(goals.length, 'goal')} passed.`;
  return met === goals.length
    ? span(`Pass: ${text}`, 'good')
    : span(`Fail (exit 99): ${text}`, 'bad');
}

/** The tables, the excluded rows, and then the goals that determine the exit code. */
export function accuracyAnswer(report: ValidationReport): Answer {
  const { rows, problems, goals } = report;
  const excluded = rows.filter((row) => !row.counted).length;
  const goalTexts = goals.map(({ met, name, value, limit, n }) => {
    const [found, most] = [value, limit].map((share) => `${(100 * share).toFixed(1)} %`);
    return `${met ? '✓ pass' : '✗ fail'} ${name}: ${found} (limit ${most}, n = ${n})`;
  });
  const sections = [
    ...validationSections(report, etcdRunConstants())
      .filter(({ title }) => title !== 'Goals')
      .map(({ title, head, rows }) => section(title, table(head, rows))),
    section(
      'Left out',
      lines(
        `${excluded} figures excluded from the goals (saturated CPU), ${problems.length} rows not simulated:`,
        ...problems.map((p) => `${p.file}.csv:${p.line} ${p.experiment}: ${p.reason}`),
      ),
    ),
    section('Goals', lines(...goalTexts)),
  ];
  return { verdict: accuracyVerdict(report), details: () => ({ title: '', sections }) };
}
