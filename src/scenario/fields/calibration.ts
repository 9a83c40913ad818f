/** Fields that fit the CPU and memory use of the models to a real cluster. */

import type { ValueOf } from '../schema/field.ts';
import * as field from '../schema/field.ts';

export const componentGroup = {
  name: 'componentCalibration',
  description: 'Corrections and observed use of one component.',
  fields: {
    cpuFactor: field.number({
      description: 'Multiplies all CPU time of the component, including wake-ups and idle work.',
      default: '1',
      min: '0.01',
      max: '100',
    }),
    extraMemory: field.bytes({
      description:
        'Resident memory that the model does not explain at the observed size. A positive ' +
        'value grows with the node count. A negative value stays fixed.',
      default: '0',
      min: '-1TiB',
      max: '1TiB',
      example: '300MB',
    }),
    fixedMemory: field.bytes({
      description: 'The part of extraMemory that does not grow.',
      default: '0',
      min: '0',
      max: '1TiB',
    }),
    cpu: field.number({
      description: 'Observed CPU use of the busiest replica, in cores.',
      min: '0',
      example: '0.3',
      flag: 'rate of process_cpu_seconds_total',
    }),
    memory: field.bytes({
      description: 'Observed resident memory of the busiest replica.',
      min: '0',
      example: '1200MB',
      flag: 'process_resident_memory_bytes',
    }),
  },
};

const apiServerGroup = {
  name: 'apiServerCalibration',
  description: 'Corrections and observed use of kube-apiserver.',
  fields: {
    ...componentGroup.fields,
    idleFactor: field.number({
      description:
        'Replaces cpuFactor for wake-ups and idle timers, which hardly depend on the speed of ' +
        'the CPU.',
      defaultNote: 'cpuFactor',
      min: '0.01',
      max: '100',
      example: '1',
    }),
  },
};

const component = (name: string) =>
  field.group(() => componentGroup, { description: `Corrections and observed use of ${name}.` });

const fields = {
  nodes: field.integer({
    description: 'Total node count at the time of the observation.',
    required: true,
    min: '0',
    example: '100',
  }),
  etcd: component('etcd'),
  kubeAPIServer: field.group(() => apiServerGroup, { description: apiServerGroup.description }),
  kubeControllerManager: component('kube-controller-manager'),
  kubeScheduler: component('kube-scheduler'),
};

const description = "Fits the control plane's CPU and memory use to a real cluster.";

export const calibration = field.optionalGroup(
  () => ({ name: 'calibration', description, fields }),
  { description },
);

export type CalibrationValue = ValueOf<typeof fields>;
