/** The job summary of a gate that ends with an error. */

import { span, verbatim } from '../../../output/answer.ts';
import { markdownText } from '../../../output/render/markdown.ts';

export function errorMarkdown(code: number, lines: readonly string[]): string {
  const verdict = span(`Error (exit ${code}): nothing was judged.`, 'bad');
  const details = () => ({ title: 'wavetank', sections: [] });
  return `${markdownText({ verdict, blocks: [verbatim(lines)], details }, 3)}\n`;
}
