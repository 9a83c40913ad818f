/**
 * Reads systemd units, drop-ins, environment files and the output of `systemctl cat`, and resolves
 * them to the commands that run. The rules are those of systemd.service(5) and systemd.exec(5).
 */

import { compareText } from '../../../engine/core/index.ts';
import { unreadOf } from '../kubernetes/omissions.ts';
import type { NoteTaker } from '../kubernetes/tally.ts';
import { harmlessFlag, isGoVariable } from '../reader/allow-list.ts';

type Variables = Readonly<Record<string, string>>;

/** A type alias, because a unit travels through the collector as JSON. */
export type UnitFile = {
  /** In ascending order of precedence: unit, drop-in, environment file. */
  readonly role: 'unit' | 'drop-in' | 'environment';
  readonly path: string;
  /** The program that the command or the path names; '' if neither does. */
  readonly program: string;
  readonly command: string;
  readonly variables: Variables;
  /** Each EnvironmentFile; a leading '-' marks an optional one. */
  readonly environmentFiles: readonly string[];
};

export interface SystemdService {
  readonly program: string;
  readonly args: readonly string[];
  readonly variables: Variables;
  /** False if only drop-ins or environment files were given. */
  readonly hasUnit: boolean;
}

const PROGRAMS =
  'etcd|kube-apiserver|(?:kube|cloud)-controller-manager|kube-scheduler|kubelet|kube-proxy|k3s|rke2';
/** An executable, or a container image with its tag. */
const PROGRAM_WORD = new RegExp(`(?:^[-@+!:]*|/)(${PROGRAMS})(?:[:@]v?\\d\\S*)?$`);
const PROGRAM_PATH = new RegExp(`(?:^|[/\\\\])(${PROGRAMS})[^/\\\\]*(?:\\.d[/\\\\][^/\\\\]*)?$`);
const PROGRAM_VARIABLE = new RegExp(`^(${PROGRAMS})-`);
const UNIT_LINE = /^[ \t]*(\[(Unit|Service)\]|(ExecStart|Environment) *=)/m;
const VARIABLE_LINE =
  /^[ \t]*(export +)?(ETCD_[A-Z\d_]+|(K3S|RKE2)_\w+|KUBE\w*_(ARGS|OPTS)|GOGC|GOMEMLIMIT)=/m;
const REFERENCE = /\$\{(\w+)\}|\$(\w+)/g;

/** Splits at spaces outside of quotes, and removes the quotes. */
function wordsOf(text: string): string[] {
  const words = text.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? [];
  return words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
}

function assignmentsOf(words: readonly string[]): Variables {
  const matches = words.map((word) => /^(\w+)=(.*)$/s.exec(word)).filter((match) => match !== null);
  return Object.fromEntries(matches.map(([, name, value]) => [name, value]));
}

/** Finds the program behind wrappers such as `sh -c`, `nice` and `docker run --name etcd`. */
function commandOf(text: string): Omit<SystemdService, 'hasUnit'> {
  const outer = wordsOf(text);
  const words =
    /(^|\/)(ba)?sh$/.test(outer[0] ?? '') && outer[1] === '-c' ? wordsOf(outer[2] ?? '') : outer;
  const at = words.findIndex(
    (word, i) => PROGRAM_WORD.test(word) && !/=|:\//.test(word) && words[i - 1] !== '--name',
  );
  const program = PROGRAM_WORD.exec(words[at] ?? '')?.[1] ?? '';
  return { program, args: words.slice(at + 1), variables: assignmentsOf(words.slice(0, at + 1)) };
}

/** KUBELET_EXTRA_ARGS belongs to the kubelet. */
function programOfVariable(name: string): string {
  const dashed = name.toLowerCase().replaceAll('_', '-').replace('kube-api-', 'kube-apiserver-');
  return PROGRAM_VARIABLE.exec(dashed)?.[1] ?? '';
}

