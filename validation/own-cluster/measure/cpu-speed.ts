/** Runs `wavetank cpu-speed` beside a measurement. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

const WAVETANK = new URL('../../../bin/wavetank.mjs', import.meta.url).pathname;

/** The mean speed of these cores, while all of them are busy. */
export async function cpuSpeed(cores: readonly number[] = [0]): Promise<number> {
  const speeds = await Promise.all(
    cores.map(async (core) => {
      const command = ['-c', `${core}`, process.execPath, WAVETANK, 'cpu-speed'];
      const { stdout } = await promisify(execFile)('taskset', command);
      return Number(/cpuSpeed: ([\d.]+)/.exec(stdout)?.[1]);
    }),
  );
  return speeds.reduce((sum, speed) => sum + speed, 0) / speeds.length;
}
