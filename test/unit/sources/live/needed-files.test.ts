// The files that a start needs, when another program deletes, replaces or empties them.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { appendFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import {
  cp,
  open as openFile,
  readdir,
  readFile,
  rename,
  rm,
  utimes,
  writeFile,
} from "node:fs/promises";
import { basename, join } from "node:path";
import { test, type TestContext } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import * as fc from "fast-check";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { caseCount } from "../../../support/case-count.ts";
import { longTest } from "../../../support/long-test.ts";
import { until } from "../../../support/until.ts";
import { watchDisk } from "./disk-steps.ts";
import { folderOf, Lab } from "./lab.ts";

const isWine = process.platform === "win32" && process.env["WINEPREFIX"] !== undefined;

const isNeeded = (name: string): boolean => /^cluster\.json$|\.wal$|\.snapshot$/.test(name);

function failedFiles(events: readonly TraceEvent[]): readonly string[] {
  return events
    .flatMap((event) => (event.kind === "failed" ? [event.failure] : []))
    .map((failure) => ("file" in failure ? failure.file : failure.kind))
    .toSorted();
}

/** The texts of a folder's files, by name. */
type Copy = ReadonlyMap<string, string>;

async function copyOf(folder: string): Promise<Copy> {
  const copy = new Map<string, string>();
  // A temporary file may be gone in a moment.
  const names = (await readdir(folder)).filter((name) => !name.endsWith(".raft-lab"));
  for (const name of names.toSorted()) copy.set(name, await readFile(join(folder, name), "utf8"));
  return copy;
}

/** Puts these files back as git does: it deletes each, and writes a new one. All other files stay. */
async function checkOut(
  folder: string,
  copy: Copy,
  isChosen = (_name: string) => true,
): Promise<void> {
  for (const [name, text] of copy) {
    if (!isChosen(name)) continue;
    await rm(join(folder, name), { force: true });
    await writeFile(join(folder, name), text);
  }
}

async function takeSnapshots(lab: Lab): Promise<void> {
  await lab.agreed();
  for (const { id } of lab.cluster.members)
    await lab.act({ kind: "compact", node: id }, "snapshotTaken");
}

async function addNode(lab: Lab): Promise<void> {
  const ended = await lab.act({ kind: "addNode", as: "voter" }, "membershipEnded");
  assert(ended.kind === "membershipEnded" && ended.outcome.kind === "done", JSON.stringify(ended));
}

/** What a read at each running node returns. */
async function valuesOf(lab: Lab): Promise<readonly (string | null)[]> {
  const values = [];
  for (const { id } of lab.cluster.members) {
    if (lab.cluster.portOf(id) === null) continue;
    await lab.agreed();
    const read = await lab.act({ kind: "read", node: id, name: null });
    assert(read.kind === "answered" && read.answer.kind === "read", JSON.stringify(read));
    values.push(read.answer.value);
  }
  return values;
}

/** Opens the cluster of a folder, and notes the files of which the user is told. */
async function open(context: TestContext, folder: string, size = 3) {
  const [restored, moved]: [string[], string[]] = [[], []];
  const lab = await Lab.open(context, folder, {
    size,
    wroteAgain: (file) => void restored.push(file),
    movedAside: (_file, keptAs) => void moved.push(keptAs),
    folderLost: assert.fail,
  });
  const untilRestored = (count: number) =>
    until(`${count} files to return`, () => restored.length >= count || undefined, 30);
  return { folder, lab, restored, moved, untilRestored };
}

/** Three nodes, each with `a` in its snapshot and `b` in its wal. `older` has an earlier snapshot, and no `b`. */
async function openLab(context: TestContext) {
  const opened = await open(context, await folderOf(context));
  const { folder, lab } = opened;
  await lab.write('{"a": 1}');
  await takeSnapshots(lab);
  await lab.write('{"a": 1}');
  await lab.agreed();
  const older = await copyOf(folder);
  await takeSnapshots(lab);
  await lab.write('{"b": 2}');
  await lab.agreed();
  return { ...opened, older };
}

