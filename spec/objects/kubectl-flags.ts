/** Splits a kubectl command line into words and flags, as a shell and spf13/pflag do. */
import { parseGoDuration } from '../units/index.ts';

/** `optional` takes a value only after `=`. */
type FlagType = 'boolean' | 'string' | 'integer' | 'duration' | 'optional';

interface Flag {
  readonly name: string;
  readonly short: string;
  readonly type: FlagType;
  /** Empty: every verb. */
  readonly verbs: readonly string[];
}

/** `names` holds `long` or `long/short`, separated by spaces. */
function flags(verbs: string, type: FlagType, names: string): Flag[] {
  return names.split(' ').map((both) => {
    const [name, short = ''] = both.split('/');
    return { name, short, type, verbs: verbs === '' ? [] : verbs.split(' ') };
  });
}

const SELECTING = 'get describe top delete drain cordon uncordon scale rollout logs wait';

/** The flags that the model reads, or that it reports as approximated. */
const READ = [
  ...flags('', 'string', 'namespace/n'),
  ...flags('', 'duration', 'request-timeout'),
  ...flags(SELECTING, 'string', 'selector/l'),
  ...flags('get describe top delete cluster-info wait', 'boolean', 'all-namespaces/A'),
  ...flags('get top delete wait', 'string', 'field-selector'),
  ...flags('get describe drain', 'integer', 'chunk-size'),
  ...flags(
    'get delete scale rollout wait cluster-info version api-resources',
    'string',
    'output/o',
  ),
  ...flags('get', 'string', 'raw'),
  ...flags('get top api-resources', 'string', 'sort-by'),
  ...flags('get', 'boolean', 'server-print watch-only'),
  ...flags('get rollout', 'boolean', 'watch/w'),
  ...flags('describe', 'boolean', 'show-events'),
  ...flags('delete scale wait', 'boolean', 'all'),
  ...flags('delete', 'boolean', 'now wait'),
  ...flags('delete', 'optional', 'cascade'),
  ...flags('delete drain', 'boolean', 'force'),
  ...flags('delete drain', 'integer', 'grace-period'),
  ...flags('delete drain scale rollout wait', 'duration', 'timeout'),
  ...flags('wait', 'string', 'for'),
  ...flags('get delete', 'boolean', 'ignore-not-found'),
  ...flags('drain', 'boolean', 'ignore-daemonsets disable-eviction'),
  ...flags('drain', 'string', 'pod-selector'),
  ...flags('scale', 'integer', 'replicas'),
  ...flags('logs', 'boolean', 'follow/f'),
];

/** The flags that choose the cluster, or change only what kubectl prints or a kubelet sends. */
const HARMLESS = [
  ...flags('', 'string', 'context cluster kubeconfig server/s cache-dir tls-server-name'),
  ...flags('', 'string', 'certificate-authority'),
  ...flags('', 'integer', 'v/v'),
  ...flags('', 'boolean', 'insecure-skip-tls-verify warnings-as-errors'),
  ...flags('get top api-resources', 'boolean', 'no-headers'),
  ...flags('get', 'boolean', 'show-labels show-kind show-managed-fields output-watch-events'),
  ...flags('get', 'string', 'label-columns/L template'),
  ...flags('top', 'boolean', 'containers sum show-capacity use-protocol-buffers'),
  ...flags('drain', 'boolean', 'delete-emptydir-data delete-local-data'),
  ...flags('logs exec', 'string', 'container/c'),
  ...flags('logs', 'boolean', 'previous/p timestamps prefix'),
  ...flags('logs', 'integer', 'tail limit-bytes'),
  ...flags('logs', 'duration', 'since'),
  ...flags('exec', 'boolean', 'stdin/i tty/t quiet/q'),
  ...flags('logs', 'string', 'since-time'),
  ...flags('cluster-info', 'string', 'output-directory'),
  ...flags('get', 'boolean', 'allow-missing-template-keys'),
  ...flags('version', 'boolean', 'short'),
  ...flags('api-resources', 'string', 'api-group verbs categories'),
  ...flags('api-resources', 'boolean', 'namespaced'),
];

