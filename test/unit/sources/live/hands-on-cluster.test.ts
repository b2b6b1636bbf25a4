import assert from "node:assert/strict";
import { readdir, readFile, rename, rm } from "node:fs/promises";
import { basename } from "node:path";
import * as fc from "fast-check";
import * as v from "valibot";
import { runsFewerCases } from "../../../support/case-count.ts";
import { longTest } from "../../../support/long-test.ts";
import { watchDisk } from "./disk-steps.ts";
import { saveModes, withoutSyncs } from "./editors.ts";
import { folderOf, Lab } from "./lab.ts";

/** Only a release runs all cases. */
const times = runsFewerCases ? 20 : 1000;

const hand = fc.record({
  node: fc.constantFrom("n1", "n2", "n3"),
  which: fc.constantFrom("log", "storage", "stateMachine"),
  does: fc.constantFrom(
    "edits",
    "formats",
    "replaces",
    "empties",
    "renames",
    "deletes",
    "makesReadOnly",
    "follows",
  ),
} as const);

longTest(
  `${times} times somebody lays hands on the files of a cluster while entries come`,
  async (t) => {
    const folder = await folderOf(t);
    await withoutSyncs(t);
    // The test makes some files read-only, and lets others be followed by a program. Nobody can write
    // to the first, and on Windows nobody can replace the second.
    const readOnly = new Set<string>();
    const followed = new Set<string>();
    const stop = watchDisk(t, folder, {
      before(step) {
        const isRefused =
          step.kind === "rename"
            ? followed.has(step.file) || followed.has(step.to) || readOnly.has(step.to)
            : step.kind === "open" && readOnly.has(step.file);
        if (isRefused) throw Object.assign(new Error("EPERM: not permitted"), { code: "EPERM" });
      },
    });
    const failed = new Set<string>();
    const lab = await Lab.open(t, folder, {
      size: 3,
      snapshotAfter: { entries: 100 },
      fileFailed: (_node, file) => failed.add(file),
    });
    await lab.write('{"first": 0}');
    const { cluster } = lab;
    const answers = new Map<string, (isStored: boolean) => void>();
    cluster.subscribe((event) => {
      if (event.kind !== "answered" && event.kind !== "refused" && event.kind !== "unanswered")
        return;
      const isStored = event.kind === "answered" && event.answer.kind === "committed";
      answers.get(event.action ?? "")?.(isStored);
    });

    const acknowledged: number[] = [];
    const seed = Number(process.env["RAFT_LAB_SEED"] ?? 15);
    const hands = await fc.sample(hand, { numRuns: times, seed });
    for (const [count, { node, which, does }] of hands.entries()) {
      const id = `entry-${count}`;
      const answer = new Promise<boolean>((resolve) => answers.set(id, resolve));
      cluster.act(id, { kind: "submit", node: null, command: `{"k${count}": ${count}}` });
      const path = cluster.filesOf(node)[which];
      const name = basename(path);
      const text = await readFile(path, "utf8").catch(() => "");
      const lay = async (): Promise<void> => {
        switch (does) {
          case "edits":
            return await saveModes.inPlace(path, text.replace(/\d/, "7"));
          case "formats":
            return await saveModes.inPlace(path, text.replaceAll("}\n", "},\r\n"));
          case "replaces":
            return await saveModes.byRenaming(path, `mine ${count}\n`);
          case "empties":
            return await saveModes.inPlace(path, "");
          case "renames":
            return await rename(path, `${path}.mine-${count}`);
          case "deletes":
            return await rm(path);
          case "makesReadOnly":
            return void readOnly.add(name);
          case "follows":
            return void followed.add(name);
        }
      };
      // If the node may not write a file, an editor may not, either.
      await lay().catch(() => undefined);
      if (await answer) acknowledged.push(count);
      if (count % 5 === 4) for (const names of [readOnly, followed]) names.clear();
    }
    stop();
    assert(acknowledged.length > times / 2, `${acknowledged.length} entries were stored`);
    await lab.write('{"last": 0}');
    await lab.agreed();
    await cluster.close();

    // A node notices an edit of its `.storage` only when it next writes there, or when it starts.
    const after = await Lab.open(t, folder, { size: 3 });
    await after.write('{"after": 0}');
    await after.agreed();
    assert.deepEqual(await after.cluster.compareFiles(), []);
    for (const text of await after.files("stateMachine")) {
      const state = v.parse(v.record(v.string(), v.number()), JSON.parse(text));
      assert.deepEqual(
        acknowledged.filter((count) => state[`k${count}`] !== count),
        [],
      );
    }

    // Every version that was kept aside was reported, and every reported version still exists.
    const notices = [...lab.events, ...after.events].flatMap((event) =>
      event.kind === "noticed" && "keptAs" in event.notice ? [event.notice.keptAs] : [],
    );
    const kept = (await readdir(folder)).filter((each) => each.includes(".differs"));
    assert(kept.length > 0);
    const told = new Set(notices.filter((each) => each !== null));
    assert.deepEqual([...told].toSorted(), kept.toSorted());
    for (const file of failed) assert.match(file, /\.(log|storage|state_machine)$/);
  },
);
