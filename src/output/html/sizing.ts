/** Renders the estimate of `wavetank size` for the page's sizing view. */
import type { SizeAnswer } from '../../plan/answers.ts';
import type { Tone } from '../answer.ts';
import { sizeScreen } from '../plan/size-answer.ts';
import { planBlocks } from '../plan/size-details.ts';
import { blocksMarkup } from '../render/html.ts';
import { fullView } from '../render/views.ts';
import { causeBars } from './cause-bars.ts';
import { grid } from './document.ts';
import { growthPictures } from './growth.ts';
import { el, fragment } from './markup.ts';
import { useBars } from './use-bars.ts';

export interface SizingAnswer {
  readonly headline: string;
  readonly tone?: Tone;
  /** The console's screen, with pictures in place of its table. */
  readonly briefHtml: string;
  readonly detailsHtml: string;
}

export function sizingAnswer(answer: SizeAnswer): SizingAnswer {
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
