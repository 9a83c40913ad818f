# Source: chrodrigues/terraform-proxmox-k8s#18.
# Stated: Argo CD runs. The working set of the control-plane host was 77 % of 4 GiB.
# Assumed: the repository's default of 1 control-plane node and 3 workers.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: proxmox-4 }
horizon: 125s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, members: 1 }
kubernetes:
  controlPlane: { replicas: 1 }
  nodeGroups: [{ name: node, count: 4 }]
  production: true
