// Runs the test files that the parent sends, one after another. Loading and optimizing the
// simulator takes longer than most files do, so a process is reused while it is clean.
import { readFileSync } from 'node:fs';

globalThis.UVU_DEFER = true;
const { exec } = await import('uvu');

const state = () => JSON.stringify([process.cwd(), Object.entries(process.env).sort()]);
const initial = state();
const endOfFile = process.argv[2];

/** The CPU time of the child processes that have ended: cutime and cstime of proc(5). */
function childSeconds() {
  if (process.platform !== 'linux') return 0;
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1).split(' ');
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

let reportedSeconds = 0;
function reportCpuTime() {
  const { user, system } = process.cpuUsage();
  const seconds = (user + system) / 1e6 + childSeconds();
  process.stdout.write(`<CPU seconds: ${(seconds - reportedSeconds).toFixed(6)}>`);
  reportedSeconds = seconds;
}

process.on('exit', reportCpuTime);
process.on('message', async (url) => {
  // Without the channel, only the file's own timers and sockets keep the event loop alive. A leak
  // then hangs, and a promise that never settles ends the process, as if the file ran alone.
  process.channel.unref();
  globalThis.UVU_QUEUE = [[null]];
  await import(url);
  await exec();
  process.once('beforeExit', () => {
    if (process.exitCode || state() !== initial) return;
    process.channel.ref();
    reportCpuTime();
    process.stdout.write(endOfFile);
  });
});
