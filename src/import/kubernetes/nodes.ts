/** Groups the identical nodes of a dump. */

import { LABEL_HOSTNAME, LABEL_ZONE } from '../../../spec/objects/index.ts';
import { formatUnit, milliOf, parseQuantity, unitsOf } from '../../scenario/index.ts';
import { NOWHERE, type Place } from '../diagnostics.ts';
import {
  at,
  compact,
  type Json,
  type JsonMap,
  keyOf,
  listOf,
  mapOf,
  textOf,
  textsOf,
} from './json.ts';
import { CONTROL_PLANE } from './provider.ts';
import { storedBytes } from './stored-size.ts';
import type { ImportTally } from './tally.ts';

const BEFORE_TOPOLOGY = 'failure-domain.beta.kubernetes.io/';
/** Taints that are not imported, because the node lifecycle controller manages them. */
const CONDITION_TAINTS =
  /^node\.kubernetes\.io\/(not-ready|unreachable|.*-pressure|network-unavailable)$/;
const CORDONED = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };
/** A label is ignored for grouping if at least this many nodes have it, all with unique values. */
const UNIQUE_FROM = 3;
const DEFAULT_PODS = 110;

interface NodeRow {
  readonly name: string;
  readonly zone: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Node group fields in scenario syntax: capacity, reservations and taints. */
  readonly fields: JsonMap;
  /** Null if the Node does not report its pod capacity. */
  readonly maxPods: number | null;
  readonly runtime: string;
  readonly bytes: number;
}

export interface NodesFound {
  readonly groups: readonly JsonMap[];
  /** CPU and memory capacity of each control-plane node. */
  readonly controlPlane: readonly { readonly cpuMilli: number; readonly memoryBytes: number }[];
  /** The newest kubelet's minor version, as none is newer than the API server; '' if unknown. */
  readonly version: string;
}

export class NodeCollector {
  readonly #rows: NodeRow[] = [];
  readonly names = new Set<string>();
  /** Maps a hostname label to its node's name, if the two differ. */
  readonly nameOfHost = new Map<string, string>();
  /** Limits on attached volumes, by node name and then by CSI driver. */
  readonly #volumeLimits = new Map<string, JsonMap>();
  #minor = -1;
  readonly #controlPlane: { cpuMilli: number; memoryBytes: number }[] = [];
  readonly #tally: ImportTally;

  constructor(tally: ImportTally) {
    this.#tally = tally;
  }