/** `same` replaces a file with a copy of itself. */
type Accident = "none" | "deleted" | "emptied" | "older" | "same";

/** An accident for each file of the folder, in the order of the names. */
const fileCount = 30;
const accidents = fc.array(
  fc.constantFrom<Accident>("none", "none", "deleted", "emptied", "older", "same"),
  {
    minLength: fileCount,
    maxLength: fileCount,
  },
);
const always = (accident: Accident) => Array.from({ length: fileCount }, () => accident);

/** `changed` has the new text of each changed file, or undefined if it is deleted. `copied` lists the other replaced ones. */
async function befall(folder: string, chosen: readonly Accident[], older: Copy) {
  const present = await copyOf(folder);
  assert(present.size <= chosen.length, [...present.keys()].join());
  const changed = new Map<string, string | undefined>();
  const copied: string[] = [];
  for (const [at, [name, before]] of [...present].entries()) {
    const accident = chosen[at] ?? "none";
    const texts = {
      deleted: undefined,
      emptied: "",
      older: older.get(name) ?? before,
      same: before,
    };
    if (accident === "none") continue;
    const [path, text] = [join(folder, name), texts[accident]];
    // In one step, because the cluster may look at any moment. Windows cannot replace an open file.
    if (text === undefined) rmSync(path, { force: true });
    else if (accident === "emptied" || process.platform === "win32") writeFileSync(path, text);
    else {
      writeFileSync(`${folder}.new`, text);
      renameSync(`${folder}.new`, path);
    }
    if (text !== before) changed.set(name, text);
    else copied.push(name);
  }
  return { changed, copied };
}

longTest(
  "whichever files are deleted or replaced under a running cluster, no confirmed write is lost",
  async (context) => {
    const circumstances = fc.record({
      hasCrashed: fc.boolean(),
      adds: fc.boolean(),
      writes: fc.boolean(),
    });
    const property = fc.property(
      accidents,
      circumstances,
      async (chosen, { hasCrashed, adds, writes }) => {
        const { folder, lab, restored, older } = await openLab(context);
        if (adds) await addNode(lab);
        await lab.agreed();
        if (hasCrashed) await lab.act({ kind: "crash", node: "n3" });
        await lab.cluster.settled();
        const { changed, copied } = await befall(folder, chosen, older);
        if (writes) await lab.write('{"c": 3}');
        await lab.cluster.close();

        const { wal, snapshot } = lab.cluster.filesOf("n3");
        const ofCrashed = hasCrashed ? [basename(wal), basename(snapshot)] : [];
        const lost = ofCrashed.filter((name) => changed.has(name));
        const needed = [...changed.keys()].filter((name) => isNeeded(name) && !lost.includes(name));
        // Wine shows a deleted wal until it is closed. A node may replace it for another reason before it notices.
        const mayGoUntold = (name: string) => isWine && name.endsWith(".wal");
        // The copy of a wal is out of date if a write or an election comes before the node has looked.
        const mayBeTold = (name: string) =>
          (writes || hasCrashed) && name.endsWith(".wal") && copied.includes(name);
        const isTold = (name: string) => isNeeded(name) && !mayGoUntold(name) && !mayBeTold(name);
        assert.deepEqual(restored.filter(isTold).toSorted(), needed.filter(isTold));
        assert.equal(failedFiles(lab.events).length, Math.min(lost.length, 1));
        assert(failedFiles(lab.events).every((name) => lost.includes(name)));
        const kept = await copyOf(folder);
        for (const [name, text] of changed) {
          // A node may have written into the other version before it noticed.
          if (!isNeeded(name) || text === undefined || text === "") continue;
          assert(kept.get(`${name}.differs`)?.startsWith(text), `${name} is kept`);
        }

        const size = adds ? 4 : 3;
        const after = await Lab.open(context, folder, { size });
        assert.equal(failedFiles(after.events).length, Math.min(lost.length, 1));
        await after.write('{"d": 4}');
        const values = await valuesOf(after);
        await after.cluster.close();
        const value = `{"a": 1, "b": 2, ${writes ? '"c": 3, ' : ""}"d": 4}`;
        assert.deepEqual(
          values,
          Array.from({ length: size - Math.min(lost.length, 1) }, () => value),
        );
      },
    );
    await fc.assert(property, {
      numRuns: 4 + caseCount(18),
      endOnFailure: true,
      examples: [
        [always("deleted"), { hasCrashed: false, adds: false, writes: false }],
        [always("deleted"), { hasCrashed: true, adds: false, writes: true }],
        [always("older"), { hasCrashed: true, adds: true, writes: false }],
        [always("same"), { hasCrashed: false, adds: true, writes: false }],
      ],
    });
  },
);

