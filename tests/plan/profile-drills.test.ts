/** The shipped drills are those that a simulation gives, and hold for fewer nodes. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import {
  drilledSizes,
  drillsOn,
  planAt,
  profileDrills,
} from '../../scripts/generate-profile-drills.ts';
import { compareOutcomes } from '../../src/judge/verdicts/outcome.ts';
import SHIPPED from '../../src/plan/size/profile-drills.json' with { type: 'json' };
import { shippedDrills } from '../../src/plan/size/shipped-drills.ts';
import { PROFILES } from '../../src/scenario/kubernetes/bundled-profiles.ts';

const test = suite('plan: shipped drills');
const HINT = 'out of date: npm run regenerate -- profile-drills';

for (const profile of PROFILES) {
  test(`each order for ${profile} has drills of this model`, async () => {
    for (const nodes of await drilledSizes(profile))
      assert.ok(await shippedDrills(...(await planAt(profile, nodes))), `${nodes} nodes: ${HINT}`);
  });

  const first = SHIPPED.find((one) => one.profile === profile)!;

  test(`the first drills of ${profile} equal a fresh simulation`, async () => {
    const fresh = JSON.stringify(await profileDrills(profile, first.nodes));
    assert.ok(fresh === JSON.stringify(first), HINT);
  });

  test(`more nodes of ${profile} than those fare no worse than their shipped drills`, async () => {
    const planned = await planAt(profile, first.nodes + 1);
    const [shipped, own] = [await shippedDrills(...planned), await drillsOn(...planned)];
    assert.equal(own?.length, 2);
    for (const [i, { result }] of own.entries())
      assert.ok(compareOutcomes(result.outcome, shipped![i].result.outcome) <= 0, result.outcome);
  });
}

test.run();
