#!/bin/bash
# Under serve.ts: measures how existing pods, in the same or another namespace, slow down the
# scheduling of new pods. Prints rows of data/bystanders.csv. Needs jq.
existing=0
grow() {
  ./schedule -kind placed -namespace same -nodes "$1" -pods $(($2 - existing)) -keep > /dev/null
  existing=$2
  sleep 10
}
measure() {
  for kind in plain spread preferred antiaffinity; do
    ./schedule -kind $kind -namespace "$1" -pods 100 -rate 10 $2 | jq -r --arg where "$existing,$1" \
      'def point(p): [.mean_us | to_entries[] | select(.key | test("point_duration.*\"" + p + "\"")).value] | max // 0;
      [.kind, .nodes, $where, .pods, .rate, (.sched_us, point("PreFilter"), point("PreScore") | round)] | join(",")'
  done
}
grow 2000 1 && measure other
grow 2000 20000 && measure other
grow 2000 60000 && measure other
grow 5000 150000 && measure other && measure same -keep
