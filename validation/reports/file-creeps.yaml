# https://github.com/Tanguille/cluster/pull/4641: without defragmentation, etcd's file grew from
# 185 to 341 MB in 20 days. The part in use stayed between 137 and 160 MB.
# Assumed: three nodes with the typical profile, and 8,000 other keys.
# This is a miss. A real bbolt file grows like this if some values are large (../disk/README.md).
# The model reuses every free page, and the report does not give the sizes of its objects.
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: file-creeps }
horizon: 30s
warmup: 5s
replications: 1
cpuSpeed: reference
etcd: { compactionAt: never, preload: { keys: 8000, valueSize: 8KB } }
kubernetes:
  uptime: 20d
  production: { profile: typical, podsPerNode: 60 }
  controlPlane: { replicas: 3 }
  nodeGroups: [{ name: node, count: 3 }]
