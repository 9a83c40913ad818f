# Kills components to measure their failover time. Two controller managers and two schedulers run,
# and the first of each is the leader.
mark() { echo "$(date +%s.%N) $1" >> marks.txt; }
rm -f marks.txt
pod='{containers: [{name: c, image: "registry.example/app:1", resources: {requests: {cpu: 1m, memory: 1Mi}}}], terminationGracePeriodSeconds: 1}'
deployment() { echo "{apiVersion: apps/v1, kind: Deployment, metadata: {name: $1}, spec: {replicas: $2, selector: {matchLabels: {app: $1}}, template: {metadata: {labels: {app: $1}}, spec: $pod}}}"; }
# again NAME NEW-NAME ARGUMENT...: starts another instance of a component.
again() {
  from=$1
  name=$2
  shift 2
  eval "exec setsid $(cat "$from.cmd") $*" >> "$name.log" 2>&1 &
  echo $! > "$name.pid"
}
trap 'kill -9 $(jobs -p)' EXIT
again sched sched2 --secure-port=11259
again kcm kcm2 --secure-port=11257
sleep 15
mark before
deployment base 30 | kubectl create -f -; sleep 10
mark controllers-die
kill -9 $(cat kcm.pid); deployment one 5 | kubectl create -f -; sleep 25
mark scheduler-dies
kill -9 $(cat sched.pid); deployment two 5 | kubectl create -f -; sleep 25
mark server-restarts
kill -9 $(cat api.pid); sleep 5; again api api; sleep 3; until deployment three 5 | kubectl create -f -; do sleep 0.2; done; sleep 30
mark kubelet-dies
kill -9 $(cat node0.pid); sleep 400
mark end
