/** The first half of the generated repositories. Two files run in parallel. */
import { suite } from 'uvu';
import { IS_FULL } from '../support/level.ts';
import { shareRuns } from '../support/shared-runs.ts';
import { assertNonePasses } from './planted.ts';
import { repositories } from './support.ts';

const test = suite('repository: planted harm 1');
shareRuns(test);
const { repository, toolTest } = repositories(test);

const COUNT = IS_FULL ? 100 : 8;

toolTest(`passes none of ${COUNT} harmful edits`, () => assertNonePasses(repository, 0, COUNT));

test.run();
