/** Models a cluster's kube-apiserver replicas, which share only etcd, and their supervisors. */
import type { DistributionSpec } from '../../engine/dist/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import { DEFAULT_NODE_PORTS } from '../../spec/limits/index.ts';
import type { ApiServerScenario } from '../../spec/scenario/index.ts';
import { Decisions, type ObjectDecisions } from './admission/decisions.ts';
import { Defaulting } from './admission/defaulting.ts';
import type { Webhook, WebhookOutage } from './admission/webhooks.ts';
import { ApiServer } from './api-server.ts';
import { Supervisor } from './process/supervisor.ts';
import { NodePorts } from './registry/node-ports.ts';
import type { ApiServersOptions } from './types.ts';

export class ApiServers {
  readonly replicas: readonly ApiServer[];
  readonly #supervisors: readonly Supervisor[];
  readonly #decisions: readonly Decisions[];

  constructor(ctx: ModelContext, scenario: ApiServerScenario, options: ApiServersOptions) {
    const { sim, metrics, constants } = ctx;
    const quotaDecisions = new Decisions('ResourceQuota', sim);
    const budgetDecisions = new Decisions('PodDisruptionBudget', sim);
    this.#decisions = [quotaDecisions, budgetDecisions];
    const { initialServices = () => [] } = options;
    const nodePorts = new NodePorts(scenario.nodePorts ?? DEFAULT_NODE_PORTS, initialServices);
    const shared = {
      sim,
      metrics,
      constants,
      scenario,
      options,
      quotaDecisions,
      budgetDecisions,
      nodePorts,
    };
    const defaulting = new Defaulting(scenario.admissionPlugins, scenario.tolerations);
    this.replicas = scenario.replicas.map(
      (replica, i) => new ApiServer(shared, replica, i, defaulting),
    );
    this.#supervisors = this.replicas.map(
      (server, i) => new Supervisor(ctx, server, scenario.replicas[i], options.version),
    );
  }

  /** Starts all replicas as already running: with full caches and no startup cost. */
  start(): void {
    for (const replica of this.replicas) if (!replica.isAbsent) replica.start(true);
    for (const one of this.#supervisors) if (one.host.presence !== 'absent') one.start();
  }

  decisions(): ObjectDecisions[] {
    return this.#decisions.flatMap((one) => one.report());
  }

  replica(name: string): ApiServer {
    const found = this.replicas.find((replica) => replica.name === name);
    if (found === undefined) throw new Error(`no API server ${name}`);
    return found;
  }

  /** Starts or ends a webhook's outage on all replicas. */
  setWebhookOutage(name: string, outage: WebhookOutage): void {
    for (const webhook of this.#webhooks(name)) webhook.outage = outage;
  }

  /** The webhooks of two operators can have the same name. */
  setOperatorServing(operator: string, isServing: boolean): void {
    for (const webhook of this.replicas.flatMap(({ webhooks }) => webhooks.all)) {
      if (webhook.options.operator === operator) webhook.outage = isServing ? 'none' : 'refused';
    }
  }

  /** Overrides a webhook's latency; null restores the configured latency. */
  setWebhookLatency(name: string, latency: DistributionSpec | null): void {
    for (const webhook of this.#webhooks(name)) webhook.setLatency(latency);
  }

  /** Starts or ends an outage of metrics-server. */
  setMetricsServer(isDown: boolean): void {
    for (const { metricsServer } of this.replicas) metricsServer.isDown = isDown;
  }

  #webhooks(name: string): Webhook[] {
    return this.replicas.flatMap(({ webhooks }) =>
      webhooks.all.filter(({ options }) => options.name === name),
    );
  }

  /** Sets whether the supervisor restarts a replica after it exits. */
  setRestart(name: string, restart: boolean): void {
    const index = this.replicas.findIndex((replica) => replica.name === name);
    this.#supervisors[index].restarts = restart;
  }
}
