/**
 * Reports node status for a pool of kubelets (pkg/kubelet/kubelet_node_status.go). Status is
 * computed every 10 s, and sent when it differs from the kubelet's own watch, or every 5 minutes.
 * While nothing changes, only the reports are simulation events; a change waits for the next tick.
 *
 * A report is a PATCH of the kubelet's view. It is tried five times per round, and each retry reads
 * the node from etcd. After a change, the next full report shifts once by up to half a period in
 * either direction.
 *
 * A report without changes carries no information, so in very large clusters the members of a
 * cohort take turns to send one for all.
 */

import { mixUniform, type Stream } from '../../engine/core/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import type {
  ApiCall,
  ApiResult,
  ConditionStatus,
  KubeObject,
  Node,
} from '../../spec/objects/index.ts';
import type { NodeGroupScenario } from '../../spec/scenario/index.ts';
import { type EventType, isSuccess } from '../client-go/index.ts';

/** The kubelet's `syncNodeStatus` runs with this jitter factor (kubelet.go, `Run`). */
const UPDATE_JITTER = 0.04;

const STATUS_PATCH = 4;
const STATUS_GET = 5;

const TRIES_MAX = 5;
/** Bytes of a patch of conditions' heartbeat times. */
const PATCH_BYTES = 1500;
/** Maximum number of images in a node status (nodeStatusMaxImages). */
const IMAGES_MAX = 50;

export interface NodeStatusOptions {
  readonly name: string;
  readonly count: number;
  readonly updateNs: number;
  readonly reportNs: number;
  readonly send: (member: number, call: ApiCall, tag: number) => void;
  readonly nameOf: (member: number) => string;
  /** `computed` is called when a status is sent, `reported` when the API server has stored it. */
  readonly computed: (member: number) => void;
  readonly reported: (member: number) => void;
  /** Records an Event about the node. */
  readonly record: (member: number, reason: string, type?: EventType) => void;
  /** Paths of the claims whose volumes its pods use. */
  readonly claimsInUse: (member: number) => readonly string[];
  /** Number of unchanged nodes that one report represents; 1 disables grouping. */
  readonly cohort: number;
}

/** The node conditions and images that a kubelet observes locally. */
export interface NodeFindings {
  ready: ConditionStatus;
  memoryPressure: ConditionStatus;
  diskPressure: ConditionStatus;
  pidPressure: ConditionStatus;
  /** Size in bytes of each image pulled during the run, by name; 0 if it was deleted. */
  readonly images: Map<string, number>;
}

/** Ready, without pressure. */
const WELL = {
  ready: 'True',
  memoryPressure: 'False',
  diskPressure: 'False',
  pidPressure: 'False',
} as const;

/** server.go: the heartbeat client's timeout is a status period, and no longer than the lease. */
export function heartbeatTimeoutNs({ kubelet }: NodeGroupScenario): number {
  return Math.min(kubelet.nodeStatusUpdateNs, kubelet.leaseDurationNs);
}

/** Event reasons for a condition that becomes True or False (nodestatus/setters.go). */
const REASONS = [
  ['memoryPressure', 'NodeHasInsufficientMemory', 'NodeHasSufficientMemory'],
  ['diskPressure', 'NodeHasDiskPressure', 'NodeHasNoDiskPressure'],
  ['pidPressure', 'NodeHasInsufficientPID', 'NodeHasSufficientPID'],
  ['ready', 'NodeReady', 'NodeNotReady'],
] as const;

/** A status update that changes no modelled field. */
function heartbeat(node: KubeObject): KubeObject {
  return { ...node, resourceVersion: 0 };
}

export class NodeStatusKeeper {
  readonly #o: NodeStatusOptions;
  readonly #sim: ModelContext['sim'];
  readonly #stream: number;
  readonly #tickType: number;
  /** Locally observed state, by node. No entry means Ready without pressure. */
  readonly #findings = new Map<number, NodeFindings>();
  /** Conditions from the kubelet's Node watch, by node. No entry means Ready without pressure. */
  readonly #shown = new Map<number, Conditions>();
  readonly #draws: Int32Array;
  readonly #tries: Uint8Array;
  /** Incremented whenever a report is scheduled, to invalidate earlier timers. */
  readonly #plan: Int32Array;
  /** By node: 0 = no change, 1 = unreported change, 2 = the change is being sent. */
  readonly #changed: Uint8Array;
  readonly #busy: Uint8Array;

