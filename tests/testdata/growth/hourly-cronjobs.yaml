apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: cron }
kubernetes:
  nodeGroups: [{ name: worker, count: 20, cpu: 32, memory: 128Gi }]
  objects:
    - { kind: CronJob, name: hourly, copies: 2000, every: 1h }
