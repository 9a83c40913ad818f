/** Reads from a container's image and command how long it runs. */
import { isPauseImage } from '../../../spec/objects/index.ts';
import { parseGoDuration } from '../../../spec/units/index.ts';
import { sleepSecondsOf } from '../../scenario/index.ts';
import { type JsonMap, listOf, textOf } from '../kubernetes/json.ts';

function wordsOf({ command, args }: JsonMap): string[] {
  return [...listOf(command), ...listOf(args)].map((one) => textOf(one));
}

/** Undefined if the container shows no run time. */
export function runTimeOf(container: JsonMap): string | undefined {
  const words = wordsOf(container);
  const image = textOf(container.image);
  if (isPauseImage(image) || /\bsleep inf|\bwhile (true|:)|^pause$/.test(words.join(' ')))
    return 'forever';
  const ns = /\/sleep\b/.test(image)
    ? parseGoDuration(words[0] ?? '')
    : sleepSecondsOf(words) * 1e9;
  return ns > 0 ? `${ns}ns` : undefined;
}

/** Whether a pod sleeps for a time that the run time of its first container leaves out. */
export function hasUnreadSleep(containers: readonly JsonMap[]): boolean {
  const read = runTimeOf(containers[0] ?? {});
  return containers.some((container) => {
    const command = wordsOf(container).join(' ');
    const sleeps = command.match(/\bsleep\s/g)?.length ?? 0;
    if (sleeps === 0) return false;
    const isRepeated = sleeps > 1 || /\bdo\s/.test(command);
    return isRepeated || read === undefined || runTimeOf(container) !== read;
  });
}
