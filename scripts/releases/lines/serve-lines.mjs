// Answers command lines with one build's own entry point. Only that small module is evaluated
// again for each line: the chunks that it imports stay loaded and optimized.
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';

const [node, , entry] = process.argv;
// A simulation blocks this thread.
const limiter = new Worker(new URL('cpu-limit.mjs', import.meta.url));
let count = 0;

function capture(stream) {
  const texts = [];
  stream.removeAllListeners('error');
  stream.write = (text) => texts.push(text) > 0;
  return texts;
}

process.on('message', async ({ argv, cpuSecondsMax }) => {
  limiter.postMessage(cpuSecondsMax);
  const [out, err] = [process.stdout, process.stderr].map(capture);
  process.argv = [node, entry, ...argv];
  process.exitCode = undefined;
  await import(`${pathToFileURL(entry)}?${count++}`);
  limiter.postMessage(Infinity);
  process.send({ code: process.exitCode, out: out.join(''), err: err.join('') });
});
process.on('disconnect', () => process.exit());
