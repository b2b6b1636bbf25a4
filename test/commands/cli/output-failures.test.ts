/** What happens around a command: a closed pipe, a file that cannot be written, a missing folder. */
import assert from "node:assert/strict";
import { execFile, spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { parse } from "jsonc-parser";
import { runCommandLine } from "../../../src/entries/cli/command-line.ts";
import { openRun } from "../../../src/sources/saved/index.ts";
import { folderWith, fullMarks, prefixed } from "../../features/teaching/support/class-fixtures.ts";
import { commandFile } from "../../support/entry-points.ts";
import { longTest } from "../../support/long-test.ts";

const program = join(import.meta.dirname, "../../features/own-nodes/commands/fixed-leader.ts");
const node = [process.execPath, program, "unelected"];

/** The words for a short run in which a rule is broken. */
function brokenRun(...flags: readonly string[]): readonly string[] {
  return ["run", "--wire", "maelstrom", "--seconds", "0.2", ...flags, "--", ...node];
}

/** `meddle` gets the process as soon as it has started. */
async function raftLab(
  cwd: string,
  args: readonly string[],
  meddle: (child: ChildProcessWithoutNullStreams) => void = () => {},
  TMPDIR = cwd,
) {
  const env = { ...process.env, TMPDIR, TEMP: TMPDIR };
  const child = spawn(process.execPath, [commandFile, ...args], { cwd, env, timeout: 120_000 });
  let [out, err] = ["", ""];
  child.stdout.setEncoding("utf8").on("data", (text: string) => (out += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (err += text));
  meddle(child);
  await once(child, "close");
  return { code: child.exitCode, out, err };
}

function stopReading({ stdout, stderr }: ChildProcessWithoutNullStreams): void {
  stdout.destroy();
  stderr.destroy();
}

longTest(
  "mark writes its file and has its exit code although nobody reads its output",
  async (t) => {
    const folder = await folderWith(t, {
      ...prefixed("class/anna/", fullMarks),
      "class/bo/a.log": "",
    });
    const { code } = await raftLab(folder, ["mark", "class", "--out", "m.csv"], stopReading);
    assert.equal(code, 1);
    assert.match(await readFile(join(folder, "m.csv"), "utf8"), /anna/);
  },
);

longTest("run saves its run and has its exit code although nobody reads its output", async (t) => {
  const folder = await folderWith(t, {});
  const { code } = await raftLab(folder, brokenRun("--out", "a.rafttrace"), stopReading);
  assert.deepEqual([code, await readdir(folder)], [1, ["a.rafttrace"]]);
});

const onLinux = { skip: process.platform !== "linux" && "only Linux has /dev/full" };

test("output that does not fit on the disk is an error", onLinux, async () => {
  const args = ["-c", '"$0" "$1" mark --example > /dev/full', process.execPath, commandFile];
  const stderr = "raft-lab: the output cannot be written: the disk is full\n";
  await assert.rejects(promisify(execFile)("/bin/sh", args), { code: 2, stderr });
});

test("a file that cannot be written is refused before the work begins", async (t) => {
  const folder = await folderWith(t, { ...prefixed("anna/", fullMarks), plain: "" });
  const commands = {
    "a.rafttrace": (out: string) => brokenRun("--out", out),
    "a.csv": (out: string) => ["mark", folder, "--out", out],
    "a.html": (out: string) => ["report", join(folder, "anna"), "--force", "--out", out],
    "a.json": (out: string) => ["teach", join(folder, "anna"), "--yes", "--out", out],
  };
  for (const [name, argsFor] of Object.entries(commands)) {
    await mkdir(join(folder, name));
    for (const [parent, why] of [
      [join(folder, "none"), `the folder ${join(folder, "none")} does not exist`],
      [join(folder, "plain"), `${join(folder, "plain")} is not a folder`],
      [folder, "it is a folder"],
    ] as const) {
      let text = "";
      const add = (more: string) => void (text += more);
      const terminal = { out: add, err: add, version: () => Promise.resolve("") };
      const code = await runCommandLine(argsFor(join(parent, name)), terminal);
      const sentence = `raft-lab: ${join(parent, name)} cannot be written: ${why}`;
      assert.deepEqual([code, text.split("\n")[0]], [2, sentence]);
    }
  }
});

const withModes = { skip: process.platform === "win32" && "Windows has no modes for folders" };

test("a folder without the right to write is refused", withModes, async (t) => {
  const folder = await folderWith(t, {});
  await chmod(folder, 0o555);
  // Root may write everywhere, so it becomes another user first.
  const code = `import(process.argv[1]).then(({ refuseUnwritable }) => {
    if (process.getuid() === 0) process.setuid(65534);
    return refuseUnwritable("a.csv").catch(({ message }) => console.log(message));
  })`;
  const args = ["-e", code, import.meta.resolve("../../../src/hosts/cli/out-file.ts")];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: folder });
  assert.equal(stdout, "a.csv cannot be written: you have no permission to write there\n");
});

longTest("a run whose folder is removed meanwhile is reported, and saved elsewhere", async (t) => {
  const folder = await folderWith(t, {});
  await mkdir(join(folder, "runs"));
  const args = [...brokenRun("--out", "runs/a.rafttrace"), "removing", join(folder, "runs")];
  const { code, out, err } = await raftLab(folder, args);
  assert.equal(code, 2);
  assert.match(out, /^Your nodes broke a rule of Raft: [1-9]\d* errors?/m);
  const [, other = ""] =
    /cannot be written .*\nThe run is saved as (.+) instead\.\n$/.exec(err) ?? [];
  assert.equal((await openRun(other)).kind, "run");
});

longTest("run says that the folder for temporary files is missing", async (t) => {
  const folder = await folderWith(t, {});
  const { code, err } = await raftLab(folder, brokenRun(), undefined, join(folder, "none"));
  assert.equal(code, 2);
  assert.match(err, /^raft-lab: .*The folder for temporary files, .*none, does not exist\. .*\n$/);
});

const controls = "\u009b2J\u007f\u202e\u2066";

longTest(
  "the JSON of run has no character that controls a terminal, and the same value",
  async (t) => {
    const folder = await folderWith(t, {
      [`node${controls}.py`]: "import raftos\nraftos.register()\n",
    });
    const { out } = await raftLab(folder, [...brokenRun("--format", "json"), controls]);
    const { out: proposal } = await raftLab(folder, ["run"]);
    for (const text of [out, proposal]) {
      assert.doesNotMatch(text, /[\u007f-\u009f\u202e\u2066]/);
      assert(JSON.stringify(parse(text)).includes(controls), text);
    }
  },
);
