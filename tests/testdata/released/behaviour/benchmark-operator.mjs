// A component that patches a benchmark's custom resources. Two kinds have the same names.
import { createRun, parseScenario } from 'wavetank';

const { scenario } = parseScenario(
  `
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: benchmark-operator }
horizon: 10s
kubernetes:
  nodeGroups: [{ name: worker, count: 1 }]
  load:
    - name: benchmark
      benchmark:
        config: config.yml
        files:
          config.yml: |
            jobs:
              - name: Fill_Up
                namespace: apps
                jobIterations: 1
                qps: 5
                qps: 50
                jobPause: 2s
                preLoadImages: false
                objects:
                  - { objectTemplate: object.yml, replicas: 2, inputVars: { kind: Widget } }
                  - { objectTemplate: object.yml, replicas: 1, inputVars: { kind: Gadget } }
          object.yml: |
            apiVersion: example.com/v1
            kind: {{ .kind }}
            metadata: { name: "a-{{ .Replica }}" }
`,
  { file: 'benchmark-operator.yaml' },
);
const resource = 'customresources';
const lines = [];
const operator = {
  name: 'operator',
  create({ parts }) {
    const { client, informers } = parts('operator');
    const mutate = (current) => ({ ...current, resourceVersion: 0, bytes: 999 });
    informers.informer(resource).addHandlers({
      onAdd: ({ meta: { path } }) =>
        client.call({ verb: 'patch', resource, path, mutate }, ({ code }) => lines.push(`patched ${path}: HTTP${code}`)),
      onUpdate: ({ meta }) => lines.push(`updated ${meta.path}`),
    });
    return { start: (preloaded) => informers.start(preloaded) };
  },
};
const run = createRun(scenario, { seed: '1', components: [operator] });
while (!run.advance(100_000));
for (const line of lines.sort()) console.log(line);
