/** The API server refuses a pod that lacks what a quota counts, and ports beyond its range. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { CLUSTER, load, objects, simulated } from './small-cluster.ts';

const test = suite('run: what the API server refuses');

const QUOTA = '{kind: ResourceQuota, name: team, hard: {cpu: 10}}';
const RANGE = 'kubernetes.kubeAPIServer.extraArgs.service-node-port-range';
const podWith = (resources: string, more = ''): string =>
  load(
    `create: {kind: Pod, template: {spec: {containers: [{name: a, resources: {${resources}}}]${more}}}}`,
  );
const podsOf = (...set: string[]): number => simulated(set).objects('pods').length;

test('a quota refuses a pod that lacks a request or a limit which it counts', () => {
  assert.equal(podsOf(objects(QUOTA), podWith('requests: {memory: 1Mi}')), 0);
  assert.equal(podsOf(objects(QUOTA), podWith('requests: {cpu: 1}')), 1);
  const onLimits = objects('{kind: ResourceQuota, hard: {cpuLimits: 10}}');
  assert.equal(podsOf(onLimits, podWith('requests: {cpu: 1}')), 0);
  assert.equal(podsOf(onLimits, podWith('limits: {cpu: 1}')), 1);
});

test('a stated zero, resources of the whole pod or a LimitRange satisfy the quota', () => {
  assert.equal(podsOf(objects(QUOTA), podWith('requests: {cpu: "0"}')), 1);
  assert.equal(podsOf(objects(QUOTA), podWith('', ', resources: {requests: {cpu: 1}}')), 1);
  assert.equal(podsOf(objects(`${QUOTA}, {kind: LimitRange}`), podWith('')), 1);
  assert.equal(podsOf(objects(`${QUOTA}, {kind: LimitRange, namespace: b}`), podWith('')), 0);
});

test('servers share the range of node ports, and a deleted Service frees its port', () => {
  const set = [
    'kubernetes.controlPlane.replicas=3',
    `${RANGE}=30000+4`,
    objects('{kind: Service, name: old, copies: 2, service: NodePort}'),
    'kubernetes.load=[{name: a, start: 1s, create: {kind: Service, name: new, copies: 9, service: NodePort}}]',
  ];
  const added = (...more: string[]): number =>
    simulated([...set, ...more])
      .objects('services')
      .filter(({ meta }) => meta.name.startsWith('new')).length;
  // The range has 5 ports.
  assert.equal(added(), 3);
  assert.equal(added('kubernetes.load[1]={name: b, delete: {target: old}}'), 5);
});

test('initial Services beyond the range make the scenario invalid', () => {
  const codesOf = (copies: number, ...more: string[]): string[] => {
    const overrides = [objects(`{kind: Service, copies: ${copies}, service: NodePort}`), ...more];
    return parseScenario(CLUSTER, { file: 'a.yaml', overrides }).problems.map(({ code }) => code);
  };
  assert.deepEqual(codesOf(2768), []);
  assert.deepEqual(codesOf(2769), ['WT1205']);
  assert.deepEqual(codesOf(2769, `${RANGE}=20000-32767`), []);
  assert.deepEqual(codesOf(1, `${RANGE}=30000-70000`), ['WT1205']);
});

test.run();
