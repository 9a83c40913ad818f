/** The syntax of a field path, such as `a.b[0].c["d.e"]`. */

/** One path segment. `rest` is the path from this segment on, for keys that contain dots. */
export interface PathStep {
  readonly name: string;
  readonly rest: string;
}

const STEPS_MAX = 50;

/** Splits a path such as `a.b[0].c["d.e"]` into segments. Returns null if it is invalid. */
export function splitPath(path: string): readonly PathStep[] | null {
  const steps: PathStep[] = [];
  const step = /\[\s*(?:"([^"]*)"|'([^']*)'|([^\]"']+))\s*\]|([^.[\]]+)/y;
  let at = 0;
  while (at < path.length) {
    if (steps.length > 0 && path[at] === '.') at++;
    step.lastIndex = at;
    const match = step.exec(path);
    if (match === null || steps.length >= STEPS_MAX) return null;
    const name = match[1] ?? match[2] ?? match[3] ?? match[4];
    const bracketed = match[4] === undefined;
    steps.push({
      name: name.trim(),
      rest: bracketed && step.lastIndex === path.length ? name : path.slice(at),
    });
    at = step.lastIndex;
  }
  return steps.length === 0 ? null : steps;
}

/** Whether a path leads to a field or an item inside another. */
export function isInside(path: string, outer: string): boolean {
  return path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`);
}
