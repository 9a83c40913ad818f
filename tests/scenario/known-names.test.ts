import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { controllerNames } from '../../models/controllers/index.ts';
import { defaultWeights } from '../../models/scheduler/framework/profile.ts';
import { filterNames } from '../../models/scheduler/framework/verdict.ts';
import { controllerAliases } from '../../src/scenario/kubernetes/controller-names.ts';
import {
  schedulerPlugins,
  scorePlugins,
} from '../../src/scenario/kubernetes/scheduler-profiles.ts';

const test = suite('names that scenarios know');

test('The controllers are those of the controller manager.', () => {
  assert.deepEqual(Object.keys(controllerAliases), controllerNames());
});

test('The plugins are those of the scheduler.', () => {
  assert.deepEqual(scorePlugins, Object.keys(defaultWeights));
  const unknown = filterNames.filter((name) => !schedulerPlugins.includes(name));
  assert.deepEqual(unknown, ['', 'OwnPlugins']);
});

test.run();
