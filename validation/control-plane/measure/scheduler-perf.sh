#!/bin/bash
# scheduler-perf.sh SOURCE TESTS < ROWS: runs scheduler_perf for each line "TOPIC WORKLOAD" and
# prints the mean pods per second. SOURCE is the Kubernetes source tree. TESTS is a directory with
# the compiled TOPIC.test binaries. Needs jq, and etcd on the PATH.
while read -r topic workload; do
  out=$(mktemp -d -p /dev/shm)
  # The benchmark fails below its CI threshold, but still writes its measurements.
  (cd "$1/test/integration/scheduler_perf/$topic" && TMPDIR=$out ARTIFACTS=$out "$2/$topic.test" \
    -test.run '^$' -test.benchtime 1x -test.bench "^BenchmarkPerfScheduling\$/^${workload//\//\$/^}\$" \
    -data-items-dir "$out" > "$out/log" 2>&1 < /dev/null)
  mean=$(jq '.dataItems[] | select(.labels.Metric == "SchedulingThroughput").data.Average | round' "$out"/*.json)
  echo "$topic,$workload,$mean"
  rm -r "$out"
done
