/** Scenario fields for certificate faults. */
import * as field from '../../schema/field.ts';
import { verb } from './target.ts';

export const credentialVerbs = {
  expireCertificate: verb('Expire certificates; they are renewed after `for`', 'kubelet/worker-0'),
};

export const credentialVerbsWithDuration: readonly string[] = ['expireCertificate'];
export const credentialVerbsWithPart: readonly string[] = ['expireCertificate'];

export const credentialOptions = {
  certificate: field.choice(['all', 'client', 'server', 'peer'], {
    description:
      'Which certificate expires: the client certificate (for API servers, the one for ' +
      'etcd), the serving certificate, or the etcd peer certificate.',
    default: 'all',
    only: ['expireCertificate'],
  }),
};
