/** Fields of the Go garbage collector of a process. */
import * as field from '../schema/field.ts';

export const garbageCollectorFields = {
  gogc: field.integer({
    description: 'Growth of the heap between garbage collections, in percent of the live heap.',
    default: '100',
    min: '1',
    max: '10000',
    flag: 'environment variable GOGC',
  }),
  goMemLimit: field.bytes({
    description:
      'Soft limit: garbage is collected early to stay below it. Live data can exceed it.',
    default: 'unlimited',
    infinite: 'unlimited',
    min: '16MiB',
    flag: 'environment variable GOMEMLIMIT',
  }),
};
