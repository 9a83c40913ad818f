/** Configures and starts HAProxy as a scenario's load balancer. */
import { type ChildProcess, spawn } from 'node:child_process';
import { openSync, writeFileSync } from 'node:fs';
import type { ApiServerScenario } from '../../../spec/scenario/index.ts';
import { ENVIRONMENT } from '../etcd/programs.ts';
import { PORT } from '../kubernetes/cluster.ts';

const CONNECT_NS = 5e9;
/** Each takes two of the 20,000 files that a process may open. */
const CONNECTIONS_MAX = 9000;
/** Longer than any run. */
const IDLE_NS_MAX = 86_400e9;

/** What a scenario cannot set is as in the example of kubeadm's docs/ha-considerations.md. */
function haproxyConfig(
  server: ApiServerScenario,
  endpoints: readonly string[],
  dilation: number,
): string {
  const ms = (ns: number): string => `${Math.round((dilation * ns) / 1e6)}ms`;
  const { loadBalancerHealthIntervalNs: intervalNs, loadBalancerHealthThreshold: fall } = server;
  const {
    healthCheck = 'readyz',
    healthyThreshold: rise = fall,
    connectRetries = 1,
    closeSessions = false,
    idleTimeoutNs = Infinity,
  } = server.paths ?? {};
  const idle = ms(Math.min(idleTimeoutNs, IDLE_NS_MAX));
  const lines = [
    'global',
    `maxconn ${CONNECTIONS_MAX}`,
    'nbthread 1',
    'log stdout format iso daemon notice',
    'listen kube-apiserver',
    'log global',
    'mode tcp',
    `bind :${PORT}`,
    'balance roundrobin',
    `retries ${connectRetries}`,
    'option redispatch 1',
    `timeout connect ${ms(CONNECT_NS)}`,
    `timeout client ${idle}`,
    `timeout server ${idle}`,
  ];
  if (healthCheck !== 'none')
    lines.push(`default-server check inter ${ms(intervalNs)} fall ${fall} rise ${rise}`);
  if (healthCheck === 'readyz' || healthCheck === 'healthz')
    lines.push(`option httpchk GET /${healthCheck}`, 'default-server check-ssl verify none');
  if (closeSessions) lines.push('default-server on-marked-down shutdown-sessions');
  lines.push(...endpoints.map((endpoint, i) => `server ${i} ${endpoint}`));
  return `${lines.join('\n')}\n`;
}

/** Its timers are multiplied by `dilation`. */
export function startHaproxy(
  server: ApiServerScenario,
  endpoints: readonly string[],
  dilation = 1,
): ChildProcess {
  writeFileSync('haproxy.cfg', haproxyConfig(server, endpoints, dilation));
  const log = openSync('haproxy.log', 'w');
  const child = spawn('haproxy', ['-f', 'haproxy.cfg'], {
    env: ENVIRONMENT,
    stdio: ['ignore', log, log],
  });
  return child.once('exit', (code) => {
    throw new Error(`HAProxy exited with ${code}. Set TWIN_LOGS to keep its log`);
  });
}
