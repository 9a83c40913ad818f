#!/bin/bash
# serve.sh BIN [NODES]: generates keys and kubeconfigs, then starts etcd on tmpfs, an API server
# (with an audit log if AUDIT is set) and a scheduler. With NODES, also starts controllers and that
# many hollow kubelets (kubemark). BIN holds the binaries. Writes NAME.pid and NAME.cmd.
set -e
bin=$1
nodes=${2:-0}
mkdir -p pki && cd pki
openssl genrsa -out ca.key 2048 2>/dev/null
openssl req -x509 -new -key ca.key -subj /CN=ca -days 30 -out ca.crt
echo "subjectAltName=IP:127.0.0.1" > names
key() {
  openssl genrsa -out "$1.key" 2048 2>/dev/null
  openssl req -new -key "$1.key" -subj "$2" -out "$1.csr"
  openssl x509 -req -in "$1.csr" -CA ca.crt -CAkey ca.key -CAcreateserial -days 30 -out "$1.crt" -extfile names 2>/dev/null
  cat > "$1.conf" <<K
apiVersion: v1
kind: Config
clusters: [{name: c, cluster: {server: "https://127.0.0.1:16443", certificate-authority: $PWD/ca.crt}}]
users: [{name: u, user: {client-certificate: $PWD/$1.crt, client-key: $PWD/$1.key}}]
contexts: [{name: x, context: {cluster: c, user: u}}]
current-context: x
K
}
key server /CN=kube-apiserver
key admin /O=system:masters/CN=admin
key scheduler /CN=system:kube-scheduler
key controllers /CN=system:kube-controller-manager
for i in $(seq 0 $((nodes - 1))); do key "node$i" "/O=system:nodes/CN=system:node:node$i"; done
openssl genrsa -out sa.key 2048 2>/dev/null
openssl rsa -in sa.key -pubout -out sa.pub 2>/dev/null
cd ..
cat > audit.yaml <<K
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules: [{level: Metadata}]
K
start() {
  name=$1
  shift
  printf '%q ' "$@" > "$name.cmd"
  setsid "$@" > "$name.log" 2>&1 &
  echo $! > "$name.pid"
}
identity() { echo "--kubeconfig=pki/$1.conf --authentication-kubeconfig=pki/$1.conf --authorization-kubeconfig=pki/$1.conf"; }
start etcd "$bin/etcd" --data-dir "$(mktemp -d -p /dev/shm)" --quota-backend-bytes 8589934592
start api "$bin/kube-apiserver" --etcd-servers=http://127.0.0.1:2379 --secure-port=16443 --bind-address=127.0.0.1 \
  --tls-cert-file=pki/server.crt --tls-private-key-file=pki/server.key --client-ca-file=pki/ca.crt \
  --service-account-issuer=https://kubernetes.default.svc --service-account-key-file=pki/sa.pub \
  --service-account-signing-key-file=pki/sa.key --service-cluster-ip-range=10.96.0.0/16 \
  --authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction --endpoint-reconciler-type=none \
  ${AUDIT:+--audit-policy-file=audit.yaml --audit-log-path=audit.log --audit-log-mode=batch --audit-log-maxsize=2000}
export KUBECONFIG=$PWD/pki/admin.conf
until kubectl get rolebinding -n kube-system system::extension-apiserver-authentication-reader > /dev/null 2>&1; do sleep 1; done
sleep 2
start sched "$bin/kube-scheduler" $(identity scheduler) --kube-api-qps=${QPS:-50} --kube-api-burst=${QPS:-100} \
  ${SCORES:+--vmodule=schedule_one=10}
# Without kubelets, skip the controller manager, which would mark the Node objects unreachable.
if [ "$nodes" -gt 0 ]; then
  start kcm "$bin/kube-controller-manager" $(identity controllers) --root-ca-file=pki/ca.crt \
    --service-account-private-key-file=pki/sa.key --use-service-account-credentials
fi
for i in $(seq 0 $((nodes - 1))); do
  mkdir -p "certs/node$i"
  start "node$i" "$bin/kubemark" --morph=kubelet --name="node$i" --kubeconfig="pki/node$i.conf" --kubelet-port=$((20250 + i)) \
    --kubelet-read-only-port=0 --use-host-image-service=false --kube-api-qps=50 --kube-api-burst=100 --cert-dir="certs/node$i"
done
