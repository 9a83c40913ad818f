/** Prepares the sides of a gate when the benchmark itself is what changes. */

import { hasBenchmark } from '../../questions/gate/cluster/cluster.ts';
import { toolOf } from '../../scenario/benchmark/tools.ts';
import type { Benchmarks } from '../../sources/benchmark/compose.ts';
import { InvalidScenario } from '../errors.ts';
import type { Io } from '../io.ts';
import { printProblems } from '../load.ts';
import { plainScenario } from './proposal.ts';
import type { Side } from './sides.ts';

export function isBenchmarkSide(side: Side, io: Io): boolean {
  if (side.kind !== 'scenario') return false;
  return (
    toolOf(side.text) !== null ||
    (side.text.includes('benchmark') && hasBenchmark(plainScenario(side, io)))
  );
}

/** Each side keeps its own templates. `path` is its file, without a git ref. */
export function onCluster(side: Side, path: string, benchmarks: Benchmarks, io: Io): Side {
  if (side.kind !== 'scenario' || (toolOf(side.text) === null && !benchmarks.hasFlags)) return side;
  const composed = benchmarks.compose(side, path);
  printProblems(composed.problems, io);
  if (composed.problems.length > 0) throw new InvalidScenario();
  io.err(benchmarks.takeAssumptions());
  return { ...composed, kind: 'scenario' };
}
