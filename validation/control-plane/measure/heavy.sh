#!/bin/bash
# heavy.sh BIN VERSION < SETTINGS: for each line "KIND NODES EXISTING BUDGETS RATE", starts a fresh
# cluster, schedules 40 pods and prints a row of data/heavy.csv. Needs jq.
version=$2
while read -r kind nodes existing budgets rate; do
  QPS=5000 bash serve.sh "$1" < /dev/null
  printf '%s,' "$version" "$kind" "$nodes" "$existing" "$budgets" 40 "$rate"
  ./schedule -kind "$kind" -nodes "$nodes" -existing "$existing" -budgets "$budgets" -pods 40 -rate "$rate" -keep |
    jq -r 'def point(p): [.mean_us | to_entries[] | select(.key | test("point_duration.*\"" + p + "\"")).value] | max // 0;
      [.sched_us, point("PreFilter"), point("Filter"), point("PostFilter")] | map(round) | @csv'
  kill -9 $(cat etcd.pid api.pid sched.pid)
  rm -r "$(grep -o '/dev/shm/tmp[^ ]*' etcd.cmd)"
done
