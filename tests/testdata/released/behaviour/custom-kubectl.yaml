apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: custom-kubectl }
horizon: 15s
warmup: 0s
thresholds:
  - metric: apiserver_request_total{verb="DELETE",resource="customresources",code="200"}
    expect: count >= 8
kubernetes:
  nodeGroups: [{ name: worker, count: 1 }]
  objects:
    - { kind: CustomResource, name: certs, copies: 5 }
    - { kind: CustomResource, name: reports, copies: 3 }
  load:
    - { name: poll, requests: { verb: list, resource: customresources, only: certs, rate: 1/s } }
    - { name: a, start: 1s, kubectl: get customresources certs-1 reports-1 }
    - { name: b, after: a, kubectl: describe customresource/certs-1 }
    - { name: c, after: b, kubectl: delete customresources certs-2 }
    - { name: d, after: c, kubectl: wait --for=delete customresources/certs-2 }
    - { name: e, after: d, kubectl: delete customresources --all }
    - { name: f, after: e, kubectl: get pods }
