# Times larger operations than acts.sh. Client rate limits are the bottleneck: 20 requests per
# second for controllers and 50 for the scheduler. marks.txt records each operation's start time and
# the cumulative CPU time (us) of the controller manager, scheduler, API server and etcd.
cpu() {
  for name in kcm sched api etcd; do
    awk '{ ns += $1 } END { printf " %d", ns / 1000 }' /proc/$(cat $name.pid)/task/*/schedstat
  done
}
mark() { echo "$(date +%s.%N) $1$(cpu)" >> marks.txt; }
rm -f marks.txt
mark idle; sleep 30
pod='{containers: [{name: c, image: "registry.example/app:1", resources: {requests: {cpu: 1m, memory: 1Mi}}}], terminationGracePeriodSeconds: 1}'
deployment() { echo "{apiVersion: apps/v1, kind: Deployment, metadata: {name: $1}, spec: {replicas: $2, selector: {matchLabels: {app: $1}}, template: {metadata: {labels: {app: $1}}, spec: $pod}}}"; }
mark deploy
deployment web 300 | kubectl create -f -; sleep 35
mark scale-down
kubectl patch deployment web --subresource=scale --type=merge -p '{"spec":{"replicas":100}}'; sleep 30
mark rollout
kubectl patch deployment web --type=merge -p '{"spec":{"template":{"metadata":{"annotations":{"v":"2"}}}}}'; sleep 60
mark delete-deployment
kubectl delete deployment web --wait=false; sleep 25
mark statefulset
kubectl create -f - <<Y
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, replicas: 15, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: $pod}}}
Y
sleep 45
mark delete-statefulset
kubectl delete statefulset db --wait=false; sleep 15
mark job
kubectl create -f - <<Y
{apiVersion: batch/v1, kind: Job, metadata: {name: work}, spec: {completions: 150, parallelism: 150, template: {metadata: {labels: {app: work}}, spec: {restartPolicy: Never, containers: [{name: c, image: "registry.example/app:1", resources: {requests: {cpu: 1m, memory: 1Mi}}}], terminationGracePeriodSeconds: 1}}}}
Y
sleep 30
mark delete-job
kubectl delete job work --wait=false; sleep 30
mark five-deployments
(for i in 1 2 3 4 5; do deployment w$i 60; echo ---; done) | kubectl create -f -; sleep 35
mark delete-five
kubectl delete deployment w1 w2 w3 w4 w5 --wait=false; sleep 35
mark daemonset
kubectl create -f - <<Y
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: $pod}}}
Y
sleep 12
mark update-daemonset
kubectl patch daemonset agent --type=merge -p '{"spec":{"template":{"metadata":{"annotations":{"v":"2"}}}}}'; sleep 60
mark delete-daemonset
kubectl delete daemonset agent --wait=false; sleep 12
mark end
