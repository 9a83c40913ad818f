/**
 * Interprets a kubectl command line. A command either runs as kubectl would run it, or lists its
 * approximations. A stored result can have a command with problems, if it has the outline of one.
 */
import type { ApiCall, FieldSelector } from './api.ts';
import { type ResourceName, resourcesWith } from './kinds.ts';
import { waitConditionOf } from './kubectl-conditions.ts';
import {
  commandLineOf,
  flagDurationNs,
  IGNORED_FLAGS,
  type KubectlLine,
  shellWords,
} from './kubectl-flags.ts';
import { hasKubectlOutline } from './kubectl-outline.ts';
import { rawRequestOf } from './kubectl-raw.ts';
import { resourcesOf } from './kubectl-resources.ts';
import { parseFieldSelector, parseLabelSelector } from './selector-syntax.ts';
import type { LabelSelector } from './types.ts';

export interface KubectlArguments {
  readonly verb: string;
  /** Positional arguments after the verb. */
  readonly words: readonly string[];
  readonly namespace: string;
  readonly allNamespaces: boolean;
  /** The `key=value` terms of `-l`. */
  readonly labels: Readonly<Record<string, string>>;
  /** `--raw PATH`; '' = none. */
  readonly raw: string;
  /** `-o FORMAT`; '' = none. */
  readonly output: string;
  readonly replicas: number;
  readonly chunkSize: number;
  /** drain, delete: `--grace-period` in ns; NaN = each pod's own grace period. */
  readonly graceNs: number;
  /** drain: also removes pods that no controller would recreate. */
  readonly force: boolean;
  readonly ignoreDaemonSets: boolean;
  /** drain: deletes pods instead of evicting them, ignoring disruption budgets. */
  readonly disableEviction: boolean;
  /** `--timeout` in ns; Infinity = none. */
  readonly timeoutNs: number;
}

export interface KubectlTarget {
  readonly resource: ResourceName;
  /** '': all objects that the selectors match. */
  readonly name: string;
}

export interface KubectlCommand extends KubectlArguments {
  readonly targets: readonly KubectlTarget[];
  readonly labelSelector: LabelSelector | undefined;
  readonly fieldSelector: FieldSelector | undefined;
  /** drain: the pods to evict. */
  readonly podSelector: LabelSelector | undefined;
  readonly rawCall: ApiCall | undefined;
  /** get: whether the server sends a Table instead of whole objects. */
  readonly asTable: boolean;
  readonly showsEvents: boolean;
  /** delete, rollout status: whether it waits until the objects are gone or rolled out. */
  readonly waits: boolean;
  /** wait: the value of `--for`. */
  readonly waitsFor: string;
  readonly ignoresNotFound: boolean;
  readonly propagation: ApiCall['propagation'];
  /** It is unclear what the command would change, so it only reads its targets. */
  readonly onlyReads: boolean;
  /** What kubectl refuses, or what the model lacks. */
  readonly problems: readonly string[];
  /** How the simulated requests differ from the real ones. */
  readonly approximations: readonly string[];
}

const KUBECTL_VERBS: readonly string[] = [
  'get',
  'describe',
  'top',
  'delete',
  'drain',
  'cordon',
  'uncordon',
  'scale',
  'rollout',
  'logs',
  'exec',
  'cluster-info',
  'version',
  'api-resources',
  'wait',
];

/** Unsupported verbs: they read manifest files, which a scenario does not have. */
const MAKERS = ['apply', 'create', 'replace'];

const WITH_TYPE = ['get', 'describe', 'top', 'delete', 'scale', 'rollout', 'wait'];
const OF_NODES = ['drain', 'cordon', 'uncordon'];
const ROLLOUTS = ['restart', 'status', 'history'];
/** The resources of the verbs that do not take every resource. */
const RESOURCES: Readonly<Record<string, readonly ResourceName[] | undefined>> = {
  top: ['pods', 'nodes'],
  scale: resourcesWith('declarable', 'replicated'),
  rollout: resourcesWith('rolling'),
  logs: ['pods'],
  exec: ['pods'],
  drain: ['nodes'],
  cordon: ['nodes'],
  uncordon: ['nodes'],
};
const CASCADES = new Map<string, ApiCall['propagation']>([
  ['background', 'Background'],
  ['true', 'Background'],
  ['foreground', 'Foreground'],
  ['orphan', 'Orphan'],
  ['false', 'Orphan'],
]);
const DRY_RUN = /^--dry-run(?!=none|=false)/;
const OUTPUT = /^(|wide|name|json|k?yaml|(jsonpath|custom-columns|(go-)?template)[\w-]*(=.*)?)$/;

