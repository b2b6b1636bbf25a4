import assert from "node:assert/strict";
import { cp, readdir, readFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { suite, test } from "node:test";
import * as v from "valibot";
import { visibleNamesIn } from "../../../support/visible-names.ts";
import { inspectFolder } from "../../../../src/sources/live/index.ts";
import { decodeTrace } from "../../../../src/sources/saved/codec/codec.ts";
import { Replay } from "../../../../src/trace/index.ts";
import {
  holdsAcknowledged,
  readExpectation,
  type Expectation,
} from "../../../released/expectation.ts";
import { longTest } from "../../../support/long-test.ts";
import { folderOf, Lab } from "./lab.ts";

// Tests that this version opens the data of every released version, and that nothing is missing.

const released = join(import.meta.dirname, "../../../released");

const files = await readdir(released, { recursive: true });
const folders = files.filter((name) => basename(name) === "expected.json").map(dirname);
assert(folders.length > 0);

// The tests mostly wait for a leader. But with all at once, a slow disk saves no vote before the next timeout.
suite("opened by this version", { concurrency: 3 }, () => {
  for (const name of folders) {
    longTest(`${name.replace("\\", "/")} holds all that was acknowledged`, async (context) => {
      const stored = join(released, name);
      const expected = await readExpectation(stored);
      const folder = join(await folderOf(context), "raft-lab");
      await cp(join(stored, "raft-lab"), folder, { recursive: true });
      const contents = await inspectFolder(folder);
      assert("size" in contents && contents.size === expected.size, JSON.stringify(contents));
      const lab = await Lab.open(context, folder, { size: expected.size });
      await assertHolds(lab, expected);
    });
  }
});

async function assertHolds(lab: Lab, expected: Expectation): Promise<void> {
  const stored = await lab.write('{"opened": 1}');
  assert(stored > expected.lastIndex, `the new entry got index ${stored}`);
  await lab.agreed();
  if (expected.members !== null) assert.deepEqual(lab.cluster.members, expected.members);

  const [state = ""] = await lab.files("stateMachine");
  const { opened, ...values } = v.parse(v.record(v.string(), v.unknown()), JSON.parse(state));
  assert.equal(opened, 1);
  for (const [name, value] of Object.entries(expected.values)) {
    assert.deepEqual(values[name], value, name);
  }
  if (expected.stateText !== undefined) {
    assert.equal(state, `${expected.stateText.slice(0, -1)}, "opened": 1}`);
  }

  // Nodes that got a snapshot lack the first entries. At least one node has them all.
  assert(
    (await lab.files("log")).some((log) => holdsAcknowledged(log, expected)),
    "no log has every acknowledged entry",
  );

  const hasDisk = ({ node }: { readonly node: string }) => expected.lost?.includes(node) !== true;
  // Nobody has edited these files, so no notice may say so.
  const failures = lab.events.filter(
    (event) =>
      (event.kind === "failed" && hasDisk(event)) ||
      (event.kind === "noticed" && event.notice.kind === "fileDiffers"),
  );
  assert.deepEqual(failures, []);
  assert.deepEqual((await lab.cluster.compareFiles()).filter(hasDisk), []);
}

test("the traces of e9fd98e are read to the last event", async () => {
  const folder = join(released, "e9fd98e", "traces");
  for (const name of visibleNamesIn(folder)) {
    const text = await readFile(join(folder, name), "utf8");
    const { events, problems } = decodeTrace(text);
    assert.deepEqual(problems, [], name);
    assert.equal(events.length, text.trimEnd().split("\n").length - 1, name);
    const replay = new Replay();
    for (const event of events) replay.take(event);
    assert(replay.states.size > 0, name);
  }
});
