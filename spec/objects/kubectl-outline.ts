/**
 * The least that a kubectl command needs to run: a known verb, resource and name. A scenario that
 * has run already is held only to this.
 */
import { resourcesOf } from './kubectl-resources.ts';

const VALUED = `-n --namespace -l --selector -o --output --raw --replicas --chunk-size -f --filename
  -c --container --field-selector --sort-by --grace-period --timeout`.split(/\s+/);

export function hasKubectlOutline(command: readonly string[]): boolean {
  const words: string[] = [];
  let raw = '';
  for (let i = command[0] === 'kubectl' ? 1 : 0; i < command.length; i++) {
    const word = command[i];
    if (word === '--') break;
    if (word === '--raw') raw = command[i + 1] ?? '';
    if (word.startsWith('--raw=')) raw = word.slice('--raw='.length);
    if (VALUED.includes(word)) i++;
    else if (!word.startsWith('-')) words.push(word);
  }
  const [verb, ...rest] = words;
  const [object = '', name] = verb === 'rollout' ? rest.slice(1) : rest;
  const hasType = resourcesOf(object.split('/')[0].replace(/\.[^,]*/g, '')) !== null;
  const rules = [
    ['get describe top', hasType],
    ['delete scale rollout', hasType && (object.includes('/') || name !== undefined)],
    ['drain cordon uncordon logs', rest.length === 1],
    ['exec cluster-info version api-resources', true],
  ] as const;
  return rules.some(
    ([verbs, holds]) => verbs.split(' ').includes(verb) && (raw ? raw.startsWith('/') : holds),
  );
}
