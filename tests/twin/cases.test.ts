/** Compares the model with the recorded real results in validation/twin/cases. */
import * as assert from 'node:assert/strict';
import { differences } from '../../validation/twin/compare.ts';
import { recordings } from '../../validation/twin/recordings.ts';
import { replay } from '../../validation/twin/trial.ts';
import { twoLevelSuite } from '../support/level.ts';

const test = twoLevelSuite('twin: recorded cases', {
  fullOnly: ['replicated-'],
  except: ['lost-host-remedy'],
});

for (const [name, recording] of recordings()) {
  if (!name.startsWith('cases/')) continue;
  test(`${name} has the outcomes and counts of the real programs`, () => {
    const figures = replay(recording, ['1', '2']);
    assert.ok(figures.some(({ tier }) => tier === 'outcomes'));
    assert.deepEqual(differences(figures), []);
  });
}

test.run();
