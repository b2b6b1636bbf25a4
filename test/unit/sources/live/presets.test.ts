import assert from "node:assert/strict";
import { test } from "node:test";
import { percentWithin, simulateElections } from "../../../../bench/elections.ts";
import { presets } from "../../../../src/cluster/index.ts";
import { longTest } from "../../../support/long-test.ts";

for (const size of [3, 4, 5, 7, 9]) {
  longTest(
    `at watch, 95 of 100 clusters of ${size} elect their first leader within 6 s, and the next within 8 s after a crash`,
    () => {
      const elections = simulateElections(size, 500, presets.watch);
      const first = percentWithin(
        elections.map((each) => each.first),
        6000,
      );
      const next = percentWithin(
        elections.flatMap(({ afterCrash }) => afterCrash ?? []),
        8000,
      );
      assert(first >= 95, `${first} of 100 have a first leader in time`);
      assert(next >= 95, `${next} of 100 have the next leader in time`);
    },
  );
}

test("at watch, a follower that hears its leader does not stand, however long the messages take", () => {
  const { timing, delayMillis } = presets.watch;
  const spread = (delayMillis?.max ?? 0) - (delayMillis?.min ?? 0);
  assert(timing.heartbeatMillis + spread < timing.electionTimeoutMillis.min);
  // A node that has voted hears the new leader after one reply and one request.
  assert(2 * (delayMillis?.max ?? 0) < timing.electionTimeoutMillis.min);
});
