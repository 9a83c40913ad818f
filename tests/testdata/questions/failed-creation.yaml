# question: {"law":"ends"}
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: question }
replications: 1
slos: [healthy]
horizon: 20s
warmup: 3s
etcd: { members: 1 }
kubernetes:
  nodeGroups: [{ name: worker, count: 3 }]
  load: [{ name: churn, churn: { pods: 0.6/s, replicas: 1, lifetime: 10s, arrivals: constant } }]
faults: [{ name: f0, at: 4s, restart: kube-apiserver/0, graceful: false }]
