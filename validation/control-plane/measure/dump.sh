#!/bin/bash
# dump.sh BIN, under serve.ts: creates shop.yaml with real controllers and four Node objects
# without kubelets. Then prints the cluster's objects, one per line.
set -e
export KUBECONFIG=pki/admin.conf
for i in 0 1 2 3; do
  kubectl create -f - >&2 <<K
apiVersion: v1
kind: Node
metadata: { name: node$i, labels: { kubernetes.io/hostname: host$i, topology.kubernetes.io/zone: z$((i / 2)) } }
status:
  capacity: { cpu: "4", memory: 16Gi, pods: "110" }
  conditions: [{ type: Ready, status: "True" }]
K
done
"$1/kube-controller-manager" --kubeconfig=$KUBECONFIG --node-monitor-grace-period=1h > kcm.log 2>&1 &
trap "kill $!" EXIT
sleep 15
kubectl create -f "$(dirname "$0")/shop.yaml" >&2
sleep 25
kubectl get all,nodes,namespaces,pvc,pv,storageclasses,pdb,resourcequotas,limitranges -A \
  -o 'jsonpath={range .items[*]}{@}{"\n"}{end}'
