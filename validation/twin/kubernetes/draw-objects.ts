/** Draws workloads, and the budgets and quotas that apply to them. */
import type { Dice, Plain } from '../../../scripts/fuzz-draw.ts';

export interface DrawnWorkload extends Plain {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
}

/** Keeps each field with this probability. */
export function some(dice: Dice, probability: number, fields: Plain): Plain {
  return Object.fromEntries(Object.entries(fields).filter(() => dice.chance(probability)));
}

export function drawTemplate(dice: Dice): Plain {
  const impatient = ['unreachable', 'not-ready'].map((reason) => ({
    key: `node.kubernetes.io/${reason}`,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: 2,
  }));
  const placements = [
    { antiAffinity: dice.pick(['hostname', 'zone']) },
    { spreadOver: dice.pick(['hostname', 'zone']) },
    { affinity: 'zone' },
    { cpu: '3', priority: dice.pick([0, 100]) },
    { nodeSelector: { pool: 'gpu' } },
    { extended: { 'example.com/gpu': 1 }, tolerations: [{ key: 'gpu', operator: 'Exists' }] },
  ];
  const behaviours = [
    { readinessProbe: '1s', readyAfter: '2s' },
    { stopsAfter: '1h', terminationGracePeriodSeconds: 3 },
    { finalizers: [{ name: 'example.com/cleanup', removeAfter: dice.pick(['2s', 'forever']) }] },
  ];
  return {
    cpu: '10m',
    ...some(dice, 0.5, { tolerations: impatient }),
    ...(dice.chance(0.4) && dice.pick(placements)),
    ...(dice.chance(0.3) && dice.pick(behaviours)),
  };
}

function jobFields(dice: Dice, template: Plain): Plain {
  const fails = dice.chance(0.3);
  const options = { completionMode: 'Indexed', ttlSecondsAfterFinished: 2 };
  if (dice.chance(0.15))
    return { replicas: 3, activeDeadlineSeconds: 5, template: { ...template, runsFor: '1h' } };
  return {
    ...(fails ? { backoffLimit: dice.int(0, 1) } : { parallelism: 3, completions: dice.int(3, 6) }),
    ...some(dice, 0.3, options),
    template: { ...template, runsFor: '2s', exitCode: Number(fails) },
  };
}

function fieldsOfKind(dice: Dice, kind: string, template: Plain): Plain {
  const service = some(dice, 0.5, { service: dice.pick(['ClusterIP', 'Headless', 'NodePort']) });
  const serving = { ...service, ...some(dice, 0.15, { minReadySeconds: 2 }) };
  const surge = { maxSurge: '50%', maxUnavailable: 0 };
  switch (kind) {
    case 'Deployment':
      return {
        ...serving,
        replicas: dice.pick([2, 4, 8, 20]),
        ...dice.pick([
          {},
          {},
          surge,
          { maxSurge: 0, maxUnavailable: '50%' },
          { strategy: 'Recreate' },
        ]),
        ...some(dice, 0.15, { revisionHistoryLimit: 0, progressDeadlineSeconds: 20 }),
      };
    case 'StatefulSet':
      return {
        ...serving,
        replicas: dice.int(1, 3),
        ...dice.pick([{}, {}, { partition: 1 }, { strategy: 'OnDelete' }]),
        ...some(dice, 0.4, { podManagementPolicy: 'Parallel', claims: [{ name: 'data' }] }),
      };
    case 'DaemonSet':
      return { ...serving, ...dice.pick([{ maxUnavailable: 2 }, surge, { strategy: 'OnDelete' }]) };
    case 'Job':
      return jobFields(dice, template);
    case 'CronJob':
      return {
        template: { ...template, runsFor: '2s' },
        ...some(dice, 0.3, { suspend: true, successfulJobsHistoryLimit: 0 }),
      };
    default:
      return kind === 'Pod' ? service : { ...serving, replicas: dice.int(1, 8) };
  }
}

export function drawWorkload(dice: Dice, name: string, isInitial: boolean): DrawnWorkload {
  const running = [
    'Deployment',
    'Deployment',
    'Deployment',
    'StatefulSet',
    'StatefulSet',
    'DaemonSet',
    'ReplicaSet',
    'Pod',
  ];
  const kind = dice.pick(isInitial ? running : [...running, 'Job', 'Job', 'Job', 'Job', 'CronJob']);
  const template = drawTemplate(dice);
  const namespace = dice.pick(['shop', 'shop', 'team']);
  const workload = { kind, name, namespace, template, ...fieldsOfKind(dice, kind, template) };
  const mayNotFit = ['antiAffinity', 'priority', 'nodeSelector', 'extended'].some(
    (key) => key in template,
  );
  const isParallel = isInitial && kind === 'StatefulSet' && mayNotFit;
  return isParallel ? { ...workload, podManagementPolicy: 'Parallel' } : workload;
}

export function drawPolicies(dice: Dice, workloads: readonly DrawnWorkload[]): DrawnWorkload[] {
  const { name: app, namespace } = dice.pick(workloads);
  const limit = dice.pick([
    { minAvailable: 1 },
    { minAvailable: '100%' },
    { maxUnavailable: '50%' },
  ]);
  const hard = dice.pick([{ pods: dice.int(4, 30) }, { cpu: '6' }]);
  return [
    { kind: 'PodDisruptionBudget', name: 'budget', namespace, selector: { app }, ...limit },
    { kind: 'ResourceQuota', name: 'quota', namespace, hard },
    {
      kind: dice.pick([
        'ServiceAccount',
        'Role',
        'NetworkPolicy',
        'Lease',
        'PersistentVolumeClaim',
      ]),
      name: 'other',
      namespace,
    },
  ].filter(() => dice.chance(0.3));
}
