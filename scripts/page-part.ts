/** Replaces a generated section of a Markdown page. Two HTML comments delimit the section. */

/** Replaces the section `name` with `text`. `writer` is the command or test that generates it. */
export function withPart(page: string, name: string, writer: string, text: string): string {
  const begin = `<!-- ${name}: written by ${writer} -->\n`;
  const end = `<!-- end of ${name} -->`;
  const from = page.indexOf(begin);
  const to = page.indexOf(end, from);
  if (from < 0 || to < 0) throw new Error(`the page needs the lines\n${begin}${end}`);
  return page.slice(0, from + begin.length) + text + page.slice(to);
}

/** Returns the text of the generated section `name`. */
export function partOf(page: string, name: string): string {
  const part = new RegExp(`<!-- ${name}: written by .* -->\n([^]*?)<!-- end of ${name} -->`);
  const text = part.exec(page)?.[1];
  if (text === undefined) throw new Error(`the page has no part '${name}'`);
  return text;
}
