import assert from "node:assert/strict";
import { cp, mkdtemp, readdir, readFile, rm, writeFile, appendFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { embeddedFiles, openRun, saveRun } from "../../../../../../src/sources/saved/index.ts";
import {
  fieldsIn,
  typedIn,
  labQuestions,
} from "../../../../../../src/features/teaching/report/index.ts";
import {
  ReportFile,
  writeReport,
  isDraftReport,
  saveAnswers,
  type ReportRequest,
} from "../../../../../../src/features/teaching/report/node/index.ts";
import { embedAttachments } from "../../../../../../src/features/teaching/report/node/embed-attachments.ts";
import { releasedReport } from "../../../support/sample-reports.ts";
import { longTest } from "../../../../../support/long-test.ts";
import { ReportedRun } from "../reported-run.ts";

const folder = await mkdtemp(join(tmpdir(), "report-"));
after(() => rm(folder, { recursive: true, force: true }));

const lab = join(folder, "lab");
await cp(join(import.meta.dirname, "../../../../../released/225f3d1/1-kept-run/raft-lab"), lab, {
  recursive: true,
});
/** A run without a leader has few pictures, so its report is quickly made. */
const short = new ReportedRun(3, 4).run(10);
const source = await saved(short, "short.rafttrace");

async function saved({ history, simulator }: ReportedRun, name: string, date = 0): Promise<string> {
  const path = join(folder, name);
  await saveRun(history, path, { members: simulator.members, date, run: { kind: "live" } });
  return path;
}

async function write(name: string, request: Partial<ReportRequest> = {}) {
  const out = join(folder, name);
  const outcome = await writeReport({ source, folder: null, out, replaces: true, ...request });
  assert(outcome.kind === "written", JSON.stringify(outcome));
  return { ...outcome, out, text: await readFile(out, "utf8") };
}

async function embeddedIn(html: string): Promise<Record<string, string>> {
  const files: Record<string, string> = {};
  for (const { name, unpack } of embeddedFiles(Buffer.from(html))) {
    files[name] = Buffer.from(await unpack()).toString();
  }
  return files;
}

/** Types into the fields with these labels, as the editor does. */
async function type(path: string, texts: Readonly<Record<string, string>>): Promise<void> {
  const file = new ReportFile(path, () => {});
  for (const field of fieldsIn(await file.save())) {
    const text = texts[field.label];
    if (text !== undefined) file.type(field, text);
  }
  await file.save();
}

function answersIn(html: string): readonly string[] {
  return (typedIn(html)?.answers ?? []).map(({ question, answer }) =>
    `${question} ${answer}`.trim(),
  );
}

longTest(
  "an HTML report carries its run and the files of its nodes, and opens as a run",
  async () => {
    const { text, out } = await write("carries.html", { folder: lab });
    const embedded = await embeddedIn(text);
    const ofNodes = (await readdir(lab)).filter((name) =>
      /\.(?:log|storage|state_machine|json)$/.test(name),
    );
    assert.deepEqual(Object.keys(embedded), ["run.rafttrace", ...ofNodes.toSorted()]);
    for (const name of ofNodes)
      assert.equal(embedded[name], await readFile(join(lab, name), "utf8"), name);
    const opened = await openRun(out);
    assert.equal(opened.kind === "run" && opened.history.count, short.history.count);
    const alone = await write("files.html", { source: lab });
    assert.deepEqual(Object.keys(await embeddedIn(alone.text)), ofNodes.toSorted());
    const refused = await openRun(alone.out);
    assert.match(refused.problem?.text ?? "", /not a lab report that contains a run/);
  },
);

longTest(
  "no path of the computer is in the packed data, but what a client submitted stays",
  async () => {
    const run = new ReportedRun(3, 4).elect().submit('text={"error": "/usr/bin/env"}');
    const error = "EACCES: permission denied, open 'C:\\Users\\anna\\lab\\x.wal'";
    const { count: seq, end: time } = run.history;
    const failure = { kind: "disk", file: "x.wal", error } as const;
    run.history.take({ seq, time, node: "n1", kind: "failed", failure, action: null });
    const failed = join(folder, "failed");
    await cp(lab, failed, { recursive: true });
    const line = `2026-12-19 10:00:00.000 | term 2 | follower  | stopped: (${error})\n`;
    await appendFile(join(failed, "node1.log"), line);
    const request = { source: await saved(run, "failed.rafttrace"), folder: failed };
    const { text, out } = await write("failed.html", request);
    const embedded = await embeddedIn(text);
    assert.doesNotMatch(text + Object.values(embedded).join(""), /Users\\|\\anna/);
    assert.match(embedded["node1.log"] ?? "", /open 'x\.wal'\)\n$/);
    assert.match(embedded["run.rafttrace"] ?? "", /\/usr\/bin\/env/);
    assert.equal((await openRun(out)).problem, null);
  },
);

