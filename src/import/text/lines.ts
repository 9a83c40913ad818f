/** Splits text into lines, without their endings. */

/** Spreadsheets for the Mac end lines with CR alone. */
export const LINE_END = /\r\n?|\n/;

/** Yields one line at a time. Splitting hundreds of megabytes at once would take gigabytes. */
export function* linesOfChunks(chunks: Iterable<string>): Generator<string, void, void> {
  const ends = new RegExp(LINE_END, 'g');
  let rest = '';
  let isAfterReturn = false;
  for (const chunk of chunks) {
    if (chunk === '') continue;
    let from = isAfterReturn && chunk[0] === '\n' ? 1 : 0;
    ends.lastIndex = from;
    for (let end = ends.exec(chunk); end !== null; end = ends.exec(chunk)) {
      yield rest + chunk.slice(from, end.index);
      rest = '';
      from = ends.lastIndex;
    }
    rest += chunk.slice(from);
    isAfterReturn = chunk.endsWith('\r');
  }
  if (rest !== '') yield rest;
}
