#!/bin/bash
# heavy.sh BIN VERSION < SETTINGS: for each line "KIND NODES EXISTING BUDGETS RATE", starts a fresh
# cluster, schedules 40 pods and prints a row of data/heavy.csv. Needs jq.
version=$2
while read -r kind nodes existing budgets rate; do
  printf '%s,' "$version" "$kind" "$nodes" "$existing" "$budgets" 40 "$rate"
  QPS=5000 tsx "$(dirname "$0")/serve.ts" "$1" < /dev/null \
    ./schedule -kind "$kind" -nodes "$nodes" -existing "$existing" -budgets "$budgets" -pods 40 -rate "$rate" -keep |
    jq -r 'def point(p): [.mean_us | to_entries[] | select(.key | test("point_duration.*\"" + p + "\"")).value] | max // 0;
      [.sched_us, point("PreFilter"), point("Filter"), point("PostFilter")] | map(round) | @csv'
done