test("what does not fit into a report is left out whole, and the report says so", async () => {
  const noise = Buffer.from(crypto.getRandomValues(new Uint8Array(3000))).toString("hex");
  const packed = (log: string, run: string) => {
    const files = new Map([
      ["a.storage", "{}"],
      ["a.raft.log", log],
    ]);
    return embedAttachments({ files, run: () => Promise.resolve(run), hasOtherLogs: false }, 1000);
  };
  const [longRun, longLog] = [await packed("", noise), await packed(noise, "")];
  assert.deepEqual(Object.keys(await embeddedIn(longRun.elements.join(""))), [
    "a.storage",
    "a.raft.log",
  ]);
  assert.match(longRun.leftOut.join(), /^The run is too long/);
  assert.deepEqual(Object.keys(await embeddedIn(longLog.elements.join(""))), ["run.rafttrace"]);
  assert.match(longLog.leftOut.join(), /^The node files are too large/);
});

test("an answer stays under its question, or else is kept with it at the end", async () => {
  const { out } = await write("kept.html", { questions: ["A?", "B?", "C?"] });
  await type(out, { Name: "Ann", Date: "last Monday", "A?": "a", "B?": "b" });
  const second = await write("kept.html", { questions: ["B?", "A, really?"] });
  assert.deepEqual(answersIn(second.text), ["B? b", "A, really?", "A? a"]);
  assert.deepEqual([second.earlierAnswers, second.keptAs], [1, null]);
  assert.match(
    second.text,
    />Ann<.*>last Monday<[\s\S]*The rules of Raft[\s\S]*Answers to earlier questions/,
  );
  const third = await write("kept.html", { questions: ["A?", "B?"] });
  assert.deepEqual([answersIn(third.text), third.earlierAnswers], [["A? a", "B? b"], 0]);
});

test("answers from the list reach the first report, and stay in each later one", async () => {
  const out = join(folder, "not-yet", "listed.html");
  const [first = "", second = "", ...others] = Object.values(labQuestions());
  await saveAnswers(out, new Map([[second, "<b>two</b>\nlines"]]));
  assert(isDraftReport(await readFile(out, "utf8")));
  const { text, keptAs, earlierAnswers } = await write("not-yet/listed.html");
  assert.deepEqual([isDraftReport(text), keptAs, earlierAnswers], [false, null, 0]);
  assert.deepEqual(answersIn(text), [first, `${second} <b>two</b>\nlines`, ...others]);
  // A report with other questions keeps the answer, too.
  await write("not-yet/listed.html", { questions: ["A?"] });
  await saveAnswers(out, new Map([[first, "one"]]));
  assert.deepEqual(answersIn((await write("not-yet/listed.html")).text), [
    `${first} one`,
    `${second} <b>two</b>\nlines`,
    ...others,
  ]);
});

test("an answer from the list never replaces a file that is no report", async () => {
  const out = join(folder, "foreign.html");
  await writeFile(out, "<p>Mine</p>");
  await assert.rejects(saveAnswers(out, new Map([["A?", "a"]])), /no longer a lab report/);
  assert.equal(await readFile(out, "utf8"), "<p>Mine</p>");
});

test("Markdown is kept beside the new report only if its last question has an answer", async () => {
  await write("last.md", { questions: ["A?"] });
  const { out, text, keptAs } = await write("last.md", { questions: ["B?"] });
  assert.equal(keptAs, null);
  await writeFile(out, text.replace("**Answer:**", "**Answer:**\n\n## My heading"));
  assert.notEqual((await write("last.md")).keptAs, null);
});

test("a report of release 0.2.0, and one that was changed by hand, lose nothing", async () => {
  const old = releasedReport.replace("</div></li>", "Müller wins</div></li>");
  await writeFile(join(folder, "old.html"), old);
  const first = await write("old.html");
  assert.equal(typedIn(first.text)?.name, "Ann");
  assert.match(answersIn(first.text).at(-1) ?? "", /\? Müller wins$/);
  assert.deepEqual(await readFile(first.keptAs ?? ""), Buffer.from(old));

  await writeFile(first.out, first.text.replace("</main>", "<p>My own remark</p></main>"));
  await type(first.out, { Name: "Ann Berg" });
  const second = await write("old.html");
  assert.equal(second.keptAs, `${first.out}.2.bak`);
  assert.match(await readFile(second.keptAs, "utf8"), /Ann Berg[\s\S]*My own remark/);
});

