/** --controllers: which of the modelled controllers do not run. */

import {
  type ControllerName,
  controllerAliases,
  controllerNames,
} from '../../../spec/objects/index.ts';
import type { FlagReader } from './kubernetes-flags.ts';

/**
 * Parses --controllers. The first entry that names a controller decides. Unlisted controllers run
 * only if the list has `*` (controller-manager app/helper.go `IsControllerEnabled`).
 */
export function disabledControllersOf(flags: FlagReader): string[] {
  const words = flags.text('controllers', '*').split(',');

  const means = (word: string, name: ControllerName) =>
    [name, controllerAliases[name], name.replace(/-controller$/, '')].includes(
      word.replace(/^-/, ''),
    );
  for (const word of words) {
    if (['*', ''].includes(word) || controllerNames.some((name) => means(word, name))) continue;
    flags.withoutEffect.push(`${flags.component} controllers=${word}`);
  }
  return controllerNames.filter(
    (name) => words.find((word) => means(word, name))?.startsWith('-') ?? !words.includes('*'),
  );
}
