import assert from "node:assert/strict";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { runCommandLine } from "../../../../src/entries/cli/command-line.ts";
import { typedIn } from "../../../../src/features/teaching/report/index.ts";
import { labStudent } from "../unit/checklist/lab-student.ts";
import { longTest } from "../../../support/long-test.ts";

const fixtures = join(import.meta.dirname, "../../../fixtures");
const savedRun = join(fixtures, "runs/version-2.rafttrace");

let folder = "";
before(async () => void (folder = await mkdtemp(join(tmpdir(), "raft lab-"))));
after(() => rm(folder, { recursive: true, force: true }));

async function report(...args: readonly string[]) {
  let [out, err] = ["", ""];
  const code = await runCommandLine(["report", ...args], {
    out: (text) => (out += text),
    err: (text) => (err += text),
    version: () => Promise.reject(new Error("not asked for")),
  });
  return { code, out, err };
}

test("a saved run becomes one HTML file, in which no path stands", async () => {
  const file = join(folder, "lab.html");
  const { code, out, err } = await report(
    savedRun,
    "--out",
    file,
    "--title",
    "Lab 4",
    "--name",
    "Ann",
  );
  assert.deepEqual([code, err], [0, ""]);
  assert.match(out, /lab\.html is written, with \d figures\.\n$/);
  const html = await readFile(file, "utf8");
  assert.match(html, /<h1>Lab 4<\/h1>/);
  assert.match(html, />Ann<\/div>/);
  assert(!html.includes(folder) && !html.includes(fixtures));
});

test("files of raftos become Markdown, with its pictures in a folder beside it", async () => {
  const file = join(folder, "lab.md");
  const { code } = await report(join(fixtures, "raftos/b4_diverged"), "--out", file);
  assert.equal(code, 0);
  const text = await readFile(file, "utf8");
  const [, picture = ""] = /\]\(lab-pictures\/([^)]+)\)/.exec(text) ?? [];
  assert.deepEqual(await readdir(join(folder, "lab-pictures")), [picture]);
  const svg = await readFile(join(folder, "lab-pictures", picture), "utf8");
  assert.match(svg, /^<svg [\s\S]*data_id=901[\s\S]*<\/svg>\s*$/);
});

longTest(
  "a report that is replaced by a worse one is kept, even if it has no answers",
  async () => {
    const student = await labStudent();
    const { folder: lab, report: file } = student.paths;
    await student.does('submit "x=1"', "crash n1", "restart n1");
    await student.writesReport();
    const finished = await readFile(file, "utf8");
    await student.does();
    assert.match((await report(lab, "--out", file, "--force")).out, /kept as .*\.html\.bak\.$/m);
    assert.equal(await readFile(`${file}.bak`, "utf8"), finished);
  },
);

