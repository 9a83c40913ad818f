/** Scenario fields for process and host faults. */
import * as field from '../../schema/field.ts';
import { verb } from './target.ts';

export const processVerbs = {
  kill: verb('Kill a process with SIGKILL, or crash a host, node or zone'),
  restart: verb('Stop the process and start it again', 'etcd/1'),
  pause: verb('Pause a process with SIGSTOP, or freeze a whole host'),
};

export const processVerbsWithDuration: readonly string[] = ['kill', 'pause'];
export const processVerbsWithPart: readonly string[] = ['kill', 'restart', 'pause'];

export const processOptions = {
  restartAfter: field.duration({
    description: 'Delay before the killed process restarts. Alternative to `for`.',
    min: '0s',
    example: '5s',
    only: ['kill'],
  }),
  loseData: field.boolean({
    description: 'Also delete the data directory.',
    default: 'false',
    only: ['kill'],
  }),
  graceful: field.boolean({
    description: 'Use SIGTERM and transfer leadership, instead of SIGKILL.',
    default: 'true',
    only: ['restart'],
  }),
  rolling: field.boolean({
    description: 'One target at a time: wait until each one is ready before going on to the next.',
    default: 'false',
    only: ['restart', 'defrag'],
  }),
  strategy: field.choice(['inPlace', 'replace'], {
    description:
      'Roll control-plane hosts, one at a time. inPlace: restart their processes, as kubeadm does. ' +
      'replace: replace each machine and its etcd member, as Cluster API does.',
    defaultNote: 'a host reboots',
    example: 'inPlace',
    approximations: ({ value, own }) =>
      value === 'replace' && own.deleteAfter === 30e9
        ? ['each old API server runs for 30s without its member; set deleteAfter to your time']
        : [],
    only: ['restart'],
  }),
  maxSurge: field.integer({
    description:
      'With `strategy: replace`: 1 adds the new machine first, and 0 removes the old one first.',
    default: '1',
    min: '0',
    max: '1',
    only: ['restart'],
  }),
  deleteAfter: field.duration({
    description:
      'With `strategy: replace`: how long a machine runs on after its member is removed.',
    default: '30s',
    min: '0s',
    only: ['restart'],
  }),
};
