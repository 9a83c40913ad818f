/** Runs a large scenario on real programs, with their clock slowed to make up for the cores. */
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { quantile } from 'simple-statistics';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { cpuSpeed } from '../../own-cluster/measure/cpu-speed.ts';
import type { Observation } from '../subject.ts';
import { observationOf, PROGRAMS, quietUntilNs, type Trace } from './figures.ts';
import type { TimedTick } from './nodes.ts';
import { LargePlane } from './plane.ts';
import { setUp } from './set-up.ts';
import { Timeline } from './timeline.ts';
import { allowedCores, RIG } from './usage.ts';

/** Above this share of the cores, other processes have distorted the run. */
const FOREIGN_SHARE_MAX = 0.1;

/** How much slower the clock must run, so that this machine does the work of one host. */
export function dilationOf({ hosts, kubernetes }: Scenario, speed: number): number {
  const host = hosts.find(({ name }) => name === kubernetes!.apiServer.replicas[0].host)!;
  return (host.cores * (host.cpuSpeed ?? 1)) / (availableParallelism() * speed);
}

function sumOf(metrics: string, name: string): number {
  const lines = metrics.split('\n').filter((line) => line.startsWith(name));
  return lines.reduce((sum, line) => sum + Number(line.slice(line.lastIndexOf(' '))), 0);
}

/** What only the API servers know. A server that is down has no part in it. */
async function fromServers(plane: LargePlane): Promise<Pick<Trace, 'terminated' | 'events'>> {
  let terminated = 0;
  let events = 0;
  for (const [i, { name }] of plane.servers.entries()) {
    const root = plane.root(plane.portOf(i));
    const { text } = await root.send('GET', '/metrics', undefined, 'text/plain');
    writeFileSync(`${name.replace('/', '-')}-metrics.log`, text);
    terminated += sumOf(text, 'apiserver_terminated_watchers_total');
    root.close();
  }
  for (const { namespace } of plane.kubernetes.load.flatMap((one) =>
    'set' in one ? one.set : [],
  )) {
    const prefix = `/registry/events/${namespace}`;
    const counted = await plane.leader.call('KV/Range', { 1: `${prefix}/`, 2: `${prefix}0`, 9: 1 });
    events += counted.number(4);
  }
  return { terminated, events };
}

function fromNodes(ticks: readonly TimedTick[], timeline: Timeline, scenario: Scenario) {
  const measured = ticks.filter(({ atNs }) => timeline.timeOf(atNs) > scenario.warmupNs);
  const counts = measured.flatMap((tick) => Object.entries(tick.counts));
  const total = (pattern: RegExp): number =>
    counts.reduce((sum, [name, count]) => sum + (pattern.test(name) ? count : 0), 0);
  const series = (of: (tick: TimedTick) => number): [number, number][] =>
    ticks.map((tick) => [timeline.timeOf(tick.atNs) / 1e9, of(tick)]);
  const quietNs = quietUntilNs(scenario);
  const leaseSeconds = measured
    .filter(({ atNs }) => timeline.timeOf(atNs) <= quietNs)
    .flatMap((tick) => tick.leaseSeconds);
  return {
    watches: series(({ watches }) => watches),
    podsStarted: series(({ counts }) => counts.podsStarted ?? 0),
    responses: (code: number | null): number => total(new RegExp(` ${code ?? '\\d+'}$`)),
    leaseSeconds: (rank: number): number => quantile(leaseSeconds, rank),
    handshakes: total(/^connections$/),
    nodesLost: total(/^notReady$/),
  };
}

export async function measure(scenario: Scenario): Promise<Observation> {
  const speed = Number(process.env.TWIN_CPU_SPEED) || (await cpuSpeed(allowedCores()));
  const dilation = dilationOf(scenario, speed);
  const plane = new LargePlane(scenario);
  const { usage } = plane;
  const nodes = await setUp(plane, dilation);
  const timeline = new Timeline(plane);
  const setUpSeconds = usage.realSeconds;
  const setUpCpuSeconds = Object.values(usage.cpuSeconds).reduce((a, b) => a + b);
  await timeline.at(scenario.warmupNs);
  writeFileSync('origin.log', `${plane.clock.nowNs - timeline.timeOf(plane.clock.nowNs)}`);
  usage.reset();
  plane.elections = 0;
  await timeline.at(scenario.horizonNs);

  const { cpuSeconds, peakBytes, foreignShare, realSeconds } = usage;
  if (foreignShare > FOREIGN_SHARE_MAX && process.env.TWIN_ALLOW_BUSY === undefined)
    throw new Error('the machine is too busy for a real run');
  const byProgram = (values: Record<string, number>, factor = 1): Record<string, number> =>
    Object.fromEntries(PROGRAMS.map((name) => [name, factor * (values[name] ?? 0)]));
  const exits = (replicas: typeof plane.servers): number =>
    replicas.reduce((sum, { process }) => sum + process.ownExits, 0);
  const rig = {
    cpuSpeed: speed,
    cores: availableParallelism(),
    dilation,
    setUpSeconds,
    setUpCpuSeconds,
    realSeconds,
    cpuSeconds: Object.values(cpuSeconds).reduce((a, b) => a + b),
    ownCpuSeconds: cpuSeconds[RIG],
    foreignShare,
    peakGigabytes: usage.totalPeakBytes / 1e9,
  };
  const trace = {
    ...fromNodes([...nodes.ticks], timeline, scenario),
    readyS: timeline.readyNs / 1e9,
    cpuSeconds: byProgram(cpuSeconds, speed),
    peakBytes: byProgram(peakBytes),
    serverExits: exits(plane.servers),
    leasesLost: exits([...plane.managers, ...plane.schedulers]),
    elections: plane.elections,
  };
  nodes.stop();
  const rounded = Object.entries(rig).map(([name, value]) => [name, Number(value.toPrecision(3))]);
  return {
    ...observationOf(scenario, { ...trace, ...(await fromServers(plane)) }),
    rig: Object.fromEntries(rounded),
  };
}