  add(node: JsonMap, name: string, place: Place): void {
    const allocatable = amountsOf(at(node, 'status', 'allocatable'));
    const capacity = amountsOf(at(node, 'status', 'capacity') ?? at(node, 'status', 'allocatable'));
    const bad = capacity.bad ?? allocatable.bad;
    if (bad !== undefined) {
      this.#tally.refuse('Node', 'a malformed quantity', place, name, bad);
      return;
    }
    const cpuMilli = milliOf(capacity.nano.get('cpu') ?? 0n);
    const memoryBytes = unitsOf(capacity.nano.get('memory') ?? 0n);
    if (cpuMilli <= 0 || memoryBytes <= 0) {
      const reason = 'it has no CPU or memory capacity';
      this.#tally.refuse('Node', reason, place, name);
      return;
    }
    const labels = textsOf(at(node, 'metadata', 'labels'));
    if (Object.keys(labels).some((label) => CONTROL_PLANE.test(label))) {
      this.#controlPlane.push({ cpuMilli, memoryBytes });
    }
    const info = at(node, 'status', 'nodeInfo');
    const minor = /^v?1\.(\d+)/.exec(textOf(at(info, 'kubeletVersion')))?.[1];
    this.#minor = Math.max(this.#minor, Number(minor ?? -1));
    this.#noteHealth(node, name, place);
    this.names.add(name);
    const host = labels[LABEL_HOSTNAME] ?? name;
    if (host !== name) this.nameOfHost.set(host, name);
    const pods = allocatable.nano.get('pods') ?? capacity.nano.get('pods');
    this.#rows.push({
      name,
      zone: labels[LABEL_ZONE] ?? labels[`${BEFORE_TOPOLOGY}zone`] ?? '',
      labels: withoutOwn(labels),
      fields: fieldsOf(node, capacity.nano, allocatable.nano),
      maxPods: pods === undefined ? null : unitsOf(pods),
      runtime: textOf(at(info, 'containerRuntimeVersion')).startsWith('cri-o') ? 'cri-o' : '',
      bytes: storedBytes(node),
    });
    this.#tally.used('Node');
  }

  /** Records a CSINode's volume limits. The Node of the same name may come later in the dump. */
  addDrivers(csiNode: JsonMap, name: string): void {
    const limits = listOf(at(csiNode, 'spec', 'drivers')).flatMap((driver) => {
      const count = at(driver, 'allocatable', 'count');
      return typeof count === 'number' ? [[textOf(at(driver, 'name')), count] as const] : [];
    });
    this.#volumeLimits.set(name, Object.fromEntries(limits));
    this.#tally.used('CSINode');
  }

  /** Adds the devices of ResourceSlices, by node and class. */
  addDevices(devices: ReadonlyMap<string, JsonMap>): void {
    for (const [i, row] of this.#rows.entries()) {
      const extended = { ...mapOf(row.fields.extended), ...devices.get(row.name) };
      if (devices.has(row.name)) this.#rows[i] = { ...row, fields: { ...row.fields, extended } };
    }
    const reason = 'the devices of a node that is not in the input are skipped';
    for (const name of devices.keys())
      if (!this.names.has(name)) this.#tally.note('warning', NOWHERE, '', reason, name);
  }

  finish(asked: ReadonlySet<string>, kubelet: JsonMap, kubeProxy: JsonMap): NodesFound {
    const dropped = this.#uniqueLabels(asked);
    const groups = new Map<
      string,
      { row: NodeRow; labels: JsonMap; names: string[]; bytes: number }
    >();
    for (const row of this.#rows) {
      const labels = Object.fromEntries(
        Object.entries(row.labels).filter(([key]) => !dropped.has(key)),
      );
      const limits = this.#volumeLimits.get(row.name) ?? {};
      const key = keyOf([row.zone, row.fields, labels, limits, row.maxPods, row.runtime]);
      const group = groups.get(key) ?? { row, labels, names: [], bytes: 0 };
      group.names.push(row.name);
      group.bytes += row.bytes;
      groups.set(key, group);
    }
    const list = [...groups.values()].map(({ row, labels, names, bytes }, i) =>
      compact({
        name: groups.size === 1 ? 'nodes' : `nodes-${i}`,
        count: names.length,
        zones: [row.zone],
        ...row.fields,
        volumeLimits: this.#volumeLimits.get(row.name),
        labels,
        names,
        objectSize: formatUnit('bytes', Math.max(500, Math.round(bytes / names.length))),
        kubelet: {
          ...kubelet,
          ...(row.maxPods === null || row.maxPods === (kubelet.maxPods ?? DEFAULT_PODS)
            ? {}
            : { maxPods: Math.max(1, row.maxPods) }),
        },
        runtime: row.runtime === '' ? undefined : { kind: row.runtime },
        kubeProxy,
      }),
    );
    const version = this.#minor < 0 ? '' : `1.${this.#minor}`;
    return { groups: list, controlPlane: this.#controlPlane, version };
  }

  #noteHealth(node: JsonMap, name: string, place: Place): void {
    const ready = listOf(at(node, 'status', 'conditions')).find((c) => at(c, 'type') === 'Ready');
    const status = textOf(at(ready, 'status'), 'True');
    if (status === 'True') return;
    const reason = 'a node that is not ready starts as a healthy node';
    const hint = `To start without it: faults: [{ at: 0s, kill: node/${name} }]`;
    this.#tally.note('warning', place, `Node ${name}`, reason, `Ready is ${status}`, hint);
  }

  #uniqueLabels(asked: ReadonlySet<string>): Set<string> {
    const values = new Map<string, Set<string>>();
    const counts = new Map<string, number>();
    for (const { labels } of this.#rows) {
      for (const [key, value] of Object.entries(labels)) {
        const known = values.get(key) ?? new Set();
        values.set(key, known.add(value));
        counts.set(key, (counts.get(key) ?? 0) + 1);
      }
    }
    const dropped = new Set<string>();
    for (const [key, { size }] of values) {
      const unique = size === counts.get(key) && size >= UNIQUE_FROM;
      if ((unique || key.startsWith(BEFORE_TOPOLOGY)) && !asked.has(key)) dropped.add(key);
    }
    return dropped;
  }
}

