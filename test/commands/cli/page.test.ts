import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { gunzipSync } from "node:zlib";
import { runCommandLine } from "../../../src/entries/cli/command-line.ts";
import { openRun } from "../../../src/sources/saved/index.ts";
import { longTest } from "../../support/long-test.ts";

const released = join(import.meta.dirname, "../../released");
const failure = join(released, "01388a2/1-traces/virtual.rafttrace");
const simulation = join(released, "225f3d1/2-traces/simulation.rafttrace");
const report = join(released, "01388a2/2-class/class/student-b/lab-report.html");
const plain = "<!DOCTYPE html><body><script>main()</script></body>";

const folder = await mkdtemp(join(tmpdir(), "raft lab-"));
const at = (name: string) => join(folder, name);
await writeFile(at("raft-lab.html"), plain);
after(() => rm(folder, { recursive: true, force: true }));

/** `first` is what the command has printed while the page did not exist yet. */
async function page(name: string, ...args: readonly string[]) {
  let [first, out, err] = ["", "", ""];
  const code = await runCommandLine(["page", ...args, "--out", at(name)], {
    out: (text) => (existsSync(at(name)) ? (out += text) : (first += text)),
    err: (text) => (err += text),
    version: () => Promise.reject(new Error("not asked for")),
    programFolder: folder,
  });
  return { code, first, out, err };
}

async function runIn(path: string) {
  const opened = await openRun(path);
  assert(opened.kind === "run", opened.problem?.text);
  const { history, run, bookmarks } = opened;
  const { diagnoses, logSummary, about } = run.description;
  const findings = history.findings.map(({ text }) => text);
  return {
    events: history.events(0, history.count),
    findings,
    bookmarks,
    diagnoses,
    story: logSummary,
    about,
  };
}

test("without a run, the page is the plain one, and replaces a file only with --force", async () => {
  assert.equal((await page("plain.html")).code, 0);
  assert.equal(await readFile(at("plain.html"), "utf8"), plain);
  const again = await page("plain.html", failure);
  assert.deepEqual([again.code, again.out], [2, ""]);
  assert.match(again.err, /already exists.*--force/);
  assert.equal((await page("plain.html", failure, "--force")).code, 0);
  assert.notEqual(await readFile(at("plain.html"), "utf8"), plain);
});

test("the command says what the page shows of a program before it writes the page", async () => {
  const { code, first, out, err } = await page("failure.html", failure);
  assert.deepEqual([code, err], [0, ""]);
  assert.equal(
    first,
    "The page contains lines of your code (from raft.go), everything that your program printed and the values of your variables. Anybody who gets the file can read this.\n",
  );
  assert.match(out, /failure\.html is written/);
  assert.equal((await page("simulation.html", simulation)).first, "");
});

longTest(
  "a page gives back the run of each release, of a report, and of another page",
  async () => {
    const runs = [
      "e9fd98e/traces/live",
      "225f3d1/2-traces/moment",
      "225f3d1/2-traces/recording",
      "01388a2/1-traces/own-nodes",
      "01388a2/1-traces/played-log",
    ].map((name) => join(released, `${name}.rafttrace`));
    for (const source of [...runs, report, failure, at("back.html")]) {
      const before = await runIn(source);
      assert.equal((await page("back.html", source, "--force")).code, 0, source);
      assert.deepEqual(await runIn(at("back.html")), before, source);
    }
  },
);

test("logs are played, as a folder or as files, and the page names no folder above them", async () => {
  const logs = at("logs");
  await mkdir(logs);
  const files = [1, 2].map((node) => join(logs, `node${node}.log`));
  for (const [index, file] of files.entries()) {
    const lines = ["follower at term 1", "candidate at term 2", "leader at term 2"];
    const id = `8e9e05c52164694${index}`;
    const text = lines.map((line, second) => {
      return `2024-01-01 10:00:0${second}.00000${index} I | raft: ${id} became ${line}\n`;
    });
    await writeFile(file, text.join(""));
  }
  for (const args of [[logs], files]) {
    const { code, first, out } = await page("logs.html", ...args, "--force");
    assert.equal(code, 0);
    assert.match(first + out, /^The page contains names and quotes from the logs\./);
    const { about, findings, story } = await runIn(at("logs.html"));
    assert.deepEqual(about, { kind: "logs", name: "logs" });
    assert.match(findings.join(), /term 2/);
    assert(story !== undefined);
    const [, gzip = ""] = /"gzip":"([^"]*)"/.exec(await readFile(at("logs.html"), "utf8")) ?? [];
    assert(!gunzipSync(Buffer.from(gzip, "base64")).includes(folder));
  }
});

test("--force keeps a lab report, because it holds answers", async () => {
  await cp(report, at("mine.html"));
  const { out } = await page("mine.html", at("mine.html"), "--force");
  assert.match(out, /The lab report is kept as .*mine\.old-1\.html\./);
  assert.deepEqual(await readFile(at("mine.old-1.html")), await readFile(report));
});

test("a run that ends early is exported with a remark", async () => {
  await writeFile(at("torn"), (await readFile(simulation)).subarray(0, 20_000));
  const { code, err } = await page("torn.html", at("torn"));
  assert.equal(code, 0);
  assert.match(err, /torn: Line \d+ is incomplete/);
});

test("a wrong command gets a sentence, and writes nothing", async () => {
  await writeFile(at("notes.txt"), "milk\n");
  await writeFile(at("new.rafttrace"), '{"rafttrace":99}\n');
  const cases: readonly (readonly [string, readonly string[], number, RegExp])[] = [
    ["no.txt", [], 2, /must end with \.html/],
    ["nowhere/no.html", [], 2, /the folder .*nowhere does not exist/],
    ["no.html", [at("gone.rafttrace")], 2, /gone\.rafttrace does not exist/],
    ["no.html", [at("new.rafttrace")], 2, /cannot be opened as a run\. Line 1 begins/],
    ["no.html", [at("raft-lab.html")], 2, /cannot be opened as a run\. It is not/],
    ["no.html", [at("notes.txt"), failure], 2, /a page can contain only one run/],
    ["no.html", [at("notes.txt")], 3, /no saved run, and no log/],
  ];
  for (const [name, args, exitCode, sentence] of cases) {
    const { code, err } = await page(name, ...args);
    assert.match(err, sentence);
    assert.deepEqual([code, existsSync(at(name))], [exitCode, false]);
  }
});

test("a lesson is not taken for a log", async () => {
  await writeFile(at("own.raft"), "title A lesson\nnodes 3\nelect n1 by n2\n");
  const { code, err } = await page("lesson.html", at("own.raft"));
  assert.equal(code, 2);
  assert.match(err, /own\.raft is a lesson or a puzzle/);
});