/** Parses 'pods a b', 'pod/a svc/b' or 'deploy,svc'. Adds what it cannot parse to `problems`. */
function targetsOf([verb, ...words]: readonly string[], problems: string[]): KubectlTarget[] {
  const only = RESOURCES[verb];
  if (!WITH_TYPE.includes(verb) && only === undefined) return [];
  // A second word after `logs` is a container, and after `exec` a program.
  const given = only?.length === 1 && only[0] === 'pods' ? words.slice(0, 1) : [...words];
  if (verb === 'rollout') given.shift();
  const hasType = WITH_TYPE.includes(verb) && !given[0]?.includes('/');
  const common = hasType ? (given.shift() ?? '') : only?.length === 1 ? only[0] : null;
  const targets: KubectlTarget[] = [];
  for (const word of given.length === 0 ? [''] : given) {
    const parts = word.split('/');
    const [type, name] = parts.length === 1 ? [common, word] : parts;
    if (type === null || (parts.length > 1 && (hasType || parts.length > 2 || name === ''))) {
      problems.push(`kubectl ${verb} takes either TYPE NAME or TYPE/NAME, not '${word}'`);
      continue;
    }
    const resources = resourcesOf(type);
    if (resources === null) problems.push(`kubectl ${verb}: '${type}' is no resource`);
    else if (only !== undefined && !resources.every((resource) => only.includes(resource))) {
      problems.push(`kubectl ${verb} is modelled only for ${only.join(', ')}`);
    }
    for (const resource of resources ?? ['customresources' as const])
      targets.push({ resource, name });
  }
  return targets;
}

function verbProblem([verb = '', first, ...others]: readonly string[]): string | null {
  if (!KUBECTL_VERBS.includes(verb)) {
    const how = MAKERS.includes(verb)
      ? 'objects come by the load `create`, and are applied again by `requests: { verb: apply }`'
      : `known are ${KUBECTL_VERBS.join(', ')}`;
    return `kubectl ${verb} is not modelled; ${how}`;
  }
  if (verb === 'rollout' && !ROLLOUTS.includes(first)) {
    return `kubectl rollout is modelled only with ${ROLLOUTS.join(', ')}`;
  }
  if (WITH_TYPE.includes(verb) || RESOURCES[verb] !== undefined) return null;
  const extra = verb === 'cluster-info' && first === 'dump' ? others[0] : first;
  return extra === undefined ? null : `kubectl ${verb} does not take '${extra}'`;
}

/** Checks how names, selectors and `--all` are combined (cli-runtime resource.Builder). */
function choiceProblem({ words, flags }: KubectlLine, targets: readonly KubectlTarget[]) {
  const [verb] = words;
  const selects = Boolean(flags.get('selector') || flags.get('field-selector'));
  const isAll = flags.get('all') === 'true';
  if (targets.some(({ name }) => name !== '')) {
    if (selects || isAll) return 'a name cannot be combined with a selector or --all';
    return flags.get('all-namespaces') === 'true' ? 'a name cannot be combined with -A' : null;
  }
  if (selects && isAll) return 'a selector cannot be combined with --all';
  if (selects || isAll) return null;
  if (verb === 'exec') return 'kubectl exec takes one name';
  if (OF_NODES.includes(verb) || verb === 'logs') return `kubectl ${verb} takes one name, or -l`;
  const needsName = ['delete', 'scale', 'wait'].includes(verb);
  return needsName ? `kubectl ${verb} takes a resource and a name, -l or --all` : null;
}

