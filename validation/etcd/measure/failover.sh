#!/usr/bin/env bash
# Measures clientv3's failover: `etcdctl check perf` sends 150 puts per second for 60 s to three
# members on loopback. One member gets a signal after 20 s. Needs etcd, etcdctl and curl.
# usage: failover.sh leader|follower KILL|STOP FIRST_PORT
set -u
role=$1 signal=$2 port=$3
data=$(mktemp -d -p /dev/shm)
pids=()
trap 'kill -KILL "${pids[@]}" 2>/dev/null; rm -rf "$data"' EXIT
url() { echo "http://127.0.0.1:$((port + $1))"; }
metric() { curl -s -m 2 "$(url "$1")/metrics" | grep "^$2" | awk '{ print $NF }'; }
for i in 0 1 2; do
  etcd --name "m$i" --data-dir "$data/$i" \
    --listen-client-urls "$(url $i)" --advertise-client-urls "$(url $i)" \
    --listen-peer-urls "$(url $((i + 3)))" --initial-advertise-peer-urls "$(url $((i + 3)))" \
    --initial-cluster "m0=$(url 3),m1=$(url 4),m2=$(url 5)" 2>/dev/null &
  pids+=($!)
done
puts() {
  for i in 0 1 2; do
    echo "$1: m$i served $(metric $i 'grpc_server_handled_total{grpc_code="OK",grpc_method="Put"')"
  done
}
sleep 5
timeout 80 etcdctl --endpoints "$(url 0),$(url 1),$(url 2)" check perf >"$data/out" 2>"$data/err" &
client=$!
sleep 20
wanted=$([ "$role" = leader ] && echo 1 || echo 0)
for i in 0 1 2; do [ "$(metric $i etcd_server_is_leader)" = "$wanted" ] && victim=$i; done
puts before
kill "-$signal" "${pids[$victim]}"
wait $client
puts after
tr '\r' '\n' <"$data/out" | grep -E 'PASS|FAIL|ERROR|Slowest'