interface Mishap {
  readonly context: TestContext;
  readonly folder: string;
  readonly lab: Lab;
  /** The folder before `b` was written and any snapshot was taken. */
  readonly older: Copy;
  /** The present texts of the needed files that the mishap hits. */
  readonly hit: Copy;
  readonly crashed: readonly string[];
  readonly pauseMillis: number;
}

/** Each ends with a stopped cluster, and returns the state that the next start must have. None destroys a file for good. */
const mishaps = {
  async filesComeBack({ folder, lab, older, hit, crashed }: Mishap) {
    await checkOut(folder, older, (name) => hit.has(name));
    // The running nodes notice the other files at the write, and a crashed one at its restart.
    await lab.write('{"c": 3}');
    for (const node of crashed) await lab.act({ kind: "restart", node });
    await checkOut(folder, hit);
    await lab.cluster.close();
    return '"a": 1, "b": 2, "c": 3';
  },
  async slowCopy({ folder, lab, hit, pauseMillis }: Mishap) {
    const copies = [...hit].map(async ([name, text]) => {
      const file = await openFile(join(folder, name), "w");
      const lastLine = text.lastIndexOf("\n", text.length - 2) + 1;
      await file.write(text.slice(0, lastLine));
      const closed = sleep(pauseMillis)
        .then(() => file.write(text.slice(lastLine)))
        .then(() => file.close());
      return { closed };
    });
    const begun = await Promise.all(copies);
    await lab.write('{"c": 3}');
    await Promise.all([lab.cluster.close(), ...begun.map(({ closed }) => closed)]);
    return '"a": 1, "b": 2, "c": 3';
  },
  async fullDisk({ context, folder, lab, hit }: Mishap) {
    const free = watchDisk(context, folder, {
      before({ kind }) {
        if (kind === "write") throw Object.assign(new Error("no space"), { code: "ENOSPC" });
      },
    });
    for (const name of hit.keys()) appendFileSync(join(folder, name), "\n");
    await lab.cluster.close().catch((error: unknown) => assert.match(String(error), /no space/));
    free();
    return '"a": 1, "b": 2';
  },
  async leftoverSnapshots({ folder, lab, older }: Mishap) {
    await lab.cluster.close();
    await checkOut(folder, older, (name) => !name.startsWith("."));
    return '"a": 1';
  },
};

longTest(
  "after files that come back, a slow copy, a full disk or leftover snapshots, all nodes start with one past",
  async (context) => {
    const nodes = ["n1", "n2", "n3"];
    const circumstances = fc.record({
      mishap: fc.constantFrom(...Object.values(mishaps)),
      withSnapshot: fc.subarray(nodes),
      crashed: fc.subarray(nodes, { maxLength: 1 }),
      spared: fc.subarray([0, 1, 2, 3, 4, 5, 6]),
      pauseMillis: fc.integer({ min: 0, max: 600 }),
    });
    const property = fc.property(circumstances, async (drawn) => {
      const { mishap, withSnapshot, crashed, spared, pauseMillis } = drawn;
      const { folder, lab } = await open(context, await folderOf(context));
      await lab.write('{"a": 1}');
      await lab.agreed();
      const older = await copyOf(folder);
      await lab.write('{"b": 2}');
      await lab.agreed();
      for (const node of withSnapshot) await lab.act({ kind: "compact", node }, "snapshotTaken");
      for (const node of crashed) await lab.act({ kind: "crash", node });
      await lab.cluster.settled();
      const needed = [...(await copyOf(folder))].filter(([name]) => isNeeded(name));
      const hit = new Map(needed.filter((_, at) => !spared.includes(at)));
      const state = await mishap({ context, folder, lab, older, hit, crashed, pauseMillis });

      const after = await Lab.open(context, folder, { size: 3 });
      assert.deepEqual(failedFiles(after.events), []);
      await after.write('{"d": 4}');
      assert.deepEqual(await valuesOf(after), Array(3).fill(`{${state}, "d": 4}`));
      await after.cluster.close();
    });
    const example = { withSnapshot: ["n3"], crashed: ["n3"], spared: [], pauseMillis: 300 };
    await fc.assert(property, {
      numRuns: 4 + caseCount(6),
      endOnFailure: true,
      examples: Object.values(mishaps).map((mishap) => [{ ...example, mishap }]),
    });
  },
);

