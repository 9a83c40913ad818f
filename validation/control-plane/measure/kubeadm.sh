#!/bin/bash
# kubeadm.sh NUMBER HOSTS: runs one control-plane host with kubeadm, a kubelet and containerd.
# static-pods.sh starts it as PID 1 in new namespaces, and provides image/ and pki/.
set -e
name=host-$1
address=10.78.0.$(($1 + 1))
members=$(for i in $(seq 0 $(($2 - 1))); do echo "host-$i=https://10.78.0.$((i + 1)):2380"; done | paste -sd,)
hostname "$name"
mkdir -p "$name"/{log,etc,work,cni}
mount -t tmpfs tmpfs /run
mount -t overlay -o "lowerdir=/etc,upperdir=$name/etc,workdir=$name/work" overlay /etc
mount -t tmpfs tmpfs /var/lib
mount --bind "$name/log" /var/log
mkdir -p /etc/kubernetes
# Clear resolv.conf, so that nothing waits for an unreachable DNS server.
: > /etc/resolv.conf
cp -r pki /etc/kubernetes/

# Show the kubelet only its own cgroups, and redirect its sysctl writes to ordinary files.
mount -t tmpfs tmpfs /sys/fs/cgroup
for controller in $controllers; do
  mkdir "/sys/fs/cgroup/$controller"
  mount -t cgroup -o "${controller/systemd/none,name=systemd}" cgroup "/sys/fs/cgroup/$controller"
done
for path in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_max{keys,bytes}; do
  cat "/proc/sys/$path" > "/run/${path##*/}" && mount --bind "/run/${path##*/}" "/proc/sys/$path"
done
mount --make-rshared /

cd "$name"
cat > kubeadm.yaml <<K
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: $address}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version -o short)
imageRepository: registry.example
etcd: {local: {imageTag: "3.6.4", extraArgs: [{name: initial-cluster, value: "$members"}]}}
K
cat > containerd.toml <<K
version = 3
[plugins.'io.containerd.cri.v1.images'.pinned_images]
sandbox = 'registry.example/pause:1'
[plugins.'io.containerd.cri.v1.runtime']
restrict_oom_score_adj = true
[plugins.'io.containerd.cri.v1.runtime'.cni]
conf_dir = '$PWD/cni'
K
echo '{"cniVersion":"1.0.0","name":"none","plugins":[{"type":"loopback"}]}' > cni/10-none.conflist
cat > kubelet.yaml <<K
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
staticPodPath: /etc/kubernetes/manifests
failSwapOn: false
failCgroupV1: false
oomScoreAdj: 0
evictionHard: {memory.available: 100Mi}
imageGCHighThresholdPercent: 100
K
for phase in "certs all" "kubeconfig all" "etcd local" "control-plane all"; do
  kubeadm init phase $phase --config kubeadm.yaml
done
# For etcd outages, run etcd outside the kubelet. Removing its manifest during the outage instead
# would block the kubelet on the deletion of the mirror pod.
if [ -n "$etcdIsNoPod" ]; then
  mv /etc/kubernetes/manifests/etcd.yaml .
  while sleep 0.1; do [ -e held ] || etcd $(grep -o -- '--.*' etcd.yaml) || true; done &> etcd.log &
fi
containerd --config containerd.toml &> containerd.log &
until ctr -n k8s.io images import ../image/all.tar; do sleep 1; done
kubelet --config kubelet.yaml --kubeconfig /etc/kubernetes/kubelet.conf --node-ip "$address" -v 2 &> kubelet.log &
while sleep 0.5; do
  echo "$(date +%s.%N) $(curl -sk -m 1 -o /dev/null -w '%{http_code}' "https://$address:6443/readyz")"
done > readyz.txt
