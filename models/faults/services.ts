/**
 * Injects faults into a control plane's external dependencies: webhooks, image registries, the
 * cloud, and the load balancer's health state.
 */
import { assert } from '../../engine/core/index.ts';
import type { Cloud } from '../cloud/index.ts';
import { type FaultHandlers, undoAll } from './handler.ts';
import { kill } from './process.ts';
import { kubernetesOf, resolveTargets } from './targets.ts';
import type { FaultWorld } from './world.ts';

/** Any finite downtime makes `kill` keep the process down until the fault is undone. */
const AWAY_NS = 1;

type ServiceVerb = 'webhook' | 'registry' | 'cloudApi' | 'metricsServer' | 'dns' | 'deadBackend';

export const serviceFaults: FaultHandlers<ServiceVerb> = {
  webhook: ({ webhook, outage, latency }, world) => {
    const { servers } = kubernetesOf(world);
    if (latency !== null) {
      return world.holds.set(
        `webhookLatency/${webhook}`,
        () => servers.setWebhookLatency(webhook, latency),
        () => servers.setWebhookLatency(webhook, null),
      );
    }
    return world.holds.set(
      `webhookOutage/${webhook}`,
      () => servers.setWebhookOutage(webhook, outage),
      () => servers.setWebhookOutage(webhook, 'none'),
    );
  },

  registry: ({ state, group, bytesPerSecond }, world) => {
    const { nodes } = kubernetesOf(world);
    const { holds } = world;
    if (state === 'slow') {
      return holds.set(
        'registryBandwidth',
        () => nodes.setRegistryBandwidth(bytesPerSecond),
        () => nodes.setRegistryBandwidth(null),
      );
    }
    return holds.hold(
      `registry/${group}`,
      () => nodes.setRegistry(false, group),
      () => nodes.setRegistry(true, group),
    );
  },

  cloudApi: ({ state, qps }, world) => {
    const cloud = cloudOf(world);
    const { holds } = world;
    if (state === 'throttled') {
      return holds.set(
        'cloudThrottle',
        () => cloud.setThrottle(qps),
        () => cloud.setThrottle(null),
      );
    }
    return holds.hold(
      'cloud',
      () => cloud.setDown(true),
      () => cloud.setDown(false),
    );
  },

  metricsServer: (_, world) => {
    const { servers } = kubernetesOf(world);
    return world.holds.hold(
      'metricsServer',
      () => servers.setMetricsServer(true),
      () => servers.setMetricsServer(false),
    );
  },

  dns: ({ state }, world) => {
    const { balancer } = kubernetesOf(world).library.transport.connections;
    return world.holds.set(
      'dns',
      () => balancer.setName(state),
      () => balancer.setName('known'),
    );
  },

  deadBackend: ({ target }, world) => {
    const { balancer } = kubernetesOf(world).library.transport.connections;
    const ends = resolveTargets(target, world).map((one) => {
      const name = one.kind === 'apiServer' ? one.server.name : '';
      const heed = world.holds.hold(
        `health/${name}`,
        () => balancer.ignoreHealth(name, true),
        () => balancer.ignoreHealth(name, false),
      );
      const start = kill(one, world, AWAY_NS, false);
      return () => {
        heed();
        start?.();
      };
    });
    return undoAll(ends);
  },
};

function cloudOf(world: FaultWorld): Cloud {
  const { cloud } = kubernetesOf(world);
  if (cloud === null) assert(false, 'there is no cloud in this run');
  return cloud;
}
