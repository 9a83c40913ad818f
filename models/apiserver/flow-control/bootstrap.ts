/**
 * Defines the default priority levels and flow schemas (kubernetes/apiserver
 * pkg/apis/flowcontrol/bootstrap/default.go, v1), and merges in a scenario's overrides and
 * additions.
 */

import { compareText } from '../../../engine/core/index.ts';
import {
  type ApiCall,
  namesResource,
  type ResourceName,
  type Subresource,
  subjectOf,
  type User,
} from '../../../spec/objects/index.ts';
import type { FlowSchemaScenario, PriorityLevelScenario } from '../../../spec/scenario/index.ts';
import type { ApiServerFeatures } from '../features.ts';

export interface PriorityLevel {
  readonly name: string;
  /** Exempt: never limited; its demand still counts when seats are lent. */
  readonly exempt: boolean;
  readonly shares: number;
  readonly lendablePercent: number;
  /** Infinity = no borrowing limit. */
  readonly borrowingLimitPercent: number;
  /** 0 = requests are rejected if no seat is free. */
  readonly queues: number;
  readonly handSize: number;
  readonly queueLengthLimit: number;
}

export type Distinguisher = 'user' | 'namespace' | 'none';

export interface FlowSchema {
  readonly name: string;
  readonly level: string;
  /** Lower values are matched first; ties are ordered by name. */
  readonly precedence: number;
  readonly distinguisher: Distinguisher;
  /** The result is cached per user. */
  matchesUser(user: User): boolean;
  /** Must depend only on the call's verb, resource and subresource. */
  matchesCall(call: ApiCall): boolean;
}

const QUEUE_LENGTH_LIMIT = 50;

function level(
  name: string,
  shares: number,
  lendablePercent: number,
  queues: number,
  handSize: number,
): PriorityLevel {
  return {
    name,
    exempt: name === 'exempt',
    shares,
    lendablePercent,
    borrowingLimitPercent: Infinity,
    queues,
    handSize,
    queueLengthLimit: QUEUE_LENGTH_LIMIT,
  };
}

const LEVELS: readonly PriorityLevel[] = [
  level('exempt', 0, 0, 0, 0),
  level('system', 30, 33, 64, 6),
  level('node-high', 40, 25, 64, 6),
  level('leader-election', 10, 0, 16, 4),
  level('workload-high', 40, 50, 128, 6),
  level('workload-low', 100, 90, 128, 6),
  level('global-default', 20, 50, 128, 6),
  level('catch-all', 5, 0, 0, 0),
];

const everyCall = (): boolean => true;
const everyUser = (): boolean => true;

/** Matches leader election calls on these resources, in any namespace. */
function locks(...resources: readonly ResourceName[]) {
  return ({ verb, resource, subresource = '' }: ApiCall): boolean =>
    (verb === 'get' || verb === 'create' || verb === 'update') &&
    subresource === '' &&
    resources.includes(resource);
}

const NODE_SUBRESOURCES: readonly (Subresource | undefined)[] = [undefined, '', 'status'];

function isNodeHigh(call: ApiCall): boolean {
  if (call.resource === 'nodes') return NODE_SUBRESOURCES.includes(call.subresource);
  return call.resource === 'leases';
}

function inGroup(...groups: readonly string[]) {
  return (user: User): boolean => user.groups.some((group) => groups.includes(group));
}

function named(...names: readonly string[]) {
  return (user: User): boolean => names.includes(user.name);
}

const KCM = 'system:kube-controller-manager';
const SCHEDULER = 'system:kube-scheduler';
const KUBE_SYSTEM_ACCOUNT = 'system:serviceaccount:kube-system:';

function isKubeSystemAccount(user: User): boolean {
  return user.name.startsWith(KUBE_SYSTEM_ACCOUNT);
}

function isServiceAccount(user: User): boolean {
  return user.name.startsWith('system:serviceaccount:');
}

function schema(
  name: string,
  levelName: string,
  precedence: number,
  distinguisher: Distinguisher,
  matchesUser: (user: User) => boolean,
  matchesCall: (call: ApiCall) => boolean,
): FlowSchema {
  return { name, level: levelName, precedence, distinguisher, matchesUser, matchesCall };
}

