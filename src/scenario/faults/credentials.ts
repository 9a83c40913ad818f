/** Fault verbs for certificates. */
import type { CredentialAction } from '../../../spec/scenario/index.ts';
import { type CheckContext, MACHINE_TARGETS, partOf, type VerbSpecs } from './verb.ts';

export const credentialSpecs: VerbSpecs<CredentialAction> = {
  expireCertificate: {
    targets: [...MACHINE_TARGETS, 'agent'],
    read: (fault) => ({
      kind: 'expireCertificate',
      target: fault.expireCertificate ?? '',
      certificate: fault.certificate,
      ...partOf(fault),
    }),
    check: (action, context) => checkHeld(action, context),
    print: ({ certificate }) => ({ certificate }),
  },
};

/**
 * Rejects a certificate that the target lacks. etcd members have no client certificate, API servers
 * have no peer certificate, and other components have only a client certificate.
 */
function checkHeld(
  { target, certificate }: CredentialAction,
  { path, checker }: CheckContext,
): void {
  const [prefix] = target.split('/');
  const isMember = prefix === 'etcd' || prefix === 'etcd-events';
  const isServer = prefix === 'kube-apiserver';
  const isClient = prefix.startsWith('kube') || prefix.startsWith('node');
  const lacks =
    (isMember && certificate === 'client') ||
    (isServer && certificate === 'peer') ||
    (isClient && !isServer && (certificate === 'server' || certificate === 'peer'));
  if (!lacks) return;
  checker.at(`${path}.certificate`, 'WT1109', `${target} has no ${certificate} certificate here`);
}
