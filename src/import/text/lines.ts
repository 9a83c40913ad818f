/** Splits text into lines, without their endings. */

/** Spreadsheets for the Mac end lines with CR alone. */
export const LINE_END = /\r\n?|\n/;

export class LineSplitter {
  readonly #ends = new RegExp(LINE_END, 'g');
  #rest = '';
  #isAfterReturn = false;

  /** The text after the last line ending. */
  get rest(): string {
    return this.#rest;
  }

  /** Yields one line at a time. Splitting hundreds of megabytes at once would take gigabytes. */
  *push(chunk: string): Generator<string, void, void> {
    if (chunk === '') return;
    let from = this.#isAfterReturn && chunk[0] === '\n' ? 1 : 0;
    this.#isAfterReturn = chunk.endsWith('\r');
    this.#ends.lastIndex = from;
    for (let end = this.#ends.exec(chunk); end !== null; end = this.#ends.exec(chunk)) {
      const line = this.#rest + chunk.slice(from, end.index);
      this.#rest = '';
      from = this.#ends.lastIndex;
      yield line;
    }
    this.#rest += chunk.slice(from);
  }
}

export function* linesOfChunks(chunks: Iterable<string>): Generator<string, void, void> {
  const splitter = new LineSplitter();
  for (const chunk of chunks) yield* splitter.push(chunk);
  if (splitter.rest !== '') yield splitter.rest;
}
