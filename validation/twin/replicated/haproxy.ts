/** Configures and starts HAProxy as a scenario's load balancer. */
import { spawn } from 'node:child_process';
import { openSync, writeFileSync } from 'node:fs';
import type { ApiServerScenario } from '../../../spec/scenario/index.ts';
import { ENVIRONMENT } from '../etcd/programs.ts';
import { PORT } from '../kubernetes/cluster.ts';

/** Longer than any run. */
const IDLE_NS_MAX = 86_400e9;

const ms = (ns: number): string => `${Math.round(ns / 1e6)}ms`;

/** What a scenario cannot set is as in the example of kubeadm's docs/ha-considerations.md. */
function haproxyConfig(server: ApiServerScenario, addresses: readonly string[]): string {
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
    'maxconn 2000',
    'nbthread 1',
    'log stdout format iso daemon notice',
    'listen kube-apiserver',
    'log global',
    'mode tcp',
    `bind :${PORT}`,
    'balance roundrobin',
    `retries ${connectRetries}`,
    'option redispatch 1',
    'timeout connect 5s',
    `timeout client ${idle}`,
    `timeout server ${idle}`,
  ];
  if (healthCheck !== 'none')
    lines.push(`default-server check inter ${ms(intervalNs)} fall ${fall} rise ${rise}`);
  if (healthCheck === 'readyz' || healthCheck === 'healthz')
    lines.push(`option httpchk GET /${healthCheck}`, 'default-server check-ssl verify none');
  if (closeSessions) lines.push('default-server on-marked-down shutdown-sessions');
  lines.push(...addresses.map((address, i) => `server ${i} ${address}:${PORT}`));
  return `${lines.join('\n')}\n`;
}

export function startHaproxy(server: ApiServerScenario, addresses: readonly string[]): void {
  writeFileSync('haproxy.cfg', haproxyConfig(server, addresses));
  const log = openSync('haproxy.log', 'w');
  const child = spawn('haproxy', ['-f', 'haproxy.cfg'], {
    env: ENVIRONMENT,
    stdio: ['ignore', log, log],
  });
  child.once('exit', (code) => {
    throw new Error(`HAProxy exited with ${code}. Set TWIN_LOGS to keep its log`);
  });
}
