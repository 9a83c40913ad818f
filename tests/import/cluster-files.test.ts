import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { stringify } from 'yaml';
import { container, deployment, importText, kindOf, list, node, scenarioOf } from './dumps.ts';

const test = suite('import: input file formats');

/** Formats a List like kubectl: keys are sorted, so `kind` follows `items`. */
const yamlList = (items: readonly object[]) =>
  stringify(
    { apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } },
    { aliasDuplicateObjects: false, indentSeq: false },
  );

test('YAML with CRLF line endings gives the same scenario', () => {
  const items = [deployment('x'), node('a'), node('b')];
  for (const text of [yamlList(items), items.map((item) => stringify(item)).join('---\n')]) {
    assert.equal(importText(text.replaceAll('\n', '\r\n'), false, 7), importText(text));
  }
});

test('detects a truncated List even if it is valid YAML', () => {
  const text = yamlList([node('a'), node('b')]);
  const cut = text.slice(0, text.lastIndexOf('      pods:'));
  const { yaml, notes } = importText(cut);
  assert.is(yaml, null);
  assert.is(notes[0].message, 'the file ends in the middle of object 2');
  assert.equal(scenarioOf(importText(cut, true)).nodeGroups[0].names, ['a']);
  assert.is(importText(cut + text.replace(/^/, '---\n')).yaml, null);
  const kindFirst = `kind: List\n${cut}`;
  assert.is(kindOf(importText(kindFirst), 'Node')?.used, 2);
});

test('merge keys are merged, as kubectl does', () => {
  const text = `kind: Pod
metadata: { name: p }
spec:
  containers:
    - &first { name: a, image: i, resources: { requests: { cpu: 300m } } }
    - { <<: *first, name: b }
`;
  assert.is(scenarioOf(importText(text)).objects[0].template?.spec.requests.cpuMilli, 600);
});

test('items without a kind inherit it from a typed list such as NodeList', () => {
  const { kind: _, ...bare } = node('a');
  const text = JSON.stringify({ kind: 'NodeList', apiVersion: 'v1', items: [bare] });
  assert.equal(scenarioOf(importText(text)).nodeGroups[0].names, ['a']);
  const unknown = { metadata: bare.metadata };
  assert.is(kindOf(importText(list([unknown])), '(no kind)')?.read, 1);
});

test('a YAML syntax error reports its line in the file, not in the document', () => {
  const [note] = importText(`${stringify(node('a'))}---\nkind: Pod\n a: b: c\n`).notes;
  assert.is(note.where, 'line 10, object 2');
  assert.not.match(note.message, /line/);
});

test('gives hints for unrendered Helm templates and for kubectl warnings in a dump', () => {
  const hintOf = (text: string) => importText(text).notes[0].hint;
  assert.match(hintOf('{{- if .Values.enabled }}\nkind: Pod\n'), /helm template/);
  assert.match(hintOf('kind: Pod\nmetadata:\n  {{- include "x" . }}\n  a: b\n'), /helm template/);
  assert.match(hintOf(`Warning: v1 Endpoints is deprecated\n${list([node('a')])}`), /2>/);
});

test('imports objects that have only generateName', () => {
  const made = { ...deployment(''), metadata: { generateName: 'migrate-' } };
  assert.is(kindOf(importText(list([made, made])), 'Deployment')?.used, 2);
});

const withSpec = (spec: object, more: object = {}) => ({
  ...deployment('x'),
  spec: { template: { spec: { containers: [container], ...spec } }, ...more },
});

test('zero and empty fields get the Kubernetes API defaults', () => {
  const of = (probe: object, toleration: object, more: object) =>
    withSpec({
      containers: [{ ...container, livenessProbe: probe }],
      tolerations: [{ key: 'a', ...toleration }],
      ...more,
    });
  const empty = of({ periodSeconds: 0 }, { operator: '' }, { readinessGates: [], nodeName: '' });
  const imported = importText(list([empty]));
  assert.equal(imported.notes, []);
  assert.equal(
    scenarioOf(imported).objects[0].template,
    scenarioOf(importText(list([of({}, {}, {})]))).objects[0].template,
  );
});

test('warns about non-numeric replicas and about nodeName in a pod template', () => {
  const messageOf = (object: object) => importText(list([object])).notes[0]?.message ?? '';
  assert.match(messageOf(withSpec({}, { replicas: '$N' })), /spec\.replicas: `\$N`/);
  assert.match(messageOf(withSpec({ nodeName: 'n' })), /\bnodeName\b/);
});

test('yes, no, on and off are booleans unless quoted, as in kubectl', () => {
  const pod = (word: string) => `kind: Pod
metadata: { name: p, labels: { answer: "no", version: 2 } }
spec:
  hostNetwork: ${word}
  containers: [{ name: a, image: i, ports: [{ containerPort: 80 }] }]
---
kind: Job
metadata: { name: j }
spec: { suspend: ${word}, template: { spec: { containers: [{ name: a, image: i }] } } }
`;
  const yamlOf = (word: string) => importText(pod(word)).yaml;
  for (const word of ['yes', 'Y', 'On', 'TRUE']) assert.is(yamlOf(word), yamlOf('true'), word);
  for (const word of ['no', 'n', 'OFF', 'False']) assert.is(yamlOf(word), yamlOf('false'), word);
  assert.is.not(yamlOf('yes'), yamlOf('no'));
  const imported = importText(pod('yes'));
  const [set] = scenarioOf(imported).objects;
  assert.equal([set.template?.labels.answer, set.template?.labels.version], ['no', '2']);
  // The rule also applies to a pod spec pasted into a scenario.
  const pasted = imported.yaml?.replace('hostNetwork: true', 'hostNetwork: yes') ?? null;
  assert.is.not(pasted, imported.yaml);
  assert.equal(scenarioOf({ ...imported, yaml: pasted }).objects[0].template, set.template);
});

test('keeps only the first environment variable that refers to each Secret', () => {
  const env = ['s', 't', 's'].map((name, i) => ({
    name: `V${i}`,
    valueFrom: { secretKeyRef: { name, key: `${i}` } },
  }));
  const spec = { containers: [{ ...container, env }] };
  const { yaml } = importText(list([{ kind: 'Pod', metadata: { name: 'p' }, spec }]));
  assert.equal(yaml?.match(/V\d/g), ['V0', 'V1']);
});

test('reads a YAML document that starts on its `---` line', () => {
  const text = `--- # nodes\n${stringify(node('a'))}--- ${JSON.stringify(node('b'))}\n`;
  assert.equal(scenarioOf(importText(text)).nodeGroups[0].names, ['a', 'b']);
});

test('node groups share one parsed default value', () => {
  const { nodeGroups } = scenarioOf(
    importText(list([node('a'), node('b', { capacity: { cpu: '9', memory: '9Gi' } })])),
  );
  assert.is(nodeGroups[0].labels, nodeGroups[1].labels);
});

test.run();
