# Builds a kubeadm-style cluster with one network namespace per machine: three control-plane hosts
# with stacked etcd behind HAProxy, and twelve hollow kubelets. Host 0 has the etcd, scheduler and
# controller manager leaders. Sourced by outages.sh, which sets $bin.
NODES=12
net=wavetank-$$
declare -A address
# A kubelet resolves its own name for each status update, and would wait 10 s for unreachable DNS.
withoutDns='mount --bind /dev/null /etc/resolv.conf && exec "$@"'

on() { ip netns exec "$net-$1" "${@:2}"; }
k() { on client "$bin/kubectl" --kubeconfig pki/admin.conf --cache-dir cache "$@"; }

# machine NAME NUMBER: creates a network namespace behind the router, which can drop its packets.
machine() {
  address[$1]=10.77.$2.2
  ip netns add "$net-$1"
  on router ip link add "to$2" type veth peer eth0 netns "$net-$1"
  on router ip address add "10.77.$2.1/24" dev "to$2"
  on router ip link set "to$2" up
  on "$1" sh -c "ip link set lo up; ip address add 10.77.$2.2/24 dev eth0; ip link set eth0 up; ip route add default via 10.77.$2.1"
}

# blackhole add|del MACHINE...
blackhole() {
  for name in "${@:2}"; do
    for end in from to; do on router ip rule "$1" "$end" "${address[$name]}" blackhole; done
  done
}

# keepRunning NAME COMMAND...: restarts the command like a static pod, after 1 s plus a backoff of
# 0, 10, 20, 40 s and so on.
keepRunning() {
  backoff=0
  until [ -e ended ]; do
    "${@:2}" >> "$1.log" 2>&1 &
    echo $! > "$1.pid"
    wait $! 2> /dev/null
    echo "$(date +%s.%N) $1" >> exits.txt
    sleep $((1 + backoff))
    backoff=$((backoff == 0 ? 10 : 2 * backoff))
  done
}
export -f keepRunning
# supervise MACHINE NAME COMMAND...
supervise() { keepRunning "$2" ip netns exec "$net-$1" "${@:3}" & }

# key NAME SUBJECT SERVER
key() {
  openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "pki/$1.key" -subj "$2" 2> /dev/null |
    openssl x509 -req -CA cert -CAkey key -CAcreateserial -days 30 -out "pki/$1.crt" -extfile pki/names 2> /dev/null
  cat > "pki/$1.conf" <<K
apiVersion: v1
kind: Config
clusters: [{name: c, cluster: {server: "https://$3:6443", certificate-authority: $PWD/cert}}]
users: [{name: u, user: {client-certificate: $PWD/pki/$1.crt, client-key: $PWD/pki/$1.key}}]
contexts: [{name: x, context: {cluster: c, user: u}}]
current-context: x
K
}

isReady() { on "control-$1" curl -sf -m 1 -o /dev/null --cacert cert "https://10.77.$1.2:6443/readyz"; }

startServers() {
  for i in 0 1 2; do
    supervise "control-$i" "etcd$i" "$bin/etcd" --name "m$i" --data-dir "$data/$i" \
      --listen-peer-urls "http://10.77.$i.2:2380" --initial-advertise-peer-urls "http://10.77.$i.2:2380" \
      --initial-cluster m0=http://10.77.0.2:2380,m1=http://10.77.1.2:2380,m2=http://10.77.2.2:2380 \
      --watch-progress-notify-interval 5s
    on "control-$i" tsx "$(dirname "$BASH_SOURCE")/host-server.ts" "$bin" $i "$@" &
  done
  for i in 0 1 2; do until isReady $i; do sleep 1; done; done
  first=$(on control-0 curl -s -d {} 127.0.0.1:2379/v3/maintenance/status | grep -o '"member_id":"[0-9]*"' | cut -d: -f2)
  for i in 1 2; do on "control-$i" curl -s -o /dev/null -d "{\"targetID\":$first}" 127.0.0.1:2379/v3/maintenance/transfer-leadership; done
}

startControllers() {
  identity() { echo "--kubeconfig=pki/$1.conf --authentication-kubeconfig=pki/$1.conf --authorization-kubeconfig=pki/$1.conf"; }
  for i in 0 1 2; do
    key "sched$i" /CN=system:kube-scheduler "10.77.$i.2"
    key "kcm$i" /CN=system:kube-controller-manager "10.77.$i.2"
    supervise "control-$i" "sched$i" "$bin/kube-scheduler" $(identity "sched$i")
    supervise "control-$i" "kcm$i" "$bin/kube-controller-manager" $(identity "kcm$i") --root-ca-file=cert \
      --client-ca-file=cert --requestheader-client-ca-file=cert \
      --service-account-private-key-file=key --use-service-account-credentials
    until k get lease -n kube-system kube-scheduler kube-controller-manager > /dev/null 2>&1; do sleep 1; done
  done
}

# startCluster FLAG...: starts the cluster and passes the flags to the API servers.
startCluster() {
  data=$(mktemp -d -p /dev/shm)
  trap endCluster EXIT
  ip netns add "$net-router"
  on router sysctl -qw net.ipv4.ip_forward=1
  for i in 0 1 2; do machine "control-$i" $i; done
  machine balancer 3
  machine client 4
  mkdir pki
  openssl req -x509 -newkey rsa:2048 -nodes -keyout key -subj /CN=ca -days 30 -out cert 2> /dev/null
  echo "subjectAltName=IP:127.0.0.1,IP:10.77.0.2,IP:10.77.1.2,IP:10.77.2.2,IP:10.77.3.2" > pki/names
  key server /CN=kube-apiserver 10.77.3.2
  key admin /O=system:masters/CN=admin 10.77.3.2
  cat > audit.yaml <<K
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules: [{level: Metadata}]
K
  cat > haproxy.cfg <<K
listen servers
  mode tcp
  bind :6443
  timeout connect 5s
  timeout client 1h
  timeout server 1h
  balance roundrobin
  option httpchk GET /readyz
  default-server check check-ssl verify none inter 5s fall 2 rise 2
  server s0 10.77.0.2:6443
  server s1 10.77.1.2:6443
  server s2 10.77.2.2:6443
K
  startServers "$@"
  supervise balancer haproxy haproxy -f haproxy.cfg
  startControllers
  for i in $(seq 0 $((NODES - 1))); do
    machine "node-$i" $((10 + i))
    key "node$i" "/O=system:nodes/CN=system:node:node-$i" 10.77.3.2
    supervise "node-$i" "node$i" sh -c "$withoutDns" - "$bin/kubemark" --morph=kubelet --name="node-$i" --kubeconfig="pki/node$i.conf" \
      --use-host-image-service=false --kube-api-qps=50 --kube-api-burst=100 --cert-dir="pki/node$i"
    # Stagger the kubelets over their 10 s heartbeat interval.
    sleep 0.8
  done
  until [ "$(k get nodes --no-headers 2> /dev/null | grep -cw Ready)" = $NODES ]; do sleep 2; done
}

endCluster() {
  touch ended
  for name in $(ip netns list | grep -o "^$net-[^ ]*"); do
    ip netns pids "$name" | xargs -r kill -9
    ip netns delete "$name"
  done
  rm -r "$data"
}