/** The flags that change kubectl's requests in ways that are not modelled. They get a note. */
export const IGNORED_FLAGS = [
  ...flags('', 'string', 'as as-group as-uid user username password token'),
  ...flags('', 'string', 'client-certificate client-key'),
  ...flags('', 'boolean', 'disable-compression match-server-version'),
  ...flags('get', 'string', 'subresource'),
  ...flags('drain', 'integer', 'skip-wait-for-delete-timeout'),
  ...flags('scale', 'integer', 'current-replicas'),
  ...flags('scale', 'string', 'resource-version'),
  ...flags('scale', 'boolean', 'record'),
  ...flags('rollout', 'integer', 'revision'),
  ...flags('logs', 'boolean', 'all-containers all-pods ignore-errors'),
  ...flags('logs', 'integer', 'max-log-requests'),
  ...flags('logs exec cluster-info', 'duration', 'pod-running-timeout'),
  ...flags('cluster-info', 'string', 'namespaces'),
  ...flags('version', 'boolean', 'client'),
  ...flags('api-resources', 'boolean', 'cached'),
];

const FLAGS = [...READ, ...HARMLESS, ...IGNORED_FLAGS];

/** What to write instead of the flags that users are likely to try. */
const INSTEAD: readonly (readonly [flag: RegExp, hint: string])[] = [
  [/^(-f|-k|--filename|--kustomize)$/, 'name the objects, as a scenario has no manifest files'],
  [/^--dry-run$/, 'use `requests` with `dryRun: true`'],
];

const QUOTED = /'([^']*)'|"([^"]*)"|\\(.)/g;
const WORD = String.raw`(?:'[^']*'|"[^"]*"|\\.|[^\s'"])+`;
const TRUE = /^(1|t|T|true|True|TRUE)$/;
const FALSE = /^(0|f|F|false|False|FALSE)$/;

export interface KubectlLine {
  /** The verb and the positional arguments. */
  readonly words: string[];
  /** Values by long name. The last occurrence wins, and booleans are 'true' or 'false'. */
  readonly flags: Map<string, string>;
  readonly problems: string[];
}

/** Parses a Go duration or whole seconds. Returns NaN if the text is neither. */
export function flagDurationNs(text: string): number {
  return /^\d+$/.test(text) ? Number(text) * 1e9 : Math.round(parseGoDuration(text));
}

