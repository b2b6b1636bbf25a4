/** A lab report that was renamed, saved by a browser, or made to fill the memory, through every command. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { runCommandLine } from "../../../../src/entries/cli/command-line.ts";
import { LabFolder } from "../../../../src/sources/node-files/index.ts";
import { embeddedFiles, embedFileAsHtml, openRun } from "../../../../src/sources/saved/index.ts";
import { defaultTask } from "../../../../src/features/teaching/marking/index.ts";
import { markClass } from "../../../../src/features/teaching/marking/node/index.ts";
import { embedAttachments } from "../../../../src/features/teaching/report/node/embed-attachments.ts";
import { folderWith, reportWith, rowsOf, zipWith } from "../support/class-fixtures.ts";
import { longTest } from "../../../support/long-test.ts";

const read = (path: string) => readFile(join(import.meta.dirname, "../../..", path), "utf8");

const html = await read("released/01388a2/2-class/class/student-a/lab-report.html");
/** Chromium made these of that report: `Page.captureSnapshot`, without pictures and styles, and `innerText`. */
const mhtml = await read("fixtures/saved-reports/report.mhtml");
const text = await read("fixtures/saved-reports/report.txt");

async function run(...args: readonly string[]) {
  let said = "";
  const code = await runCommandLine(args, {
    out: (more) => (said += more),
    err: (more) => (said += more),
    version: () => Promise.reject(new Error("not asked for")),
  });
  return { code, said };
}

/** The same single file, from a browser that keeps hidden elements. */
function mhtmlWithRun(): string {
  const embedded = html.slice(html.indexOf("</main>"), html.indexOf("</body>"));
  const quoted = embedded.replaceAll("=", "=3D").replace(/(?:=3D|[^=\n]){25}/g, "$&=\r\n");
  return mhtml.replace("</main>", quoted);
}

longTest("a report that still has its run gets its points under any name", async (t) => {
  const folder = await folderWith(t, {
    "anna.html.txt": html,
    "ben.zip": zipWith({ "node1.log": html }),
    "cem/report.mhtml": mhtmlWithRun(),
    "dee/report": Buffer.from(`\ufeff${html}`, "utf16le"),
    "eve/report.html.bak": html,
  });
  assert.deepEqual(rowsOf(await markClass(folder, defaultTask)), [
    "anna: 10",
    "ben: 10",
    "cem: 10",
    "dee: 10",
    "eve: The submission has no node files, such as 127.0.0.1_8000.log. It contains report.html.bak.",
  ]);
  for (const name of ["anna.html.txt", "cem/report.mhtml"]) {
    assert.equal((await openRun(join(folder, name))).kind, "run", name);
  }
  const out = join(folder, "again.md");
  assert.equal((await run("report", join(folder, "cem/report.mhtml"), "--out", out)).code, 0);
  assert.match(await readFile(out, "utf8"), /^\*\*Name:\*\* student-a$/m);
  const renamed = await folderWith(t, { "anna/report.txt": await readFile(out) });
  assert.deepEqual(rowsOf(await markClass(renamed, defaultTask)), ["anna: by hand"]);
});

test("a report that a browser saved without its run is marked by hand, with the cause", async (t) => {
  const folder = await folderWith(t, {
    "anna.mhtml": mhtml,
    "ben.zip": zipWith({ "out.log": mhtml }),
    "cem/report.txt": text,
    "dee/report.txt": text.replaceAll("VS Code", "VS\r\n  Code"),
  });
  const { submissions } = await markClass(folder, defaultTask);
  const single = "as one file, which drops the data embedded in the report";
  assert.deepEqual(
    submissions.map(({ byHand, remarks }) => [byHand, remarks.join().split(". ")[0]]),
    [
      [true, `A browser saved anna.mhtml ${single}`],
      [true, `A browser saved out.log ${single}`],
      [true, "report.txt has only the text of a report"],
      [true, "report.txt has only the text of a report"],
    ],
  );
});

test("no command reads a report as a log", async (t) => {
  const files = { "a.txt": html, "b.mhtml": mhtml, "c.txt": text, "d.log.gz": gzipSync(text) };
  const folder = await folderWith(t, { ...files, "node1.log": text });
  for (const command of ["check", "leaders"]) {
    for (const name of [...Object.keys(files), "node1.log"]) {
      const { code, said } = await run(command, join(folder, name));
      assert.match(said, /is a lab report and not a log/, `${command} ${name}`);
      assert.notEqual(code, 0, `${command} ${name}`);
    }
    assert.doesNotMatch((await run(command, folder)).said, /node2|term 1/, command);
  }
  assert.equal((await run("report", folder, "--out", join(folder, "r.md"))).code, 3);
  const { said } = await run("report", join(folder, "c.txt"), "--out", join(folder, "r.md"));
  assert.match(said, /It has only the text of a report/);
  const inEditor = new LabFolder();
  inEditor.set("c.txt", text, "labLog");
  assert.deepEqual(inEditor.checked, []);
});

longTest("every reader refuses a report that packs too many lines", async (t) => {
  const lines = Buffer.alloc(600_000, "\n");
  const packing = async (...files: readonly (readonly [string, Buffer])[]) => {
    const embedded = await Promise.all(files.map(([name, bytes]) => embedFileAsHtml(name, bytes)));
    return html.slice(0, html.indexOf("</main>")) + embedded.join("");
  };
  const folder = await folderWith(t, {
    "files.html": await packing(["node1.log", lines], ["node2.log", lines]),
    "run.html": await packing(["run.rafttrace", Buffer.concat([lines, lines])]),
  });
  const limit = /the limit for one report is 1,000,000 lines/;
  const made = await run("report", join(folder, "files.html"), "--out", join(folder, "r.md"));
  assert.equal(made.code, 2);
  assert.match(made.said, limit);
  assert.match((await openRun(join(folder, "run.html"))).problem?.text ?? "", limit);
  const marked = await run("mark", "--single", join(folder, "run.html"));
  assert.match(marked.said.replace(/\s+/g, " "), limit);
});

longTest("the files of a report unpack to at most 200 MB together", async () => {
  const page = (await reportWith({ "a.log": "" })).replace('bytes="0"', 'bytes="50000000"');
  const reasons: string[] = [];
  for (const { unpack } of embeddedFiles(Buffer.from(page.repeat(5)))) {
    reasons.push(await unpack().then(() => "", String));
  }
  assert.deepEqual(
    reasons.map((reason) => reason.includes("200 MB")),
    [false, false, false, false, true],
  );
});

test("a report does not pack more lines than its readers take", async () => {
  const files = new Map([["node1.log", "\n".repeat(1_000_001)]]);
  const { elements, leftOut } = await embedAttachments({ files, run: null, hasOtherLogs: false });
  assert.deepEqual([elements, leftOut.length], [[], 1]);
});
