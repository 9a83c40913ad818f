/** Splits streamed text into lines, removing line endings. */

/** Spreadsheets for the Mac end lines with CR alone. */
export const LINE_END = /\r\n?|\n/;

export function* linesOfChunks(chunks: Iterable<string>): Generator<string, void, void> {
  let rest = '';
  let isAfterReturn = false;
  for (const chunk of chunks) {
    if (chunk === '') continue;
    const lines = chunk.slice(isAfterReturn && chunk[0] === '\n' ? 1 : 0).split(LINE_END);
    isAfterReturn = chunk.endsWith('\r');
    lines[0] = rest + lines[0];
    rest = lines.pop() ?? '';
    yield* lines;
  }
  if (rest !== '') yield rest;
}
