#!/bin/bash
# cuts.sh ETCD WHO SECONDS: runs three members in network namespaces, with 20 puts per second.
# Partitions WHO (`follower`, `leader` or `all`) for SECONDS. Prints a row of data/network/cuts.csv
# with the time from the end of the partition until an isolated member completes a put.
set -e
[ $$ -eq 1 ] || exec unshare --net --pid --fork --mount-proc --kill-child bash "$0" "$@"
etcd=$1 who=$2 seconds=$3
mount -t tmpfs tmpfs /run
url() { echo "http://10.79.0.$(($1 + 1)):$2"; }
# ask MEMBER PATH CURL-ARGUMENTS...
ask() { ip netns exec "m$1" curl -sf "$(url "$1" 2379)/$2" "${@:3}"; }
put() { ask "$1" v3/kv/put -d '{"key":"aw==","value":"dg=="}' -m "$2" > /dev/null; }
isolate() { for i in "${cut[@]}"; do ip link set "to$i" "$@"; done; }

ip link add switch up type bridge
for i in 0 1 2; do
  ip netns add "m$i"
  ip link add "to$i" up master switch type veth peer eth0 address "02:00:00:00:00:0$i" netns "m$i"
  ip netns exec "m$i" sh -c "ip link set lo up; ip address add 10.79.0.$((i + 1))/24 dev eth0; ip link set eth0 up"
  # Use static ARP entries, so that failed ARP does not reveal the partition, as behind a router.
  for j in 0 1 2; do ip -n "m$i" neighbour replace "10.79.0.$((j + 1))" lladdr "02:00:00:00:00:0$j" dev eth0; done
  ip netns exec "m$i" "$etcd" --name "m$i" --data-dir "/run/m$i" \
    --initial-cluster "m0=$(url 0 2380),m1=$(url 1 2380),m2=$(url 2 2380)" \
    --listen-peer-urls "$(url $i 2380)" --initial-advertise-peer-urls "$(url $i 2380)" \
    --listen-client-urls "$(url $i 2379)" --advertise-client-urls "$(url $i 2379)" &> "/run/m$i.log" &
done
until put 0 2 && put 1 2 && put 2 2; do sleep 1; done
for i in 0 1 2; do ask $i metrics | grep -q '^etcd_server_is_leader 1' && leader=$i; done
case $who in
  follower) cut=($(((leader + 2) % 3))) ;;
  leader) cut=("$leader") ;;
  all) cut=(0 1 2) ;;
esac
ask $(((leader + 1) % 3)) 'v3/kv/put?[1-100000]' -d '{"key":"aw==","value":"dg=="}' -m 1 --rate 20/s > /dev/null &
sleep 10

isolate nomaster
sleep "$seconds"
isolate master switch
healed=$(date +%s%3N)
until put "${cut[0]}" 0.25; do sleep 0.05; done
back=$(($(date +%s%3N) - healed))
lost=$(grep -c 'lost.* TCP streaming' "/run/m${cut[0]}.log" || true)
echo "$("$etcd" --version | sed -n 's/etcd Version: //p'),$who,$seconds,$back,$lost"
