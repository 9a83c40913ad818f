/** Defines the host costs, limits and restart delays that a scenario can override by name. */
import type { ConstantEntry } from '../../engine/core/index.ts';

const S = 1_000_000_000;

/** Restart delays of the kubelet and systemd, for both control plane processes and pods. */
const restartConstants: readonly ConstantEntry[] = [
  {
    name: 'kubelet.workerRetryNs',
    value: 10 * S,
    unit: 'ns',
    low: 10 * S,
    high: 10 * S,
    mark: 'code',
    source:
      'pkg/kubelet backOffPeriod; retried after 1 to 1.5 times this (workerBackOffPeriodJitterFactor)',
  },
  {
    name: 'kubelet.crashBackoffNs',
    value: 10 * S,
    unit: 'ns',
    low: S,
    high: 10 * S,
    mark: 'code',
    source: 'pkg/kubelet: backOffPeriod',
  },
  {
    name: 'kubelet.crashBackoffMaxNs',
    value: 300 * S,
    unit: 'ns',
    low: S,
    high: 300 * S,
    mark: 'code',
    source: 'MaxContainerBackOff',
  },
  {
    name: 'component.systemdRestartNs',
    value: 5 * S,
    unit: 'ns',
    low: S / 10,
    high: 30 * S,
    mark: 'docs',
    source:
      'RestartSec=5 in the units of Kubernetes The Hard Way; without it 100 ms (systemd.service(5))',
  },
];

export const machineConstants: readonly ConstantEntry[] = [
  ...restartConstants,
  {
    name: 'machine.wakeupNs',
    value: 5_000,
    unit: 'ns',
    low: 1_000,
    high: 50_000,
    mark: 'estimate',
    source:
      'time from futex wake to the first instruction on an idle core: interrupt and context switch' +
      ' 1-3 us, plus the exit latency of C1/C1E (2-10 us in intel_idle.c); a guest that halts adds a VM exit',
  },
  {
    name: 'machine.coldIdleMaxNs',
    value: 50_000_000,
    unit: 'ns',
    low: 20_000_000,
    high: 500_000_000,
    mark: 'estimate',
    source: 'as etcd.coldIdleMaxNs, which is measured',
  },
  {
    name: 'machine.certificateAgeNs',
    value: 30 * 86_400 * S,
    unit: 'ns',
    low: 30 * 86_400 * S,
    high: 30 * 86_400 * S,
    mark: 'estimate',
    source:
      'assumed time since notBefore of the certificates that exist when the run begins; a real' +
      ' one is from 5 min (kubernetes#118922) to a year',
  },
  {
    name: 'machine.cfsPeriodNs',
    value: 100_000_000,
    unit: 'ns',
    low: 10_000_000,
    high: 100_000_000,
    mark: 'docs',
    source:
      'Linux Documentation/scheduler/sched-bwc.rst: cpu.cfs_period_us defaults to 100 ms; kubelet --cpu-cfs-quota-period 100ms',
  },
  {
    name: 'machine.goPreemptNs',
    value: 20_000_000,
    unit: 'ns',
    low: 1_000_000,
    high: 100_000_000,
    mark: 'code',
    source:
      'Go src/runtime/proc.go: sysmon wakes every 10 ms. Its first `retake` notes a new goroutine, and' +
      ' the second preempts it (forcePreemptNS = 10 ms) to the tail of the global run queue',
  },
  {
    name: 'machine.ioBytesPerOperation',
    value: 262_144,
    unit: 'bytes',
    low: 16_384,
    high: 1_048_576,
    mark: 'docs',
    source:
      'Amazon EBS user guide, "Amazon EBS I/O characteristics": an I/O of an SSD volume counts in units of 256 KiB',
  },
  {
    name: 'machine.diskQueueOperations',
    value: 128,
    unit: 'count',
    low: 32,
    high: 256,
    mark: 'measured',
    source:
      'small writes that are queued ahead of a new request: nr_requests of a Linux loop device',
  },
  {
    name: 'machine.diskQueueBytes',
    value: 1_048_576,
    unit: 'bytes',
    low: 131_072,
    high: 8_388_608,
    mark: 'estimate',
    source:
      'bytes of another writer queued in the device ahead of a new request; block layer requests are' +
      ' up to max_sectors_kb = 1280 KiB (Linux Documentation/ABI/stable/sysfs-block)',
  },
  {
    name: 'machine.writebackRequests',
    value: 40,
    unit: 'count',
    low: 8,
    high: 128,
    mark: 'measured',
    source:
      'validation/disk: mean number of full-size requests that writeback keeps in the queue of a device',
  },
  {
    name: 'machine.writebackPeriodNs',
    value: 5 * S,
    unit: 'ns',
    low: S,
    high: 35 * S,
    mark: 'docs',
    source: 'Linux vm.dirty_writeback_centisecs; one growing file is flushed only every 30 to 35 s',
  },
  {
    name: 'machine.slowFsyncsPerRun',
    value: 10,
    unit: 'count',
    low: 3,
    high: 30,
    mark: 'estimate',
    source:
      'mean length of a run of fsyncs above the p99, on a disk that is given by percentiles; chosen ' +
      'after independent fsyncs missed two public reports (docs/models/disks.md)',
  },
  {
    name: 'machine.diskReadNs',
    value: 100_000,
    unit: 'ns',
    low: 20_000,
    high: 10_000_000,
    mark: 'estimate',
    source:
      'latency of one random read of a flash device or cloud SSD volume at idle; an HDD seeks 5-10 ms',
  },
  {
    name: 'machine.ntpStepThresholdNs',
    value: 128_000_000,
    unit: 'ns',
    low: 100_000_000,
    high: 1_000_000_000,
    mark: 'docs',
    source:
      'ntpd(8), tinker step: offsets above 0.128 s are stepped; chrony.conf examples use makestep 1 3',
  },
  {
    name: 'machine.evictionMemoryBytes',
    value: 104_857_600,
    unit: 'bytes',
    low: 0,
    high: 1_073_741_824,
    mark: 'docs',
    source: 'Kubernetes, Node-pressure Eviction: default hard threshold memory.available < 100Mi',
  },
];
