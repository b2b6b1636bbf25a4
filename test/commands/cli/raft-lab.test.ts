import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { gzipSync } from "node:zlib";
import * as v from "valibot";
import { visibleNamesIn } from "../../support/visible-names.ts";
import { listFoldersRecursively } from "../../../src/hosts/cli/folders.ts";
import { runCommandLine, subcommands } from "../../../src/entries/cli/command-line.ts";
import { commandFile } from "../../support/entry-points.ts";

// Tests the command with real output of raftos, and with folders that are made here. The command runs as a
// process of its own only where that makes a difference.

const root = join(import.meta.dirname, "../../..");
const fixtures = join(root, "test/fixtures/raftos-sets");

const findingSchema = v.strictObject({
  file: v.string(),
  line: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1))),
  code: v.string(),
  severity: v.picklist(["error", "warning", "information", "hint"]),
  message: v.pipe(v.string(), v.minLength(1)),
  related: v.array(v.strictObject({ file: v.string(), line: v.number(), message: v.string() })),
});
type Finding = v.InferOutput<typeof findingSchema>;

/**
 * The findings of an independent script, by folder. A finding names its file and line, or only the index of
 * an entry if it concerns several files.
 */
const expectedSchema = v.record(
  v.string(),
  v.array(
    v.object({
      code: v.string(),
      severity: v.string(),
      file: v.optional(v.string()),
      line: v.optional(v.number()),
      index: v.optional(v.number()),
    }),
  ),
);

interface Ended {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

async function run(...args: readonly string[]): Promise<Ended> {
  let [out, err] = ["", ""];
  const code = await runCommandLine(args, {
    out: (text) => (out += text),
    err: (text) => (err += text),
    version: () => Promise.reject(new Error("only the process knows")),
  });
  return { code, out, err };
}

function spawned(...args: readonly string[]): Promise<Ended> {
  return new Promise((resolve) => {
    const options = { timeout: 60_000, maxBuffer: 1e8 };
    execFile(process.execPath, [commandFile, ...args], options, (error, out, err) => {
      resolve({ code: error === null ? 0 : Number(error.code ?? NaN), out, err });
    });
  });
}

function findingsOf({ out }: Ended): readonly Finding[] {
  return v.parse(v.array(findingSchema), JSON.parse(out));
}

async function folderWith(
  t: TestContext,
  files: Readonly<Record<string, string>>,
): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-cli-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) {
    await mkdir(join(folder, name, ".."), { recursive: true });
    await writeFile(join(folder, name), text);
  }
  return folder;
}

const isWindows = process.platform === "win32";
const good = '{"term": 1, "command": {"x": 1}}\n';
const other = '{"term": 1, "command": {"x": 2}}\n';

for (const set of visibleNamesIn(fixtures).filter((name) => !name.endsWith(".txt"))) {
  test(`what is known of ${set} is found, and nothing else is wrong there`, async () => {
    const ended = await run("check", join(fixtures, set), "--recursive", "--format", "json");
    const serious = findingsOf(ended).filter(({ severity }) => /error|warning/.test(severity));
    const text = await readFile(join(fixtures, set, "expected.json"), "utf8");
    const expected = Object.entries(v.parse(expectedSchema, JSON.parse(text))).flatMap(
      ([folder, list]) =>
        list.map((each) => ({ folder: folder === "." ? "" : `${folder}/`, ...each })),
    );
    const left = new Set(serious);
    for (const { folder, code, severity, file, line, index } of expected) {
      if (severity === "information") continue;
      const found = serious.filter(
        (each) =>
          each.file.slice(0, each.file.lastIndexOf("/") + 1) === folder &&
          each.code === code &&
          each.severity === severity &&
          (file === undefined || each.file === folder + file) &&
          (line === undefined || each.line === line) &&
          (index === undefined || each.line === index),
      );
      assert(found.length > 0, `${folder}: ${code} was not found`);
      for (const each of found) left.delete(each);
    }
    assert.deepEqual([...left], []);
    // The set e1 holds only sent messages. It has no entries, so the command ends with 3.
    // In two sets, our own expected.json has terms, so it counts as a log that was not read.
    const withoutError = /^(?:e1|b4|b5)_/.test(set) ? 3 : 0;
    assert.equal(
      ended.code,
      serious.some(({ severity }) => severity === "error") ? 1 : withoutError,
    );
  });
}

