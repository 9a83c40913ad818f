/**
 * `placements.ts LOG VERSION FROM TO` submits each random cluster to a real kube-scheduler through
 * `kubectl proxy` and writes the Pending pod's outcome as CSV. Scores come from the scheduler's
 * log.
 */

import { openSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { stringify } from 'csv-stringify/sync';
import { collectionOf } from '../../measure/objects.ts';
import { COMMON, drawCluster, type Manifest } from './clusters.ts';

const PROXY = 'http://127.0.0.1:8001';
/** Wait for the scheduler's informers to see new objects, or for preemption to delete victims. */
const SETTLE_MS = 150;

const [file, version, from, to] = process.argv.slice(2);
/** The log stays open, so that each read returns only new lines. */
const log = openSync(file, 'r');

for (const object of COMMON) await call('POST', parentOf(object), object, 409);
console.log('version,cluster,hash,node,scores,nominated,victims,message');
for (let index = Number(from); index < Number(to); index++) {
  const { objects, hash } = drawCluster(index);
  const pending = objects[objects.length - 1];
  for (const object of objects.slice(0, -1)) await create(object);
  await sleep(SETTLE_MS);
  await create(pending);
  process.stdout.write(stringify([[version, index, hash, ...(await answerFor(pending))]]));
  for (const object of objects.toReversed()) await remove(object);
}

async function answerFor(pod: Manifest): Promise<(string | number)[]> {
  let seen = await call('GET', pathOf(pod));
  while (seen.status.conditions === undefined) seen = await call('GET', pathOf(pod));
  const line = new RegExp(
    `final score for pod" pod="\\w+/${pod.metadata.name}" node="(\\w+)" score=(\\d+)`,
    'g',
  );
  const scores = [...readFileSync(log, 'utf8').matchAll(line)].map((m) => `${m[1]}=${m[2]}`);
  const { nominatedNodeName = '', conditions } = seen.status;
  const victims = nominatedNodeName === '' ? '' : await countVictims();
  const message = (conditions[0].message ?? '').split(/\.( |$)/)[0];
  return [seen.spec.nodeName ?? '', scores.sort().join(' '), nominatedNodeName, victims, message];
}

/** Counts preempted pods. They stay Terminating, because there is no kubelet. */
async function countVictims(): Promise<number> {
  await sleep(2 * SETTLE_MS);
  const pods: Manifest[] = (await call('GET', '/api/v1/pods')).items;
  return pods.filter(({ metadata }) => 'deletionTimestamp' in metadata).length;
}

async function create(object: Manifest): Promise<void> {
  await call('POST', parentOf(object), object);
  // Remove the not-ready taint that admission adds to a new node.
  if (object.kind === 'Node') await call('PATCH', pathOf(object), { spec: object.spec });
}

async function remove(object: Manifest): Promise<void> {
  if (object.kind.startsWith('PersistentVolume')) {
    await call('PATCH', pathOf(object), { metadata: { finalizers: [] } });
  }
  await call('DELETE', pathOf(object), { gracePeriodSeconds: 0 });
}

function parentOf({ apiVersion, kind, metadata }: Manifest): string {
  return collectionOf(apiVersion, kind, metadata.namespace);
}

function pathOf(object: Manifest): string {
  return `${parentOf(object)}/${object.metadata.name}`;
}

async function call(method: string, path: string, body?: object, tolerated = 200) {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const options = { method, headers: { 'Content-Type': type }, body: JSON.stringify(body) };
  const response = await fetch(PROXY + path, options);
  const answer = await response.json();
  if (!response.ok && response.status !== tolerated) throw new Error(`${path}: ${answer.message}`);
  return answer;
}
