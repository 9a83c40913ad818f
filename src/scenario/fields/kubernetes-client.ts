/** Fields of the API client of a load or an agent. The defaults are client-go's. */
import type { Group, ValueOf } from '../schema/field.ts';
import * as field from '../schema/field.ts';
import * as need from '../schema/need.ts';

const clientFields = {
  timeout: field.duration({
    description: 'Time limit of a call, including its waits for Retry-After. It also ends watches.',
    default: 'unlimited',
    infinite: 'unlimited',
    min: '1ms',
    flag: 'rest.Config.Timeout',
  }),
  retries: field.integer({
    description:
      'How often the program repeats a call after a timeout, a connection error, 429 or 5xx. ' +
      'Informers always retry.',
    default: '0',
    min: '0',
    max: '1000',
  }),
  retryAfter: field.boolean({
    description:
      'Within a call, waits for Retry-After and sends the request again, up to 10 times. ' +
      'false: the call fails at once, as in libraries other than client-go.',
    default: 'true',
  }),
  backoff: field.duration({
    description:
      'Delay before the first retry. It doubles after each failure. 0s: no back-off; a retry ' +
      'takes 10 ms.',
    default: '800ms',
    min: '0s',
  }),
  backoffMax: field.duration({
    description: 'The delay stops doubling here.',
    default: '30s',
    min: '0s',
  }),
  jitter: field.number({
    description: 'Each delay is longer by a random share of itself, up to this share.',
    default: '1',
    min: '0',
    max: '10',
  }),
  connections: field.integer({
    description:
      'The most connections of one process, with 100 calls each. Without a limit, every call ' +
      'that finds no free stream starts a TLS handshake.',
    default: 'unlimited',
    infinite: 'unlimited',
    min: '1',
  }),
};

const retrying = need.where('`retries`', ({ own }) => own.retries !== 0);

const loadClientFields = {
  count: field.integer({
    description: 'Processes that share the calls. Each has its own connections and its own `qps`.',
    defaultNote: 'one rate limit, and no shortage of connections',
    min: '1',
    max: '100000',
    example: '300',
  }),
  ...clientFields,
  backoff: { ...clientFields.backoff, needs: retrying },
  backoffMax: { ...clientFields.backoffMax, needs: retrying },
  jitter: { ...clientFields.jitter, needs: retrying },
};

export const agentClientGroup: Group<typeof clientFields> = {
  name: 'agent client',
  description: 'Timeout, retries and connections of each replica.',
  fields: clientFields,
};

export const loadClientGroup: Group<typeof loadClientFields> = {
  name: 'load client',
  description: 'Timeout, retries and connections of the programs that send the load.',
  fields: loadClientFields,
};

export type ClientValue = ValueOf<typeof clientFields> & { readonly count?: number };
