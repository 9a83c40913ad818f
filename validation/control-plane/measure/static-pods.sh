#!/bin/bash
# static-pods.sh BIN OUTAGE: starts a kubeadm control plane (kubeadm.sh), injects an outage long
# enough to fail its probes, and waits four minutes. Run it in an empty directory. Writes logs and
# marks.txt for static-pods.ts. Uses temporary network, mount and PID namespaces and cgroups (v1).
set -e
export controllers="cpu cpuacct cpuset memory devices freezer blkio pids systemd"
group() { echo "/sys/fs/cgroup/$1$(grep "[:=]$1:" /proc/self/cgroup | cut -d: -f3)/$cluster"; }
if [ $$ -ne 1 ]; then
  export cluster=static-pods-$$
  trap 'sleep 3; for name in $controllers; do find "$(group $name)" -depth -type d -delete; done' EXIT
  unshare --net --pid --fork --mount-proc --kill-child bash "$0" "$@"
  exit
fi
export PATH=$(realpath "$1"):$PATH
outage=$2
mount -t tmpfs tmpfs /run
mkdir image && mount -t tmpfs tmpfs image

mark() { echo "$(date +%s.%N) $1" >> marks.txt; }
# on HOST COMMAND...
on() { nsenter -a -t "$(pgrep -P "${hosts[$1]}")" "${@:2}"; }
k() { on 0 kubectl --kubeconfig /etc/kubernetes/super-admin.conf --cache-dir /run/cache "$@"; }
# signal SIGNAL PROGRAM
signal() { on 0 pkill "-$1" -f "^$2 "; }
# withoutEtcd SECONDS
withoutEtcd() { touch host-0/held; signal KILL etcd; sleep "$1"; rm host-0/held; }
# apart SECONDS: partitions all hosts from each other.
apart() {
  for i in "${!hosts[@]}"; do bridge link set dev "to$i" isolated on; done
  sleep "$1"
  for i in "${!hosts[@]}"; do bridge link set dev "to$i" isolated off; done
}

# Builds one image with all components, their shared libraries and a pause binary.
makeImage() {
  mkdir -p image/root/bin
  for program in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    cp "$(which $program)" image/root/bin
    cp --parents -t image/root $(ldd "$(which $program)" | grep -o '/[^ ]*') 2> /dev/null || true
    tag=$([ $program = etcd ] && echo 3.6.4 || kubeadm version -o short)
    tags+="\"registry.example/$program:$tag\","
  done
  echo 'int pause(void), _exit(int), signal(); int main() { signal(15, _exit); pause(); }' |
    gcc -static -w -x c -o image/root/pause -
  tar -C image/root -cf image/layer.tar .
  echo '{"architecture":"amd64","os":"linux","config":{"Entrypoint":["/pause"],"Env":["PATH=/bin"]},
    "rootfs":{"type":"layers","diff_ids":["sha256:'"$(sha256sum image/layer.tar | cut -c-64)"'"]}}' > image/config.json
  echo '[{"Config":"config.json","RepoTags":['"$tags"'"registry.example/pause:1"],"Layers":["layer.tar"]}]' > image/manifest.json
  tar -C image -cf image/all.tar manifest.json config.json layer.tar
  rm -r image/root image/layer.tar
}

# startHost NUMBER HOSTS: starts a host with CPU priority over other work on this machine.
startHost() {
  ip netns add "host-$1"
  ip link add "to$1" type veth peer eth0 netns "host-$1"
  ip link set "to$1" master switch up
  ip netns exec "host-$1" sh -c "ip link set lo up; ip address add 10.78.0.$(($1 + 1))/24 dev eth0
    ip link set eth0 up; ip route add default via 10.78.0.254"
  (
    for name in $controllers; do
      parent=$(group $name) && mkdir -p "$parent/$1"
      [ $name != cpuset ] || for file in cpuset.{cpus,mems}; do tee "$parent"/{,$1/}$file < "$parent/../$file"; done
      [ $name != cpu ] || echo 100000 > "$parent/cpu.shares"
      echo 0 > "$parent/$1/cgroup.procs"
    done
    exec nsenter "--net=/run/netns/host-$1" unshare --cgroup --uts --pid --fork --mount-proc bash "$(dirname "$0")/kubeadm.sh" "$@"
  ) &> "host-$1.log" &
  hosts[$1]=$!
}

count=1
case $outage in
  server-frozen) act="signal STOP kube-apiserver" ;;
  controllers-frozen) act="signal STOP kube-controller-manager" ;;
  etcd-frozen) act="signal STOP etcd" ;;
  etcd-away-*s) act="withoutEtcd ${outage//[^0-9]/}" && export etcdIsNoPod=1 ;;
  apart-*s) act="apart ${outage//[^0-9]/}" count=3 ;;
  *) echo "no such outage: $outage" >&2 && exit 2 ;;
esac
makeImage
mkdir -p pki/etcd
for ca in ca etcd/ca front-proxy-ca; do
  openssl req -x509 -newkey rsa:2048 -nodes -keyout "pki/$ca.key" -subj "/CN=${ca/\//-}" -days 30 -out "pki/$ca.crt"
done
openssl genrsa -out pki/sa.key 2048 && openssl rsa -in pki/sa.key -pubout -out pki/sa.pub
ip link add switch up type bridge
for i in $(seq 0 $((count - 1))); do startHost "$i" $count; done
until k get lease -n kube-system kube-scheduler kube-controller-manager &> /dev/null; do sleep 2; done
sleep $((40 + RANDOM % 30))
mark "$outage"
$act
sleep 240
mark over
