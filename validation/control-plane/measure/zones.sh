#!/bin/bash
# zones.sh BIN, under serve.ts: fails some nodes in several zones at once. Prints, as CSV, how
# many of them a real controller manager has tainted NoExecute over time.
set -e
export KUBECONFIG=pki/admin.conf
# Each zone is NODES-FAILED: its number of nodes, and how many of them fail.
zones="20-10 20-11 50-40 51-40 20-20 3-2"
# each TEMPLATE [CONDITION]: applies the template for every node i that meets the condition.
each() {
  for zone in $zones; do
    dead=${zone#*-}
    for i in $(seq "${zone%-*}"); do
      ((${2:-1})) || continue
      text=${1//NAME/n$zone-$i}
      printf -- '---\n%s\n' "${text//ZONE/$zone}"
    done
  done | kubectl apply --server-side --validate=false -f - > /dev/null
}
renew() {
  each "{ apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: { name: NAME, namespace: kube-node-lease },
    spec: { renewTime: '$(date -u +%FT%T.%6NZ)' } }" "$1"
}
each '{ apiVersion: v1, kind: Node, metadata: { name: NAME, labels: { topology.kubernetes.io/zone: ZONE } },
  status: { conditions: [{ type: Ready, status: "True" }] } }'
"$1/kube-controller-manager" --kubeconfig=$KUBECONFIG > kcm.log 2>&1 &
trap "kill $!" EXIT
for _ in 1 2 3 4; do sleep 8 && renew; done
# Stagger the lease renewals over 10 s, like real kubelets.
for k in {0..9}; do
  renew "i % 10 == $k" &
  sleep 1
done
SECONDS=0
echo nodes,dead,after_s,tainted
for after in 40 120 200 300; do
  while [ $SECONDS -lt $((after - 8)) ]; do renew 'i > dead' && sleep 5; done
  while [ $SECONDS -lt $after ]; do sleep 0.2; done
  taints=$(kubectl get nodes -o 'custom-columns=:.metadata.name,:.spec.taints[*].effect')
  for zone in $zones; do echo "${zone/-/,},$after,$(grep -c "^n$zone-.*NoExecute" <<< "$taints")"; done
done
