#!/bin/bash
# syncs.sh PROGRAM..., under serve.ts: measures the time of a no-op controller sync, by the
# number of owned pods and of all pods in the namespace. Each PROGRAM is a kube-controller-manager.
set -e
export KUBECONFIG=pki/admin.conf
kill "$(cat sched.pid)"
start() {
  "$1" --kubeconfig=$KUBECONFIG --authentication-kubeconfig=$KUBECONFIG --authorization-kubeconfig=$KUBECONFIG \
    --leader-elect=false --kube-api-qps=2000 --kube-api-burst=2000 --node-monitor-grace-period=1h > kcm.log 2>&1 &
  kcm=$!
  settle
}
stop() { kill $kcm && wait $kcm || true; }
cpu_us() { awk '{ ns += $1 } END { printf "%d", ns / 1000 }' /proc/$kcm/task/*/schedstat; }
# Waits until the controller manager uses less than 0.1 cores for three seconds.
settle() {
  sleep 3
  while before=$(cpu_us) && sleep 3 && [ $(($(cpu_us) - before)) -gt 300000 ]; do :; done
}
pod() { echo "{metadata: {labels: {app: $1}}, spec: {$2 containers: [{name: c, image: app}]}}"; }
make() { (echo --- && cat) | kubectl create --validate=false -f - > /dev/null; }
# set_of KIND NAME FIELDS [FIELDS OF ITS PODS]
set_of() {
  template=$(pod "$2" "$4")
  make <<< "{apiVersion: apps/v1, kind: $1, metadata: {name: $2}, spec: {$3 selector: {matchLabels: {app: $2}}, template: $template}}"
}
work() {
  curl -sk --cert pki/admin.crt --key pki/admin.key https://127.0.0.1:10257/metrics |
    awk -v name="{name=\"$1\"}" '$1 == "workqueue_work_duration_seconds_sum" name || $1 == "workqueue_work_duration_seconds_count" name { printf "%s ", $2 }'
}
# row QUEUE OBJECT OWN: triggers syncs by annotating the object, and prints their mean time.
row() {
  before=$(work "$1")
  for i in $(seq 20); do kubectl annotate --overwrite "$2" "turn=$RANDOM" > /dev/null; done
  sleep 0.5
  echo "$before $(work "$1")" | awk -v head="$version,$1,$3,$others" '{ printf "%s,%.0f\n", head, 1e6 * ($3 - $1) / ($4 - $2) }'
}

conditions=$(for type in MemoryPressure DiskPressure PIDPressure; do echo -n "{type: $type, status: 'False'}, "; done)
images=$(for i in $(seq 20); do echo -n "{names: [registry.example/app$i:1], sizeBytes: 1}, "; done)
for i in $(seq 5000); do
  echo "--- # $i
apiVersion: v1
kind: Node
metadata: {name: n$i}
status: {conditions: [$conditions {type: Ready, status: 'True'}], images: [$images]}"
done | make
start "$1"
set_of DaemonSet agent
set_of StatefulSet db "replicas: 10, podManagementPolicy: Parallel,"
template=$(pod work "restartPolicy: Never,")
make <<< "{apiVersion: batch/v1, kind: Job, metadata: {name: work}, spec: {parallelism: 10, template: $template}}"
for size in 10 1000; do
  set_of ReplicaSet web$size "replicas: $size," "nodeName: n1,"
  kubectl create service clusterip web$size --tcp=80 > /dev/null
done
settle
kubectl get pods -l 'app in (web10, web1000)' -o name | cut -d/ -f2 | awk '{
  printf "---\napiVersion: v1\nkind: Pod\nmetadata: {name: %s}\n", $1
  printf "status: {phase: Running, podIP: 10.0.%d.%d, conditions: [{type: Ready, status: \"True\"}]}\n", NR / 250, 1 + NR % 250
}' | kubectl apply --server-side --subresource=status --force-conflicts --validate=false -f - > /dev/null
echo version,queue,own,pods,sync_us
for more in 0 20000; do
  set_of ReplicaSet other$more "replicas: $more,"
  settle && stop
  others=$((6030 + more))
  for program in "$@"; do
    version=$("$program" --version | grep -oE '1\.[0-9]+' | head -n 1)
    start "$program"
    for size in 10 1000; do
      row replicaset replicaset/web$size $size
      row endpoint_slice service/web$size $size
      row endpoint service/web$size $size
    done
    row statefulset statefulset/db 10
    row job job/work 10
    row daemonset daemonset/agent 5000
    before=$(cpu_us) && sleep 20
    echo "$version,idle,5000,$others,$((($(cpu_us) - before) / 20))"
    stop
  done
  start "$1"
done
stop