/** Drops the hostname and zone labels, which simulated nodes get automatically. */
function withoutOwn(labels: Readonly<Record<string, string>>): Record<string, string> {
  const { [LABEL_HOSTNAME]: _, [LABEL_ZONE]: __, ...others } = labels;
  return others;
}

function amountsOf(list: Json | undefined): { nano: Map<string, bigint>; bad?: string } {
  const nano = new Map<string, bigint>();
  for (const [name, amount] of Object.entries(mapOf(list))) {
    const parsed = parseQuantity(textOf(amount));
    if (parsed === null || parsed < 0n) return { nano, bad: `${name}: ${textOf(amount)}` };
    nano.set(name, parsed);
  }
  return { nano };
}

/** A controller that manages all nodes needs no annotation, but it still sets the versions. */
function isKwok(node: JsonMap): boolean {
  const runtime = textOf(at(node, 'status', 'nodeInfo', 'containerRuntimeVersion'));
  return (
    at(node, 'metadata', 'annotations', 'kwok.x-k8s.io/node') === 'fake' ||
    runtime.startsWith('kwok-')
  );
}

/** A Stage, or a configuration of the KWOK controller or of kwokctl. */
export function isKwokSetting({ apiVersion, kind }: JsonMap): boolean {
  const version = textOf(apiVersion);
  return version.startsWith(kind === 'Stage' ? 'kwok.x-k8s.io/' : 'config.kwok.x-k8s.io/');
}

function fieldsOf(
  node: JsonMap,
  capacity: ReadonlyMap<string, bigint>,
  allocatable: ReadonlyMap<string, bigint>,
): JsonMap {
  const milli = (from: ReadonlyMap<string, bigint>) => milliOf(from.get('cpu') ?? 0n);
  const memory = (from: ReadonlyMap<string, bigint>) => unitsOf(from.get('memory') ?? 0n);
  const reserved = (of: (from: ReadonlyMap<string, bigint>) => number, name: string) =>
    allocatable.has(name) ? Math.max(0, of(capacity) - of(allocatable)) : 0;
  const extended: Record<string, number> = {};
  for (const [name, amount] of allocatable.size > 0 ? allocatable : capacity) {
    if (['cpu', 'memory', 'ephemeral-storage', 'pods'].includes(name)) continue;
    if (name.startsWith('hugepages-') && amount === 0n) continue;
    extended[name] = unitsOf(amount);
  }
  const ephemeral = allocatable.get('ephemeral-storage') ?? capacity.get('ephemeral-storage');
  return compact({
    emulator: isKwok(node) ? 'kwok' : undefined,
    cpu: formatUnit('cpu', milli(capacity)),
    memory: formatUnit('bytes', memory(capacity)),
    ephemeralStorage: ephemeral === undefined ? undefined : formatUnit('bytes', unitsOf(ephemeral)),
    reservedCpu: formatUnit('cpu', reserved(milli, 'cpu')),
    reservedMemory: formatUnit('bytes', reserved(memory, 'memory')),
    extended,
    taints: taintsOf(node),
  });
}

/** Returns a node's taints. Adds the cordon taint if the controller had not yet set it. */
function taintsOf(node: JsonMap): readonly JsonMap[] {
  const taints = listOf(at(node, 'spec', 'taints'))
    .filter((taint) => !CONDITION_TAINTS.test(textOf(at(taint, 'key'))))
    .map((taint) =>
      compact({
        key: at(taint, 'key'),
        value: at(taint, 'value'),
        effect: at(taint, 'effect'),
      }),
    );
  const isCordoned = at(node, 'spec', 'unschedulable') === true;
  return isCordoned && !taints.some(({ key }) => key === CORDONED.key)
    ? [...taints, CORDONED]
    : taints;
}