test("files of one folder are checked together, those of folders below only when asked", async (t) => {
  const folder = await folderWith(t, {
    "127.0.0.1_1.log": good,
    "127.0.0.1_2.log": good,
    "below/127.0.0.1_2.log": other,
    "two/127.0.0.1_1.log": good,
    "two/127.0.0.1_2.log": other,
    "node_modules/x/127.0.0.1_1.log": "torn",
    ".hidden/127.0.0.1_1.log": "torn",
  });
  assert.deepEqual(findingsOf(await run("check", folder, "--format", "json")), []);
  const ended = await run("check", folder, "--recursive", "--format", "json");
  const findings = findingsOf(ended);
  assert.deepEqual(
    findings.map(({ file, line, code }) => [file, line, code]),
    [
      ["two/127.0.0.1_1.log", 1, "log-matching"],
      ["two/127.0.0.1_2.log", 1, "log-matching"],
    ],
  );
  assert.equal(findings[0]?.related[0]?.file, "two/127.0.0.1_2.log");
  assert.equal(ended.code, 1);
});

test("text has a line for each finding, what it refers to below, and a summary", async (t) => {
  const folder = await folderWith(t, { "127.0.0.1_1.log": good, "127.0.0.1_2.log": other });
  const { out, err, code } = await run("check", folder);
  const lines = out.split("\n");
  const [first = "", second = ""] = lines;
  assert(first.startsWith(`${join(folder, "127.0.0.1_1.log")}:1:`), first);
  assert.match(first.slice(folder.length), /:1:\d+ error log-matching .*\(Raft §5\.3\)$/);
  assert(second.startsWith(`    ${join(folder, "127.0.0.1_2.log")}:1 `), second);
  assert.deepEqual(lines.slice(-2), ["2 files in 1 folder: 2 errors, 0 warnings.", ""]);
  assert.equal(err, "");
  assert.equal(code, 1);
});

test("an empty file has no line, and neither has what is no file", async (t) => {
  const folder = await folderWith(t, {
    "127.0.0.1_1.log": good,
    "127.0.0.1_1.storage": '{"term": 1, "voted_for": null}',
    "127.0.0.1_1.state_machine": "",
  });
  const odd = join(folder, "127.0.0.1_2.log");
  // Windows has no /dev/zero, so a folder takes its place there.
  await (isWindows ? mkdir(odd) : symlink("/dev/zero", odd));
  const findings = findingsOf(await run("check", folder, "--format", "json"));
  assert.deepEqual(
    findings.map(({ file, line, code }) => [file, line, code]),
    [
      ["127.0.0.1_1.state_machine", null, "empty-file"],
      ["127.0.0.1_2.log", null, "not-a-file"],
    ],
  );
});

const linkless = isWindows && "only administrators make links on Windows";

test(
  "a link to a log is named in a folder, and followed if it is named itself",
  { skip: linkless },
  async (t) => {
    const folder = await folderWith(t, {});
    const link = join(folder, "etcd-0.log");
    await symlink(join(root, "test/fixtures/dialects/op-1-etcd-json.log"), link);
    const listed = await run("check", folder, "--format", "json");
    assert.deepEqual(
      [findingsOf(listed).map(({ code }) => code), listed.code],
      [["not-a-file"], 3],
    );
    assert.equal((await run("check", link)).code, 0);
  },
);

