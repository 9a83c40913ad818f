apiVersion: wavetank/v1alpha1
kind: Experiment
metadata:
  name: member-count-availability
  description: One to seven members under scheduled, random and common-cause failures
question: How many failures does each etcd cluster size tolerate, and what determines availability?

base:
  cpuSpeed: reference
  horizon: 1h
  warmup: 5s
  seriesInterval: 1s
  etcd: { version: "3.6", members: 3, disk: { fsync: { lognormal: { p50: 0.7ms, p99: 2ms } } } }
  network: { peerRtt: 0.5ms, clientRtt: 0.5ms }
  workload:
    - { name: writes, op: put, rate: 2/s, arrivals: constant, deadline: 2s }
  availability: { period: 2m, lead: 5s, settle: 10s }

# Members fail for a minute at 20 s, or at random every 15 minutes. These rates are far above real
# ones, so that double failures occur within hours. 20 % of failures hit all members.
sweep:
  - name: cluster
    points:
      '2, one fails':
        etcd.members: 2
        faults:
          - { name: m0, at: 20s, kill: etcd/0, for: 60s }
      '3, one fails':
        etcd.members: 3
        faults:
          - { name: m0, at: 20s, kill: etcd/0, for: 60s }
      '3, two fail':
        etcd.members: 3
        faults:
          - { name: m0, at: 20s, kill: etcd/0, for: 60s }
          - { name: m1, at: 20s, kill: etcd/1, for: 60s }
      '4, one fails':
        etcd.members: 4
        faults:
          - { name: m0, at: 20s, kill: etcd/0, for: 60s }
      '4, two fail':
        etcd.members: 4
        faults:
          - { name: m0, at: 20s, kill: etcd/0, for: 60s }
          - { name: m1, at: 20s, kill: etcd/1, for: 60s }
      '5, two fail':
        etcd.members: 5
        faults:
          - { name: m0, at: 20s, kill: etcd/0, for: 60s }
          - { name: m1, at: 20s, kill: etcd/1, for: 60s }
      '5, three fail':
        etcd.members: 5
        faults:
          - { name: m0, at: 20s, kill: etcd/0, for: 60s }
          - { name: m1, at: 20s, kill: etcd/1, for: 60s }
          - { name: m2, at: 20s, kill: etcd/2, for: 60s }
      '6, two fail':
        etcd.members: 6
        faults:
          - { name: m0, at: 20s, kill: etcd/0, for: 60s }
          - { name: m1, at: 20s, kill: etcd/1, for: 60s }
      '6, three fail':
        etcd.members: 6
        faults:
          - { name: m0, at: 20s, kill: etcd/0, for: 60s }
          - { name: m1, at: 20s, kill: etcd/1, for: 60s }
          - { name: m2, at: 20s, kill: etcd/2, for: 60s }
      '7, three fail':
        etcd.members: 7
        faults:
          - { name: m0, at: 20s, kill: etcd/0, for: 60s }
          - { name: m1, at: 20s, kill: etcd/1, for: 60s }
          - { name: m2, at: 20s, kill: etcd/2, for: 60s }
      '7, four fail':
        etcd.members: 7
        faults:
          - { name: m0, at: 20s, kill: etcd/0, for: 60s }
          - { name: m1, at: 20s, kill: etcd/1, for: 60s }
          - { name: m2, at: 20s, kill: etcd/2, for: 60s }
          - { name: m3, at: 20s, kill: etcd/3, for: 60s }
      '1, random failures':
        etcd.members: 1
        availability.period: 3h
        randomFaults: [{ name: crash, kill: etcd/all, mtbf: 15m, mttr: 1m }]
      '2, random failures':
        etcd.members: 2
        availability.period: 3h
        randomFaults: [{ name: crash, kill: etcd/all, mtbf: 15m, mttr: 1m }]
      '3, random failures':
        etcd.members: 3
        availability.period: 3h
        randomFaults: [{ name: crash, kill: etcd/all, mtbf: 15m, mttr: 1m }]
      '4, random failures':
        etcd.members: 4
        availability.period: 3h
        randomFaults: [{ name: crash, kill: etcd/all, mtbf: 15m, mttr: 1m }]
      '5, random failures':
        etcd.members: 5
        availability.period: 3h
        randomFaults: [{ name: crash, kill: etcd/all, mtbf: 15m, mttr: 1m }]
      '3, common cause':
        etcd.members: 3
        availability.period: 3h
        availability.elasticities: true
        randomFaults: [{ name: crash, kill: etcd/all, mtbf: 15m, mttr: 1m, commonCause: 20% }]
      '5, common cause':
        etcd.members: 5
        availability.period: 3h
        randomFaults: [{ name: crash, kill: etcd/all, mtbf: 15m, mttr: 1m, commonCause: 20% }]
