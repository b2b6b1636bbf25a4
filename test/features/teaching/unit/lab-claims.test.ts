import assert from "node:assert/strict";
import { test } from "node:test";
import { caseCount, runsFewerCases } from "../../../support/case-count.ts";
import { longTest } from "../../../support/long-test.ts";
import { checkStudent } from "../support/claims/check-student.ts";
import {
  handInOracles,
  handInSentenceOracles,
  statusOracles,
} from "../support/claims/checklist-oracles.ts";
import { ClaimTally } from "../support/claims/claim-tally.ts";
import { EditorPlace } from "../support/claims/editor-place.ts";
import type { LabPlaceKind } from "../support/claims/lab-place.ts";
import { PagePlace } from "../support/claims/page-place.ts";
import { rowOracles, summaryOracles } from "../support/claims/report-oracles.ts";

// Every claim of the checklist and the report has an oracle in ../support/claims. This test asks them about the labs
// of random students. A sentence that no oracle reads fails it, so a reworded one does not go unchecked.

async function tallyOf(
  seeds: Iterable<number>,
  place: LabPlaceKind = EditorPlace,
): Promise<ClaimTally> {
  const tally = new ClaimTally();
  for (const seed of seeds) await checkStudent(seed, place, tally);
  return tally;
}

test("a student of our cluster and one of raftos are told only what is true", async () => {
  assert.deepEqual([...(await tallyOf([2, 3])).falseClaims.values()], []);
});

/** Together, these are told every kind of status but those of `neverShown`. */
const chosenSeeds = [
  0, 1, 2, 3, 4, 5, 6, 7, 9, 11, 12, 14, 16, 30, 34, 47, 54, 66, 69, 75, 86, 93, 97, 98, 124, 275,
  1045,
];

/** Our students never look while the cluster is stopped, or before its files are checked. */
const neverShown = new Set(["stopped", "checking"]);

longTest(
  "every kind of status occurs in the labs of random students, and every claim is true",
  async (context) => {
    const count = runsFewerCases ? 0 : Number(process.env["RAFT_LAB_SEEDS"] ?? 100);
    const { counts, falseClaims } = await tallyOf(
      new Set([...chosenSeeds, ...Array(count).keys()]),
    );
    if (!runsFewerCases) context.diagnostic([...counts].map((each) => each.join(" ")).join(", "));
    const kinds = [
      ...[statusOracles, handInSentenceOracles, summaryOracles, rowOracles].flatMap(Object.keys),
      ...Object.keys(handInOracles).map((kind) => `hand in ${kind}`),
    ];
    const untested = kinds.filter((kind) => !counts.has(kind) && !neverShown.has(kind));
    assert.deepEqual([...falseClaims.values(), ...untested.map((kind) => `never: ${kind}`)], []);
  },
);

longTest("students in the web page are told only what is true", async (context) => {
  const count = Number(process.env["RAFT_LAB_SEEDS"] ?? caseCount(42));
  const { counts, falseClaims } = await tallyOf(Array(count).keys(), PagePlace);
  if (!runsFewerCases) context.diagnostic([...counts].map((each) => each.join(" ")).join(", "));
  const kinds = ["hand in ready", "hand in stale", "logsAgree", "simulated", "sameFile"];
  const untested = kinds.filter((kind) => !counts.has(kind));
  assert.deepEqual([...falseClaims.values(), ...untested.map((kind) => `never: ${kind}`)], []);
});