longTest("a crashed node starts again only from the files that it left", async (context) => {
  const { folder, lab, older, moved } = await openLab(context);
  const restart = async () => (await lab.act({ kind: "restart", node: "n3" })).kind;
  // The half of a torn write is part of what the node has left.
  const crashed = lab.act({ kind: "crash", node: "n3", midWrite: true }, "crashed");
  await lab.until("the plan", () => lab.events.find(({ kind }) => kind === "crashPlanned"));
  for (const name of "cdefgh")
    lab.cluster.act(name, { kind: "submit", node: null, command: `{"${name}": 1}` });
  await crashed;
  await lab.cluster.settled();
  const left = await copyOf(folder);
  const { wal, snapshot } = lab.cluster.filesOf("n3");
  const names = [basename(snapshot), basename(wal)];

  await checkOut(folder, older, (name) => names.includes(name));
  assert.equal(await restart(), "failed");
  assert.deepEqual(
    moved,
    names.map((name) => `${name}.differs`),
  );
  assert.equal(await restart(), "failed");
  const withCrlf = new Map(
    names.map((name) => [name, left.get(name)?.replaceAll("\n", "\r\n") ?? ""]),
  );
  await checkOut(folder, withCrlf);
  assert.equal(await restart(), "started");
});

longTest(
  "an edit that keeps a file's length is noticed, and a new time alone is not",
  async (context) => {
    const { lab, restored, untilRestored } = await openLab(context);
    const [touched, edited] = [lab.cluster.filesOf("n1"), lab.cluster.filesOf("n2")];
    const paths = [edited.snapshot, edited.wal];
    await lab.act({ kind: "pause" });
    await lab.cluster.settled();
    for (const path of paths)
      await writeFile(path, (await readFile(path, "utf8")).replace('"n2"', '"n9"'), { flag: "r+" });
    for (const path of [...paths, touched.snapshot, touched.wal]) await utimes(path, 1e9, 1e9);
    await untilRestored(paths.length);
    await lab.cluster.close();
    assert.deepEqual(
      restored,
      paths.map((path) => basename(path)),
    );
  },
);

longTest("a snapshot that appears beside a node without one is moved aside", async (context) => {
  const { lab, moved } = await open(context, await folderOf(context), 1);
  await lab.leader();
  const { snapshot } = lab.cluster.filesOf("n1");
  await writeFile(snapshot, "of another past");
  await until("the notice", () => moved[0], 30);
  assert.equal(await readFile(`${snapshot}.differs`, "utf8"), "of another past");
});

/** A stopped cluster of one node. It has gone on with `undone`, and then an older copy was put over its folder. */
async function afterCheckout(context: TestContext, undone: (lab: Lab) => Promise<void>) {
  const folder = await folderOf(context);
  const first = await open(context, folder, 1);
  await first.lab.write('{"saved": 1}');
  await first.lab.cluster.close();
  const older = await copyOf(folder);
  const second = await open(context, folder, 1);
  await second.lab.write('{"undone": 1}');
  await undone(second.lab);
  await second.lab.agreed();
  await second.lab.cluster.close();
  const undoneFiles = await copyOf(folder);
  await checkOut(folder, older);
  return { ...(await open(context, folder, 1)), undoneFiles };
}