function valueProblems({ words: [verb], flags }: KubectlLine): (string | false)[] {
  const text = (name: string) => flags.get(name) ?? '';
  const fields = parseFieldSelector(text('field-selector'));
  const isForced = text('force') === 'true';
  return [
    ...['selector', 'pod-selector'].map(
      (name) => parseLabelSelector(text(name)) === null && `'${text(name)}' is no label selector`,
    ),
    fields === null && `'${text('field-selector')}' is no field selector`,
    verb === 'delete' &&
      fields?.ignored[0] !== undefined &&
      `kubectl delete cannot select by ${fields.ignored[0]}; use spec.nodeName=NAME or -l`,
    !/^([a-z0-9]([a-z0-9-]*[a-z0-9])?)?$/.test(text('namespace')) &&
      `'${text('namespace')}' is no namespace name`,
    !OUTPUT.test(text('output')) && `'${text('output')}' is no output format`,
    verb === 'scale' && !/^\+?\d/.test(text('replicas')) && '--replicas takes 0 or more',
    Number(text('chunk-size')) < 0 && '--chunk-size takes 0 or more',
    !CASCADES.has(text('cascade') || 'true') && '--cascade takes background, foreground or orphan',
    verb === 'delete' &&
      text('now') === 'true' &&
      flags.has('grace-period') &&
      '--now cannot be combined with --grace-period',
    verb === 'delete' &&
      isForced &&
      Number(text('grace-period')) > 0 &&
      '--force cannot be combined with a --grace-period above 0',
  ];
}

function approximationsOf({ words, flags }: KubectlLine, targets: readonly KubectlTarget[]) {
  const [verb, first] = words;
  const isSet = (name: string) => flags.get(name) === 'true';
  const fields = flags.get('field-selector') ?? '';
  const ignored = verb === 'top' && fields ? [fields] : parseFieldSelector(fields)?.ignored;
  const watches = verb !== 'rollout' && ['watch', 'watch-only', 'follow'].some(isSet);
  return [
    ...(ignored ?? []).map((term) => `the list ignores ${term}`),
    ...IGNORED_FLAGS.map(({ name }) => flags.has(name) && `--${name} is ignored`),
    watches && 'the command reads once and ends, without a watch or a stream',
    flagDurationNs(flags.get('request-timeout') ?? '0') > 0 && '--request-timeout is ignored',
    verb === 'scale' && flags.has('timeout') && 'the command does not wait for the pods',
    verb === 'top' && targets.some(({ name }) => name !== '') && 'top ignores the name',
    verb === 'rollout' && first === 'history' && 'history does not list the revisions',
    verb === 'api-resources' && 'discovery costs only as much as a health check',
  ];
}

/** kubectl pkg/cmd/delete `Complete`: only `--force` deletes at once. */
function graceNsOf({ words: [verb], flags }: KubectlLine): number {
  const seconds = flags.get('now') === 'true' ? 1 : Number(flags.get('grace-period') ?? -1);
  if (verb === 'delete' && flags.get('force') === 'true') return Math.max(0, seconds) * 1e9;
  if (seconds < 0) return Number.NaN;
  return (verb === 'delete' ? Math.max(1, seconds) : seconds) * 1e9;
}

/** `kubectl wait` gives up after 30 s by default, checks once with 0, and waits a week below 0. */
function timeoutNsOf({ words: [verb], flags }: KubectlLine): number {
  const timeoutNs = flagDurationNs(flags.get('timeout') ?? (verb === 'wait' ? '30s' : '0'));
  if (verb !== 'wait') return timeoutNs || Number.POSITIVE_INFINITY;
  return timeoutNs < 0 ? 168 * 3600e9 : timeoutNs;
}

function selectorIn(text = ''): LabelSelector | undefined {
  const selector = parseLabelSelector(text);
  return selector?.requirements.length ? selector : undefined;
}

function argumentsOf(line: KubectlLine): KubectlArguments {
  const { words, flags } = line;
  const equal = (selectorIn(flags.get('selector'))?.requirements ?? []).filter(
    ({ operator, values }) => operator === 'In' && values.length === 1,
  );
  return {
    verb: words[0] ?? '',
    words: words.slice(1),
    namespace: flags.get('namespace') || 'default',
    allNamespaces: flags.get('all-namespaces') === 'true',
    labels: Object.fromEntries(equal.map(({ key, values }) => [key, values[0]])),
    raw: flags.get('raw') ?? '',
    output: flags.get('output') ?? '',
    replicas: Number(flags.get('replicas') ?? 1),
    chunkSize: Math.max(0, Number(flags.get('chunk-size') ?? 500)),
    graceNs: graceNsOf(line),
    force: flags.get('force') === 'true',
    ignoreDaemonSets: flags.get('ignore-daemonsets') === 'true',
    disableEviction: flags.get('disable-eviction') === 'true',
    timeoutNs: timeoutNsOf(line),
  };
}