function unitFileOf(text: string, path: string): UnitFile {
  const active = text.replace(/^[ \t]*[#;].*\n?/gm, '').replace(/\\[ \t]*\n/g, ' ');
  const valuesOf = (key: string): string[] =>
    [...active.matchAll(new RegExp(`^[ \\t]*${key} *=(.*)`, 'gm'))].map((match) => match[1].trim());
  const commands = valuesOf('ExecStart');
  const command = commands.at(-1) ?? '';
  const isUnit = UNIT_LINE.test(active);
  const variables = assignmentsOf(
    isUnit ? valuesOf('Environment').flatMap(wordsOf) : environmentLines(active),
  );
  const program =
    commandOf(command).program ||
    PROGRAM_PATH.exec(path)?.[1] ||
    Object.keys(variables).map(programOfVariable).find(Boolean) ||
    '';
  // A drop-in that replaces the command first clears it with an empty ExecStart.
  const role = !isUnit ? 'environment' : commands[0] ? 'unit' : 'drop-in';
  return { role, path, program, command, variables, environmentFiles: valuesOf('EnvironmentFile') };
}

/** In an environment file, a value without quotes runs to the end of its line. */
function environmentLines(text: string): string[] {
  return [...text.matchAll(/^[ \t]*(?:export +)?(\w+)=(?:"([^"]*)"|'([^']*)'|(.*))/gm)].map(
    ([, name, double, single, bare]) => `${name}=${double ?? single ?? bare.split(' #')[0].trim()}`,
  );
}

/** Null if the text is not a unit, a drop-in or an environment file. */
export function unitFilesOf(written: string, path: string): UnitFile[] | null {
  const text = written.replace(/\r\n?/g, '\n').replaceAll('\u00a0', ' ');
  if (!UNIT_LINE.test(text) && !VARIABLE_LINE.test(text)) return null;
  // `systemctl cat` prints each file below a comment with its path.
  return text
    .split(/^(?=# \/\S+\.service(?:\.d\/\S+)? *$)/m)
    .map((part) => unitFileOf(part, /^# (\/\S+)/.exec(part)?.[1] ?? path));
}

export function servicesOf(files: readonly UnitFile[], note: NoteTaker): SystemdService[] {
  return [...new Set(files.map(({ program }) => program))].filter(Boolean).flatMap((program) => {
    const own = files.filter((file) => file.program === program || file.program === '');
    const additions = [
      ...own.filter(({ role }) => role === 'drop-in').sort((a, b) => compareText(a.path, b.path)),
      // One environment file can serve several programs.
      ...files.filter((file) => file.role === 'environment' && !own.includes(file)),
      ...own.filter(({ role }) => role === 'environment'),
    ];
    const units = files.filter((file) => file.role === 'unit' && file.program === program);
    const hosts = units.length === 0 ? [additions] : units.map((unit) => [unit, ...additions]);
    return hosts.map((layers) => serviceOf(program, layers, note));
  });
}

/** Whether a reference is surely a variable. A '$' in another flag can be part of a password. */
function isOwnWord(reference: string, command: string): boolean {
  if (reference.startsWith('${')) return true;
  const words = command.split(/[\s"']+/);
  return words.some((word, i) => {
    const isValue = /^--?[\w-]+$/.test(words[i - 1] ?? '') && !/_(ARGS|OPTS)$/.test(reference);
    if (word === reference && !isValue) return true;
    const flag = /^--?([\w-]+)/.exec(word === reference ? words[i - 1] : word)?.[1] ?? '';
    return word.includes(reference) && harmlessFlag(flag, '1') !== null;
  });
}

function serviceOf(program: string, layers: readonly UnitFile[], note: NoteTaker): SystemdService {
  // The Go settings in another program's environment file are not meant for this one.
  const variables = new Map(
    layers.flatMap((layer) =>
      Object.entries(layer.variables).filter(
        ([name]) => !isGoVariable(name) || [program, ''].includes(layer.program),
      ),
    ),
  );
  const flagLists = [...variables.keys()].filter(
    (name) => /_(ARGS|OPTS)$/.test(name) && programOfVariable(name) === program,
  );
  const written =
    layers.findLast((layer) => layer.command !== '' && layer.program === program)?.command ??
    [program, ...flagLists.map((name) => `$${name}`)].join(' ');
  const missing = new Set<string>();
  const command = commandOf(
    written.replace(REFERENCE, (reference, braced?: string, bare?: string) => {
      const value = variables.get(braced ?? bare ?? '');
      if (value === undefined) missing.add(reference);
      return value ?? reference;
    }),
  );
  const unset = [...missing].filter((reference) => isOwnWord(reference, written));
  if (unset.length > 0) {
    const reason = `variables of ${program} have no value; also import the file that sets them`;
    note(reason, unset.join(', '), unreadOf('variables', program));
  }
  const files = layers.flatMap(({ environmentFiles }) => environmentFiles);
  const hasEnvironment = layers.some(
    (one) => one.role === 'environment' && one.program === program,
  );
  if (unset.length === 0 && files.length > 0 && !hasEnvironment)
    note(
      `the EnvironmentFile of ${program} is not read; also import it`,
      files.join(', '),
      unreadOf('the EnvironmentFile', program),
    );
  if (command.program === '')
    note(
      `the unit of ${program} runs a script, whose flags are not read`,
      '',
      unreadOf('the flags', program),
    );
  return {
    program,
    args: command.args,
    variables: { ...Object.fromEntries(variables), ...command.variables },
    hasUnit: layers[0].role === 'unit',
  };
}
