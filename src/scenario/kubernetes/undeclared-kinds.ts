/**
 * Resolves `customresources` to kinds. Custom resources without a declared kind get one as soon as
 * something tells them apart: a load's `only`, a rule that names their plural, or an agent that has
 * CRDs of its own. Whatever names `customresources` then gets each kind that it stands for.
 */
import {
  type CustomKind,
  isUndeclared,
  LABEL_AGENT,
  namesResource,
  type ResourceName,
  undeclaredKind,
} from '../../../spec/objects/index.ts';
import {
  type AgentScenario,
  benchmarkKinds,
  type KubernetesScenario,
  type LoadScenario,
  type ObjectSetScenario,
  type RequestsScenario,
} from '../../../spec/scenario/index.ts';
import type { Checker } from '../reader/checker.ts';
import { setsOf } from './names.ts';

const ANY = 'customresources';
const isNamed = (entry: string): boolean => entry.includes('.');

class Kinds {
  readonly all = new Map<ResourceName, CustomKind>();
  readonly #declared: readonly CustomKind[];
  /** The agent to whose CRDs a kind belongs. */
  readonly #owners = new Map<ResourceName, string>();
  /** By the name of an object set. */
  readonly #ofSets = new Map<string, ResourceName>();
  readonly #selected: ReadonlySet<string | undefined>;
  readonly #entries: readonly string[];

  constructor({ load, agents, apiServer }: KubernetesScenario, declared: readonly CustomKind[]) {
    this.#declared = declared;
    for (const kind of declared) this.all.set(kind.resource, kind);
    for (const { resource, isNamespaced: namespaced } of benchmarkKinds(load)) {
      if (isUndeclared(resource))
        this.all.set(resource, { resource, kind: 'CustomResource', namespaced });
    }
    const requests = [
      ...load.flatMap((one) => (one.kind === 'requests' ? one : [])),
      ...agents.flatMap(({ calls = [] }) => calls),
    ];
    this.#selected = new Set(requests.map(({ only }) => only));
    const rules = [...apiServer.webhooks, ...apiServer.flowSchemas].map((one) => one.resources);
    this.#entries = [...rules, ...agents.map(({ lists }) => lists)].flat().filter(isNamed);
  }

  #undeclared(name: string, agent?: string): CustomKind {
    const resource = undeclaredKind(name);
    const kind = this.all.get(resource) ?? { resource, kind: 'CustomResource', namespaced: true };
    this.all.set(resource, kind);
    if (agent !== undefined) this.#owners.set(resource, agent);
    return kind;
  }

  set(set: ObjectSetScenario): ObjectSetScenario {
    if (set.kind !== 'CustomResource') return set;
    const { name, labels } = set;
    const agent: string | undefined = labels[LABEL_AGENT];
    const isApart =
      this.#selected.has(name) ||
      this.#entries.some((entry) => namesResource(entry, undeclaredKind(name)));
    const own = isApart ? name : agent;
    const custom = set.custom ?? (own === undefined ? undefined : this.#undeclared(own, agent));
    if (custom === undefined) return set;
    if (!this.#ofSets.has(name)) this.#ofSets.set(name, custom.resource);
    return { ...set, custom };
  }

  ofSet(name: string): ResourceName {
    return this.#ofSets.get(name) ?? ANY;
  }

  /** The kind of the objects that an agent creates. */
  ofAgent({ name, crds }: AgentScenario): ResourceName {
    return crds === undefined ? ANY : this.#undeclared(name, name).resource;
  }

  /** `customresources` and each kind, except those of these agents. */
  without(agents: (name: string) => boolean): ResourceName[] {
    const owned = (kind: ResourceName) => this.#owners.has(kind) && agents(this.#owners.get(kind)!);
    return [ANY, ...[...this.all.keys()].filter((kind) => !owned(kind))];
  }

  requests<R extends RequestsScenario>(requests: R, agent?: AgentScenario): R {
    const { resource: written, only, verb, prefix } = requests;
    if (written !== ANY) return requests;
    if (only !== undefined) return { ...requests, resource: this.ofSet(only) };
    const isRead = verb === 'get' || verb === 'list' || verb === 'watch';
    const resource = agent === undefined || isRead ? ANY : this.ofAgent(agent);
    // An agent's writes leave the objects of other agents alone, unless a prefix names them.
    const isFree = agent === undefined || isRead || prefix !== undefined;
    const alsoOn = this.without((name) => !isFree && name !== agent.name).filter(
      (kind) => kind !== resource,
    );
    return { ...requests, resource, ...(alsoOn.length > 0 && verb !== 'create' && { alsoOn }) };
  }

  /** An agent that names custom kinds means only the undeclared ones by `customresources`. */
  listed(entries: readonly ResourceName[], { lists, crds }: AgentScenario): ResourceName[] {
    const visible = this.without((name) => crds?.otherAgents.includes(name) ?? false);
    const isDeclared = (kind: ResourceName) => this.#declared.some((one) => one.resource === kind);
    const ofAny = lists.some(isNamed) ? visible.filter((kind) => !isDeclared(kind)) : visible;
    const kinds = entries.flatMap((entry) => {
      if (entry === ANY) return ofAny;
      return isNamed(entry) ? visible.filter((kind) => namesResource(entry, kind)) : entry;
    });
    // A built-in resource that is listed twice has two informers.
    return kinds.filter((kind, i) => !isNamed(kind) || kinds.indexOf(kind) === i);
  }
}

function loadWith(load: LoadScenario, kinds: Kinds): LoadScenario {
  if (load.kind === 'requests') return kinds.requests(load);
  const alsoOn = [...kinds.all.keys()];
  const watchesAll = load.kind === 'watches' && load.resource === ANY && !load.idle;
  return watchesAll && alsoOn.length > 0 ? { ...load, alsoOn } : load;
}

function agentWith(agent: AgentScenario, kinds: Kinds): AgentScenario {
  const { lists, metadataOnly, writes, calls } = agent;
  return {
    ...agent,
    lists: kinds.listed(lists, agent),
    ...(metadataOnly && { metadataOnly: kinds.listed(metadataOnly, agent) }),
    ...(writes && {
      writes: writes.map((one) =>
        one.resource === ANY ? { ...one, resource: kinds.ofAgent(agent) } : one,
      ),
    }),
    ...(calls && { calls: calls.map((call) => kinds.requests(call, agent)) }),
  };
}

export function withKindsApart(scenario: KubernetesScenario, checker: Checker): KubernetesScenario {
  const kinds = new Kinds(scenario, checker.customKinds);
  const sets = new Map(setsOf(scenario).map((set) => [set, kinds.set(set)]));
  // The first pass adds the kinds that agents create, so that everything else can see them.
  for (const agent of scenario.agents) agentWith(agent, kinds);
  if (kinds.all.size === 0 && !scenario.agents.some(({ lists }) => lists.some(isNamed)))
    return scenario;
  return {
    ...scenario,
    ...(kinds.all.size > 0 && { customKinds: [...kinds.all.values()] }),
    objects: scenario.objects.map((set) => sets.get(set) ?? set),
    load: scenario.load.map((one) =>
      one.kind === 'create' ? { ...one, set: sets.get(one.set) ?? one.set } : loadWith(one, kinds),
    ),
    agents: scenario.agents.map((agent) => agentWith(agent, kinds)),
    ...(scenario.accumulation && {
      accumulation: scenario.accumulation.map((one) =>
        one.resource === ANY ? { ...one, resource: kinds.ofSet(one.name) } : one,
      ),
    }),
  };
}
