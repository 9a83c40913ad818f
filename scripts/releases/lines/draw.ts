/** Draws command lines. Only the seed and the older release decide them. */
import type { Dice } from '../../fuzz-draw.ts';
import { type BuildProcess, scenarioIn } from './build-process.ts';
import type { Command, Flag } from './help.ts';
import { argvOf, type Line, type Part, PRINT_CONFIG, withPart } from './line.ts';
import { drawSetting, fromSchema, withSmallNumbers } from './settings.ts';
import type { Field, Tree } from './tree.ts';
import type { Vocabulary } from './vocabulary.ts';

export interface Drawing {
  readonly release: BuildProcess;
  readonly words: Vocabulary;
  readonly dice: Dice;
}

export type LineKind = 'resolved' | 'simulated' | 'lookup';

/** In tests/testdata/released: etcd alone, and a cluster of 3 nodes. */
export const TINY_FILES = ['tiny.yaml', 'cluster.yaml'];

const CPU_SECONDS_MAX = 60;
const SIMULATED_SHARE = 0.15;
const LOOKUP_SHARE = 0.03;
const BUNDLED_SHARE = 0.45;
const EXAMPLE_SHARE = 0.3;
const SETTINGS_MAX = { resolved: 24, simulated: 4 };
const AXIS_TRIES_MAX = 20;
const FLAGS_MAX = 3;
const SHORT_RUN = ['-s', 'warmup=1s', '-s', 'horizon=6s'];
/** Each is added if the command has it and the line does not. */
const CHEAP_FLAGS: readonly Part[] = [
  ['--jobs', '1'],
  ['--seeds', '2'],
  ['--uncertainty', '0'],
  ['--no-try'],
  ['--estimate'],
];
/** The generator sets these itself, or they lift its limit on the size of a run. */
const OWN_FLAGS = ['--set', '--out', '--jobs', '--output', '--until', '--try', PRINT_CONFIG];
/** A line stays in its process. */
const REACHES_OUT = /:\/\/|URL|kubectl|download|git /;

export function drawKind(dice: Dice): LineKind {
  if (dice.chance(LOOKUP_SHARE)) return 'lookup';
  return dice.chance(SIMULATED_SHARE) ? 'simulated' : 'resolved';
}

function flagOf({ flags }: Command, name: string): Flag | undefined {
  return flags.find((flag) => flag.name === name);
}

export function settingPart({ path, text }: Field): Part {
  return ['-s', `${path}=${text}`];
}

/** Undefined if the build refuses the line. */
export async function resolvedBy(build: BuildProcess, line: Line): Promise<Tree | undefined> {
  const reply = await build.ask(argvOf(line), CPU_SECONDS_MAX);
  return reply?.code === 0 ? scenarioIn(reply) : undefined;
}

function drawBase({ words, dice }: Drawing, files: readonly string[], tail: Part): Line {
  const isBundled = words.clusters.length > 0 && dice.chance(BUNDLED_SHARE);
  const scenario = isBundled ? [dice.pick(words.clusters), '--nodes', '3'] : [dice.pick(files)];
  return { head: ['run', ...scenario], parts: [], tail: [...tail, PRINT_CONFIG], isBundled };
}

/** Removes the settings that the release's errors quote, or else any one, until it accepts. */
async function accepted(drawing: Drawing, line: Line): Promise<Line> {
  const { release, dice } = drawing;
  const reply = await release.ask(argvOf(line), CPU_SECONDS_MAX);
  if (reply?.code === 0 || line.parts.length === 0) return line;
  const quoted = line.parts.filter((part) => reply?.err.includes(`${part.join(' ')}\n`));
  const refused = quoted.length > 0 ? quoted : [dice.pick(line.parts)];
  const parts = line.parts.filter((part) => !refused.includes(part));
  return accepted(drawing, { ...line, parts });
}

async function withSettings(
  drawing: Drawing,
  base: Line,
  kind: keyof typeof SETTINGS_MAX,
): Promise<Line> {
  const { release, words, dice } = drawing;
  const resolved = await resolvedBy(release, base);
  if (resolved === undefined) return base;
  const parts: Part[] = [];
  for (let count = dice.int(1, SETTINGS_MAX[kind]); count > 0; count--) {
    const field = drawSetting(words, resolved, dice);
    if (field === undefined) continue;
    const isSmall = kind === 'simulated' || dice.chance(0.5);
    const text = isSmall ? withSmallNumbers(field.text, dice) : field.text;
    parts.push(settingPart({ ...field, text }));
  }
  return accepted(drawing, { ...base, parts });
}

