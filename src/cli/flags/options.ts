/** Defines and parses the options that several commands share. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { pow } from '../../../engine/core/index.ts';
import { valueOfUnit } from '../../../spec/units/index.ts';
import type { StoppingRule } from '../../cases/seeds.ts';
import {
  EXPORT_KINDS,
  type Export,
  type ExportKind,
  type ExtraOutputs,
  exportOf,
} from '../../cases/store/exports/export-kinds.ts';
import type { CommandOutcome, OutputFormat } from '../terminal/reply.ts';

const REDIS = /^rediss?:\/\/./;
const SEED_LENGTH_MAX = 200;
/** The maximum of the field `kubernetes.grow`. */
const GROW_MAX = 100_000;
export const JOBS_MAX = 256;
export const SEEDS_MAX = 10_000;

/** Waits for the command, prints its reply and remembers its exit code. */
export type Finish = (outcome: CommandOutcome | Promise<CommandOutcome>) => Promise<void>;

export function integerBetween(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = valueOfUnit('number', text);
    if (Number.isInteger(value) && value >= min && value <= max) return value;
    throw new InvalidArgumentError(`Expected a whole number from ${min} to ${max}.`);
  };
}

export function seedText(text: string): string {
  if (text.length > 0 && text.length <= SEED_LENGTH_MAX) return text;
  throw new InvalidArgumentError(`Expected a string of 1 to ${SEED_LENGTH_MAX} characters.`);
}

/** Parses a duration such as 250ms or 1m30s into ns, as a scenario does. */
export function durationNs(text: string): number {
  const ns = valueOfUnit('duration', text);
  if (ns >= 0) return Math.round(ns);
  if (ns < 0) throw new InvalidArgumentError('Expected a duration that is not negative.');
  throw new InvalidArgumentError('Expected a duration such as 250ms, 5m or 1m30s.');
}

/** Parses a factor such as 3, 0.5x or 1e3. Each way to be wrong has its own message. */
export function factorUpTo(max: number): (text: string) => number {
  return (text) => {
    const number = text.replace(/x$/, '');
    const factor = Number(number) === Infinity ? Infinity : valueOfUnit('number', number);
    if (factor > max) throw new InvalidArgumentError(`Too large: expected at most ${max}.`);
    if (factor > 0) return factor;
    if (factor <= 0) throw new InvalidArgumentError('Expected a factor above 0, such as 3 or 0.5.');
    throw new InvalidArgumentError('Expected a number such as 3, 0.5 or 2x.');
  };
}

export function percentOf(text: string): number {
  const percent = valueOfUnit('number', text.replace(/%$/, ''));
  if (percent >= 0) return percent;
  if (percent < 0) throw new InvalidArgumentError('Expected a percentage that is not negative.');
  throw new InvalidArgumentError('Expected a percentage such as 5%.');
}

/** Collects an option that may be given several times. */
export function collect(text: string, earlier: readonly string[]): string[] {
  return [...earlier, text];
}

export function assignment(text: string, earlier: readonly string[]): string[] {
  if (!/^[^=\s][^=]*=/.test(text)) {
    throw new InvalidArgumentError('Expected path=value, for example etcd.members=5.');
  }
  return collect(text, earlier);
}

const HELP_COLUMNS = 100;

export function examples(lines: ReadonlyArray<readonly [command: string, what: string]>): string {
  const width = Math.max(...lines.map(([command]) => command.length));
  const beside = lines.map(
    ([command, what]) => `  $ wavetank ${command.padEnd(width)}   # ${what}`,
  );
  const above = lines.map(([command, what]) => `  # ${what}\n  $ wavetank ${command}`);
  const rows = beside.every(({ length }) => length <= HELP_COLUMNS) ? beside : above;
  return `\nExamples:\n${rows.join('\n')}`;
}

/** Splits `FILE@path=value@path=value` into the file and its overrides. */
export function splitOverrides(text: string): { file: string; set: string[] } {
  const [file, ...set] = text.split(/@(?=(?:--)?[A-Za-z][^@]*=)/);
  return { file, set };
}

