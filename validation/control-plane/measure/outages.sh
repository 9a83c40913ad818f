#!/bin/bash
# outages.sh BIN OUTAGE: starts a cluster (hosts.sh) with 36 pods, injects one outage and waits two
# minutes. Run it in an empty directory. Writes audit logs, exits.txt and marks.txt for outages.ts.
bin=$(realpath "$1")
outage=$2
source "$(dirname "$0")/hosts.sh"
mark() { echo "$(date +%s.%N) $1" >> marks.txt; }
signal() { kill "-$1" $(for name in "${@:2}"; do cat "$name.pid"; done); }

# Rolling restart of the API servers: SIGTERM, SIGKILL after 30 s, then wait for readiness.
roll() {
  for i in 0 1 2; do
    pid=$(cat "api$i.pid")
    kill "$pid"
    timeout 30 tail --pid "$pid" -s 0.1 -f /dev/null || kill -9 "$pid"
    until isReady $i; do sleep 0.2; done
  done
}
# cutOff SECONDS MACHINE...
cutOff() { blackhole add "${@:2}"; sleep "$1"; blackhole del "${@:2}"; }
# freeze SECONDS PROCESS...
freeze() { signal STOP "${@:2}"; sleep "$1"; signal CONT "${@:2}"; }

case $outage in
  roll | roll-watches-ended) act=roll ;;
  nodes-cut-20s) act="cutOff 20 node-0 node-1 node-2 node-3" ;;
  nodes-cut-90s) act="cutOff 90 node-0 node-1 node-2 node-3" ;;
  host-cut) act="cutOff 60 control-0" ;;
  other-host-cut) act="cutOff 60 control-1" ;;
  server-frozen) act="freeze 60 api0" ;;
  member-frozen) act="freeze 60 etcd0" ;;
  other-member-frozen) act="freeze 65 etcd1" ;;
  quorum-frozen) act="freeze 60 etcd1 etcd2" ;;
  *) echo "no such outage: $outage" >&2 && exit 2 ;;
esac
startCluster $([ "$outage" = roll-watches-ended ] && echo --shutdown-watch-termination-grace-period=2s)
k create deployment base --image registry.example/app:1 --replicas 36 >&2
k expose deployment base --port 80 >&2
k rollout status deployment base > /dev/null
sleep $((40 + RANDOM % 30))
mark "$outage"
$act
mark ends
sleep 120
mark over
