/** The bodies of requests.ts. As in client-go, only patches are JSON. */
import { times } from '../../measure/objects.ts';
import type { DataRow } from '../../measure/rows.ts';
import { type Fields, frame, Reply } from '../../twin/etcd/grpc.ts';
import { BODIES, DIGEST } from './bodies.ts';

const MAGIC = Buffer.from('k8s\0');
const GRPC_HEADER_BYTES = 5;
const IMAGE = 'registry.example/app:1';
const PRESSURES = ['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready'];
const STAGES = 'PodReadyToStartContainers Initialized Ready ContainersReady PodScheduled';

/** Encodes an object as protobuf. Field numbers are those of generated.proto in k8s.io/api. */
export function encoded(kind: string, fields: Fields, apiVersion = 'v1'): Buffer {
  const envelope = frame({ 1: { 1: apiVersion, 2: kind }, 2: fields });
  return Buffer.concat([MAGIC, envelope.subarray(GRPC_HEADER_BYTES)]);
}

const mapOf = (entries: Record<string, string | Fields>): Fields[] =>
  Object.entries(entries).map(([key, value]) => ({ 1: key, 2: value }));

/** The number of a pod's variables or a node's images that gives the row's `object_bytes`. */
export function fillOf({ op, object_bytes }: DataRow): number {
  if (Number(object_bytes) < 2000) return 0;
  return op === 'nodestatus' ? 50 : 30;
}

export function pod(name: string, variables: number, nodeName = ''): Buffer {
  const labels = mapOf({ app: 'load', 'pod-template-hash': '6d4cf56db6' });
  const env = times(variables, (i) => ({ 1: `SETTING_${i}`, 2: 'v'.repeat(40) }));
  const requests = mapOf({ cpu: { 1: '100m' }, memory: { 1: '200Mi' } });
  const container = { 1: 'c', 2: IMAGE, 7: env, 8: { 2: requests } };
  return encoded('Pod', { 1: { 1: name, 11: labels }, 2: { 2: container, 10: nodeName } });
}

/** With `previous`, the last response, it is a renewal. */
export function lease(name: string, previous?: Buffer): Buffer {
  const stored = previous && new Reply(previous.subarray(MAGIC.length)).list(2)[0].parts[1][0];
  const nowUs = Math.round(1000 * (performance.timeOrigin + performance.now()));
  const spec = { 1: name, 2: 40, 4: { 1: Math.floor(nowUs / 1e6), 2: 1000 * (nowUs % 1e6) } };
  return encoded('Lease', { 1: stored ?? { 1: name }, 2: spec }, 'coordination.k8s.io/v1');
}

export function event(name: string): Buffer {
  const now = { 1: Math.floor(Date.now() / 1000) };
  const about = { 1: 'Pod', 2: 'load', 3: 'p', 4: '0123456789-0123', 5: 'v1' };
  const text = { 3: 'Scheduled', 4: 'Successfully assigned load/p to n0', 9: 'Normal' };
  const origin = { 5: { 1: 'default-scheduler' }, 6: now, 7: now, 8: 1 };
  return encoded('Event', { 1: { 1: name }, 2: about, ...text, ...origin });
}

export const binding = (name: string): Buffer =>
  encoded('Binding', { 1: { 1: name }, 2: { 1: 'Node', 3: 'n0' } });

export const AT_ONCE: Buffer = encoded('DeleteOptions', { 1: 0 });

export const node = (name: string): Buffer =>
  encoded('Node', { 1: { 1: name, 11: mapOf({ 'kubernetes.io/hostname': name }) } });

export function nodeStatus(images: number): object {
  const why = { status: 'False', reason: 'KubeletHasNo', message: 'kubelet has no pressure' };
  const conditions = PRESSURES.map((type) => ({ type, lastHeartbeatTime: new Date(), ...why }));
  const capacity = { cpu: '8', memory: '32Gi', pods: '110', 'ephemeral-storage': '100Gi' };
  const { status } = Object(BODIES.node(images));
  return { status: { ...status, capacity, allocatable: capacity, conditions } };
}

function statusPatch(order: readonly string[], status: object): object {
  return { status: { '$setElementOrder/conditions': order.map((type) => ({ type })), ...status } };
}

let beats = 0;
/** Each has another time, because the server does not write an unchanged object. */
export function heartbeat(): object {
  const lastHeartbeatTime = new Date(Date.now() + 1000 * beats++);
  const conditions = PRESSURES.map((type) => ({ type, lastHeartbeatTime }));
  return statusPatch(PRESSURES, { conditions });
}

export function podStatus(reason: string): object {
  const now = new Date();
  const ready = { status: 'True', lastProbeTime: null, lastTransitionTime: now };
  const ids = { containerID: `containerd://${DIGEST}`, imageID: `${IMAGE}@sha256:0123456789` };
  const running = { ready: true, started: true, state: { running: { startedAt: now } } };
  return statusPatch(STAGES.split(' '), {
    conditions: ['Ready', 'ContainersReady'].map((type) => ({ type, reason, ...ready })),
    containerStatuses: [{ name: 'c', image: IMAGE, restartCount: 0, ...ids, ...running }],
    phase: 'Running',
    podIP: '10.0.0.1',
    podIPs: [{ ip: '10.0.0.1' }],
  });
}
