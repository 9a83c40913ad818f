/** Holds a draft scenario in which each value has a reason, which becomes its comment. */
import { printYaml, type YamlValue } from '../../scenario/index.ts';
import { wrapLists } from '../profile-yaml.ts';

type Tree = { [key: string]: YamlValue };

const COLUMNS_MAX = 92;

export class Draft {
  readonly #root: Tree = {};
  readonly #comments: Record<string, string> = {};

  /** `path` in dots. The comment is a sentence or two; '' for what needs none. */
  put(path: string, value: YamlValue, comment = ''): void {
    const steps = path.split('.');
    const last = steps.pop() ?? '';
    let at = this.#root;
    for (const step of steps) {
      const inner = at[step];
      if (inner === undefined) at[step] = {};
      // What was put below another path is a mapping.
      at = at[step] as Tree;
    }
    at[last] = value;
    if (comment !== '') this.#comments[path] = wrapped(comment, 2 * steps.length).trimStart();
  }

  /** Says more of a value that is there. */
  comment(path: string, text: string): void {
    this.#comments[path] = wrapped(text, 2 * (path.split('.').length - 1)).trimStart();
  }

  get(path: string): YamlValue | undefined {
    let at: YamlValue | undefined = this.#root;
    for (const step of path.split('.')) {
      if (at === null || typeof at !== 'object' || Array.isArray(at)) return undefined;
      at = (at as Tree)[step];
    }
    return at;
  }

  text(head: string): string {
    const lines = wrapped(head, 0).split('\n');
    const yaml = wrapLists(printYaml(this.#root, this.#comments));
    return `${lines.map((line) => `#${line}`).join('\n')}\n${yaml}`;
  }
}

/** Lines that each begin with a space, as they follow a '#'. */
function wrapped(text: string, indent: number): string {
  const lines: string[] = [];
  for (const paragraph of text.split('\n')) {
    let line = '';
    for (const word of paragraph.split(' ')) {
      if (line !== '' && indent + line.length + word.length + 2 > COLUMNS_MAX) {
        lines.push(line);
        line = '';
      }
      line += ` ${word}`;
    }
    lines.push(line);
  }
  return lines.join('\n');
}
