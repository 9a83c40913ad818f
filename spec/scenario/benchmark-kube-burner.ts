/** The plan of a kube-burner benchmark. Names follow the tool's configuration. */
import type { Labels } from '../objects/index.ts';
import type {
  BenchmarkCheck,
  KindRef,
  ObjectSelection,
  TemplateUse,
  TemplateValues,
} from './benchmark.ts';

export interface BurnerPlan {
  readonly tool: 'kube-burner';
  readonly uuid: string;
  readonly jobs: readonly BurnerJob[];
  readonly gc: boolean;
  readonly gcMetrics: boolean;
  /** `deletionStrategy: gvr`. */
  readonly deletesByKind: boolean;
  readonly waitWhenFinished: boolean;
  readonly requestTimeoutNs: number;
  readonly timeoutNs: number;
}

export type PodCondition =
  | 'PodScheduled'
  | 'Initialized'
  | 'PodReadyToStartContainers'
  | 'ContainersStarted'
  | 'ContainersReady'
  | 'Ready';
export type BurnerStatistic = 'P99' | 'P95' | 'P50' | 'Min' | 'Max' | 'Avg';

export interface PodLatencyCheck extends BenchmarkCheck {
  readonly condition: PodCondition;
  readonly statistic: BurnerStatistic;
}

export interface BurnerJob {
  readonly name: string;
  readonly type: 'create' | 'delete' | 'patch' | 'read';
  readonly iterations: number;
  /** The iterations of each round of an incremental load; empty for other jobs. */
  readonly rounds: readonly number[];
  readonly roundDelayNs: number;
  readonly iterationDelayNs: number;
  readonly pauseNs: number;
  readonly qps: number;
  readonly burst: number;
  readonly namespace: string;
  readonly namespaceLabels: Labels;
  readonly namespacedIterations: boolean;
  readonly iterationsPerNamespace: number;
  readonly preCreateNamespaces: boolean;
  readonly maxWaitNs: number;
  readonly podWait: boolean;
  readonly waitWhenFinished: boolean;
  readonly waitForDeletion: boolean;
  readonly objectWait: boolean;
  readonly objectDelayNs: number;
  readonly isSequential: boolean;
  readonly cleanup: boolean;
  readonly gc: boolean;
  readonly verifyObjects: boolean;
  readonly errorOnVerify: boolean;
  readonly preLoad: { readonly periodNs: number; readonly nodeLabels: Labels } | null;
  readonly churn: BurnerChurn | null;
  readonly objects: readonly BurnerObject[];
  readonly watchers: readonly (ObjectSelection & { readonly replicas: number })[];
  /** Null if the job starts no measurement of pod latency. */
  readonly podLatency: readonly PodLatencyCheck[] | null;
  /** Whether the measurement continues through the next job. */
  readonly metricsAggregate: boolean;
  /** Whether the elapsed time includes the pause. */
  readonly countsPause: boolean;
  /** `jobConfig` of jobSummary.json; null with `skipIndexing`. */
  readonly summary: TemplateValues | null;
}

export interface BurnerChurn {
  readonly mode: 'namespaces' | 'objects';
  /** Infinity: no limit, as for the duration. */
  readonly cycles: number;
  readonly durationNs: number;
  readonly percent: number;
  readonly delayNs: number;
  readonly deleteDelayNs: number;
}

export type PatchType = 'json' | 'merge' | 'strategic' | 'apply';

/** One document of an object template, or the objects that a job selects. */
export interface BurnerObject {
  readonly kind: KindRef;
  readonly template: TemplateUse | null;
  readonly document: number;
  /** Whether each iteration has a kind of its own. */
  readonly hasTemplatedKind: boolean;
  /** Whether the manifest names its namespace. */
  readonly hasNamespace: boolean;
  readonly replicas: number;
  readonly runOnce: boolean;
  readonly repeatEvery: number;
  readonly churn: boolean;
  readonly labelSelector: Labels;
  readonly patchType: PatchType;
  /** Null if the job does not wait for it. */
  readonly wait: {
    readonly kind: KindRef;
    readonly labels: Labels;
    readonly isEverywhere: boolean;
  } | null;
  readonly group: {
    readonly id: number;
    readonly gc: boolean;
    readonly pauseBeforeNs: number;
    readonly pauseAfterNs: number;
  };
}
