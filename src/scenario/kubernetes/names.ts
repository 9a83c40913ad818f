/**
 * Checks that object set names are unique and that references from loads and other sets resolve.
 */
import { isRestartable, kindsWith, setsByTarget } from '../../../spec/objects/index.ts';
import type { KubernetesScenario, ObjectSetScenario } from '../../../spec/scenario/index.ts';
import type { Checker } from '../reader/checker.ts';
import { checkNetworkPlugins } from './network-plugin.ts';

/** Rejects objects with the same kind, namespace and name: one would overwrite the other. */
export function checkNames({ objects }: KubernetesScenario, checker: Checker): void {
  const seen = new Set<string>();
  objects.forEach(({ kind, custom, name, namespace, namespaces, copies }, i) => {
    const key = [custom?.resource ?? kind, namespace, namespaces > 1, name, copies > 1].join(' ');
    if (seen.has(key)) {
      const message = `there are two ${kind} sets named ${name} in ${namespace}`;
      const hint = 'use a different name or namespace for each';
      checker.at(`kubernetes.objects[${i}].name`, 'WT1011', message, { hint });
    }
    seen.add(key);
  });
}

const AUTOSCALED_KINDS: readonly string[] = kindsWith('declarable', 'replicated');
/** The workload kinds that support `scale` and `rollout`. */
const CHANGED_KINDS: Readonly<Record<string, readonly string[] | undefined>> = {
  scale: [...AUTOSCALED_KINDS, 'Job'],
  rollout: kindsWith('rolling'),
};

/** Checks that loads target suitable objects, and that each network plugin's DaemonSet exists. */
export function checkTargets(scenario: KubernetesScenario, checker: Checker): void {
  const sets = setsOf(scenario);
  const names = sets.map((set) => set.name);
  const byTarget = setsByTarget(sets);
  const daemonSets = sets.filter(({ kind, copies }) => kind === 'DaemonSet' && copies === 1);
  checkNetworkPlugins(
    scenario.nodeGroups,
    daemonSets.map((set) => set.name),
    checker,
  );
  const custom = [
    ...new Set(sets.flatMap((set) => (set.kind === 'CustomResource' ? set.name : []))),
  ];
  const checkKind = ({ only }: { readonly only?: string }, path: string): void => {
    if (only === undefined || custom.includes(only)) return;
    checker.unknown(`${path}.only`, `there is no CustomResource set ${only}`, only, custom);
  };
  scenario.agents.forEach(({ calls = [] }, i) => {
    for (const [j, call] of calls.entries()) checkKind(call, `kubernetes.agents[${i}].calls[${j}]`);
  });
  scenario.load.forEach((load, i) => {
    if (load.kind === 'requests') checkKind(load, `kubernetes.load[${i}].requests`);
    if (load.kind === 'rollouts' && !scenario.objects.some(isRestartable)) {
      checker.at(`kubernetes.load[${i}].rollouts`, 'WT1109', 'there is no Deployment to restart', {
        expected: 'a Deployment in kubernetes.objects that has pods and is not paused or pending',
      });
    } else if (load.kind === 'rollouts' && load.only !== undefined) {
      const running = scenario.objects.filter(isRestartable).map(({ name }) => name);
      if (running.includes(load.only)) return;
      const message = `there is no Deployment ${load.only} to restart`;
      checker.unknown(`kubernetes.load[${i}].rollouts.only`, message, load.only, running);
    }
    if (!('target' in load)) return;
    const where = `kubernetes.load[${i}].${load.kind}.target`;
    const set = byTarget.get(load.target);
    if (set === undefined) {
      checker.unknown(where, `there is no object set ${load.target}`, load.target, names, '');
      return;
    }
    const kinds = CHANGED_KINDS[load.kind] ?? [set.kind];
    const kind = load.kind in CHANGED_KINDS ? (set.custom?.kind ?? set.kind) : set.kind;
    if (kinds.includes(kind)) return;
    checker.at(where, 'WT1109', `cannot ${load.kind} a ${kind}`, {
      expected: `a ${kinds.join(', ')}`,
      found: kind,
    });
  });
}

export function setsOf({ objects, load }: KubernetesScenario): ObjectSetScenario[] {
  return [...objects, ...load.flatMap((l) => (l.kind === 'create' ? [l.set] : []))];
}

/**
 * Resolves references between objects. A Service or PodDisruptionBudget without a selector selects
 * the workload with the same name. A HorizontalPodAutoscaler is linked to its target.
 */
export function withReferences(scenario: KubernetesScenario, checker: Checker) {
  const sets = setsOf(scenario);
  const pathOf = ({ namespace, name }: ObjectSetScenario) => `${namespace}/${name}`;
  const workloads = new Map(sets.flatMap((s) => (s.template ? [[pathOf(s), s.labels]] : [])));
  const scalable = sets.filter((s) => AUTOSCALED_KINDS.includes(s.kind));
  // Reverse the list, so that the first of two workloads with the same name wins.
  const targets = new Map(scalable.reverse().map((s) => [pathOf(s), s]));
  const resolved = (set: ObjectSetScenario, path: string): ObjectSetScenario => {
    if (set.kind === 'HorizontalPodAutoscaler') return withTarget(set, targets, path, checker);
    const selects = set.kind === 'Service' || set.kind === 'PodDisruptionBudget';
    // With several copies, each one selects its pods by a per-copy label.
    if (!selects || set.copies > 1 || Object.keys(set.selector).length > 0) return set;
    return { ...set, selector: workloads.get(pathOf(set)) ?? {} };
  };
  return {
    objects: scenario.objects.map((set, i) => resolved(set, `kubernetes.objects[${i}]`)),
    load: scenario.load.map((l, i) =>
      l.kind === 'create' ? { ...l, set: resolved(l.set, `kubernetes.load[${i}].create`) } : l,
    ),
  };
}

function withTarget(
  set: ObjectSetScenario,
  targets: ReadonlyMap<string, ObjectSetScenario>,
  path: string,
  checker: Checker,
): ObjectSetScenario {
  const { hpa, namespace } = set;
  if (hpa === null) {
    const hint = 'the name of the object set to scale';
    checker.at(path, 'WT1003', '`target` is missing', { hint });
    return set;
  }
  const { name } = hpa.target;
  const found = targets.get(`${namespace}/${name}`);
  if (found === undefined) {
    const message = `there is no object set ${name} to scale in ${namespace}`;
    const near = [...targets.values()].filter((s) => s.namespace === namespace);
    const names = near.reverse().map((s) => s.name);
    checker.unknown(`${path}.target`, message, name, names, '');
    return set;
  }
  if (found.copies !== set.copies || found.namespaces !== set.namespaces) {
    checker.at(`${path}.target`, 'WT1109', `each copy of ${name} needs its own autoscaler`, {
      expected: `copies: ${found.copies} and namespaces: ${found.namespaces}, to match ${name}`,
    });
  }
  if (hpa.minReplicas > hpa.maxReplicas) {
    checker.at(`${path}.replicas`, 'WT1109', 'replicas (the minimum) is above maxReplicas', {
      expected: `at most ${hpa.maxReplicas}`,
    });
  }
  return { ...set, hpa: { ...hpa, target: { kind: found.kind, name, copies: found.copies } } };
}