test("what somebody may have worked on is only replaced by force", async () => {
  const file = join(folder, "mine.md");
  await writeFile(file, "my answers");
  const refused = await report(savedRun, "--out", file);
  assert.deepEqual([refused.code, refused.out], [2, ""]);
  assert.match(
    refused.err,
    /mine\.md already exists\. Choose another name, or replace it with --force\n$/,
  );
  assert.equal(await readFile(file, "utf8"), "my answers");
  assert.equal((await report(savedRun, "--out", file, "--force")).code, 0);
  assert.match(await readFile(file, "utf8"), /^# Raft lab report\n/);
  // The report is gone, but its pictures are still there. They may belong to another report, so the
  // command must not replace them.
  await rm(file);
  assert.match(
    (await report(savedRun, "--out", file)).err,
    /mine-pictures, the folder for its pictures, already exists/,
  );
});

test("each mistake is told with what to do, and writes nothing", async () => {
  const empty = join(folder, "empty");
  await mkdir(empty);
  const out = join(folder, "none.html");
  const cases: readonly (readonly [words: readonly string[], code: number, says: RegExp])[] = [
    [[], 2, /name a FOLDER or a saved run/],
    [[savedRun], 2, /name the file to write: --out/],
    [[savedRun, "--out", "lab.doc"], 2, /must end with \.html, \.pdf or \.md/],
    [[savedRun, empty, "--out", out], 2, /name one FOLDER or one saved run only/],
    [[join(folder, "missing"), "--out", out], 2, /missing does not exist/],
    [[join(fixtures, "raftos/README.md"), "--out", out], 2, /README\.md cannot be read \(Line 1 /],
    [[empty, "--out", out], 3, /has no node files/],
    [[join(fixtures, "raftos"), "--out", out], 3, /There are some in .*a1_healthy\n$/],
    [[join(fixtures, "runs"), "--out", out], 3, /, but a saved run: name .*version-2\.rafttrace/],
    [
      [savedRun, "--out", join(folder, "no", "lab.html")],
      2,
      /lab\.html cannot be written: the folder .*no does not exist\n/,
    ],
    [[savedRun, "--out", join(folder, "no", "lab.md")], 2, /the folder .*no does not exist/],
    [[savedRun, "--out", out, "--task", empty], 2, /empty is a folder, not a task file/],
    [[savedRun, "--out", out, "--task", savedRun], 2, /version-2\.rafttrace:2: /],
  ];
  for (const [args, code, says] of cases) {
    const reported = await report(...args);
    assert.deepEqual([reported.code, reported.out], [code, ""], args.join(" "));
    assert.match(reported.err, says);
  }
  assert(!(await readdir(folder)).some((name) => name.startsWith("none.html")));
  const help = await report("--help");
  assert.equal(help.code, 0);
  assert.match(help.out, /^Usage: raft-lab report FOLDER_OR_RUN --out/);
});

test("the log of another program is reported by the forms that were taught for it", async () => {
  const logs = join(folder, "logs");
  await mkdir(logs);
  await writeFile(
    join(logs, "out.log"),
    "peer 1 成为本届领导 term=2\npeer 2 成为本届领导 term=2\n",
  );
  const file = join(folder, "taught.md");
  assert.equal((await report(logs, "--out", file)).code, 3);
  await writeFile(
    join(logs, "raft-lines.json"),
    '{ "lines": [{ "line": "peer {node} 成为本届领导 term={term}", "says": "leads" }] }',
  );
  assert.equal((await report(logs, "--out", file)).code, 0);
  const text = await readFile(file, "utf8");
  assert.match(text, /\| 2 +\| node 1 +\| `out\.log:1`/);
  assert.match(text, /node 2 and node 1 both lead in term 2\./);
});

test("--task sets the questions, and --force keeps what was typed", async () => {
  const [file, task] = [join(folder, "task.html"), join(folder, "lab.jsonc")];
  await writeFile(task, '{ "questions": ["Why Raft?"] }');
  await report(savedRun, "--out", file, "--task", task, "--name", "Ann");
  await writeFile(
    file,
    (await readFile(file, "utf8")).replace("</div></li>", "Because.</div></li>"),
  );
  const { out } = await report(savedRun, "--out", file, "--force");
  assert.match(out, /The questions have changed/);
  const { name, answers } = typedIn(await readFile(file, "utf8")) ?? assert.fail();
  assert.deepEqual([name, answers.at(-1)], ["Ann", { question: "Why Raft?", answer: "Because." }]);
});

test("without a browser, a PDF is refused with what to do instead", async (context) => {
  const named = process.env["RAFT_LAB_CHROMIUM"] ?? "";
  context.after(() => void (process.env["RAFT_LAB_CHROMIUM"] = named));
  process.env["RAFT_LAB_CHROMIUM"] = join(folder, "no-browser");
  const { code, err } = await report(savedRun, "--out", join(folder, "lab.pdf"));
  assert.equal(code, 2);
  assert.match(err, /needs Chrome, Edge or Chromium.* write an \.html report/);
});

test("the command says why a run ends early", async () => {
  const torn = join(folder, "torn.rafttrace");
  await writeFile(torn, `${await readFile(savedRun, "utf8")}{"seq"`);
  const { code, err } = await report(torn, "--out", join(folder, "torn.md"));
  assert.equal(code, 0);
  assert.match(err, /^raft-lab: Line \d+ is incomplete.* The run ends before it\.\n$/);
});
