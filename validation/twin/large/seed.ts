/**
 * Fills etcd with a scenario's nodes and Deployments. Starting thousands of pods would take an
 * hour. So the real control plane runs one node and one Deployment of each set, and is stopped.
 * Their stored values are then copied, with other names, UIDs and addresses.
 */
import type { Deployment } from 'kubernetes-types/apps/v1.js';
import type { Node, Pod } from 'kubernetes-types/core/v1.js';
import { namespacesOf } from '../../../models/workload/initial.ts';
import { LABEL_COPY } from '../../../spec/objects/index.ts';
import type { ObjectSetScenario } from '../../../spec/scenario/index.ts';
import { inParallel } from '../../measure/objects.ts';
import { Reply } from '../etcd/grpc.ts';
import { LOAD_USER } from '../kubernetes/figures.ts';
import { collectionOf } from '../kubernetes/manifests.ts';
import type { Api } from '../processes/api.ts';
import { until } from '../processes/control-plane.ts';
import { ImitatedNodes } from './nodes.ts';
import { deploymentOf, firstNode, numbered, STORED_BYTES, zoneName } from './objects.ts';
import type { LargePlane } from './plane.ts';

/** Below etcd's default `--max-txn-ops`. */
const PUTS_PER_TXN = 100;
const MAGIC_BYTES = 4;
/** Constraints and longer names add a little to an object. */
export const SIZE_TOLERANCE = 0.15;
const PROXY = { kind: 'ServiceAccount', namespace: 'kube-system', name: 'kube-proxy' };

/** A key and its value in latin1, which keeps each byte. */
interface Stored {
  readonly key: string;
  readonly value: string;
  readonly uid: string;
}

type Replacements = readonly (readonly [string, string])[];

/** Returns kube-proxy's token. */
async function createAccounts(root: Api): Promise<string> {
  const subjects = {
    'cluster-admin': { kind: 'User', name: LOAD_USER },
    'system:node-proxier': PROXY,
  };
  for (const [name, subject] of Object.entries(subjects)) {
    await root.create(collectionOf('clusterrolebindings'), {
      metadata: { name: `rig-${name}` },
      roleRef: { kind: 'ClusterRole', name },
      subjects: [subject],
    });
  }
  const accounts = collectionOf('serviceaccounts', PROXY.namespace);
  await root.create(accounts, { metadata: { name: PROXY.name } });
  const request = { spec: { expirationSeconds: 365 * 86_400 } };
  const path = `${accounts}/${PROXY.name}/token`;
  return (await root.call<{ status: { token: string } }>('POST', path, request)).status.token;
}

async function createNode(root: Api, { kubernetes }: LargePlane): Promise<string> {
  const { metadata } = await root.call<Node>(
    'POST',
    collectionOf('nodes'),
    firstNode(kubernetes.nodeGroups[0]),
  );
  const { name = '', uid } = metadata ?? {};
  await root.create(collectionOf('leases', 'kube-node-lease'), {
    metadata: { name, ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }] },
    spec: { holderIdentity: name, leaseDurationSeconds: 40 },
  });
  return name;
}

/** Runs the set's first Deployment on the node, and returns its pods. */
async function runFirstCopy(root: Api, set: ObjectSetScenario, node: string): Promise<Pod[]> {
  const { collection, name, body } = deploymentOf(set, 0);
  const pods = collectionOf('pods', set.namespace);
  const list = (): Promise<Pod[]> => root.list(`${pods}?labelSelector=${LABEL_COPY}%3D${name}`);
  await root.create(collection, body);
  await until(`the pods of ${name}`, async () => (await list()).length === set.replicas);
  for (const { metadata } of await list()) {
    const binding = { metadata: { name: metadata?.name }, target: { name: node } };
    await root.create(`${pods}/${metadata?.name}/binding`, binding);
  }
  await until(name, async () => {
    const { status } = await root.call<Deployment>('GET', `${collection}/${name}`);
    return status?.availableReplicas === set.replicas;
  });
  return list();
}

/** The first group of a UID becomes the copy's number. */
const uidOf = ({ uid }: Stored, copy: number): readonly [string, string] => [
  uid,
  copy.toString(16).padStart(8, '0') + uid.slice(8),
];

/** Each of its numbers has three digits, as in the addresses of clients/pods.go. */
function podAddress(index: number): string {
  const digits = [150 * 150, 150, 1].map((unit) => 100 + (Math.floor(index / unit) % 150));
  return `10.${digits.join('.')}`;
}

class Copier {
  readonly #plane: LargePlane;
  readonly #copies: { stored: Stored; replacements: Replacements }[] = [];
  #pods = 0;

  constructor(plane: LargePlane) {
    this.#plane = plane;
  }

