/** The command lines that record a release, in order. Later ones read earlier results. */

const FAST = '--jobs 1';
const JSON_OUT = `${FAST} -o json --out`;
const SCRAPES = 'prometheus/etcd-before.txt prometheus/etcd-after.txt --elapsed 60s';
const SWEEP = `sweep tiny.yaml -s etcd.members=1,3 --seeds 1 ${FAST}`;

/** What these print and write is kept as a fixture. */
export const STORING = [
  `run tiny.yaml ${JSON_OUT} stored/run`,
  `run new-pod.yaml ${JSON_OUT} stored/cluster`,
  `${SWEEP} --shard 1/2 --out stored/shard-1`,
  `${SWEEP} --shard 2/2 --out stored/shard-2`,
  `compare tiny.yaml tiny.yaml@etcd.disk.fsync=2ms --seeds 2 ${JSON_OUT} stored/comparison`,
  `capacity tiny.yaml --vary workload.writers.rate=50/s..100/s --vary-also etcd.members=1,3 --seeds 2 --uncertainty 0 ${JSON_OUT} stored/capacity`,
  `advise tiny.yaml --seeds 2 --uncertainty 0 ${JSON_OUT} stored/advice`,
  `review tiny.yaml -s workload.writers.rate=10/s ${JSON_OUT} stored/review`,
  `size cluster.yaml --estimate ${JSON_OUT} stored/size`,
  `size cluster.yaml ${JSON_OUT} confirmed`,
  `size --nodes 10,20 --estimate ${JSON_OUT} stored/sizes`,
  `gate flux/change --baseline flux/base --seeds 1 ${FAST} --out stored/cluster-gate`,
  `run benchmarks/kube-burner/config.yml --over benchmarks/cluster.yaml ${JSON_OUT} stored/cluster-benchmark`,
];

/** Runs with a kubectl script that prints a fixed cluster, and only when recording. */
export const CAPTURE =
  'import --context fixture --elapsed 1s --save stored/capture --out live.yaml';

/** These read `stored/`. */
export const OPENING = [
  'merge stored/shard-1 stored/shard-2 --out merged',
  'report stored/run --out report.html',
  'report stored/cluster --out cluster.html',
  'explain-pod stored/cluster db-0',
  'export stored/run --out perfetto=trace.json',
  'check stored/run --junit junit.xml --benchmark benchmark.json --bencher bencher.json',
  `compare stored/run stored/run ${JSON_OUT} compared`,
];

export const COMMANDS = [
  ...STORING,
  ...OPENING,
  'init first.yaml',
  'init first.yaml --no-such-flag',
  'validate first.yaml cluster.yaml',
  'validate tiny.yaml -s etcd.members=0',
  'run missing.yaml',
  `run tiny.yaml -s thresholds[0].expect=mean<1us ${JSON_OUT} failed`,
  `${SWEEP} --out swept`,
  'check failed',
  'gate stored/run --baseline stored/run',
  `capacity tiny.yaml -s thresholds[0].expect=mean<1us --vary workload.writers.rate=50/s..100/s --seeds 2 --uncertainty 0 ${JSON_OUT} no-capacity`,
  `capacity cluster.yaml --estimate ${JSON_OUT} estimated`,
  `size needs-setting.yaml --failover estimate ${JSON_OUT} needs-setting`,
  `size --nodes 100 --estimate ${JSON_OUT} profile`,
  `size --nodes 100 --provider aws --estimate ${JSON_OUT} aws`,
  `size --nodes 100 --provider eks --estimate ${JSON_OUT} eks`,
  'import import/cluster.json import/kubeadm.yaml -o json --out imported.yaml',
  'import calibrate/latencies.csv --out nothing.yaml',
  'calibrate calibrate/fio-disk.json -o json --out disk.yaml',
  `calibrate --from-prometheus ${SCRAPES} -o json --out etcd.yaml`,
  `validate-against tiny.yaml ${SCRAPES} ${FAST} -o json`,
  `compare-cluster tiny.yaml ${SCRAPES} ${FAST} -o json`,
  `postmortem prometheus/incident.yaml --from-prometheus prometheus/incident.txt --fault between ${FAST} -o json`,
  `replay import/arrivals.csv --time-scale 10 --replications 1 ${JSON_OUT} replayed`,
  'web tiny.yaml --out page.html',
  'explain etcd.disk',
  'explain no.such.field',
  'list profiles',
  'list metrics',
  'schema',
  'cpu-speed',
  // These take minutes or need a server, so only their flags and a refusal are recorded.
  'validation --data missing',
  'accuracy --data missing',
  'worker --jobs 0',
];
