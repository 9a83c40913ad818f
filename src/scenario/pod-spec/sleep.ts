/** Reads how long a command sleeps. It follows sleep(1), and the simple forms of `sh -c`. */
import { NS_PER_S } from '../../../engine/core/index.ts';

export interface Sleep {
  /** The sum of the sleeps that were read. Infinity if the command never ends. */
  readonly ns: number;
  /** A sleep depends on a variable or a condition, so `ns` can be wrong. */
  readonly isUncertain: boolean;
  /** The command also runs a program whose duration is unknown. */
  readonly runsProgram: boolean;
}

const NO_SLEEP: Sleep = { ns: 0, isUncertain: false, runsProgram: false };
const UNIT_SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };
/** A longer sleep counts as endless, because nanoseconds are exact only up to 104 days. */
export const SLEEP_NS_MAX = 30 * UNIT_SECONDS.d * NS_PER_S;
const SHELL_DEPTH_MAX = 4;

const OPERAND = /^\+?((?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?)([smhd])?$/;
const SHELL = /^(ba|a|da|k|z)?sh$/;
/** Words that can stand before the name of the program. */
const PREFIX = /^(\w+=.*|--|[{}!]|do|then|else|(.*\/)?(exec|env|busybox|time|tini|dumb-init))$/s;
const INSTANT = /^(|:|\[|cd|date|echo|exit|export|false|printf|set|test|touch|trap|true|wait)$/;
/** A comment, a redirection, an operator or a word. */
const TOKEN =
  /#.*|[\d&]?[<>]+&? *[^\s;&|()]*|&&|\|\||[;&|\n]|(?:"[^"]*"|'[^']*'|\$\([^)]*\)+|[^\s;&|<>()])+/g;

interface Statement {
  readonly words: readonly string[];
  /** The operator that follows it. */
  readonly end: string;
}

/** NaN if sleep(1) would refuse the operand. */
function operandNs(operand: string): number {
  if (/^\+?inf(inity)?[smhd]?$/i.test(operand)) return Infinity;
  const [, amount, unit = 's'] = OPERAND.exec(operand) ?? [];
  return Math.round(Number(amount) * UNIT_SECONDS[unit] * NS_PER_S);
}

function withoutPrefix(words: readonly string[]): readonly string[] {
  const first = words.findIndex((word) => !PREFIX.test(word));
  return first < 0 ? [] : words.slice(first);
}

function statementsOf(script: string): Statement[] {
  const statements: Statement[] = [];
  let words: string[] = [];
  for (const [token] of `${script.replaceAll('\\\n', ' ')}\n`.matchAll(TOKEN)) {
    if (/^(#|[\d&]?[<>])/.test(token)) continue;
    if (!/^[;&|\n]/.test(token)) words.push(token.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
    else if (words.length > 0) {
      statements.push({ words: withoutPrefix(words), end: token });
      words = [];
    }
  }
  return statements;
}

/** How often the body of a loop or a branch runs; NaN if the script does not show it. */
function repeatsOf([keyword, ...rest]: readonly string[]): number {
  if (keyword === 'while' && /^(true|:|sleep)$/.test(rest[0])) return Infinity;
  if (keyword !== 'for' || rest[1] !== 'in') return Number.NaN;
  const items = rest.slice(2);
  const list = items.join(' ');
  const range = /^\$\(seq (?:(\d+) )?(\d+)\)$/.exec(list) ?? /^\{(\d+)\.\.(\d+)\}$/.exec(list);
  if (range !== null) return Math.max(0, Number(range[2]) - Number(range[1] ?? 1) + 1);
  return /[$`*?{]/.test(list) ? Number.NaN : items.length;
}

function scriptSleep(script: string, depth: number): Sleep {
  const statements = statementsOf(script);
  const lastOf = (name: RegExp): number =>
    statements.map(({ words }) => name.test(words[0] ?? '')).lastIndexOf(true);
  const lastExit = lastOf(/^(break|exit|return)$/);
  const lastLoopEnd = lastOf(/^done$/);
  const lastWait = lastOf(/^wait$/);
  const canLeaveLoop = lastOf(/^break$/) >= 0 || (lastExit >= 0 && lastExit < lastLoopEnd);
  const total = { ...NO_SLEEP };
  /** How often each open block runs, with the blocks around it. */
  const blocks: number[] = [];
  let backgroundEndNs = 0;
  for (const [index, { words, end }] of statements.entries()) {
    const times = blocks.at(-1) ?? 1;
    if (/^(for|while|until|if|case)$/.test(words[0])) {
      const repeats = canLeaveLoop ? Number.NaN : times * repeatsOf(words);
      if (repeats === Infinity) return { ...NO_SLEEP, ns: Infinity };
      blocks.push(repeats);
    } else if (/^(done|fi|esac)$/.test(words[0])) blocks.pop();
    else if (words[0] === 'wait') total.ns = Math.max(total.ns, backgroundEndNs);
    else if (end !== '&' || index < lastWait) {
      const own = commandSleep(words, depth);
      total.runsProgram ||= own.runsProgram;
      total.isUncertain ||= own.isUncertain;
      if (own.ns === 0 || times === 0) continue;
      const isConditional = Number.isNaN(times) || statements[index - 1]?.end === '||';
      total.isUncertain ||= isConditional || (end === '&' && times > 1);
      if (end === '&') backgroundEndNs = Math.max(backgroundEndNs, total.ns + own.ns);
      else total.ns += isConditional ? own.ns : own.ns * times;
    }
  }
  return total;
}

function commandSleep(command: readonly string[], depth: number): Sleep {
  const [path = '', ...operands] = withoutPrefix(command);
  const program = path.slice(path.lastIndexOf('/') + 1);
  if (program === 'sleep') {
    const ns = operands.reduce((sum, one) => sum + (one === '--' ? 0 : operandNs(one)), 0);
    return Number.isNaN(ns) ? { ...NO_SLEEP, isUncertain: true } : { ...NO_SLEEP, ns };
  }
  const isIdle = program === 'tail' && operands.join(' ') === '-f /dev/null';
  if (isIdle || program === 'pause') return { ...NO_SLEEP, ns: Infinity };
  const flag = operands.findIndex((word) => /^-[a-z]+$/.test(word) && word.includes('c'));
  if (SHELL.test(program) && flag >= 0 && depth < SHELL_DEPTH_MAX) {
    const script = operands.slice(flag + 1).find((word) => !word.startsWith('-'));
    return scriptSleep(script ?? '', depth + 1);
  }
  if (INSTANT.test(program)) return NO_SLEEP;
  return { ns: 0, isUncertain: /\bsleep\b/.test(command.join(' ')), runsProgram: true };
}

/** A sleep under a condition counts once. */
export function sleepOf(command: readonly string[]): Sleep {
  // Without a command, the arguments go to the image's entry point, which can be a shell.
  const words = command[0] === '-c' ? ['sh', ...command] : command;
  const sleep = words.length === 1 ? scriptSleep(words[0], 0) : commandSleep(words, 0);
  return sleep.ns > SLEEP_NS_MAX ? { ...sleep, ns: Infinity } : sleep;
}