  async addNodes(): Promise<void> {
    const [{ name, count, zones }] = this.#plane.kubernetes.nodeGroups;
    const first = numbered(name, 0);
    const node = await this.#read(`minions/${first}`, STORED_BYTES.node);
    const lease = await this.#read(`leases/kube-node-lease/${first}`);
    for (let i = 0; i < count; i++) {
      const zone = [zoneName(0), zoneName(i % zones.length)] as const;
      this.#add([node, lease], [[first, numbered(name, i)], zone, uidOf(node, i), uidOf(lease, i)]);
    }
  }

  /** As in the model, the pods go to the nodes in turn. */
  async addDeployments({ name, namespace, copies }: ObjectSetScenario, pods: Pod[]): Promise<void> {
    const [group] = this.#plane.kubernetes.nodeGroups;
    const first = numbered(name, 0);
    const owner = pods[0].metadata?.ownerReferences?.[0].name;
    const deployment = await this.#read(`deployments/${namespace}/${first}`);
    const replicaSet = await this.#read(`replicasets/${namespace}/${owner}`);
    const storedPods = await Promise.all(
      pods.map(({ metadata }) =>
        this.#read(`pods/${namespace}/${metadata?.name}`, STORED_BYTES.pod),
      ),
    );
    for (let copy = 0; copy < copies; copy++) {
      const names = [first, numbered(name, copy)] as const;
      const shared = [names, uidOf(deployment, copy), uidOf(replicaSet, copy)];
      this.#add([deployment, replicaSet], shared);
      for (const [i, pod] of storedPods.entries()) {
        const index = this.#pods++;
        const node = [numbered(group.name, 0), numbered(group.name, index % group.count)] as const;
        const address = [pods[i].status?.podIP ?? '', podAddress(index)] as const;
        this.#add([pod], [...shared, node, address, uidOf(pod, copy)]);
      }
    }
  }

  write(): Promise<void> {
    return inParallel(Math.ceil(this.#copies.length / PUTS_PER_TXN), 4, async (batch) => {
      const copies = this.#copies.slice(batch * PUTS_PER_TXN, (batch + 1) * PUTS_PER_TXN);
      const puts = copies.map(({ stored, replacements }) => {
        const [key, value] = [stored.key, stored.value].map((text) =>
          replacements.reduce((all, [from, to]) => all.replaceAll(from, to), text),
        );
        return { 2: { 1: key, 2: Buffer.from(value, 'latin1') } };
      });
      await this.#plane.leader.call('KV/Txn', { 2: puts });
    });
  }

  #add(objects: readonly Stored[], replacements: Replacements): void {
    for (const stored of objects) this.#copies.push({ stored, replacements });
  }

  async #read(path: string, expectedBytes = NaN): Promise<Stored> {
    const key = `/registry/${path}`;
    const [value] = (await this.#plane.leader.call('KV/Range', { 1: key })).list(2)[0].parts[5];
    if (Math.abs(value.length / expectedBytes - 1) > SIZE_TOLERANCE)
      throw new Error(`${key} has ${value.length} bytes, but the rig expects ${expectedBytes}`);
    // The fields are runtime.Unknown's `raw`, the object's `metadata`, and its `uid`.
    const [uid] = new Reply(value.subarray(MAGIC_BYTES)).list(2)[0].list(1)[0].parts[5];
    return { key, value: value.toString('latin1'), uid: String(uid) };
  }
}

/** Returns kube-proxy's token. Afterwards only etcd runs. */
export async function seed(plane: LargePlane): Promise<string> {
  const { kubernetes } = plane;
  await plane.startEtcd();
  await plane.startServers(1);
  plane.managers[0].process.start();
  const root = plane.root();
  const proxyToken = await createAccounts(root);
  for (const name of namespacesOf(kubernetes))
    await root.send('POST', collectionOf('namespaces'), { metadata: { name } });
  const node = await createNode(root, plane);
  const nodes = new ImitatedNodes(plane, proxyToken, 1, plane.portOf(0));
  const sets = kubernetes.objects.filter(({ kind }) => kind === 'Deployment');
  const pods = await Promise.all(sets.map((set) => runFirstCopy(root, set, node)));
  await until('the end of the taint not-ready', async () => {
    const { spec } = await root.call<Node>('GET', `${collectionOf('nodes')}/${node}`);
    return spec?.taints === undefined;
  });
  nodes.stop();
  await plane.managers[0].process.kill();
  // Otherwise the next controller manager would wait for this one's lease.
  await root.send('DELETE', `${collectionOf('leases', 'kube-system')}/kube-controller-manager`);
  root.close();
  await plane.servers[0].process.kill();
  const copier = new Copier(plane);
  await copier.addNodes();
  for (const [i, set] of sets.entries()) await copier.addDeployments(set, pods[i]);
  await copier.write();
  return proxyToken;
}
