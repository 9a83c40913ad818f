/** Runs the twin rig's control plane for the length of one measurement. */
import { mkdtempSync, rmSync } from 'node:fs';
import { ControlPlane, type PlaneOptions } from '../twin/processes/control-plane.ts';

// An exit kills the servers, but the default action of these signals would leave them running.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));

export const PORT = Number(process.env.PORT ?? 16_443);

/** Starts an API server and, unless `options` name one, an etcd on tmpfs. */
export async function withPlane(
  bin: string,
  options: PlaneOptions,
  measure: (plane: ControlPlane) => Promise<void>,
): Promise<void> {
  const etcdDirectory = mkdtempSync('/dev/shm/wavetank-etcd-');
  const erase = () => rmSync(etcdDirectory, { recursive: true, force: true });
  process.once('exit', erase);
  const plane = new ControlPlane(bin, PORT, { etcdDirectory, ...options });
  try {
    await plane.startApiServer(0);
    await measure(plane);
  } finally {
    await plane.stop();
    erase();
  }
}

/** Client certificates, NodeRestriction, and the release's own feature gates and stream limit. */
export function asKubeadm(flags = ''): PlaneOptions {
  return {
    hasClientCertificates: true,
    featureGates: '',
    etcdFlags: '--quota-backend-bytes=8589934592',
    apiServerFlags: `--enable-admission-plugins=NodeRestriction
      --http2-max-streams-per-connection=0 ${flags}`,
  };
}
