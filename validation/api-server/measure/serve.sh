#!/bin/sh
# Generates keys, then starts etcd on tmpfs and one kube-apiserver. Writes etcd.pid and api.pid.
set -e
mkdir -p pki && cd pki
openssl genrsa -out ca.key 2048 2>/dev/null
openssl req -x509 -new -key ca.key -subj /CN=ca -days 30 -out ca.crt
echo "subjectAltName=IP:127.0.0.1" > names
key() {
  openssl genrsa -out "$1.key" 2048 2>/dev/null
  openssl req -new -key "$1.key" -subj "$2" -out "$1.csr"
  openssl x509 -req -in "$1.csr" -CA ca.crt -CAkey ca.key -CAcreateserial -days 30 -out "$1.crt" -extfile names 2>/dev/null
}
key server /CN=kube-apiserver
key admin /O=system:masters/CN=admin
key node /O=system:nodes/CN=system:node:n0
openssl genrsa -out sa.key 2048 2>/dev/null
openssl rsa -in sa.key -pubout -out sa.pub 2>/dev/null
cd ..
data=$(mktemp -d -p /dev/shm)
./bin/etcd --data-dir "$data" --quota-backend-bytes 8589934592 > etcd.log 2>&1 &
echo $! > etcd.pid
./bin/kube-apiserver --etcd-servers=http://127.0.0.1:2379 --secure-port=16443 --bind-address=127.0.0.1 \
  --tls-cert-file=pki/server.crt --tls-private-key-file=pki/server.key --client-ca-file=pki/ca.crt \
  --service-account-issuer=https://kubernetes.default.svc --service-account-key-file=pki/sa.pub \
  --service-account-signing-key-file=pki/sa.key --service-cluster-ip-range=10.96.0.0/16 \
  --authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction \
  --endpoint-reconciler-type=none > api.log 2>&1 &
echo $! > api.pid
until curl -sk --cert pki/admin.crt --key pki/admin.key https://127.0.0.1:16443/readyz | grep -q ok; do sleep 1; done