  constructor(ctx: ModelContext, stream: Stream, options: NodeStatusOptions) {
    const { count, name } = options;
    this.#o = options;
    this.#sim = ctx.sim;
    this.#stream = stream.u32();
    this.#draws = new Int32Array(count);
    this.#tries = new Uint8Array(count);
    this.#plan = new Int32Array(count);
    this.#changed = new Uint8Array(count);
    this.#busy = new Uint8Array(count);
    this.#tickType = ctx.sim.eventType(`${name}/status`, (member, plan) => {
      if (plan === this.#plan[member]) this.#report(member);
    });
  }

  /** Starts reports, at a random phase, for a node that is already running at time 0. */
  resume(member: number): void {
    this.#schedule(member, this.#uniform(member) * this.#o.reportNs * this.#turnsOf(member));
  }

  /** A kubelet starts: its first status goes out at once. */
  begin(member: number): void {
    this.#busy[member] = 0;
    this.#changed[member] = 1;
    this.#shown.set(member, { ...this.findings(member) });
    this.#schedule(member, 0);
  }

  end(member: number): void {
    this.#plan[member]++;
  }

  findings(member: number): NodeFindings {
    let found = this.#findings.get(member);
    if (found === undefined) {
      found = { ...WELL, images: new Map() };
      this.#findings.set(member, found);
    }
    return found;
  }

  isReady(member: number): boolean {
    return (this.#findings.get(member)?.ready ?? 'True') === 'True';
  }

  /** Schedules a report of a changed status: at the next tick, or at once if `soon`. */
  changed(member: number, soon = false): void {
    if (this.#changed[member] === 1 && !soon) return;
    this.#changed[member] = 1;
    if (this.#busy[member] === 1) return;
    // The phase of the 10 s ticks is drawn when it first matters.
    this.#schedule(member, soon ? 0 : this.#uniform(member) * this.#o.updateNs);
  }

  /** Handles a Node update from the kubelet's watch. */
  onNode(member: number, node: Node): void {
    const { conditions } = node.status;
    if (sameConditions(conditions, WELL)) this.#shown.delete(member);
    else this.#shown.set(member, conditions);
    if (!sameConditions(conditions, this.#findings.get(member) ?? WELL)) this.changed(member);
  }

  /** Records an Event about the node. */
  record(member: number, reason: string, type?: EventType): void {
    this.#o.record(member, reason, type);
  }

  /** Each registration attempt records an Event per condition except Ready (`initialNode`). */
  registers(member: number): void {
    for (const [key, , reason] of REASONS) if (key !== 'ready') this.record(member, reason);
  }

  onResult(member: number, tag: number, result: ApiResult): void {
    const ok = isSuccess(result);
    if (ok && tag === STATUS_GET) this.#patch(member);
    else if (ok) this.#reported(member);
    else if (++this.#tries[member] < TRIES_MAX) this.#get(member);
    else this.#giveUp(member);
  }

  #uniform(member: number): number {
    return mixUniform(this.#stream, member, this.#draws[member]++);
  }

  /** Number of nodes that this node's report represents, and of periods until its next report. */
  #turnsOf(member: number): number {
    const isEqual = this.#changed[member] === 0 && !this.#findings.has(member);
    return isEqual ? this.#o.cohort : 1;
  }

  #schedule(member: number, delayNs: number): void {
    this.#sim.schedule(Math.floor(delayNs), this.#tickType, member, ++this.#plan[member]);
  }

  #report(member: number): void {
    this.#tries[member] = 0;
    this.#busy[member] = 1;
    this.#patch(member);
  }

  #get(member: number): void {
    const path = this.#o.nameOf(member);
    this.#o.send(member, { verb: 'get', resource: 'nodes', path }, STATUS_GET);
  }

  #patch(member: number): void {
    const found = this.#findings.get(member);
    const change = found === undefined ? healthy : statusOf(found);
    const claims = this.#o.claimsInUse(member);
    this.#recordChanges(member, found ?? WELL);
    const call: ApiCall = {
      verb: 'patch',
      resource: 'nodes',
      subresource: 'status',
      path: this.#o.nameOf(member),
      mutate: (node) => withClaims(change(node) as Node, claims), // `change` returns a Node.
      bodyBytes: PATCH_BYTES,
      members: this.#turnsOf(member),
    };
    this.#changed[member] += this.#changed[member] === 1 ? 1 : 0;
    this.#o.computed(member);
    this.#o.send(member, call, STATUS_PATCH);
  }

  /** On each attempt, records an Event per condition that differs from the watched Node. */
  #recordChanges(member: number, found: Conditions): void {
    const shown = this.#shown.get(member) ?? WELL;
    if (sameConditions(shown, found)) return;
    for (const [key, ofTrue, ofFalse] of REASONS) {
      if (shown[key] !== found[key]) this.record(member, found[key] === 'True' ? ofTrue : ofFalse);
    }
  }

  #reported(member: number): void {
    this.#busy[member] = 0;
    this.#o.reported(member);
    // `#changed` is 2 if this status update included a change, and 1 if a change came later.
    const wasChange = this.#changed[member] === 2;
    const again = this.#changed[member] === 1;
    if (!again) this.#changed[member] = 0;
    const { reportNs, updateNs } = this.#o;
    if (again) this.#schedule(member, updateNs);
    else if (wasChange) this.#schedule(member, reportNs * (0.5 + this.#uniform(member)));
    else {
      // The report goes out at the next update, and the jitter of the updates adds up until then.
      const dueNs = updateNs * Math.ceil(reportNs / updateNs);
      const periodNs = dueNs + Math.min(updateNs, UPDATE_JITTER * dueNs) * this.#uniform(member);
      this.#schedule(member, periodNs * this.#turnsOf(member));
    }
  }

  #giveUp(member: number): void {
    this.#busy[member] = 0;
    if (this.#changed[member] === 2) this.#changed[member] = 1;
    this.#schedule(member, this.#o.updateNs);
  }
}

