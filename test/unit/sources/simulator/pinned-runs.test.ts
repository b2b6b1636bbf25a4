// Links and lessons store no events, so the simulator must keep giving the same runs. A digest may change only
// if its run had a bug that was fixed. `UPDATE_DIGESTS=1` writes the digests again.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { presets, type Action, type Listener } from "../../../../src/cluster/index.ts";
import { parseScenario, runScenario } from "../../../../src/sources/scenario/index.ts";
import {
  RandomGenerator,
  Simulator,
  weatherForPreset,
} from "../../../../src/sources/simulator/index.ts";
import { encodeEvent } from "../../../../src/sources/saved/codec/codec.ts";
import { longTest } from "../../../support/long-test.ts";

const root = join(import.meta.dirname, "../../../..");
const digestFile = join(root, "test/fixtures/run-digests.json");

longTest("the scenarios, the tour and 200 runs of a user's actions keep their events", async () => {
  const pinned: Record<string, string> = JSON.parse(await readFile(digestFile, "utf8"));
  const digests: Record<string, string> = {};
  for (const name of Object.keys(pinned)) {
    const hash = createHash("sha256");
    const listener: Listener = (event) => void hash.update(encodeEvent(event));
    if (name.endsWith(".raft")) await playScenario(name, listener);
    else playUser(Number(name.replace("user ", "")), listener);
    digests[name] = hash.digest("hex").slice(0, 12);
  }
  if (process.env["UPDATE_DIGESTS"] === "1") {
    await writeFile(digestFile, `${JSON.stringify(digests, undefined, 2)}\n`);
  }
  const changed = Object.keys(pinned).filter((name) => digests[name] !== pinned[name]);
  assert.equal(changed.join(", "), "");
});

async function playScenario(name: string, listener: Listener): Promise<void> {
  const parsed = parseScenario(await readFile(join(root, "scenarios", name), "utf8"));
  assert.equal(parsed.kind, "scenario");
  runScenario(parsed.scenario, listener);
}

/** Twenty random actions of the panel, at the default timing. */
function playUser(seed: number, listener: Listener): void {
  const random = new RandomGenerator(seed ^ 0xd16e);
  const isExtended = random.happens(0.3);
  const simulator = new Simulator({
    seed,
    size: random.happens(0.5) ? 3 : 5,
    timing: presets.watch.timing,
    weather: weatherForPreset(presets.watch),
    extensions: { preVote: isExtended, checkQuorum: isExtended },
  });
  simulator.subscribe(listener);
  for (let count = 0; count < 20; count++) {
    simulator.runUntil(simulator.now + random.below(6000));
    simulator.act(`a${count}`, randomAction(simulator, random, count));
  }
  simulator.runUntil(simulator.now + 10_000);
}

function randomAction(simulator: Simulator, random: RandomGenerator, count: number): Action {
  const ids = simulator.members.map(({ id }) => id);
  const node = random.pick(ids) ?? "";
  const others = ids.filter((id) => id !== node);
  const command = `{"x": ${count}}`;
  const session = { client: `c${count}`, sequence: 1, opened: simulator.logTime };
  const actions: readonly Action[] = [
    { kind: "submit", node: null, command, session },
    { kind: "submit", node: null, command },
    { kind: "submit", node, command, session },
    { kind: "read", node, name: "x" },
    { kind: "crash", node },
    { kind: "restart", node: ids.find((id) => simulator.stateOf(id) === undefined) ?? node },
    { kind: "partition", groups: [[node], others] },
    { kind: "cutLink", from: node, to: random.pick(others) ?? node },
    { kind: "healAll" },
    { kind: "timeOut", node },
    { kind: "transfer", to: node },
    { kind: "compact", node },
    { kind: "addNode", as: random.happens(0.8) ? "voter" : "learner" },
    { kind: "removeNode", node },
  ];
  return random.pick(actions) ?? { kind: "healAll" };
}
