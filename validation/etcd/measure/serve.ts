/** serve.ts RTT: starts one member, prints its URL, and reads fsync delays in ms, one per line. */
import { createInterface } from 'node:readline';
import { start } from './start.ts';

const { leader } = await start({ etcd: { members: 1 }, network: { clientRtt: process.argv[2] } });
console.log(leader.options.clientUrl);
for await (const ms of createInterface(process.stdin)) {
  const fsync = { kind: 'constant', value: Number(ms) * 1e6 } as const;
  leader.setFaults([{ kind: 'slowDisk', target: leader.name, factor: 1, fsync }]);
}
process.exit();
