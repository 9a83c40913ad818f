/**
 * Injects certificate expiry, effective now in true time. Each verifier checks against its own
 * clock. The API server checks on every client request (x509.go verifies the chain again), so
 * requests on open connections fail too. All others check only when connecting (crypto/tls), so
 * open connections survive. With `for`, new certificates are in use after that time.
 */
import type { CredentialAction } from '../../spec/scenario/index.ts';
import type { Validity } from '../machine/index.ts';
import { type FaultHandlers, undoAll } from './handler.ts';
import { membersOn } from './machines.ts';
import { resolveTargets, type Target } from './targets.ts';
import type { FaultWorld } from './world.ts';

type Which = CredentialAction['certificate'];

export const credentialFaults: FaultHandlers<CredentialAction['kind']> = {
  expireCertificate: ({ target, part, certificate }, world) => {
    const { credentials, holds, ctx } = world;
    const targets = resolveTargets(target, world, part);
    const keys = [...new Set(targets.flatMap((one) => keysOf(one, certificate, world)))];
    for (const one of targets) if ('node' in one) world.kubernetes?.nodes.tellApart(one.node);
    const validity: Validity = { notBeforeNs: -Infinity, notAfterNs: ctx.sim.nowNs };
    return undoAll(
      keys.map((key) =>
        holds.hold(
          `certificate/${key}`,
          () => credentials.limit(key, validity),
          () => credentials.limit(key, null),
        ),
      ),
    );
  },
};

/** Returns the keys under which verifiers look up the target's certificates. */
function keysOf(target: Target, which: Which, world: FaultWorld): string[] {
  switch (target.kind) {
    case 'member':
      return chosen(target.member.name, ['server', 'peer'], which);
    case 'apiServer':
      return apiServerKeys(target.server.name, which);
    case 'component':
      return chosen(target.component.name, ['client'], which);
    case 'host':
      return hostKeys(target, which, world);
    default:
      return chosen(`kubelet/${target.node}`, ['client'], which);
  }
}

function chosen(name: string, has: readonly Which[], which: Which): string[] {
  return has.filter((kind) => which === 'all' || kind === which).map((kind) => `${name}/${kind}`);
}

/** An API server's client certificate is the one that it presents to etcd. */
function apiServerKeys(name: string, which: Which): string[] {
  const client = which === 'all' || which === 'client' ? [`${name}/etcd`] : [];
  return [...chosen(name, ['server'], which), ...client];
}

/** kubeadm makes all certificates of a machine at once: they expire together. */
function hostKeys(
  { host }: Extract<Target, { kind: 'host' }>,
  which: Which,
  world: FaultWorld,
): string[] {
  const { kubernetes } = world;
  const members = membersOn(host, world).map(({ member }) => member.name);
  const servers = kubernetes?.servers.replicas.filter((s) => s.networkHost === host.name) ?? [];
  const components = kubernetes?.components.filter((c) => c.process.host === host) ?? [];
  return [
    ...members.flatMap((name) => chosen(name, ['server', 'peer'], which)),
    ...servers.flatMap(({ name }) => apiServerKeys(name, which)),
    ...components.flatMap(({ name }) => chosen(name, ['client'], which)),
  ];
}
