/** What one case needs of a real control plane. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { ControlPlane } from '../../twin/processes/control-plane.ts';

const POLL_MS = 250;
const WAIT_MS_MAX = 300_000;

export interface Stage {
  readonly plane: ControlPlane;
  /** The number of the case, and of its node if it needs one. */
  readonly index: number;
  /** A name for the objects of the case. */
  readonly name: string;
  readonly aheadS: number;
  call<T>(method: string, path: string, body?: object): Promise<T>;
  /** Polls until the object matches, and returns the monotonic time in seconds. 404 gives null. */
  when<T>(path: string, matches: (object: T | null) => boolean): Promise<number>;
}

export const nowS = (): number => performance.now() / 1000;

export function stageOf(plane: ControlPlane, index: number, aheadS: number): Stage {
  const api = plane.client('admin');
  return {
    plane,
    index,
    name: `case-${index}`,
    aheadS,
    call: (method, path, body) => api.call(method, path, body),
    when: async (path, matches) => {
      for (let waitedMs = 0; waitedMs < WAIT_MS_MAX; waitedMs += POLL_MS) {
        const { code, text } = await api.send('GET', path, undefined, 'application/json');
        if (code === 200 ? matches(JSON.parse(text)) : code === 404 && matches(null)) return nowS();
        await sleep(POLL_MS);
      }
      throw new Error(`timed out: ${path}`);
    },
  };
}
