/** However a correct Raft writes its messages, it gets no error. `test/features/own-nodes/own-nodes/disguises.ts` runs the long series. */
import assert from "node:assert/strict";
import { Disguise, type Variants } from "../../../message-checks/support/disguise.ts";
import {
  checkDisguisedTraffic,
  disguisedWires,
  runWithInjectedBug,
} from "../../support/disguised-traffic.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { messageRun } from "../../support/message-runs.ts";
import { longTest } from "../../../../support/long-test.ts";

const understood: readonly Partial<Variants>[] = [
  { flag: "refusalOrTerm", heartbeat: "bare", body: "header" },
  { flag: "refusal", trial: "method", body: "parts", count: "from0" },
];

/** The large seeds have rare mixes of ways, each of which can mislead a reader into an error. */
const seeds = [
  10_060,
  10_109,
  20_170,
  30_036,
  30_074,
  ...Array.from({ length: caseCount(24) }, (_, at) => at + 1),
];

for (const wire of disguisedWires) {
  for (const ways of understood) {
    const disguise = new Disguise(0, ways);
    longTest(
      `${wire}: ${disguise.toString()} is checked in full, and has a finding only if it has a bug`,
      () => {
        const clean = { errors: [], hints: [], gaps: [] };
        assert.deepEqual(checkDisguisedTraffic(messageRun(1), wire, disguise), clean);
        const { bug, steps } = runWithInjectedBug(1);
        assert.equal(checkDisguisedTraffic(steps, wire, disguise).errors[0]?.rule, bug);
      },
    );
  }

  longTest(`${wire}: a correct Raft gets no error in any disguise`, () => {
    for (const seed of seeds) {
      const disguise = new Disguise(seed);
      const { errors } = checkDisguisedTraffic(messageRun(seed), wire, disguise);
      assert.deepEqual(
        errors.map(({ text }) => text),
        [],
        disguise.toString(),
      );
    }
  });
}
