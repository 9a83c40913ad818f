/** Two bursts of pods on GPU nodes. measure/bursts.ts runs them on real components. */
import { max, mean, quantile } from 'simple-statistics';
import { podStages } from '../../spec/objects/index.ts';
import { runOf } from '../simulate-run.ts';

export const NODES = 20;
export const GPU = 'example.com/gpu';
export const GPUS_PER_NODE = 8;
/** The rate limit of the scheduler and of each controller. */
export const QPS = 100;
/** Each requests one GPU and runs for 10 s. Only 160 fit at once. */
export const JOBS = 400;
/** Pods that request more GPUs than a node has, and the ordinary pods that follow them. */
export const UNFIT = 600;
export const ORDINARY = 300;
export const ORDINARY_AFTER_S = 4;
export const CREATES_PER_S = 200;

export const BURSTS = ['GPU Jobs', 'behind unschedulable pods'] as const;
export type Burst = (typeof BURSTS)[number];

function loadOf(burst: Burst): object[] {
  const paced = { start: '2s', rate: `${CREATES_PER_S}/s`, qps: 1000, burst: 1000 };
  const template = (gpus: number): object => ({ cpu: '100m', extended: { [GPU]: gpus } });
  if (burst === 'GPU Jobs') {
    const create = { kind: 'Job', copies: JOBS, template: { ...template(1), runsFor: '10s' } };
    return [{ name: 'train', ...paced, create }];
  }
  const ordinary = { kind: 'Pod', copies: ORDINARY, template: { cpu: '100m' } };
  return [
    { name: 'unfit', ...paced, create: { kind: 'Pod', copies: UNFIT, template: template(9) } },
    { name: 'web', ...paced, start: `${2 + ORDINARY_AFTER_S}s`, create: ordinary },
  ];
}

/** Seconds from creation to binding of the pods that fit, by statistic. */
export function simulateBurst(burst: Burst, cpuSpeed: number): Record<string, number> {
  const extraArgs = { 'kube-api-qps': `${QPS}`, 'kube-api-burst': `${QPS}` };
  const run = runOf({
    horizon: burst === 'GPU Jobs' ? '60s' : '30s',
    etcd: { version: '3.4.16', members: 1, tls: false, disk: { fsync: '0.1ms' } },
    kubernetes: {
      version: '1.34',
      controlPlane: { cores: 2, cpuSpeed, memory: '20GiB', supervisor: 'systemd' },
      kubeScheduler: { extraArgs },
      kubeControllerManager: { extraArgs },
      nodeGroups: [
        {
          name: 'node',
          count: NODES,
          cpu: 16,
          memory: '64GiB',
          extended: { [GPU]: GPUS_PER_NODE },
        },
      ],
      load: loadOf(burst),
    },
  });
  // The metric would also count the pods that never fit.
  const [created, bound] = (['created', 'bound'] as const).map((one) => podStages.indexOf(one));
  const seconds = (run.timeline?.pods ?? []).flatMap(({ stagesNs }) =>
    stagesNs[bound] === null ? [] : (stagesNs[bound] - (stagesNs[created] ?? 0)) / 1e9,
  );
  return bindingFigures(seconds);
}

export function bindingFigures(seconds: number[]): Record<string, number> {
  return {
    bound: seconds.length,
    mean_s: mean(seconds),
    p50_s: quantile(seconds, 0.5),
    p90_s: quantile(seconds, 0.9),
    max_s: max(seconds),
  };
}