export const setOption = (help = 'override a scenario field'): Option =>
  new Option(
    '-s, --set <path=value>',
    `${help}; 'wavetank list names' has short names (repeatable)`,
  )
    .argParser(assignment)
    .default([], 'none');

export const antitheticOption = (): Option =>
  new Option(
    '--antithetic',
    'use antithetic seed pairs; narrows intervals when random load dominates',
  );

function untilOf(text: string): StoppingRule {
  const match = /^(?:(.*\S)\s+)?([a-z][\w.]*)\s*(?:±|\+-|\+\/-)\s*(\d+(?:\.\d+)?)\s*%$/s.exec(
    text.trim(),
  );
  const relative = Number(match?.[3]) / 100;
  if (match !== null && relative > 0) {
    return { text, metric: match[1] ?? '', word: match[2], relative };
  }
  throw new InvalidArgumentError("Expected a statistic and a precision, such as 'p99 ±5%'.");
}

/** Adds the options for sequential stopping, --until and --seeds-max. */
export function withUntil(command: Command): Command {
  return command
    .option(
      '--until <figure>',
      "add seeds until the interval is this narrow, e.g. 'p99 ±5%'",
      untilOf,
    )
    .option(
      '--seeds-max <n>',
      'maximum number of seeds for --until (default: 100)',
      integerBetween(2, SEEDS_MAX),
    );
}

export const ALL_FORMATS: readonly OutputFormat[] = ['text', 'markdown', 'json', 'csv'];

/** The --output option of commands that print a report. */
export const formatOption = (
  formats: readonly OutputFormat[] = ['text', 'markdown', 'json'],
): Option => new Option('-o, --output <format>', 'output format').choices(formats).default('text');

export const detailsOption = (): Option =>
  new Option('--details', 'print all tables instead of a one-screen summary').default(false);

/** Adds --jobs and --executor, which set how many runs execute in parallel, and where. */
export function withExecutor(command: Command): Command {
  return command
    .option(
      '--jobs <n>',
      'number of parallel runs (default: one per core)',
      integerBetween(1, JOBS_MAX),
    )
    .option(
      '--executor <where>',
      'where to run: in-process, threads, or workers at redis://host:6379',
      executorOf,
    );
}

function executorOf(text: string): string {
  if (['in-process', 'threads'].includes(text) || REDIS.test(text)) return text;
  throw new InvalidArgumentError('Expected in-process, threads or redis://host:6379.');
}

/** Parses --executor for a command that accepts only a Redis URL. */
export function redisAddress(text: string): string {
  if (REDIS.test(text)) return text;
  throw new InvalidArgumentError('Expected redis://host:6379, or rediss:// for TLS.');
}

interface Places {
  readonly folder?: string;
  readonly exports: readonly Export[];
}

/** Parses --out as an export kind, or else a directory. Write ./report for a directory `report`. */
function placeAmong(kinds: readonly ExportKind[]) {
  return (text: string, earlier: Places = { exports: [] }): Places => {
    const found = exportOf(text);
    if (found === null) return { ...earlier, folder: text };
    if (kinds.includes(found.kind)) return { ...earlier, exports: [...earlier.exports, found] };
    throw new InvalidArgumentError(
      `${found.kind} exports a single run, but this command has several. Use \`wavetank run ` +
        `FILE --out ${found.kind}\`, or one of: ${kinds.join(', ')}.`,
    );
  };
}

/** Adds --plot, and --out for the result directory and extra exports. */
export function withPlaces(
  command: Command,
  folder: string,
  kinds: readonly ExportKind[] = EXPORT_KINDS,
): Command {
  const known = kinds.join(', ');
  return command
    .addOption(
      new Option(
        '--out <place>',
        `result directory (default: ${folder}), or an extra export as KIND[=PATH]: ${known} ` +
          '(repeatable)',
      ).argParser(placeAmong(kinds)),
    )
    .option('--plot', 'plot curves and time series in the terminal', false);
}

