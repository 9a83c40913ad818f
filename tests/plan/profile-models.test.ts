/** The shipped scale models are those that a simulation gives today. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { profileModel, SHIPPED_MODELS } from '../../scripts/generate-profile-models.ts';
import { localStudy } from '../../src/cases/study/local-study.ts';
import { readScenario } from '../../src/library.ts';
import { shippedModel, simulatedModel } from '../../src/plan/demand/estimate.ts';
import SHIPPED from '../../src/plan/demand/profile-models.json' with { type: 'json' };
import { demandAt, type ScaleModel } from '../../src/plan/demand/scale-model.ts';
import { askedOf, candidateFor } from '../../src/plan/size/basis.ts';
import { sizeQuestion, smallRunsOf } from '../../src/plan/size/question.ts';
import { initTemplate } from '../../src/scenario/help/template.ts';
import { profileSettings } from '../../src/scenario/kubernetes/bundled-profiles.ts';

const test = suite('plan: shipped scale models');

for (const [i, { profile, hosts }] of SHIPPED_MODELS.entries()) {
  test(`the model of ${profile} on ${hosts} hosts equals a fresh simulation`, async () => {
    const fresh = JSON.stringify(await profileModel(profile, hosts));
    const hint = 'out of date: npm run regenerate -- profile-models';
    assert.ok(fresh === JSON.stringify(Object.entries(SHIPPED)[i]), hint);
  });
}

const TYPED = [
  ['heavy', 300, 'pods=20/node'],
  ['light', 150, 'pods=60/node', 'database=1GiB'],
  ['typical', 400, 'pods=9000', 'writes=300', 'rtt=15ms'],
  ['light', 50, 'writes=60', 'distribution=openshift'],
] as const;

for (const [profile, nodes, ...own] of TYPED) {
  test(`${profile} with ${own.join(' and ')} needs about what its own small runs show`, async () => {
    const set = [...profileSettings(nodes, profile), ...own];
    const read = (more: readonly string[]) => readScenario(initTemplate('capacity'), { set }, more);
    const study = localStudy();
    const asked = askedOf(sizeQuestion(read, { study, headroom: 0.3, seedsMax: 1 }));
    const runs = smallRunsOf(asked);
    const [shipped, simulated] = [
      await shippedModel(runs),
      await simulatedModel(runs(), study),
    ].map((model) => candidateFor(demandAt(model as ScaleModel, nodes), asked).needed);
    for (const part of ['cores', 'bytes'] as const) {
      const ratio = shipped[part] / simulated[part];
      assert.ok(ratio > 0.9 && ratio < 1.25, `${part}: ${ratio}`);
    }
  });
}

test.run();