/** A leading 'kubectl' is optional. */
export function kubectlCommandOf(command: readonly string[]): KubectlCommand {
  const line = commandLineOf(command);
  const { words, flags } = line;
  const args = argumentsOf(line);
  const isText = (found: unknown): found is string => typeof found === 'string';
  const ofVerb = verbProblem(words);
  const raw = flags.has('raw') ? rawRequestOf(args.raw) : undefined;
  const ofTargets: string[] = [];
  const isKnown = KUBECTL_VERBS.includes(args.verb);
  const targets = isKnown && raw === undefined ? targetsOf(words, ofTargets) : [];
  const request = isText(raw) ? undefined : raw;
  const ofRequests = [
    raw,
    raw !== undefined && words.length > 1 && '--raw takes no resource or name',
    ...ofTargets,
    ...valueProblems(line),
    ...(args.verb === 'wait' ? targets : []).map(({ resource }) =>
      waitConditionOf(flags.get('for') ?? '', resource),
    ),
    targets.length > 0 && choiceProblem(line, targets),
  ];
  const isDry = line.problems.length > 0 && command.some((word) => DRY_RUN.test(word));
  const [unclear] = [ofVerb, ...ofRequests, isDry && 'this is a dry run'].filter(isText);
  const read = [...new Set(targets.map(({ resource }) => resource))].join(', ');
  const instead = read || request ? `only reads ${read || args.raw}` : 'is one health check';
  return {
    ...args,
    targets,
    labelSelector: selectorIn(flags.get('selector')),
    fieldSelector: parseFieldSelector(flags.get('field-selector') ?? '')?.selector,
    podSelector: selectorIn(flags.get('pod-selector')),
    rawCall: request?.call,
    // To sort, kubectl asks for a Table that includes the whole objects.
    asTable:
      ['', 'wide'].includes(args.output) &&
      !flags.has('sort-by') &&
      flags.get('server-print') !== 'false',
    showsEvents: flags.get('show-events') !== 'false',
    waits: flags.get(args.verb === 'rollout' ? 'watch' : 'wait') !== 'false',
    waitsFor: flags.get('for') ?? '',
    ignoresNotFound: flags.get('ignore-not-found') === 'true',
    propagation: CASCADES.get(flags.get('cascade') || 'true'),
    onlyReads: unclear !== undefined,
    problems: [
      // The value of an unknown flag may have been taken for the verb.
      ...(command.at(command[0] === 'kubectl' ? 1 : 0)?.startsWith('-') ? line.problems : []),
      ofVerb,
      ...line.problems,
      ...ofRequests,
    ].filter(isText),
    approximations: [
      unclear !== undefined && `the command ${instead} (${unclear})`,
      ...line.problems.map((problem) => `a flag is ignored (${problem})`),
      ...(request?.approximations ?? approximationsOf(line, targets)),
    ].filter(isText),
  };
}

/** Parses a kubectl command. A leading 'kubectl' is optional. */
export function parseKubectl(command: readonly string[]): KubectlArguments {
  return argumentsOf(commandLineOf(command));
}

/** Returns the error in a kubectl command, or null if it is valid. */
export function kubectlProblem(command: readonly string[]): string | null {
  return hasKubectlOutline(command) ? null : (kubectlCommandOf(command).problems[0] ?? null);
}

const CHANGING_VERBS = ['delete', 'scale', 'rollout', ...OF_NODES];

/**
 * Reads the `kubectl` field of a load. With a `refusal`, the simulated command would not be the
 * written one. Only a stored result can have such a command.
 */
export function readKubectl(text: string): {
  command: string[];
  problem: string | null;
  refusal: string | undefined;
  notes: readonly string[];
} {
  const { words: command, problems: ofShell } = shellWords(text);
  const problem = hasKubectlOutline(text.trim().split(/\s+/)) ? null : kubectlProblem(command);
  const { verb, problems, approximations } = kubectlCommandOf(command);
  // A read of an unknown resource or path is still a read.
  const own = CHANGING_VERBS.includes(verb) ? problems : commandLineOf(command).problems;
  return { command, problem, refusal: [...ofShell, ...own][0], notes: approximations };
}
