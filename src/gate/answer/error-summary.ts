/** The job summary of a gate that ends with an error. */
import { markdownText, span, verbatim } from '../../output/index.ts';

export function errorMarkdown(code: number, lines: readonly string[]): string {
  const verdict = span(`Error (exit ${code}): nothing was judged.`, 'bad');
  const details = () => ({ title: 'wavetank', sections: [] });
  return `${markdownText({ verdict, blocks: [verbatim(lines)], details }, 3)}\n`;
}
