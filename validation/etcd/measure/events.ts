/** Measures the longest gap in puts after a fault. Prints an event file for `wavetank accuracy`. */
import { Endpoints } from '../../twin/etcd/endpoints.ts';
import { RealFaults } from '../../twin/etcd/faults.ts';
import { RealLoad } from '../../twin/etcd/load.ts';
import { runFor } from '../../twin/etcd/measure.ts';
import { start } from './start.ts';
import { sweep } from './sweep.ts';

const OPTIONS = { members: '3', fsync: '0', rtt: '1', heartbeat: '100', election: '1000' };
const OPEN = { rate: '50/s', arrivals: 'constant', deadline: 'forever' };
const CLOSED = { clients: 1, thinkTime: '10ms', deadline: '5s' };
const GAP_MS_MIN = 40;
const SLOW_S = 60;
const AFTER_S = 8;

function eventOf(verb: string, ms: string): [experiment: string, action: string, fault: object] {
  const leader = 'etcd/leader';
  if (verb === 'kill') return ['e_kill', 'SIGKILL leader', { kill: leader }];
  if (verb === 'pause') return ['e_pause', 'SIGSTOP leader', { pause: leader, for: `${ms}ms` }];
  const partition = { partition: [[leader], ['everything']], for: `${ms}ms` };
  if (verb === 'partition') return ['e_partition', 'partition leader', partition];
  const whose = { slow: 'leader', slowall: 'all' }[verb];
  if (whose === undefined) throw new Error(`unknown event ${verb}`);
  return ['f_storm', `fsync ${ms} ms on ${whose}`, { slowDisk: `etcd/${whose}`, fsync: `${ms}ms` }];
}

await sweep({ ...OPTIONS, client: 'open', events: 'kill' }, async (setting, flags) => {
  const [verb, param = ''] = setting.events.split(':');
  const [experiment, action, fault] = eventOf(verb, param);
  const isSlow = experiment === 'f_storm';
  const atMs = 2000 + Math.round(1000 * Math.random());
  const endMs = atMs + (isSlow ? 1000 * SLOW_S : Number(param) + 1000 * AFTER_S);
  const members = Number(setting.members);
  const extraArgs = {
    'heartbeat-interval': setting.heartbeat,
    'election-timeout': setting.election,
  };
  const put = { op: 'put', keySpace: 2000, ...(setting.client === 'open' ? OPEN : CLOSED) };
  const fields = {
    horizon: `${endMs}ms`,
    etcd: { members, disk: { fsync: `${setting.fsync}ms` }, extraArgs },
    network: { peerRtt: `${setting.rtt}ms` },
    workload: [...Array(members).keys()].map((i) => ({
      name: `m${i}`,
      target: `etcd/${i}`,
      ...put,
    })),
    faults: [{ at: `${atMs}ms`, ...fault }],
  };
  const etcd = await start(fields, { flags });
  const loads = RealLoad.start(await Endpoints.connect(etcd), etcd.scenario.workload);
  new RealFaults(etcd).schedule(etcd.scenario.faults[0]);
  await runFor(endMs * 1e6);
  await etcd.stop();
  const times = loads.flatMap((load) => load.successes.map(({ atNs }) => atNs / 1e6));
  const gaps = [...times.sort((a, b) => a - b), endMs]
    .map((ms, i) => ({ outageMs: ms - atMs, ms: ms - times[i - 1] }))
    .filter(({ outageMs }) => outageMs > 0);
  const [longest] = gaps.filter(({ ms }) => ms > GAP_MS_MIN).sort((a, b) => b.ms - a.ms);
  return {
    experiment,
    version: etcd.scenario.etcd.version,
    members,
    heartbeat_ms: setting.heartbeat,
    election_ms: setting.election,
    fsync_ms: setting.fsync,
    rtt_ms: setting.rtt,
    action,
    param,
    outage_ms: longest?.outageMs,
    gap_ms: longest?.ms ?? 0,
    elections_won: etcd.elections,
    answered: gaps.length - 1,
    value: isSlow ? SLOW_S : '',
    unit: isSlow ? 's observed' : '',
    client: isSlow ? setting.client : '',
    after_s: isSlow ? '' : AFTER_S,
  };
});
