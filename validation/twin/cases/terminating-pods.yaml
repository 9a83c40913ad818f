apiVersion: wavetank/v1alpha1
kind: Scenario
metadata:
  name: terminating-pods
cpuSpeed: reference
horizon: 30s
etcd:
  version: "3.4"
  members: 1
kubernetes:
  version: "1.34"
  nodeGroups:
    - name: worker
      count: 2
  objects:
    - kind: StatefulSet
      name: again
      template:
        stopsAfter: 6s
    - kind: Deployment
      name: recreate
      strategy: Recreate
      template:
        finalizers:
          - name: example.com/keep
            removeAfter: forever
    - kind: StatefulSet
      name: parallel
      replicas: 2
      podManagementPolicy: Parallel
      template:
        stopsAfter: 1h
        terminationGracePeriodSeconds: 600
  load:
    - name: delete
      start: 1s
      kubectl: delete statefulset again
    - name: create
      start: 4s
      create:
        kind: StatefulSet
        name: again
    - name: restart
      start: 1s
      rollout:
        target: recreate
    - name: shrink
      start: 1s
      scale:
        target: parallel
        replicas: 1
    - name: update
      start: 4s
      rollout:
        target: parallel
    - name: missing
      start: 1s
      kubectl: scale deployment/gone --replicas=1
