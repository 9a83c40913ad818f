/** The state of one kube-burner job: its four rate limits, its labels and its namespaces. */
import { NS_PER_S, type Process } from '../../../../engine/core/index.ts';
import { type Labels, selectorOf } from '../../../../spec/objects/index.ts';
import type {
  BurnerJob,
  BurnerObject,
  BurnerPlan,
  KindRef,
  ObjectSelection,
  TemplateUse,
} from '../../../../spec/scenario/index.ts';
import { Limiter } from '../limiter.ts';
import type { StepReport } from '../report.ts';
import type { Clientset, Retries, Tool } from '../tool.ts';

export const LABEL = {
  job: 'kube-burner.io/job',
  uuid: 'kube-burner.io/uuid',
  run: 'kube-burner.io/runid',
  index: 'kube-burner.io/index',
  iteration: 'kube-burner.io/job-iteration',
  replica: 'kube-burner.io/replica',
  group: 'kube-burner.io/group',
  churn: 'kube-burner.io/churn-delete',
} as const;

export function select(kind: KindRef, labels: Labels, namespace = ''): ObjectSelection {
  return { kind, selector: selectorOf(labels), namespace };
}

/** The attempts whose delays fit into the timeout. */
export function retriesWithin(timeoutNs: number, firstNs = NS_PER_S): Retries {
  let attempts = 1;
  for (let ns = 3 * firstNs; ns < timeoutNs; ns *= 3) attempts++;
  return { firstNs, attempts };
}

export function instanceOf(
  { template, repeatEvery }: BurnerObject,
  iteration: number,
  replica: number,
): TemplateUse {
  const own = { Iteration: Math.floor(iteration / repeatEvery), Replica: replica };
  return { ...template!, values: { ...own, ...template!.values } };
}

export class Executor {
  readonly tool: Tool;
  readonly plan: BurnerPlan;
  readonly job: BurnerJob;
  readonly limiter: Limiter;
  readonly waitLimiter: Limiter;
  readonly typed: Clientset;
  readonly dynamic: Clientset;
  readonly retries: Retries;
  /** The labels of everything that the job creates. */
  readonly labels: Labels;
  readonly needsNamespace: boolean;
  readonly namespaces = new Set<string>();
  /** The namespaces that the manifests of an object have named. */
  readonly namedNamespaces = new Map<BurnerObject, Set<string>>();
  /** The objects that need no further wait. */
  readonly ready = new Set<BurnerObject>();
  /** For each kind, the first object that could not be created because its name was taken. */
  readonly takenNames = new Map<string, string>();
  /** Adds a share of the job to the progress of the run. */
  advance: (share: number) => void = () => {};
  report: StepReport;

  constructor(tool: Tool, plan: BurnerPlan, job: BurnerJob) {
    const limiter = (): Limiter => new Limiter(tool.ctx.sim, job);
    this.tool = tool;
    this.plan = plan;
    this.job = job;
    this.limiter = limiter();
    this.waitLimiter = limiter();
    this.typed = { limiter: limiter(), encoding: 'protobuf' };
    this.dynamic = { limiter: limiter(), encoding: 'json' };
    this.retries = retriesWithin(job.maxWaitNs);
    this.labels = { [LABEL.job]: job.name, [LABEL.uuid]: plan.uuid, [LABEL.run]: plan.uuid };
    this.needsNamespace = job.objects.some((one) => one.kind.isNamespaced && !one.hasNamespace);
    this.report = { name: job.name, startNs: 0, endNs: 0, errors: [] };
  }

  fail(error: string): void {
    this.tool.log.fail(this.report, error);
  }

  namespaceOf(iteration: number): string {
    const { namespace, namespacedIterations, iterationsPerNamespace } = this.job;
    if (!this.needsNamespace) return '';
    return namespacedIterations
      ? `${namespace}-${Math.floor(iteration / iterationsPerNamespace)}`
      : namespace;
  }

  *createNamespace(name: string): Process {
    if (name === '' || this.namespaces.has(name)) return;
    const { tool, typed } = this;
    const labels = { ...this.labels, ...this.job.namespaceLabels };
    const retries = retriesWithin(this.plan.timeoutNs, 5 * NS_PER_S);
    const { code } = yield* tool.createNamespace(typed, name, labels, retries);
    if (code === 409) yield* tool.call(typed, { verb: 'get', resource: 'namespaces', path: name });
    this.namespaces.add(name);
  }
}