/** A field with two values that the release accepts, the lower first. */
async function drawAxis({ release, words, dice }: Drawing, line: Line): Promise<string[]> {
  const resolved = await resolvedBy(release, line);
  for (let tries = 0; resolved !== undefined && tries < AXIS_TRIES_MAX; tries++) {
    const field = drawSetting(words, resolved, dice);
    const [, unit] = /^\d+([a-zA-Z/%]*)$/.exec(field?.text ?? '') ?? [];
    if (field === undefined || unit === undefined || /^(horizon|warmup)$/.test(field.path))
      continue;
    const values = [`${dice.int(1, 2)}${unit}`, `${dice.int(3, 5)}${unit}`];
    const candidate = withPart(line, settingPart({ ...field, text: values[1] }));
    if (await resolvedBy(release, candidate)) return [field.path, ...values];
  }
  return ['seed', '1', '2'];
}

function drawFlag({ words, dice }: Drawing, { name, placeholder, choices }: Flag): Part[] {
  if (placeholder === undefined) return [[name]];
  if (choices.length > 0) return [[name, dice.pick(choices)]];
  if (placeholder === 'n') return [[name, withSmallNumbers('1', dice)]];
  const shown = (words.shownFlags.get(name) ?? []).filter((text) => !REACHES_OUT.test(text));
  return shown.length === 0 ? [] : [[name, withSmallNumbers(dice.pick(shown), dice)]];
}

function takesScenario(command: Command): boolean {
  const { operands, operandText } = command;
  const simulates = ['--set', '--jobs'].every((name) => flagOf(command, name));
  const needsServer = flagOf(command, '--from-prometheus') !== undefined;
  return simulates && !needsServer && operands.length === 1 && operandText.includes('scenario');
}

/** Half of the draws follow how often the manual shows each command. */
function drawCommand({ words, dice }: Drawing): Command {
  const commands = words.commands.filter(takesScenario);
  const shown = words.shownCommands.flatMap((name) => commands.filter((one) => one.name === name));
  return dice.pick(dice.chance(0.5) ? shown : commands);
}

async function drawSimulated(drawing: Drawing): Promise<Line> {
  const { words, dice } = drawing;
  const command = drawCommand(drawing);
  const clusters = flagOf(command, '--nodes') ? words.clusters.slice(0, 1) : [];
  const base = drawBase({ ...drawing, words: { ...words, clusters } }, TINY_FILES, SHORT_RUN);
  const line = await withSettings(drawing, base, 'simulated');
  const [, scenario, ...nodes] = line.head;
  const [path, low, high] = await drawAxis(drawing, line);
  const head = [command.name, scenario];
  if (command.operandText.includes('@')) head.push(`${scenario}@${path}=${high}`);
  const flags: Part[] = [];
  for (const { name, placeholder } of command.flags) {
    if (placeholder === 'axis') flags.push([name, `${path}=${low},${high}`]);
    if (placeholder === 'range') flags.push([name, `${path}=${low}..${high}`]);
  }
  const free = command.flags.filter(
    ({ name, description }) => !OWN_FLAGS.includes(name) && !REACHES_OUT.test(description),
  );
  for (let count = dice.int(0, FLAGS_MAX); count > 0; count--)
    flags.push(...drawFlag(drawing, dice.pick(free)));
  const output = flagOf(command, '--output');
  if (output !== undefined) flags.push(...drawFlag(drawing, output));
  const parts = [...line.parts];
  for (const flag of flags) parts.splice(dice.int(0, parts.length), 0, flag);
  const cheap = CHEAP_FLAGS.filter(
    ([name]) => flagOf(command, name) && !flags.some(([drawn]) => drawn === name),
  );
  return { ...line, head: [...head, ...nodes], parts, tail: [...SHORT_RUN, ...cheap.flat()] };
}

/** A command without flags, with a word of its help or with a field. */
function drawLookup({ words, dice }: Drawing): Line {
  const { name, operandText } = dice.pick(
    words.commands.filter(({ flags, operands }) => flags.length === 0 && operands.length === 1),
  );
  const field = operandText.includes('field') ? fromSchema(words.schema, dice) : undefined;
  const operand = field?.path ?? dice.pick(operandText.match(/[\w.]+/g) ?? [name]);
  return { head: [name, operand], parts: [], tail: [], isBundled: false };
}

export async function drawLine(drawing: Drawing, kind: LineKind): Promise<Line> {
  if (kind === 'lookup') return drawLookup(drawing);
  if (kind === 'simulated') return drawSimulated(drawing);
  const files = drawing.dice.chance(EXAMPLE_SHARE) ? drawing.words.examples : TINY_FILES;
  return withSettings(drawing, drawBase(drawing, files, []), kind);
}
