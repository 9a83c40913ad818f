/** Measures the time from the end of a partition until an isolated member completes a put. */
import { setTimeout as sleep } from 'node:timers/promises';
import { RealFaults } from '../../twin/etcd/faults.ts';
import { start } from './start.ts';
import { sweep } from './sweep.ts';

const GROUPS: Record<string, string[][]> = {
  follower: [['etcd/2'], ['everything']],
  leader: [['etcd/0'], ['everything']],
  all: [['etcd/0'], ['etcd/1'], ['etcd/2']],
};
const PUT = { 1: 'k', 2: 'v' };

await sweep({ who: 'follower', seconds: '30' }, async ({ who, seconds }, flags) => {
  const faults = [{ at: '10s', partition: GROUPS[who], for: `${seconds}s` }];
  const etcd = await start({ faults }, { flags });
  const [writer, isolated] = ['etcd/1', GROUPS[who][0][0]].flatMap((name) => etcd.resolve(name));
  const write = async () => {
    while (writer.process) await Promise.allSettled([writer.call('KV/Put', PUT, 1000), sleep(50)]);
  };
  write();
  await sleep(10_000);
  await new RealFaults(etcd).apply(etcd.scenario.faults[0]);
  const healedMs = performance.now();
  while (!(await isolated.call('KV/Put', PUT, 250).catch(() => false))) await sleep(50);
  const backMs = Math.round(performance.now() - healedMs);
  const lost = isolated.log().match(/lost.* TCP streaming/g)?.length ?? 0;
  await etcd.stop();
  const { version } = etcd.scenario.etcd;
  return { version, who, cut_s: seconds, back_ms: backMs, streams_lost: lost };
});
