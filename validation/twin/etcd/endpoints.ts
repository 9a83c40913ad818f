/** Keeps a client connection to each member, with gRPC's back-off, and picks one for a request. */
import type { ClientHttp2Session } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import type { WorkloadScenario } from '../../../spec/scenario/index.ts';
import type { RealEtcd } from './cluster.ts';
import { dial } from './grpc.ts';
import type { RealMember } from './member.ts';

/** grpc/doc/connection-backoff.md. */
const BACKOFF = { firstMs: 1000, factor: 1.6, jitter: 0.2 };

export const failsOver = ({ target, pinned }: WorkloadScenario) =>
  ['all', 'random', 'follower'].includes(target) && pinned !== true;

export class Endpoints {
  readonly #etcd: RealEtcd;
  readonly #sessions = new Map<RealMember, ClientHttp2Session>();

  static async connect(etcd: RealEtcd): Promise<Endpoints> {
    const endpoints = new Endpoints(etcd);
    while (!etcd.resolve().every((member) => endpoints.#ready(member))) await sleep(20);
    return endpoints;
  }

  private constructor(etcd: RealEtcd) {
    this.#etcd = etcd;
    for (const member of etcd.members) this.#connect(member, BACKOFF.firstMs);
  }

  /** Undefined if the chosen member has no connection. */
  pick(workload: WorkloadScenario, turn: number): ClientHttp2Session | undefined {
    const { target } = workload;
    const { members, leader } = this.#etcd;
    let all = members;
    if (target === 'leader') all = [leader];
    else if (target.startsWith('etcd/')) all = this.#etcd.resolve(target);
    else if (target === 'follower' && all.length > 1) all = all.filter((one) => one !== leader);
    // clientv3 repeats on another endpoint what a learner refuses.
    if (failsOver(workload)) all = all.filter((one) => one.role === 'voter' && this.#ready(one));
    const index = target === 'random' ? Math.floor(Math.random() * all.length) : turn % all.length;
    return this.#ready(all[index]);
  }

  #ready(member: RealMember): ClientHttp2Session | undefined {
    const session = this.#sessions.get(member);
    return session?.closed || session?.destroyed ? undefined : session;
  }

  #connect(member: RealMember, backoffMs: number): void {
    const session = dial(member.options.clientUrl);
    session.once('remoteSettings', () => this.#sessions.set(member, session));
    session.once('close', () => {
      const waitMs = backoffMs * (1 + BACKOFF.jitter * (2 * Math.random() - 1));
      if (this.#sessions.delete(member)) this.#connect(member, BACKOFF.firstMs);
      else setTimeout(() => this.#connect(member, backoffMs * BACKOFF.factor), waitMs);
    });
  }
}
