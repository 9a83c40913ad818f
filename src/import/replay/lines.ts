/** The lines of a text that comes piece by piece, without their ends and a byte order mark. */
export function* linesOfChunks(chunks: Iterable<string>): Generator<string, void, void> {
  const bare = (line: string) => line.replace(/^\uFEFF|\r$/g, '');
  let rest = '';
  for (const chunk of chunks) {
    let from = 0;
    for (let at = chunk.indexOf('\n'); at >= 0; at = chunk.indexOf('\n', from)) {
      yield bare(rest + chunk.slice(from, at));
      rest = '';
      from = at + 1;
    }
    rest += chunk.slice(from);
  }
  if (rest !== '') yield bare(rest);
}
