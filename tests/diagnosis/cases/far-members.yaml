apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: far-members }
horizon: 10s
warmup: 500ms
network: { peerRtt: 60ms }
workload: [{ name: writers, op: put, rate: 100/s }]
thresholds: [{ metric: wavetank_client_request_duration_seconds, expect: mean < 25ms }]
