/** Renders the estimate of `wavetank size` for the page's sizing view. */

import type { Tone } from '../../../output/answer.ts';
import { grid } from '../../../output/html/document.ts';
import { el, fragment } from '../../../output/html/markup.ts';
import { blocksMarkup } from '../../../output/render/html.ts';
import { fullView } from '../../../output/render/views.ts';
import { causeBars } from '../pictures/cause-bars.ts';
import { growthPictures } from '../pictures/growth.ts';
import { useBars } from '../pictures/use-bars.ts';
import type { SizeResult } from './result.ts';
import { planBlocks } from './text/details.ts';
import { sizeScreen } from './text/screen.ts';

export interface SizingAnswer {
  readonly headline: string;
  readonly tone?: Tone;
  /** The console's screen, with pictures in place of its table. */
  readonly briefHtml: string;
  readonly detailsHtml: string;
}

export function sizingAnswer(answer: SizeResult): SizingAnswer {
  const screen = sizeScreen(answer);
  // The footer names the flags of the command, which the page shows itself.
  const { verdict, lead, sections } = fullView({ ...screen, footer: '' });
  const table = lead.findIndex(({ kind }) => kind === 'table');
  const brief = fragment(
    blocksMarkup(table < 0 ? lead : lead.slice(0, table)),
    grid([...useBars([answer]), ...growthPictures([answer])]),
    blocksMarkup(table < 0 ? [] : lead.slice(table + 1)),
  );
  const details = fragment(
    blocksMarkup(planBlocks(answer)),
    sections.map(({ title, blocks }) => [el('h3', {}, title), blocksMarkup(blocks)]),
    grid(causeBars(answer.causes)),
  );
  return {
    headline: verdict.text,
    tone: verdict.tone,
    briefHtml: brief.markup,
    detailsHtml: details.markup,
  };
}