/** Splits the parsed --out values into the result directory and the extra exports. */
export function placesOf<T extends ExtraOutputs & { readonly out?: string }>(
  options: Readonly<Record<string, unknown>> & { readonly out?: Places },
  folder?: string,
): T {
  const { out, ...others } = options;
  // Commander's options are untyped. Each command declares its own option type.
  return { ...others, out: out?.folder ?? folder, exports: out?.exports ?? [] } as unknown as T;
}

/** `--fidelity LEVEL`, short for `-s fidelity=LEVEL`, on every command that has `-s`. */
export function addFidelityFlag(program: Command): void {
  for (const command of program.commands) {
    if (!command.options.some(({ long }) => long === '--set')) continue;
    command
      .addOption(
        new Option(
          '--fidelity <level>',
          'exact simulates every message, up to 10,000 nodes; auto (default) is faster from 3,000',
        ).choices(['auto', 'exact']),
      )
      .hook('preAction', () => {
        const { fidelity, set = [] } = command.opts<{ fidelity?: string; set?: string[] }>();
        if (fidelity !== undefined) command.setOptionValue('set', [...set, `fidelity=${fidelity}`]);
      });
  }
}

const SHOWING = 'run sweep compare capacity size review advise replay gate'.split(' ');

/** `--show FIGURES`, short for `-s show=[FIGURES]`. */
export function addShowFlag(program: Command): void {
  for (const command of program.commands) {
    if (!SHOWING.includes(command.name())) continue;
    command
      .option(
        '--show <figures>',
        "add figures, as in elections,etcd_cores; see 'explain figures'",
        (more: string, earlier?: string) => (earlier ? `${earlier},${more}` : more),
      )
      .hook('preAction', () => {
        const { show, set = [] } = command.opts<{ show?: string; set?: string[] }>();
        if (show !== undefined) command.setOptionValue('set', [...set, `show=[${show}]`]);
      });
  }
}

/** The factor of one month, for each rate of a list. The last unit applies to those without one. */
function growthRates(text: string): number[] {
  const [, lastUnit] = text.split('/').slice(-2);
  return text.split(',').map((one) => {
    const [, percent, unit = lastUnit] = /^(\d+(?:\.\d+)?)%(?:\/(\w+))?$/.exec(one.trim()) ?? [];
    if (percent === undefined || (unit !== 'month' && unit !== 'year'))
      throw new InvalidArgumentError('Expected a rate such as 6%/month, 50%/year or 0%,6%/month.');
    return pow(1 + Number(percent) / 100, unit === 'year' ? 1 / 12 : 1);
  });
}

/**
 * `--grow FACTOR`, short for `-s kubernetes.grow=FACTOR`. With one scenario, `compare` keeps it as
 * written and adds the grown one.
 */
export function addGrowFlag(program: Command): void {
  for (const command of program.commands) {
    if (!['run', 'compare', 'size'].includes(command.name())) continue;
    const takesRate = command.name() === 'size';
    const help = `multiply the nodes, objects and load of the cluster${takesRate ? '; or a rate such as 6%/month, or one for each cluster' : ''}`;
    command
      .option('--grow <factor>', help, (text) =>
        takesRate && text.includes('%') ? growthRates(text) : factorUpTo(GROW_MAX)(text),
      )
      .hook('preAction', () => {
        const {
          grow,
          nodes,
          set = [],
        } = command.opts<{ grow?: unknown; nodes?: unknown; set?: string[] }>();
        if (typeof grow !== 'number') return;
        if (nodes !== undefined)
          command.error("error: option '--grow <factor>' cannot be used with option '--nodes <n>'");
        const setting = `kubernetes.grow=${grow}`;
        const names: string[] = command.name() === 'compare' ? command.processedArgs[0] : [];
        if (names.length === 1) names.push(`${names[0]}@${setting}`);
        else command.setOptionValue('set', [...set, setting]);
      });
  }
}

export interface TryOptions {
  /** True lifts the budget of the reruns, and false turns them off. */
  readonly try?: boolean;
}

export function tryOption(): Option {
  return new Option('--try', 'try the causes and remedies of a miss, however long the reruns take');
}
