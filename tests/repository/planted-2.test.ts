/** The second half of the generated repositories. Two files run in parallel. */
import { suite } from 'uvu';
import { shareRuns } from '../support/shared-runs.ts';
import { assertNonePasses } from './planted.ts';
import { repositories } from './support.ts';

const test = suite('repository: planted harm 2');
shareRuns(test);
const { repository, toolTest } = repositories(test);

toolTest('passes none of 100 harmful edits', () => assertNonePasses(repository, 100, 100));

test.run();
