// A component with an informer for each kind gets every object once.
import { createRun, parseScenario } from 'wavetank';

const { scenario } = parseScenario(
  `
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: kinds-by-name }
horizon: 2s
kubernetes:
  nodeGroups: [{ name: worker, count: 1 }]
  crds: [{ name: runs.example.com, kind: Run }]
  objects:
    - { kind: CustomResource, name: certs, copies: 2 }
    - { kind: CustomResource, name: reports, copies: 3 }
    - { kind: Run, name: runs, copies: 4 }
  load: [{ name: read, requests: { verb: get, resource: customresources, only: certs, rate: 1/s } }]
`,
  { file: 'kinds-by-name.yaml' },
);
const watcher = {
  name: 'watcher',
  create({ parts }) {
    const { informers } = parts('watcher');
    for (const resource of ['customresources', 'certs.customresources', 'runs.example.com']) {
      const onAdd = (object) => console.log(`${resource}: ${object.resource} ${object.meta.path}`);
      informers.informer(resource).addHandlers({ onAdd });
    }
    return { start: (preloaded) => informers.start(preloaded) };
  },
};
const run = createRun(scenario, { seed: '1', components: [watcher] });
while (!run.advance(100_000));