test("of each check it is said whether it holds, is broken, or cannot be decided", async (t) => {
  const files = { "127.0.0.1_1.log": good, "127.0.0.1_2.log": good };
  const { out, err, code } = await run("checks", await folderWith(t, files));
  assert.match(out, /^holds +log-matching +If two logs .* \(Raft §5\.3\)$/m);
  assert.match(out, /^cannot be checked +one-vote-per-term +Nothing here shows it: A node votes/m);
  assert.match(out, /\nholds: 1, broken: 0, cannot be checked: \d\d\.\n$/);
  assert.deepEqual([err, code], ["", 0]);
  const broken = await run("checks", await folderWith(t, { ...files, "127.0.0.1_2.log": other }));
  assert.match(
    broken.out,
    /^broken +log-matching +127\.0\.0\.1_1\.log:1: Entry 1 of .* \(Raft §5\.3\)$/m,
  );
  assert.equal(broken.code, 1);
});

test("checks takes its verdict from what check proves, and reads saved runs", async (t) => {
  const entry = (command: string) => `{"index": 1, "term": 1, "command": "${command}"}\n`;
  const named = await run(
    "checks",
    await folderWith(t, { "oak.raft.log": entry("a"), "elm.raft.log": entry("b") }),
  );
  assert.match(named.out, /^broken +log-matching +elm\.raft\.log:1: .* different command on oak,/m);
  assert.equal(named.code, 1);
  const sittings = "test/released/bc53a7f/2-sittings/lab";
  const [part = ""] = await readdir(join(sittings, "kept-runs"));
  for (const path of [sittings, join(sittings, "kept-runs", part)]) {
    const { out, code } = await run("checks", path);
    assert.match(out, /^holds +leader-completeness .* A saved run shows it/m);
    assert.equal(code, 0);
  }
});

test("a folder without files of nodes is no error, and does not pass for a good one", async (t) => {
  const folder = await folderWith(t, { "app.log": "hello\n" });
  const { out, err, code } = await run("check", folder);
  assert.equal(out, "0 files in 1 folder: nothing was checked.\n");
  assert.match(err, /^raft-lab: nothing was checked: .*127\.0\.0\.1_8000\.log.*\.\n$/);
  assert.equal(code, 3);
  const json = await run("check", folder, "--recursive", "--format", "json");
  assert.deepEqual([json.out, json.code], ["[]\n", 3]);
});

const etcd = (node: string, term: number) =>
  `{"ts":"2025-03-02T10:00:00Z","msg":"${node} became candidate at term ${term}"}\n` +
  `{"ts":"2025-03-02T10:00:01Z","msg":"${node} received MsgVoteResp from a3a3a3a3a3a3a3a3 at term ${term}"}\n` +
  `{"ts":"2025-03-02T10:00:01Z","msg":"${node} became leader at term ${term}"}\n`;

test("files in several folders are checked together, and named by their paths", async (t) => {
  const folder = await folderWith(t, {
    "one/etcd.log": etcd("a1a1a1a1a1a1a1a1", 3),
    "two/etcd.log": etcd("a2a2a2a2a2a2a2a2", 3),
  });
  const files = ["one", "two"].map((each) => join(folder, each, "etcd.log"));
  const { out, code } = await run("check", ...files);
  assert(out.startsWith(`${files[1]}:3:1 error election-safety `), out);
  assert.match(out, /\n2 files: 1 error, 0 warnings\.\n$/);
  assert.equal(code, 1);
  const [found] = findingsOf(await run("check", ...files, "--format", "json"));
  assert.equal(found?.file, files[1]);
});

test("compressed logs and older parts of a log are read, but not those of an older run of a lab", async (t) => {
  const folder = await folderWith(t, { "etcd.log.1": etcd("a1a1a1a1a1a1a1a1", 3) });
  await writeFile(join(folder, "etcd.log.2.gz"), gzipSync(etcd("a2a2a2a2a2a2a2a2", 3)));
  await writeFile(join(folder, "out.log"), "S1 starts election T1\nS1 becomes leader T1\n");
  await writeFile(join(folder, "out.log.1"), "S2 starts election T1\nS2 becomes leader T1\n");
  const { out } = await run("check", folder);
  assert.match(
    out,
    /^\S+etcd\.log\.2\.gz:3:1 error election-safety .*\n.*\n\S+out\.log\.1 information not-compared .*\nRead 3 logs.*\nLeaders: .*\n.*\nStands out: .*\nFor a complete result.*\n3 files in 1 folder: 1 error/,
  );
});

