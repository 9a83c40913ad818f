/** `host-server.ts BIN HOST FLAG...` runs an API server of hosts.sh, with its keys and restarts. */
import { asKubeadm } from '../../measure/planes.ts';
import { ControlPlane } from '../../twin/processes/control-plane.ts';

const [bin, host, ...more] = process.argv.slice(2);
const flags = `--bind-address=0.0.0.0 --advertise-address=10.77.${host}.2
  --endpoint-reconciler-type=lease --tls-cert-file=pki/server.crt
  --tls-private-key-file=pki/server.key --audit-policy-file=audit.yaml
  --audit-log-path=audit${host}.log --audit-log-maxsize=2000 ${more.join(' ')}`;
await new ControlPlane(bin, 6443, {
  ...asKubeadm(flags),
  directory: process.cwd(),
  etcdServers: ['http://127.0.0.1:2379'],
  apiServerCommand: ['bash', '-c', 'keepRunning "$@"', 'bash', `api${host}`],
}).restartApiServer();
