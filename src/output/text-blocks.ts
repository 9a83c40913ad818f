/** Renders the blocks of a report as terminal lines. */
import type { Colors } from './colors.ts';
import type { Block, Span, Tone } from './report.ts';
import { type Paint, textTable } from './text-table.ts';

export function blockLines(block: Block, colors: Colors): string[] {
  const paint = (one: Span): Paint => paintOf(one.tone, colors);
  switch (block.kind) {
    case 'table': {
      const rows = block.rows.map((row) => {
        return row.map((cell) => ({ text: cell.text, paint: paint(cell) }));
      });
      return textTable(block.columns, rows, colors.dim);
    }
    case 'lines':
      return block.lines.map((row) => `  ${row.map((one) => paint(one)(one.text)).join('')}`);
    case 'verbatim':
      return block.lines.map((line) => `  ${line}`);
  }
}

export function paintOf(tone: Tone, colors: Colors): Paint {
  switch (tone) {
    case 'plain':
      return (text) => text;
    case 'strong':
      return colors.bold;
    case 'good':
      return colors.green;
    case 'bad':
      return colors.red;
    case 'warn':
      return colors.yellow;
    case 'dim':
      return colors.dim;
  }
}