seeds: 4

claims:
  - name: tolerates
    claim: Three members of etcd tolerate one failure, five two, seven three.
    verdict: 'true'
  - name: even
    claim: An even number of members tolerates no more failures than one less.
    verdict: 'true'
  - name: nines
    claim: Five members give more nines than three.
    verdict: undecided
    condition: >-
      because it depends on a member's MTBF and MTTR and on the share of common-cause failures,
      which is rarely known

thresholds:
  - metric: wavetank_service_down_seconds
    expect: max < 10s
    claim: tolerates
    shows: time without a write while one of 3, two of 5, or three of 7 are down for 60 s
    where: { cluster: ['3, one fails', '5, two fail', '7, three fail'] }
  - metric: wavetank_service_down_seconds
    expect: min > 50s
    claim: tolerates
    shows: time without a write while two of 3, three of 5, or four of 7 are down for 60 s
    where: { cluster: ['3, two fail', '5, three fail', '7, four fail'] }
  - metric: wavetank_service_down_seconds
    expect: max < 10s
    claim: even
    shows: time without a write while one of 4 or two of 6 are down for 60 s
    where: { cluster: ['4, one fails', '6, two fail'] }
  - metric: wavetank_service_down_seconds
    expect: min > 50s
    claim: even
    shows: time without a write while one of 2, two of 4, or three of 6 are down for 60 s
    where: { cluster: ['2, one fails', '4, two fail', '6, three fail'] }
  - metric: 'wavetank_service_down_elasticity{input="mttr"}'
    expect: mean > 0.3
    claim: nines
    shows: elasticity of downtime to MTTR, three members, common cause 20 %
    where: { cluster: '3, common cause' }
  - metric: 'wavetank_service_down_elasticity{input="commonCause"}'
    expect: mean > 0
    claim: nines
    shows: elasticity to the common-cause share
    where: { cluster: '3, common cause' }
  # Two members are less available than one.
  - metric: wavetank_service_down_seconds
    expect: min > 100s
    where: { cluster: '2, random failures' }
  # The closed form is the minimum downtime. Elections, restarts and client timeouts add to it.
  - metric: wavetank_service_down_to_closed_form_ratio
    expect: max < 10
    where: { cluster: ['1, random failures', '2, random failures', '3, random failures', '4, random failures'] }

quick:
  sweep:
    - name: cluster
      points:
        '3, one fails':
          etcd.members: 3
          faults:
            - { name: m0, at: 20s, kill: etcd/0, for: 60s }
        '3, two fail':
          etcd.members: 3
          faults:
            - { name: m0, at: 20s, kill: etcd/0, for: 60s }
            - { name: m1, at: 20s, kill: etcd/1, for: 60s }
        '4, two fail':
          etcd.members: 4
          faults:
            - { name: m0, at: 20s, kill: etcd/0, for: 60s }
            - { name: m1, at: 20s, kill: etcd/1, for: 60s }
        '5, two fail':
          etcd.members: 5
          faults:
            - { name: m0, at: 20s, kill: etcd/0, for: 60s }
            - { name: m1, at: 20s, kill: etcd/1, for: 60s }
  seeds: 1

verdict:
  good: >-
    Quorum decides: 3 members tolerate one failure, 5 two, and 7 three. 4 and 6 tolerate no more
    than 3 and 5. Availability depends on how often and how long members are down, and most of all
    on common-cause failures.
  bad: Fault tolerance differs from what quorum predicts.
