/** The shipped scale models are those that a simulation gives today. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { profileModel } from '../../scripts/generate-profile-models.ts';
import SHIPPED from '../../src/questions/plan/demand/profile-models.json' with { type: 'json' };
import { PROFILES } from '../../src/questions/plan/size/profiles.ts';

const test = suite('plan: shipped scale models');

for (const [i, profile] of PROFILES.entries()) {
  test(`the model of the ${profile} profile equals a fresh simulation`, async () => {
    const fresh = JSON.stringify(await profileModel(profile));
    const hint = 'out of date: npm run regenerate -- profile-models';
    assert.ok(fresh === JSON.stringify(Object.entries(SHIPPED)[i]), hint);
  });
}

test.run();