test("the output of another program can be piped into the command", async () => {
  const child = execFile(process.execPath, [commandFile, "check", "-"]);
  let out = "";
  child.stdout?.on("data", (text: string) => (out += text));
  child.stdin?.end(etcd("a1a1a1a1a1a1a1a1", 3) + etcd("a2a2a2a2a2a2a2a2", 3));
  const code = await new Promise((resolve) => child.on("close", resolve));
  assert.match(out, /^standard input:6:1 error election-safety /);
  assert.equal(code, 1);
});

test("a finding names the node of its file, also if only that file is given", async (t) => {
  const members = [{ id: "n2", name: "node2", address: "127.0.0.1:8001" }];
  const folder = await folderWith(t, {
    "cluster.json": JSON.stringify({ members }),
    "127.0.0.1_8001.log": `${good}{"te`,
  });
  for (const path of [folder, join(folder, "127.0.0.1_8001.log")]) {
    const { out } = await run("check", path, "--format", "json");
    const findings = v.parse(v.array(findingSchema), JSON.parse(out));
    assert.equal(findings.length, 1);
    assert.match(findings[0]?.message ?? "", /^node2: The last line is incomplete/);
  }
});

test("of two copies of a file one is read, and the other is named", async (t) => {
  const folder = await folderWith(t, {
    "127.0.0.1_1.log": good,
    "127.0.0.1_1 (1).log": other,
    "127.0.0.1_2 (2).log": good,
    "127.0.0.1_2 (1).log": good,
  });
  const { out, code } = await run("check", folder);
  const lines = out.replaceAll(join(folder, "/"), "").split("\n");
  assert.match(
    lines[0] ?? "",
    /^127\.0\.0\.1_1 \(1\)\.log information copy .* copy of 127\.0\.0\.1_1\.log\./,
  );
  assert.match(lines[1] ?? "", /^127\.0\.0\.1_2 \(2\)\.log information copy .*_2 \(1\)\.log\./);
  assert.match(lines[2] ?? "", /^Compared entry 1 of /);
  assert.equal(lines[3], "2 files in 1 folder: 0 errors, 0 warnings.");
  assert.equal(code, 0);
});

test("the same folder gives the same result", async () => {
  const args = ["check", join(fixtures, "d1_kill9_v0.2.6"), "-r", "--format", "json"];
  assert.deepEqual(await run(...args), await spawned(...args));
});

test("what a file says cannot move the cursor of a terminal", async (t) => {
  // On Windows, the name of a file cannot contain Escape.
  const name = `${isWindows ? "" : "\u001b"}[2J\u009b\u202e.raft.log`;
  const folder = await folderWith(t, {
    "127.0.0.1_1.log": '{"term": 1, "command": {"\u001b[2J\u202e": 1}}\n\u001b[31mred\n',
    [name]: "torn",
  });
  const { out } = await run("check", folder);
  assert.match(out, /torn-line|malformed-line/);
  assert.doesNotMatch(out, /(?!\n)[\p{Cc}\p{Cf}]/u);
  const json = await run("check", folder, "--format", "json");
  assert.doesNotMatch(json.out, /(?!\n)[\p{Cc}\p{Cf}]/u);
  assert(findingsOf(json).some(({ file }) => file === name));
  const { err } = await run("\u001b[2J\u009b");
  assert.doesNotMatch(err, /(?!\n)[\p{Cc}\p{Cf}]/u);
});

test("raft-lab alone and raft-lab help print the help", async () => {
  const { out } = await run("--help");
  assert.deepEqual(await run(), { code: 2, out, err: "" });
  assert.deepEqual(await run("help"), { code: 0, out, err: "" });
  assert.match((await run("help", "checks")).out, /^Usage: raft-lab checks /);
});

