import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { PrintCopies } from "../../../../../../src/features/teaching/vscode/report/node/print-copies.ts";
import { defaultTask } from "../../../../../../src/features/teaching/marking/index.ts";
import { markSubmission } from "../../../../../../src/features/teaching/marking/node/index.ts";
import { sanitizeReportPage } from "../../../../../../src/features/teaching/report/node/index.ts";
import { folderWith, fullMarks, reportWith } from "../../../support/class-fixtures.ts";
import { until } from "../../../../../support/until.ts";

const page = Buffer.from("<p>A report</p>");

test("the copy for printing is beside the report, changes no marks, and goes with the window", async (t) => {
  const html = await reportWith(fullMarks);
  const folder = await folderWith(t, { "lab-report.html": html });
  const marked = await markSubmission(folder, defaultTask);
  const copies = new PrintCopies();
  t.after(() => copies.removeAll());
  const copy = await copies.write(
    "print.html",
    Buffer.from(sanitizeReportPage(html)),
    folder,
    "unused",
  );
  assert.equal(dirname(copy), folder);
  assert.deepEqual(await markSubmission(folder, defaultTask), marked);
  await copies.removeAll();
  assert.deepEqual(await readdir(folder), ["lab-report.html"]);
});

test("the copy is removed when the browser has had time to load it", async (t) => {
  const folder = await folderWith(t, {});
  t.mock.timers.enable({ apis: ["setTimeout"] });
  await new PrintCopies().write("print.html", page, folder, "unused");
  t.mock.timers.runAll();
  t.mock.timers.reset();
  await until(
    "the copy to be removed",
    async () => (await readdir(folder)).length === 0 || undefined,
  );
});

test("a report in a folder that cannot be written can be printed, too", async (t) => {
  const folder = await folderWith(t, {});
  const copies = new PrintCopies();
  t.after(() => copies.removeAll());
  const copy = await copies.write(
    "print.html",
    page,
    join(folder, "gone"),
    join(folder, "storage"),
  );
  assert.deepEqual([copy, await readFile(copy)], [join(folder, "storage", "print.html"), page]);
});
