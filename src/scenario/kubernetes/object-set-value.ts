/** Validates an object set that is given as a value instead of text. */
import type { ObjectSetScenario } from '../../../spec/scenario/index.ts';
import { objectSetGroup } from '../fields/kubernetes-objects.ts';
import { Checker } from '../reader/checker.ts';
import { parseDiskProfile } from '../reader/profile.ts';
import { Reader } from '../reader/read.ts';
import { type MapNode, treeOf } from '../syntax/document.ts';
import { type Problem, ProblemList } from '../syntax/problem.ts';
import { objectSetOf } from './pods.ts';

const NOWHERE = { source: { file: '', text: '' }, start: 0, end: 0 };

/** Priority classes are not looked up: resolve them first. */
export function readObjectSet(value: unknown): {
  readonly set: ObjectSetScenario;
  readonly problems: readonly Problem[];
} {
  const problems = new ProblemList();
  const reader = new Reader({
    problems,
    profiles: {},
    distributions: new Map(),
    parseProfile: parseDiskProfile,
    reader: () => ({ error: 'files cannot be read here' }),
  });
  const root = treeOf({ object: value }, NOWHERE, problems) as MapNode;
  const read = reader.group(objectSetGroup, root.entries[0].value, 'object');
  const set = objectSetOf(read, 'object', new Checker(root, reader, null), new Map());
  return { set, problems: problems.finish() };
}
