# kubernetes/kubernetes#94250: a cluster was installed with clocks one day ahead. Once they were
# corrected, its certificates were not valid yet.
# Assumed: one control plane host, a reboot, and a correction one hour after the installation. The
# first run had the default age of 30 days, at which real certificates would be valid too.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: installed-a-day-ahead }
horizon: 240s
warmup: 180s
replications: 1
constants: { machine.certificateAgeNs: 1h }
cpuSpeed: reference
etcd: { compactionAt: never, members: 1 }
hosts: [{ name: control-plane/0, clock: { offset: 1d } }]
kubernetes:
  nodeGroups: [{ name: node, count: 3 }]
  load: [{ name: admin, requests: { verb: list, resource: nodes, rate: 2/s } }]
faults:
  - { name: corrected, at: 20s, clockStep: control-plane/0, by: -1d }
  - { name: reboot, at: 30s, restart: control-plane/0 }