test("no property holds in a run that was not read whole", async (t) => {
  const runs = "test/released/bc53a7f/2-sittings/lab/kept-runs";
  const [part = ""] = await readdir(runs);
  const lines = (await readFile(join(runs, part), "utf8")).split("\n").with(40, "{");
  const folder = await folderWith(t, { "a.rafttrace": lines.join("\n") });
  const { code, out } = await run("checks", join(folder, "a.rafttrace"));
  assert.match(out, /^holds: 0, broken: 0/m);
  assert.equal(code, 3);
});

test("checks says so if a folder decides no property", async (t) => {
  const { code, err } = await run("checks", await folderWith(t, { "a.txt": "" }));
  assert.equal(code, 3);
  assert.match(err, /nothing in .* decides any of these properties/);
});

test("a wrong command is told, and ends with 2", async (t) => {
  const folder = await folderWith(t, { "a.txt": "" });
  for (const [args, reported] of [
    [["chekc", folder], /unknown command chekc/],
    [["check"], /name a FOLDER/],
    [["check", folder, folder], /one FOLDER only/],
    [["check", folder, "--format", "xml"], /--format must be text or json, not xml/],
    [["check", folder, "--fast"], /--fast/],
    [["checks", folder, "--recursive"], /checks takes a FOLDER and no options/],
    [["checks", folder, "--format", "json"], /checks takes a FOLDER and no options/],
    [["checks", join(folder, "nowhere")], /nowhere does not exist/],
    [["check", join(folder, "none")], /none does not exist/],
    [["checks", join(folder, "a.txt")], /a\.txt is not a folder/],
    [["check", join(folder, "a.txt"), folder], /one FOLDER only/],
    [["check", join(folder, "a.txt"), join(folder, "b.txt")], /b\.txt does not exist/],
    [["check", join(folder, "a.txt"), "--recursive"], /--recursive needs a FOLDER/],
  ] as const) {
    const { code, out, err } = await run(...args);
    assert.equal(code, 2, args.join(" "));
    assert.match(err, reported);
    assert.equal(out, "");
  }
  assert.deepEqual(await spawned("check"), await run("check"));
});

test("the options of check may come before its name", async (t) => {
  const folder = await folderWith(t, { "a/127.0.0.1_1.log": good });
  const before = await run("--format", "json", "-r", "check", folder);
  assert.equal(before.code, 0);
  assert.deepEqual(before, await run("check", folder, "--format", "json", "-r"));
});

test("help and version are told", async () => {
  const manifest: unknown = JSON.parse(await readFile(join(root, "package.json"), "utf8"));
  const { version } = v.parse(v.object({ version: v.string() }), manifest);
  assert.deepEqual(await spawned("--version"), { code: 0, out: `${version}\n`, err: "" });
  const { code, out } = await spawned("check", "--help");
  assert.equal(code, 0);
  assert.match(out, /^Usage: raft-lab check FOLDER_OR_FILES /);
});

test("a folder that cannot be listed is told, and the others are still visited", async (t) => {
  const folder = await folderWith(t, { "a/127.0.0.1_1.log": good });
  assert.deepEqual(await listFoldersRecursively(folder), { folders: ["", "a"], unreadable: [] });
  const none = await listFoldersRecursively(join(folder, "none"));
  assert.deepEqual(none, { folders: [""], unreadable: [{ folder: "", error: "ENOENT" }] });
});

test("the help fits on a screen, and each command in it has a help of its own", async () => {
  const { out } = await run("--help");
  const lines = out.trimEnd().split("\n");
  assert(lines.length <= 24, `${lines.length} lines`);
  assert.deepEqual(
    lines.filter((line) => line.length > 80),
    [],
  );
  const names = lines.flatMap((line) => /^ {2}([a-z]+) /.exec(line)?.[1] ?? []);
  assert.deepEqual(names.toSorted(), subcommands.map(({ name }) => name).toSorted());
  for (const name of names) {
    const help = await run(name, "--help");
    const [usage = ""] = help.out.split("\n\n");
    const described = [...usage.matchAll(/^(?:Usage:)? +raft-lab (\w+)/gm)].map(([, of]) => of);
    assert.deepEqual(new Set(described), new Set([name]));
    assert.match(help.out, /exit code|Exits with/, name);
  }
});