function healthy(object: KubeObject): KubeObject {
  // A node patch is always applied to a Node.
  const node = object as Node;
  if (sameConditions(node.status.conditions, WELL)) return heartbeat(node);
  return withConditions(node, WELL);
}

function statusOf(found: NodeFindings): (object: KubeObject) => KubeObject {
  const { ready, memoryPressure, diskPressure, pidPressure } = found;
  const conditions = { ready, memoryPressure, diskPressure, pidPressure };
  const images = [...found.images].sort((a, b) => b[1] - a[1]).slice(0, IMAGES_MAX);
  return (object) => {
    const node = withConditions(object as Node, conditions);
    if (images.length === 0) return node;
    const listed = Object.entries({ ...node.status.images, ...Object.fromEntries(images) });
    const there = Object.fromEntries(listed.filter(([, bytes]) => bytes > 0));
    return { ...node, status: { ...node.status, images: there } } as Node;
  };
}

function withClaims(node: Node, claimsInUse: readonly string[]): Node {
  if (claimsInUse.length + (node.status.claimsInUse?.length ?? 0) === 0) return node;
  return { ...node, status: { ...node.status, claimsInUse } };
}

type Conditions = Omit<NodeFindings, 'images'>;

function sameConditions(a: Conditions, b: Conditions): boolean {
  return (
    a.ready === b.ready &&
    a.memoryPressure === b.memoryPressure &&
    a.diskPressure === b.diskPressure &&
    a.pidPressure === b.pidPressure
  );
}

function withConditions(node: Node, found: Conditions): Node {
  const conditions = { ...node.status.conditions, ...found };
  return { ...node, resourceVersion: 0, status: { ...node.status, conditions } };
}
