// A thread that ends its process with SIGALRM when it has used the CPU seconds of the last message.
// Unlike wall time, that hardly depends on the load of the machine.
import { parentPort } from 'node:worker_threads';

const POLL_MS = 200;
let endSeconds = Infinity;

function cpuSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

parentPort.on('message', (seconds) => {
  endSeconds = cpuSeconds() + seconds;
});
setInterval(() => {
  if (cpuSeconds() > endSeconds) process.kill(process.pid, 'SIGALRM');
}, POLL_MS);