longTest("a new node starts empty, and the files that had its name are kept", async (context) => {
  const { folder, lab, moved, undoneFiles } = await afterCheckout(context, addNode);
  // This entry has the same index and term as the one that was undone.
  await lab.write('{"new": 1}');
  await addNode(lab);
  const value = '{"saved": 1, "new": 1}';
  assert.deepEqual(await valuesOf(lab), [value, value]);
  const { wal, log, nodeOutput } = lab.cluster.filesOf("n2");
  assert.deepEqual(moved, [`${basename(wal)}.differs`]);
  for (const name of [wal, log, nodeOutput].map((path) => basename(path)))
    assert.equal(await readFile(join(folder, `${name}.differs`), "utf8"), undoneFiles.get(name));
});

longTest(
  "an older copy of a stopped cluster starts, also beside a later snapshot",
  async (context) => {
    const { lab, undoneFiles } = await afterCheckout(context, takeSnapshots);
    assert.deepEqual(failedFiles(lab.events), []);
    await lab.write('{"new": 1}');
    assert.deepEqual(await valuesOf(lab), ['{"saved": 1, "new": 1}']);
    const { snapshot } = lab.cluster.filesOf("n1");
    assert.equal(
      await readFile(`${snapshot}.differs`, "utf8"),
      undoneFiles.get(basename(snapshot)),
    );
  },
);

longTest(
  "a snapshot of the same term is not believed by an older copy of its wal",
  async (context) => {
    const { folder, lab } = await open(context, await folderOf(context), 1);
    await lab.write('{"saved": 1}');
    await lab.agreed();
    await lab.cluster.settled();
    const older = await copyOf(folder);
    await lab.write('{"undone": 1}');
    await takeSnapshots(lab);
    await lab.cluster.close();
    await checkOut(folder, older, (name) => !name.startsWith("."));
    const after = await open(context, folder, 1);
    await after.lab.write('{"new": 1}');
    assert.deepEqual(await valuesOf(after.lab), ['{"saved": 1, "new": 1}']);
  },
);

longTest(
  "a crashed node waits for a slow copy of its own wal, and nothing is renamed",
  async (context) => {
    const { lab, moved } = await openLab(context);
    await lab.act({ kind: "crash", node: "n3" });
    await lab.cluster.settled();
    const { wal } = lab.cluster.filesOf("n3");
    const text = await readFile(wal, "utf8");
    const lastLine = text.lastIndexOf("\n", text.length - 2) + 1;
    writeFileSync(wal, text.slice(0, lastLine));
    const restarted = lab.act({ kind: "restart", node: "n3" });
    await sleep(200);
    appendFileSync(wal, text.slice(lastLine));
    assert.equal((await restarted).kind, "started");
    assert.deepEqual(moved, []);
  },
);

longTest("files in a folder that has taken the place of ours are not renamed", async (context) => {
  const folder = await folderOf(context);
  const lab = await Lab.open(context, folder, { size: 1, folderLost() {} });
  await lab.write('{"a": 1}');
  await lab.cluster.settled();
  const backup = await copyOf(folder);
  await lab.write('{"b": 1}');
  await lab.cluster.settled();
  // In place, because Windows cannot rename a folder with open files. The mark of a newer start comes with the files.
  for (const [name, text] of backup)
    writeFileSync(
      join(folder, name),
      name === ".running.json" ? JSON.stringify({ ...JSON.parse(text), id: "0".repeat(16) }) : text,
    );
  await lab.cluster.close().catch(() => {});
  assert.deepEqual(
    (await readdir(folder)).filter((name) => name.includes(".differs")),
    [],
  );
});

/** What the user tells git while the cluster runs, and the command that git then refuses. */
const gitAccidents = [
  { accident: ["stash -u"], refused: "stash pop" },
  { accident: ["add -A", "commit -m later", "checkout HEAD~"], refused: "checkout main" },
  { accident: ["stash"], refused: "stash pop" },
];

