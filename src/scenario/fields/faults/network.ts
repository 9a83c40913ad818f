/** Scenario fields for network faults. */
import * as field from '../../schema/field.ts';

const ends = 'members, hosts, components, nodes, zones or clients';

export const networkVerbs = {
  partition: field.groups({
    description:
      `Partition the network between groups of ${ends}. A single member is isolated from the ` +
      'other members; any other single target is isolated from everything.',
    example: '[[etcd/0], [etcd/1, etcd/2]]',
  }),
  flap: field.groups({
    description: `A flapping partition: blocked for \`down\`, open for \`up\` (${ends}).`,
    example: '[[node/worker-0], [control-plane-0]]',
  }),
  delay: field.pair({
    description: `Add round-trip time between two ${ends} (\`add\`).`,
    example: '[etcd/0, etcd/1]',
  }),
  loss: field.pair({
    description: `Drop packets between two ${ends} (\`probability\`).`,
    example: '[etcd/0, etcd/1]',
  }),
};

export const networkVerbsWithDuration: readonly string[] = ['partition', 'flap', 'delay', 'loss'];
export const networkVerbsWithPart: readonly string[] = ['partition', 'flap', 'delay', 'loss'];

export const networkOptions = {
  oneWay: field.boolean({
    description: 'Block only traffic from the first group to the others.',
    default: 'false',
    only: ['partition', 'flap'],
  }),
  mode: field.choice(['blackhole', 'reset'], {
    description:
      'blackhole: packets are dropped and connections time out. reset: connections fail ' +
      'immediately.',
    default: 'blackhole',
    only: ['partition', 'flap'],
  }),
  down: field.duration({
    description: 'Duration of each blocked phase of a flap.',
    min: '1ms',
    example: '2s',
    only: ['flap'],
  }),
  up: field.duration({
    description: 'Duration of each open phase of a flap.',
    min: '1ms',
    example: '5s',
    only: ['flap'],
  }),
  add: field.duration({
    description: 'Extra round-trip time.',
    min: '0s',
    example: '40ms',
    only: ['delay'],
  }),
  probability: field.ratio({
    description: 'Probability that a segment is lost.',
    min: '0',
    max: '90%',
    example: '1%',
    only: ['loss'],
  }),
};
