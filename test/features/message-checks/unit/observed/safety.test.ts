import assert from "node:assert/strict";
import { test } from "node:test";
import { ruleChapters } from "../../../../../src/rules/index.ts";
import {
  isAboutSafety,
  observedDetectors,
} from "../../../../../src/features/message-checks/observed/index.ts";

const rules = observedDetectors.map(({ id }) => id);

test("under harsh faults, every rule counts that each cluster must keep", () => {
  const kept = rules.filter((rule) => rule in ruleChapters["Cluster-wide safety rules"]);
  assert.ok(kept.length > 0);
  assert.deepEqual(
    kept.filter((rule) => !isAboutSafety({ rule })),
    [],
  );
});

test("under harsh faults, only faults of the program count among the reasons for no progress", () => {
  const progress = ruleChapters["Liveness and test failures"];
  assert.deepEqual(
    rules.filter((rule) => rule in progress && isAboutSafety({ rule })),
    [
      "snapshot-entries-are-not-read",
      "no-panic",
      "no-deadlock",
      "no-data-race",
      "call-fits-handler",
      "fields-are-exported",
    ],
  );
});
