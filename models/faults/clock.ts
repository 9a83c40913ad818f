/**
 * Injects clock faults. A step moves only a host's wall clock; a rate error affects both of its
 * clocks. On a node, the fault affects the wall clock that checks certificates, renews tokens and
 * dates pod statuses; the kubelet's own timers use true time.
 */
import type { ClockAction } from '../../spec/scenario/index.ts';
import type { Clock } from '../machine/index.ts';
import { type FaultHandlers, undoAll } from './handler.ts';
import { hostsOf, resolveTargets } from './targets.ts';
import type { FaultWorld } from './world.ts';

export const clockFaults: FaultHandlers<ClockAction['kind']> = {
  clockStep: ({ target, part, byNs }, world) => {
    const clocks = clocksOf(target, world, part);
    for (const clock of clocks) clock.step(byNs);
    return () => {
      for (const clock of clocks) clock.step(-byNs);
    };
  },

  clockDrift: ({ target, part, ppm }, world) => {
    const drift = (clock: Clock) =>
      world.holds.set(
        `drift/${clock.name}`,
        () => clock.drift(ppm),
        () => clock.drift(clock.builtDriftPpm),
      );
    return undoAll(clocksOf(target, world, part).map(drift));
  },

  ntp: ({ target, part, offsetNs }, world) => {
    const mislead = (clock: Clock) =>
      world.holds.set(
        `ntp/${clock.name}`,
        () => clock.misleadNtp(offsetNs),
        () => clock.misleadNtp(0),
      );
    return undoAll(clocksOf(target, world, part).map(mislead));
  },
};

/** Returns the clocks of the targeted hosts and nodes. */
function clocksOf(target: string, world: FaultWorld, part = 1): Clock[] {
  const targets = resolveTargets(target, world, part);
  const { kubernetes, credentials } = world;
  const nodes = targets.flatMap((one) => ('node' in one ? [one.node] : []));
  const ofNodes = nodes.map((node) => {
    const clock = credentials.nodeClock(node);
    kubernetes?.nodes.followClock(node, clock);
    return clock;
  });
  return [...hostsOf(targets, world).map((host) => host.clock), ...ofNodes];
}
