/** Generates random pod specs in Kubernetes syntax. */
import type { Topic } from './clusters.ts';
import type { Draw } from './draw.ts';

export const HOST = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';
export const INSTANCE = 'app.kubernetes.io/instance';
export const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
export const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

/** Generates a PodSpec. Running pods get only the fields that affect the scheduling of others. */
export function specOf(draw: Draw, topics: ReadonlySet<Topic>, isPending: boolean): object {
  const own = (topic: Topic) => isPending && topics.has(topic);
  const podRules = () =>
    draw.maybe(topics.has('podAffinity') ? (isPending ? 0.7 : 0.2) : 0, () => podRulesOf(draw));
  return {
    ...containersOf(draw, topics, isPending),
    tolerations: own('taints') ? draw.some(0, 3, () => tolerationOf(draw)) : [],
    nodeSelector: draw.maybe(own('nodeAffinity') ? 0.2 : 0, () => ({ rack: '1' })),
    affinity: {
      nodeAffinity: own('nodeAffinity') ? nodeRulesOf(draw) : undefined,
      podAffinity: podRules(),
      podAntiAffinity: podRules(),
    },
    topologySpreadConstraints: [ZONE, HOST, 'rack']
      .filter(() => own('spread') && draw.chance(0.55))
      .map((key) => spreadOf(draw, key)),
  };
}

function containersOf(draw: Draw, topics: ReadonlySet<Topic>, isPending: boolean): object {
  const isVaried = topics.has('resources');
  const large = isPending ? draw.of('3', '6', '7') : draw.of('500m', '1', '2');
  const plain = { requests: { cpu: topics.has('preemption') ? large : '200m', memory: '300Mi' } };
  const container = (name: string, hasPort = false) => ({
    name,
    image: 'app:1',
    resources: isVaried ? resourcesOf(draw) : plain,
    ports: hasPort && (isPending || draw.chance(0.5)) ? [portOf(draw)] : [],
  });
  const first = container('main', topics.has('ports'));
  if (!isVaried) return { containers: [first] };
  return {
    containers: [first, ...draw.some(0, 1, () => container('second'))],
    initContainers: draw.some(0, draw.of(0, 2), (i) => ({
      ...container(`init${i}`),
      restartPolicy: draw.of('Always', undefined),
    })),
    resources: draw.maybe(0.08, () => ({
      [draw.of('requests', 'limits')]: draw.of<object>({ cpu: '3' }, { cpu: '3', memory: '4Gi' }),
    })),
  };
}

function resourcesOf(draw: Draw): object {
  const amounts = {
    cpu: draw.of(undefined, '0', '10m', '250m', '0.7'),
    memory: draw.of(undefined, '0', '64Mi', '5e8', '1Gi'),
    'ephemeral-storage': draw.maybe(0.1, () => draw.of('20Gi', '48Gi')),
  };
  if (draw.chance(0.7)) return { requests: amounts };
  return { limits: { ...amounts, 'example.com/gpu': draw.maybe(0.3, () => '1') } };
}

function portOf(draw: Draw): object {
  return {
    containerPort: 8080,
    hostPort: draw.of(80, 80, 443),
    protocol: draw.of(undefined, 'TCP', 'UDP'),
    hostIP: draw.of(undefined, '0.0.0.0', '127.0.0.1', '10.0.0.1'),
  };
}

function tolerationOf(draw: Draw): object {
  const key = draw.maybe(0.9, () => draw.of('gpu', 'spot', 'node.kubernetes.io/unschedulable'));
  const effect = draw.of(undefined, 'NoSchedule', 'PreferNoSchedule');
  if (key === undefined || draw.chance(0.5)) return { key, operator: 'Exists', effect };
  return { key, value: draw.of('', 'yes'), effect };
}

function nodeRulesOf(draw: Draw): object {
  const expression = () =>
    draw.of<object>(
      { key: ZONE, operator: draw.of('In', 'NotIn'), values: draw.of(['z0'], ['z1', 'z2']) },
      { key: 'rack', operator: draw.of('Gt', 'Lt'), values: [draw.of('1', '3')] },
      { key: 'rack', operator: draw.of('Exists', 'DoesNotExist') },
    );
  const field = () => ({
    key: 'metadata.name',
    operator: draw.of('In', 'NotIn'),
    values: [draw.of('n0', 'n1', 'n5')],
  });
  const term = () => ({
    matchExpressions: draw.maybe(0.85, () => draw.some(1, 2, expression)),
    matchFields: draw.maybe(0.25, () => [field()]),
  });
  return {
    [REQUIRED]: draw.maybe(0.5, () => ({ nodeSelectorTerms: draw.some(1, 3, term) })),
    [PREFERRED]: draw.some(0, 3, () => ({ weight: draw.of(1, 33, 100), preference: term() })),
  };
}

/** Generates a label selector. It may be absent (matches nothing) or empty (matches everything). */
function selectorOf(draw: Draw): object {
  if (draw.chance(0.12)) return { labelSelector: draw.of({}, undefined) };
  const key = draw.of('app', INSTANCE);
  const labelSelector = draw.of<object>(
    { matchLabels: { [key]: draw.of('a', 'b') } },
    { matchExpressions: [{ key, operator: draw.of('In', 'NotIn'), values: ['a'] }] },
    { matchExpressions: [{ key, operator: 'Exists' }] },
  );
  return { labelSelector, matchLabelKeys: draw.maybe(0.15, () => ['track']) };
}

function podRulesOf(draw: Draw): object {
  const term = () => ({
    ...selectorOf(draw),
    topologyKey: draw.of(ZONE, HOST, 'rack'),
    namespaces: draw.maybe(0.2, () => ['two']),
    namespaceSelector: draw.maybe(0.25, () => ({
      matchLabels: draw.of<object>({}, { team: 'x' }, { 'kubernetes.io/metadata.name': 'one' }),
    })),
  });
  return {
    [REQUIRED]: draw.maybe(0.35, () => draw.some(1, 2, term)),
    [PREFERRED]: draw.some(0, 2, () => ({ weight: draw.of(1, 33, 100), podAffinityTerm: term() })),
  };
}

function spreadOf(draw: Draw, topologyKey: string): object {
  const mustHold = draw.chance(0.45);
  return {
    ...selectorOf(draw),
    topologyKey,
    maxSkew: draw.of(1, 1, 2, 4),
    whenUnsatisfiable: mustHold ? 'DoNotSchedule' : 'ScheduleAnyway',
    minDomains: draw.maybe(mustHold ? 0.3 : 0, () => draw.of(2, 3, 4)),
    nodeAffinityPolicy: draw.of(undefined, 'Ignore'),
    nodeTaintsPolicy: draw.of(undefined, 'Honor'),
  };
}
