import assert from "node:assert/strict";
import { test } from "node:test";
import { shortTest } from "../../../../../src/rules/lab-check/index.ts";
import { ShortHunt, type HuntTools } from "../../../../../src/sources/go-tests/check/short-hunt.ts";
import type { Round } from "../../../../../src/sources/go-tests/short/play-rounds.ts";
import { plotsIn } from "../../../../../src/sources/go-tests/short/plots.ts";
import { causeIn, failing, harmed, passing } from "../../../rules/lab-check/checks.ts";

/** Hunts in a pretended Raft. `doesHarm` also gets the round's place in its process. */
async function hunted(
  doesHarm: (round: Round, at: number) => boolean,
  more: Partial<HuntTools> = {},
  known: readonly string[] = [],
  kind: "outOfOrder" | "twoLeaders" = "outOfOrder",
) {
  const play = (rounds: readonly Round[]) => {
    const last = rounds.slice(0, 64).findIndex(doesHarm);
    const played = rounds.slice(0, last === -1 ? 64 : last + 1).map((round, at) => {
      const faults = round.script.filter(
        (step) => step.kind === "partition" || step.kind === "untilTime",
      ).length;
      const lines = [{ kind: "step", time: 0, steps: round.script.length, text: "It skips." }];
      const story = {
        end: at === last ? kind : "passed",
        lines,
        faults,
        requests: 1,
      } as const;
      return { ...round, story, harm: at === last ? story.end : "", misfit: "" };
    });
    return Promise.resolve(played);
  };
  const tools = {
    identity: "k3f9",
    play,
    read: () => Promise.resolve(passing(shortTest, 1, "harsh")[0]),
    diagnose: () => Promise.resolve(harmed(null)),
    sayFailed() {},
  };
  const order = {
    number: 1,
    scope: { hasCrashes: true, hasSnapshots: true },
    script: "N3wS1P1w",
    known,
  };
  const runs = await new ShortHunt(order, { ...tools, ...more }).run();
  if (runs.kind === "unfit") return runs.why;
  return [
    runs.harmless,
    ...(runs.hasLostHarm === true ? ["lost"] : []),
    ...runs.ended.map(
      ({ failure }) => failure && (failure.diagnosis === null ? "counted" : failure.symptom),
    ),
  ];
}

const has =
  (wanted: string) =>
  ({ script }: Round) =>
    script.some(({ kind }) => kind === wanted);

test("without harm, the rules read one round, and each round counts once", async () => {
  assert.deepEqual(await hunted(() => false), [63, null]);
});

test("a new harm gets a diagnosis, and a known one is only counted", async () => {
  assert.deepEqual(await hunted(has("partition")), [0, "outOfOrder"]);
  assert.deepEqual(await hunted(has("partition"), {}, ["outOfOrder"]), [0, "counted"]);
});

test("harm that remains without any fault shows that the test does not fit, unless it is two leaders", async () => {
  assert.equal(await hunted(has("submit")), 'it fails without any fault ("It skips.")');
  assert.deepEqual(await hunted(has("submit"), {}, [], "twoLeaders"), [0, "twoLeaders"]);
});

test("harm that does not come again, alone and recorded, accuses nobody", async () => {
  assert.deepEqual(await hunted((_, at) => at === 5), [5, "lost"]);
  assert.deepEqual(await hunted(has("partition"), { diagnose: () => Promise.resolve(undefined) }), [
    0,
    "lost",
  ]);
});

test("a broken rule stays a finding, and aimed faults try for its proof", async () => {
  const read = () =>
    Promise.resolve(
      failing(shortTest, causeIn("f", "vote-is-saved"), { way: "harsh", isRefused: false }),
    );
  assert.deepEqual(await hunted(() => false, { read }), [63, "vote-is-saved"]);
  assert.deepEqual(await hunted(has("untilTime"), { read }), [63, "vote-is-saved", "outOfOrder"]);
});

test("the opening turn plays each plot, and nothing else", async () => {
  const scope = { hasCrashes: true, hasSnapshots: true };
  const asked: Round[] = [];
  const play = (rounds: readonly Round[]) => {
    asked.push(...rounds);
    return Promise.resolve([]);
  };
  const tools = { identity: "", play, read: unused, diagnose: unused, sayFailed: unused };
  await new ShortHunt({ number: 1, scope, known: [], isOpening: true }, tools).run();
  assert.deepEqual([...new Set(asked.map(({ script }) => script))], plotsIn(scope));
});

function unused(): never {
  assert.fail("no round was played");
}
