/** The plan of a ClusterLoader2 test, with its modules expanded. */
import type { LabelSelector } from '../objects/index.ts';
import type { BenchmarkCheck, KindRef, ObjectSelection, Pace, TemplateUse } from './benchmark.ts';

export interface LoaderPlan {
  readonly tool: 'clusterloader2';
  readonly name: string;
  readonly nodes: number;
  readonly namespaces: readonly string[];
  readonly deletesNamespaces: boolean;
  readonly deleteTimeoutNs: number;
  readonly steps: readonly LoaderStep[];
}

/** Its phases and measurements run at the same time. */
export interface LoaderStep {
  readonly name: string;
  readonly phases: readonly LoaderPhase[];
  readonly measurements: readonly LoaderCall[];
}

export interface LoaderPhase {
  /** [''] for cluster-scoped objects. */
  readonly namespaces: readonly string[];
  readonly replicas: number;
  readonly pace: Pace;
  readonly bundle: readonly LoaderObject[];
}

export interface LoaderObject {
  readonly basename: string;
  readonly template: TemplateUse;
  /** The kind of each document. */
  readonly kinds: readonly KindRef[];
  /** Finds the objects that others created, such as the claims of a StatefulSet. */
  readonly unknown: LabelSelector | null;
}

/** One call of a measurement. Calls with the same method and identifier share their state. */
export type LoaderCall = { readonly identifier: string; readonly action: string } & (
  | { readonly method: 'skipped'; readonly reason: string }
  | { readonly method: 'Sleep'; readonly durationNs: number }
  | { readonly method: 'Timer'; readonly label: string }
  | {
      readonly method: 'WaitForControlledPodsRunning';
      readonly selection: ObjectSelection;
      readonly timeoutNs: number;
      readonly syncTimeoutNs: number;
      readonly checksUpdates: boolean;
      readonly margin: number;
    }
  | {
      readonly method: 'WaitForRunningPods' | 'WaitForBoundPVCs' | 'WaitForAvailablePVs';
      readonly selection: ObjectSelection;
      readonly count: number;
      readonly intervalNs: number;
      readonly timeoutNs: number;
      readonly isFatal: boolean;
    }
  | {
      readonly method: 'WaitForFinishedJobs' | 'JobLifecycleLatency';
      readonly selection: ObjectSelection;
      readonly timeoutNs: number;
    }
  | {
      readonly method: 'PodStartupLatency';
      readonly selection: ObjectSelection;
      readonly checks: readonly (BenchmarkCheck & { readonly quantile: number })[];
    }
  | {
      readonly method: 'SchedulingThroughput';
      readonly selection: ObjectSelection;
      readonly intervalNs: number;
      readonly check: BenchmarkCheck | null;
    }
  | {
      readonly method: 'APIResponsivenessPrometheus';
      readonly summaryName: string;
      /** Percentiles of the whole test, not of its worst five minutes. */
      readonly isSimple: boolean;
      readonly allowedSlowCalls: number;
      readonly checks: readonly CallCheck[];
    }
  | { readonly method: 'NetworkProgrammingLatency'; readonly check: BenchmarkCheck | null }
  | {
      readonly method: 'APIAvailability';
      readonly intervalNs: number;
      readonly check: BenchmarkCheck | null;
    }
);

export type LoaderCallOf<M extends LoaderCall['method']> = LoaderCall & { readonly method: M };

/** The first check whose labels all match a kind of API call is the one that judges it. */
export interface CallCheck extends BenchmarkCheck {
  readonly labels: Readonly<Record<string, string>>;
}
