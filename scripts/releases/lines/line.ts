/** A command line in parts that can be removed one by one. */

export type Part = readonly string[];

export interface Line {
  /** The command and its arguments. */
  readonly head: Part;
  readonly parts: readonly Part[];
  /** What makes the line cheap: `--print-config`, or a short run. */
  readonly tail: Part;
  /** A bundled cluster is part of the model, so that most of its fields can change. */
  readonly isBundled: boolean;
}

export const PRINT_CONFIG = '--print-config';

export function argvOf({ head, parts, tail }: Line): string[] {
  return [...head, ...parts.flat(), ...tail];
}

export function withPart(line: Line, part: Part): Line {
  return { ...line, parts: [...line.parts, part] };
}

export function shellText(line: Line): string {
  const quoted = (word: string): string =>
    /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
  return argvOf(line).map(quoted).join(' ');
}

/** Removes parts until the line has none that `stillDiffers` can do without. */
export async function shrunk(
  line: Line,
  stillDiffers: (line: Line) => Promise<boolean>,
): Promise<Line> {
  let best = line;
  for (const part of [...line.parts].reverse()) {
    const candidate = { ...best, parts: best.parts.filter((one) => one !== part) };
    if (await stillDiffers(candidate)) best = candidate;
  }
  return best === line ? line : shrunk(best, stillDiffers);
}