longTest(
  "if git refuses a command, the way out that Troubleshooting describes keeps every entry",
  async (context) => {
    for (const { accident, refused } of gitAccidents.slice(0, caseCount(gitAccidents.length))) {
      const [root, aside] = [await folderOf(context), join(await folderOf(context), "lab")];
      const [folder, work] = [join(root, "lab"), join(root, "work.txt")];
      const settings = [
        "user.name=test",
        "user.email=test@example.invalid",
        "commit.gpgsign=false",
      ];
      const git = (words: string) =>
        promisify(execFile)(
          "git",
          [...settings.flatMap((each) => ["-c", each]), ...words.split(" ")],
          { cwd: root },
        );
      const first = await open(context, folder);
      await first.lab.write('{"a": 1}');
      await first.lab.cluster.close();
      await writeFile(work, "old");
      for (const words of ["init -b main", "add -A", "commit -m saved"]) await git(words);
      await writeFile(work, "new");

      const { lab, moved } = await open(context, folder);
      await lab.write('{"b": 2}');
      await takeSnapshots(lab);
      await lab.act({ kind: "crash", node: "n3" });
      await lab.act({ kind: "pause" });
      await lab.cluster.settled();
      // Git for Windows cannot replace the files that a node has open.
      const runsOn = process.platform !== "win32";
      if (!runsOn) for (const node of ["n1", "n2"]) await lab.act({ kind: "crash", node });
      for (const words of accident) await git(words);
      if (runsOn) {
        await lab.act({ kind: "resume" });
        await lab.write('{"c": 3}');
      }
      await lab.cluster.close();
      assert.ok(moved.includes(`${basename(lab.cluster.filesOf("n3").wal)}.differs`));
      await assert.rejects(git(refused));

      await rename(folder, aside);
      await git("checkout -- lab");
      await git(refused);
      await cp(aside, folder, { recursive: true });
      assert.equal(await readFile(work, "utf8"), "new");
      const after = await open(context, folder);
      const value = runsOn ? '{"a": 1, "b": 2, "c": 3}' : '{"a": 1, "b": 2}';
      assert.deepEqual(await valuesOf(after.lab), Array(3).fill(value));
      await after.lab.cluster.close();
    }
  },
);

longTest(
  "a paused cluster soon writes deleted files again, and says what a crashed node has lost",
  async (context) => {
    const { folder, lab, restored, untilRestored } = await openLab(context);
    await lab.act({ kind: "crash", node: "n3" });
    await lab.act({ kind: "pause" });
    await lab.cluster.settled();
    const { wal, snapshot } = lab.cluster.filesOf("n1");
    const needed = [snapshot, wal, join(folder, "cluster.json")];
    const lost = lab.cluster.filesOf("n3").snapshot;
    for (const path of [...needed, lost]) await rm(path);
    await lab.until("the loss", () => lab.events.find(({ kind }) => kind === "failed"));
    await untilRestored(needed.length);
    await lab.cluster.close();
    assert.deepEqual(
      restored.toSorted(),
      needed.map((path) => basename(path)),
    );
    assert.deepEqual(failedFiles(lab.events), [basename(lost)]);
  },
);

test("a deleted .log, .storage, .state_machine or output file returns without a write", async (context) => {
  const { lab, untilRestored } = await openLab(context);
  await lab.act({ kind: "pause" });
  await lab.cluster.settled();
  const { log, storage, stateMachine, nodeOutput } = lab.cluster.filesOf("n1");
  const derived = [log, storage, stateMachine];
  const read = () => Promise.all(derived.map((path) => readFile(path, "utf8")));
  const before = await read();
  for (const path of derived) await rm(path);
  await untilRestored(derived.length);
  await lab.cluster.settled();
  // Windows cannot read the lines before the snapshot from a deleted file.
  const from = process.platform === "win32" ? 1 : 0;
  assert.deepEqual((await read()).slice(from), before.slice(from));
  await rm(nodeOutput);
  await until("the output", () => readFile(nodeOutput).catch(() => undefined));
  await lab.cluster.close();
});
