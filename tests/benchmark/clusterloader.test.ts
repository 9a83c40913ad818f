/** ClusterLoader2's phases and measurements in the model. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { assertNear, parse, run } from './support.ts';

const test = suite('ClusterLoader2');

const config = (steps: string[], pace = 'qpsLoad: {qps: 10}') =>
  `name: t\nnamespace: {number: 2}\ntuningSets: [{name: pace, ${pace} }]\nsteps:\n${steps.map((step) => `- ${step}\n`).join('')}`;
const phase = (file: string, replicas: number | string, values = '', more = 'basename: o') =>
  `phases: [{namespaceRange: {min: 1, max: 2}, replicasPerNamespace: ${replicas}, tuningSet: pace, objectBundle: [{${more}, objectTemplatePath: ${file}, templateFillMap: {${values}} }]}]`;
const measure = (method: string, params: string) =>
  `measurements: [{Identifier: M, Method: ${method}, Params: {${params}} }]`;
const around = (method: string, params: string, ...steps: string[]) => [
  measure(method, `action: start, ${params}`),
  ...steps,
  measure(method, `action: gather, ${params}`),
];
const WAIT = 'WaitForControlledPodsRunning';
const GATHER = measure(WAIT, 'action: gather');
const started = (replicas: number) =>
  around(
    WAIT,
    'kind: Deployment, operationTimeout: 1m',
    phase('deployment.yml', 1, `Replicas: ${replicas}`),
  );

test('a phase creates, updates or deletes, by the count that it asks for', () => {
  const r = run(
    config([
      phase('map.yml', '{{ .Nodes }}'),
      phase('map.yml', 3),
      phase('map.yml', 1),
      phase('map.yml', 2),
    ]),
  );
  assert.equal(
    ['create', 'get', 'patch', 'delete'].map((verb) => r.calls(verb, 'configmaps')),
    [8, 6, 6, 4],
  );
  assert.equal([r.exit, r.calls('delete', 'namespaces')], [0, 2]);
});

test('each tuning set paces 40 actions as it says', () => {
  const paces = {
    'qpsLoad: {qps: 4}': [10, 10],
    'steppedLoad: {burstSize: 10, stepDelay: 2s}': [8, 8],
    'timeLimitedLoad: {timeLimit: 6s}': [6, 6],
    'RandomizedTimeLimitedLoad: {timeLimit: 6s}': [5, 6.1],
    'globalQPSLoad: {qps: 4, burst: 20}': [5, 5.1],
    'randomizedLoad: {averageQps: 4}': [7, 13],
    'poissonLoad: {expectedActionsPerSecond: 4}': [6, 15],
    'parallelismLimitedLoad: {parallelismLimit: 1}': [0.04, 1],
  };
  for (const [pace, [low, high]] of Object.entries(paces)) {
    assertNear(run(config([phase('map.yml', 20)], pace)).seconds('01'), low, high);
  }
});

test('a wait ends only when the pods of an update run', () => {
  for (const [kind, file] of [
    ['Deployment', 'deployment.yml'],
    ['DaemonSet', 'daemon.yml'],
  ]) {
    const [first, second] = [1, 2].map((version) =>
      phase(file, 1, `Replicas: 3, Version: ${version}`),
    );
    const text = config(around(WAIT, `kind: ${kind}`, first, GATHER, second));
    const r = run(text.replace('number: 2', 'number: 2, deleteAutomanagedNamespaces: false'), {
      set: ['kubernetes.nodeGroups[0].runtime.start=4s'],
    });
    assert.equal([r.exit, r.point.pods?.started], [0, 12]);
    // Three pods are replaced one after the other.
    assert.ok(r.seconds('05') > 12, kind);
  }
});

test('a wait that times out fails its JUnit case and the run', () => {
  const r = run(config(started(2)), { set: ['kubernetes.nodeGroups[0].kubelet.maxPods=1'] });
  assert.is(r.exit, 99);
  assert.match(r.text('junit.xml'), /failures="2"[\s\S]*step: 03\] \[00\] - M"[^>]*><failure/);
});

test('start-up latency counts from the watch event, against its threshold', () => {
  const of = (limit: string) => run(config(around('PodStartupLatency', limit, ...started(2))));
  const r = of('labelSelector: group = test');
  const dataItems = r.items('PodStartupLatency_M_t_simulated.json');
  const { Perc99 } = dataItems.find(({ labels }) => labels.Metric === 'pod_startup').data;
  assertNear(
    Perc99 / 1000 - r.total('wavetank_pod_startup_duration_seconds', {}, 'max'),
    -0.02,
    0.02,
  );
  assert.equal([r.exit, of('perc50Threshold: 100ms').exit], [0, 99]);
});

test("scheduling throughput is the scheduler's rate limit", () => {
  const set = ['kubernetes.kubeScheduler.config.clientConnection={qps: 4, burst: 1}'];
  const of = (limit: number) =>
    run(config(around('SchedulingThroughput', `threshold: ${limit}`, ...started(25))), { set });
  const r = of(3);
  assertNear(r.json('SchedulingThroughput_t_simulated.json').max, 3.8, 4.2);
  assert.equal([r.exit, of(5).exit], [0, 99]);
});

test('API latency covers only its own interval, and honours its allowances', () => {
  const set = ['faults=[{at: 1500ms, for: 2s, pause: etcd/0}]'];
  const of = (params: string) =>
    run(
      config([
        phase('map.yml', 5),
        ...around('APIResponsivenessPrometheus', params, phase('map.yml', 15)),
      ]),
      { set },
    );
  const r = of('enableViolations: true');
  const dataItems = r.items('APIResponsivenessPrometheus_t_simulated.json');
  const { labels, data } = dataItems.find(
    (one) => one.labels.Verb === 'POST' && one.labels.Resource === 'configmaps',
  );
  assert.equal([r.exit, labels.Count], [99, '20']);
  assertNear(data.Perc99, 1500, 3000);
  assert.is(of('enableViolations: false').exit, 0);
  assert.is(of('enableViolations: true, allowedSlowCalls: 20').exit, 0);
  const lenient = 'enableViolations: true, singleResourceThreshold: 9s';
  assert.is(of(lenient).exit, 0);
  assert.is(
    of(
      `${lenient}, customThresholds: "[{verb: POST, resource: configmaps, scope: resource, threshold: 1s}]"`,
    ).exit,
    99,
  );
});

test('an outage of the API server misses the availability threshold', () => {
  const text = config(
    around('APIAvailability', 'threshold: 99.5', measure('Sleep', 'duration: 1m')),
  );
  assert.equal(
    [
      run(text).exit,
      run(text, { set: ['faults=[{at: 8s, for: 15s, kill: kube-apiserver/0}]'] }).exit,
    ],
    [0, 99],
  );
});

test('a Job runs for as long as its command sleeps', () => {
  const r = run(config(around('JobLifecycleLatency', 'timeout: 1m', phase('job.yml', 1))));
  assertNear(
    r.json('JobLifecycleLatency_M_t_simulated.json').dataItems[1].data.Perc50,
    20_000,
    30_000,
  );
  assert.is(
    run(config(around('WaitForFinishedJobs', 'timeout: 10s', phase('job.yml', 1)))).exit,
    99,
  );
});

test("a phase finds and deletes a StatefulSet's claims", () => {
  const unknown =
    'basename: pv-o-0, listUnknownObjectOptions: {labelSelector: {matchLabels: {app: o-0} } }';
  const steps = [
    phase('stateful.yml', 1),
    measure('WaitForRunningPods', 'desiredPodCount: 4, timeout: 5m'),
    phase('stateful.yml', 0),
    phase('claim.yml', 0, '', unknown),
    measure('WaitForBoundPVCs', 'desiredPVCCount: 0'),
  ];
  const files = { 'claim.yml': 'apiVersion: v1\nkind: PersistentVolumeClaim' };
  const r = run(config(steps), {
    files,
    set: ['kubernetes.objects=[{kind: StorageClass, name: fast}]'],
  });
  assert.equal([r.exit, r.calls('delete', 'persistentvolumeclaims')], [0, 4]);
});

test('modules take parameters, and one that includes itself is an error', () => {
  const timer = (action: string) => measure('Timer', `action: ${action}, label: nap`);
  const files = { 'm/nap.yml': `steps:\n- ${measure('Sleep', 'duration: {{ .time }} ')}` };
  const r = run(
    config([
      timer('start'),
      'module: {path: /m/nap.yml, params: {time: 7s} }',
      timer('stop'),
      timer('gather'),
    ]),
    { files },
  );
  assert.equal(r.json('Timer_t_simulated.json').dataItems[0].data, { nap: 7 });
  assert.is(parse(config(['module: {path: config.yml}'])).problems[0].code, 'WT1114');
});

test('a skipped measurement is skipped in JUnit, and passes only if it checks nothing', () => {
  const r = run(config([measure('Exec', 'command: [ls]')]));
  assert.equal([r.exit, r.text('junit.xml').match(/<skipped /g)?.length], [98, 2]);
  const query = (params: string) => run(config(around('GenericPrometheusQuery', params))).exit;
  assert.equal([query('unit: s'), query('enableViolations: true')], [0, 98]);
});

test('pods with permissions can be the real load, so their test does not pass', () => {
  const files = { 'binding.yml': 'apiVersion: rbac.authorization.k8s.io/v1\nkind: RoleBinding' };
  assert.is(run(config([phase('binding.yml', 1), phase('job.yml', 1)]), { files }).exit, 98);
});

test("a scenario's own steps patch and read each object of a set", () => {
  const steps = ['create: {kind: Secret, copies: 6}', 'patch: {target: s0}', 'read: {target: s0}'];
  const set = steps.map(
    (step, i) => `kubernetes.load[${i + 1}]={name: s${i}, ${i ? `after: s${i - 1}, ` : ''}${step}}`,
  );
  const r = run(config([measure('Sleep', 'duration: 2s')]), { set });
  assert.equal([r.exit, r.calls('patch', 'secrets'), r.calls('get', 'secrets')], [0, 6, 6]);
});

test('a misspelt action is an error, because the threshold would not be checked', () => {
  const codes = (action: string) =>
    parse(
      config(['start', action].map((one) => measure('PodStartupLatency', `action: ${one}`))),
    ).problems.map(({ code }) => code);
  assert.equal(['gather', 'gahter', 'stop', '""'].map(codes), [
    [],
    ['WT1114'],
    ['WT1114'],
    ['WT1114'],
  ]);
});

test('an empty range of namespaces is an error, because the phase would create nothing', () => {
  const codes = (range: string) =>
    parse(config([phase('map.yml', 1).replace('min: 1, max: 2', range)])).problems.map(
      ({ code }) => code,
    );
  assert.equal(['min: 2, max: 2', 'min: 2, max: 1', 'min: 1'].map(codes), [
    [],
    ['WT1114'],
    ['WT1114'],
  ]);
});

test('a parameter that the tool ignores is a note, and a selector without pods is inconclusive', () => {
  const outcome = (...calls: string[]) => {
    const [start, ...rest] = calls.map((one) => measure('PodStartupLatency', `action: ${one}`));
    const r = run(config([start, phase('pod.yml', 1), measure('Sleep', 'duration: 3s'), ...rest]));
    return [r.exit, ...r.skipped];
  };
  assert.equal(outcome('start, threshold: 9s', 'gather, threshold: 9s'), [0]);
  assert.equal(outcome('start, treshold: 1ms', 'gather'), [0, 'treshold of M']);
  assert.equal(outcome('start', 'gather, threshold: 1ms'), [0, 'threshold of M']);
  assert.equal(outcome('start, threshold: 1ms'), [0, 'threshold of M']);
  assert.equal(outcome('start, labelSelector: a = b', 'gather'), [98, 'M']);
});

test('a count from a variable that is not set is refused', () => {
  const r = run(config([phase('deployment.yml', 1)]));
  assert.equal([r.exit, r.skipped], [99, []]);
});

test('pods that were deleted before they started count with their wait', () => {
  const exitAfter = (duration: string) => {
    const sleep = measure('Sleep', `duration: ${duration}`);
    const steps = [phase('stuck.yml', 1), sleep, phase('stuck.yml', 0), sleep];
    return run(config(around('PodStartupLatency', 'threshold: 5s', ...steps))).exit;
  };
  assert.equal([exitAfter('1s'), exitAfter('6s')], [98, 99]);
});

test('a wait for an operator or for another scheduler neither passes nor fails', () => {
  const wait = measure('WaitForRunningPods', 'desiredPodCount: 2, timeout: 10s');
  const text = config(around('PodStartupLatency', 'threshold: 5s', phase('o', 1), wait));
  for (const o of [
    '{apiVersion: a.example/v1, kind: Other}',
    '{apiVersion: v1, kind: Pod, spec: {schedulerName: other, containers: [{name: a, image: b}]}}',
  ]) {
    const { point, exit } = run(text, { files: { o } });
    assert.equal([exit, ...point.thresholds.map((one) => one.verdict)], [98, 'no-data', 'no-data']);
    for (const { note } of point.thresholds) assert.match(note, /other/i);
    assert.is(run(text, { files: { o }, benchmark: { allowSkipped: true } }).exit, 0);
  }
});

test('a wait ends after 15 minutes without progress, unless a pod is still due to end', () => {
  const sleeping = (time: string) => {
    const pod = `{restartPolicy: Never, containers: [{name: a, image: b, args: [sleep, ${time}]}]}`;
    const o = `{apiVersion: batch/v1, kind: Job, spec: {template: {spec: ${pod} } } }`;
    return run(config(around('WaitForFinishedJobs', 'timeout: 3h', phase('o', 1))), {
      files: { o },
    });
  };
  const endless = sleeping('infinity');
  assertNear(endless.result.simulatedNs / 1e9, 900, 920);
  assert.equal([endless.exit, sleeping('16m').exit], [99, 0]);
});

test('a low scheduling throughput is not blamed on what follows the binding', () => {
  const steps = [phase('pod.yml', 100), measure('Sleep', 'duration: 10s')];
  const params = 'threshold: 400, measurmentInterval: 1s';
  const r = run(config(around('SchedulingThroughput', params, ...steps), 'qpsLoad: {qps: 500}'));
  const [{ kind, name }] = r.point.diagnosis!.causes;
  assert.equal([kind, name], ['rate-limit', 'kube-scheduler']);
});

test('the kind of a template is the one at its top level', () => {
  for (const o of [
    '{data: {kind: Secret}, metadata: {name: {{.Name}} }, apiVersion: v1, kind: ConfigMap}',
    '{{$a := 1}}\n{"data": {\n"kind": "Secret"},\n"apiVersion": "v1", "kind": "ConfigMap"}',
    '  data:\n    kind: Secret\n  apiVersion: v1\n  kind: ConfigMap',
  ]) {
    const r = run(config([phase('o', 1), phase('o', 0)]), { files: { o } });
    assert.is(r.calls('delete', 'configmaps'), 2, o);
  }
});

test.run();
