/** failover.ts leader|followers SIGKILL|SIGSTOP: signals a member during `etcdctl check perf`. */
import { text } from 'node:stream/consumers';
import { program } from '../../twin/etcd/programs.ts';
import { start } from './start.ts';

const etcd = await start({});
const [victim] = etcd.resolve(`etcd/${process.argv[2]}`);
const endpoints = `--endpoints=${etcd.members.map(({ name }) => etcd.clientUrl(name))}`;
const client = etcd.leader.spawn(program('etcdctl'), endpoints, 'check', 'perf');
setTimeout(() => victim.process?.kill(process.argv[3] as NodeJS.Signals), 20_000);
console.log((await text(client.stdout)).match(/.*(PASS|FAIL|ERROR|Slowest).*/g)?.join('\n'));
for (const member of etcd.members.filter((one) => one !== victim)) {
  const puts = (await member.metrics())(
    'grpc_server_handled_total{grpc_code="OK",grpc_method="Put"',
  );
  console.log(`${member.name} served ${puts} puts`);
}
process.exit();