longTest(
  "an answered report is kept beside a new one about another run, but not about the same",
  async () => {
    const run = new ReportedRun(3, 4).run(10);
    const request = { questions: ["A?"], folder: lab };
    await type((await write("done.html", request)).out, { "A?": "a" });
    const longer = await saved(run.run(3000), "longer.rafttrace", 1);
    assert.equal((await write("done.html", { ...request, source: longer })).keptAs, null);
    const other = await saved(new ReportedRun(5, 5).run(10), "other.rafttrace");
    const { keptAs } = await write("done.html", { ...request, source: other });
    const kept = await embeddedIn(await readFile(keptAs ?? assert.fail(), "utf8"));
    assert.equal(kept["run.rafttrace"], await readFile(longer, "utf8"));
  },
);

test("what was typed stays text, in HTML and in the Markdown that is made from it", async () => {
  const { out } = await write("text.html", { questions: ["A?"], title: "Lab 4" });
  const typed = "</div></script><img src=x onerror=alert(1)> $& 👩‍🔬\n\n# [a](b)\u202e";
  await type(out, { Name: "<b>Ann</b>", "A?": typed });
  const html = await readFile(out, "utf8");
  const answer = typed.replace("\u202e", "\\u202e");
  assert.deepEqual(typedIn(html), { name: "<b>Ann</b>", answers: [{ question: "A?", answer }] });
  assert(!html.includes("<img src=x"));
  const { text } = await write("text.md", { source: out });
  assert.match(text, /^# Lab 4\n\n\*\*Name:\*\* \\<b\\>Ann/);
  assert(
    text.includes(" \\$\\& 👩‍🔬\\\n   \\\n   \\# \\[a\\](b)\\\\u202e\n\n## Summary\n"),
    text.slice(0, 500),
  );
  assert.match((await write("text.md")).keptAs ?? "", /text\.md\.bak$/);
  assert.equal((await write("text.md", { title: "Other" })).keptAs, null);
});

test("a summary is no answer, so a Markdown report without answers gets no backup", async () => {
  await write("empty.md");
  assert.equal((await write("empty.md", { title: "Other" })).keptAs, null);
});

test("a name in a run cannot reverse the text of a picture", async () => {
  const named = join(folder, "named.rafttrace");
  await writeFile(named, (await readFile(source, "utf8")).replace('"node1"', '"no\\u202ede1"'));
  const { text } = await write("named.md", { source: named });
  const names = await readdir(join(folder, "named-pictures"));
  const pictures = names.map((name) => readFile(join(folder, "named-pictures", name), "utf8"));
  assert(names.length > 0);
  assert.doesNotMatch([text, ...(await Promise.all(pictures))].join(""), /\u202e/);
});

test("a run with an impossible date is read whole, and a sentence says why it has no date", async () => {
  const path = await saved(short, "date.rafttrace", Number.MAX_SAFE_INTEGER);
  const opened = await openRun(path);
  assert(opened.kind === "run");
  assert.deepEqual(
    [opened.history.count, opened.run.description.date],
    [short.history.count, null],
  );
  assert.match(
    (await write("date.md", { source: path })).text,
    /\*\*Date:\*\*\n[\s\S]*an impossible date/,
  );
});

test("what is typed while the report is written anew goes into the new one", async () => {
  const { out, text } = await write("race.html", { questions: ["A?", "B?"] });
  const [a = assert.fail(), b = assert.fail()] = fieldsIn(text).slice(-2);
  const drawn: string[] = [];
  const file = new ReportFile(out, (html) => drawn.push(html));
  await file.save();
  const writing = file.replace(async () => {
    file.type(a, "a");
    file.type(b, "b");
    await write("race.html", { questions: ["B?"] });
  });
  await Promise.all([writing, file.save()]);
  assert.deepEqual(answersIn(await readFile(out, "utf8")), ["B? b", "A? a"]);
  assert.equal(drawn.length, 2);
});

test("typing never overwrites a file that has become something else, and is saved later", async () => {
  const { out, text } = await write("other.html");
  const file = new ReportFile(out, () => {});
  file.type(fieldsIn(await file.save())[0] ?? assert.fail(), "Ann");
  await writeFile(out, "<p>Mine</p>");
  await assert.rejects(file.save(), /no longer a lab report/);
  assert.equal(await readFile(out, "utf8"), "<p>Mine</p>");
  await writeFile(out, text);
  assert.equal(typedIn(await file.save())?.name, "Ann");
});