const leaders = (user: User): boolean =>
  user.name === KCM || user.name === SCHEDULER || isKubeSystemAccount(user);
const endpointsControllers = named(
  KCM,
  `${KUBE_SYSTEM_ACCOUNT}endpoint-controller`,
  `${KUBE_SYSTEM_ACCOUNT}endpointslicemirroring-controller`,
);

const SCHEMAS: readonly FlowSchema[] = [
  schema('exempt', 'exempt', 1, 'none', inGroup('system:masters'), everyCall),
  schema('probes', 'exempt', 2, 'none', everyUser, (call) => call.subresource === 'healthz'),
  schema('system-leader-election', 'leader-election', 100, 'user', leaders, locks('leases')),
  schema('system-node-high', 'node-high', 400, 'user', inGroup('system:nodes'), isNodeHigh),
  schema('system-nodes', 'system', 500, 'user', inGroup('system:nodes'), everyCall),
  schema('kube-controller-manager', 'workload-high', 800, 'namespace', named(KCM), everyCall),
  schema('kube-scheduler', 'workload-high', 800, 'namespace', named(SCHEDULER), everyCall),
  schema(
    'kube-system-service-accounts',
    'workload-high',
    900,
    'namespace',
    isKubeSystemAccount,
    everyCall,
  ),
  schema('service-accounts', 'workload-low', 9000, 'user', isServiceAccount, everyCall),
  schema('global-default', 'global-default', 9900, 'user', everyUser, everyCall),
  schema('catch-all', 'catch-all', 10_000, 'user', everyUser, everyCall),
];

/** Schemas for leader election on Endpoints and ConfigMaps, removed in 1.34. */
const OLD_LOCK_SCHEMAS: readonly FlowSchema[] = [
  schema(
    'endpoint-controller',
    'workload-high',
    150,
    'user',
    endpointsControllers,
    locks('endpoints'),
  ),
  schema(
    'workload-leader-election',
    'leader-election',
    200,
    'user',
    isKubeSystemAccount,
    locks('endpoints', 'configmaps', 'leases'),
  ),
];

/** Levels of a server: those of the bootstrap configuration, then the scenario's own. */
export function priorityLevels(given: readonly PriorityLevelScenario[]): PriorityLevel[] {
  const levels = [...LEVELS];
  for (const { limitResponse, ...g } of given) {
    const made: PriorityLevel = {
      ...g,
      exempt: g.name === 'exempt',
      queues: limitResponse === 'Queue' ? g.queues : 0,
    };
    const at = levels.findIndex((other) => other.name === g.name);
    if (at >= 0) levels[at] = made;
    else levels.push(made);
  }
  return levels;
}

/** Returns the flow schemas in matching order. */
export function flowSchemas(
  given: readonly FlowSchemaScenario[],
  features: ApiServerFeatures,
): FlowSchema[] {
  const own = given.map((g) =>
    schema(
      g.name,
      g.priorityLevel,
      g.precedence,
      g.distinguisher,
      (user) =>
        g.users.includes('*') ||
        g.users.includes(user.name) ||
        user.groups.some((group) => g.groups.includes('*') || g.groups.includes(group)),
      (call) =>
        g.verbs.some((verb) => verb === '*' || verb === call.verb) &&
        g.resources.some((resource) => namesResource(resource, subjectOf(call))),
    ),
  );
  const names = new Set(own.map((s) => s.name));
  const usual = features.locksAreLeases ? SCHEMAS : [...SCHEMAS, ...OLD_LOCK_SCHEMAS];
  const all = [...usual.filter((s) => !names.has(s.name)), ...own];
  return all.sort((a, b) => a.precedence - b.precedence || compareText(a.name, b.name));
}

/** Namespace that a call is about; '' = none, or all. */
export function namespaceOf(call: ApiCall): string {
  if (call.namespace !== undefined) return call.namespace;
  if (call.path !== undefined) {
    const slash = call.path.indexOf('/');
    return slash < 0 ? '' : call.path.slice(0, slash);
  }
  return call.object?.meta.namespace ?? '';
}