/** Programs that only read what kubectl prints, redirections and comments. */
const FILTERS =
  /^(\s*(\|\s*(awk|cat|column|cut|e?grep|head|jq|less|sed|sort|tail|tee|tr|uniq|wc|yq)\b[^|;&]*|[\d&]?>+(&\d|\s*[^\s|;&]+)|#.*))*\s*$/;

/** `bare` has filler for quoted text. `end` is where the first command ends. */
function firstCommand(text: string): { bare: string; end: number } {
  const masked = (found: string) => '_'.repeat(found.length);
  const bare = text.replace(QUOTED, masked).replace(/--raw[ =]\S+/, masked);
  return { bare, end: bare.search(/\s\d[<>]|\s#|[|;&<>]|$/) };
}

/** The words of the first command of a shell line, and why a shell would do something else. */
export function shellWords(text: string): { words: string[]; problems: string[] } {
  const { bare, end } = firstCommand(text);
  const words = text.slice(0, end).match(new RegExp(WORD, 'g')) ?? [];
  const problems = [
    !FILTERS.test(bare.slice(end)) &&
      'no shell runs, so a second command would be lost; give each kubectl command its own load',
    /[$`]/.test(bare.slice(0, end)) && 'no shell runs, so write the values of the variables',
    /['"]/.test(bare.slice(0, end)) && 'a quote is not closed',
  ];
  return {
    words: words.map((word) => word.replace(QUOTED, '$1$2$3')),
    problems: problems.filter((problem) => problem !== false),
  };
}

const UNREAD_NAMES = [...HARMLESS, ...IGNORED_FLAGS]
  .filter(({ type }) => type === 'string')
  .flatMap(({ name, short }) => [`--${name}`, ...(short === '' ? [] : [`-${short}`])]);
const UNREAD_VALUE = new RegExp(`(?<=\\s|^)(${UNREAD_NAMES.join('|')})(=|\\s+)${WORD}`, 'g');

/** The command without filters, and with `hidden` for each text that no model reads. */
export function withoutUnreadWords(text: string, hidden: string): string {
  const { bare, end } = firstCommand(text);
  const command = text
    .slice(0, end)
    .replace(UNREAD_VALUE, `$1$2${hidden}`)
    .replace(/(\bexec\s.*?\s--\s).*/s, `$1${hidden} `);
  return FILTERS.test(bare.slice(end)) ? command.trimEnd() : command + text.slice(end);
}

/** `written` is `--name` or `-n`. Before the verb is known, the flags of all verbs match. */
function flagOf(written: string, verb: string | undefined): Flag | undefined {
  return FLAGS.find(
    ({ name, short, verbs }) =>
      (written === `--${name}` || (short !== '' && written === `-${short}`)) &&
      (verb === undefined || verbs.length === 0 || verbs.includes(verb)),
  );
}

function unknownFlag(written: string, verb = ''): string {
  const hint = INSTEAD.find(([flag]) => flag.test(written))?.[1];
  const command = `kubectl ${verb}`.trim();
  if (hint !== undefined) return `${command} ${written} is not modelled; ${hint}`;
  return `${command} has no flag ${written}, or it is not modelled`;
}

function expectedOf({ type }: Flag, value: string): string | null {
  if (type === 'boolean') return TRUE.test(value) || FALSE.test(value) ? null : 'true or false';
  if (type === 'integer') return /^[+-]?(0|[1-9]\d{0,8})$/.test(value) ? null : 'a whole number';
  if (type !== 'duration' || flagDurationNs(value) >= 0) return null;
  return 'a duration such as 90s or 1m30s, or 0 for none';
}

/** Reads the flag in `word`, and takes its value from `rest` if it needs one. */
function readFlag(word: string, rest: string[], line: KubectlLine): void {
  const isLong = word.startsWith('--');
  const written = isLong ? word.split('=')[0] : word.slice(0, 2);
  const flag = flagOf(written, line.words[0]);
  if (flag === undefined) {
    line.problems.push(unknownFlag(written, line.words[0]));
    return;
  }
  const tail = word.slice(written.length);
  let value: string | undefined;
  if (tail.startsWith('=')) value = tail.slice(1);
  else if (flag.type === 'boolean' || flag.type === 'optional') {
    value = 'true';
    // Short flags can be joined, as in -it.
    if (tail !== '') rest.unshift(`-${tail}`);
  } else value = tail === '' ? rest.shift() : tail;
  const expected = value === undefined ? 'a value' : expectedOf(flag, value);
  if (value === undefined || expected !== null) line.problems.push(`${written} takes ${expected}`);
  else line.flags.set(flag.name, flag.type === 'boolean' ? `${TRUE.test(value)}` : value);
}

/** A leading 'kubectl' is optional. */
export function commandLineOf(command: readonly string[]): KubectlLine {
  const line: KubectlLine = { words: [], flags: new Map(), problems: [] };
  const rest = command.slice(command[0] === 'kubectl' ? 1 : 0);
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--') {
      // After `exec`, the remaining words belong to the program that it runs.
      if (line.words[0] !== 'exec') line.words.push(...rest);
      break;
    }
    if (word.startsWith('-')) readFlag(word, rest, line);
    else line.words.push(word);
  }
  for (const name of line.flags.keys()) {
    const [verb] = line.words;
    if (flagOf(`--${name}`, verb) !== undefined) continue;
    line.problems.push(unknownFlag(`--${name}`, verb));
    line.flags.delete(name);
  }
  return line;
}
