/** Tests the HTML of a lab report in Chromium: a user can read it, type into it and print it. */
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import type { Browser } from "playwright-core";
import { embeddedFiles, htmlOfReport } from "../../../../src/sources/saved/index.ts";
import { detectReportFormat } from "../../../../src/sources/file-text/index.ts";
import { typedIn, withoutAppendix } from "../../../../src/features/teaching/report/index.ts";
import { printPdf, writeReport } from "../../../../src/features/teaching/report/node/index.ts";
import { toHtml } from "../../../../src/features/teaching/report/to-html.ts";
import { loadPictureRenderer } from "../../../../src/views/pictures/index.ts";
import { standardLab } from "../unit/report/reported-run.ts";
import { chromiumPath, launchChromium } from "../../../../tools/setup/chromium.mjs";
import { countingServer, hostileReport } from "../support/sample-reports.ts";
import { findAxeViolations } from "../../../panel/axe.ts";
import { measureContrast } from "../../../panel/contrast.ts";
import { pageTimeoutMillis } from "../../../panel/preview.ts";

const source = join(import.meta.dirname, "../../../fixtures/runs/version-2.rafttrace");

let [folder, browser]: [string, Browser | undefined] = ["", undefined];
before(async () => {
  folder = await mkdtemp(join(tmpdir(), "report-"));
  browser = await launchChromium();
});
after(async () => {
  await browser?.close();
  await rm(folder, { recursive: true, force: true });
});

test("a report can be read by all, at 400 px and in a dark room, and asks for nothing", async () => {
  const out = join(folder, "lab.html");
  const request = { source, folder: null, out, replaces: false };
  assert.equal((await writeReport(request)).kind, "written");
  const page =
    (await browser?.newPage({ viewport: { width: 1280, height: 2000 } })) ?? assert.fail();
  page.setDefaultTimeout(pageTimeoutMillis);
  const [asked, errors]: [string[], string[]] = [[], []];
  page.on("request", (each) => void asked.push(each.url().slice(0, 30)));
  page.on("console", (message) => void errors.push(message.text()));
  const url = pathToFileURL(out).href;
  await page.goto(url);
  assert.deepEqual(
    asked.filter((each) => !each.startsWith("data:image/svg+xml")),
    [url.slice(0, 30)],
  );
  assert.deepEqual(errors, []);
  const wrong: string[] = [];
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme });
    const { measured, faint } = await measureContrast(page, 4.5);
    assert(measured > 10, `only ${measured} texts`);
    wrong.push(
      ...faint.map(({ text, ratio }) => `${colorScheme}: “${text}” has ${ratio.toFixed(2)}`),
    );
    wrong.push(...(await findAxeViolations(page, colorScheme)));
  }
  await page.setViewportSize({ width: 400, height: 800 });
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  assert(width <= 400, `${width} px wide`);
  // The page shows its pictures.
  const shown = await page.evaluate(() => Array.from(document.images, (each) => each.naturalWidth));
  assert(shown.length > 2 && shown.every((each) => each > 0), String(shown));
  const answer = page.getByRole("textbox").last();
  await answer.click();
  await page.keyboard.type("Lost");
  assert.equal(await answer.textContent(), "", "the page takes no text that it cannot save");
  // Up to 0.12.0, a browser could type into a report. This is what Save Page As wrote then.
  await answer.evaluate((field) => field.setAttribute("contenteditable", "true"));
  await answer.focus();
  await page.keyboard.type("Because of the majority.\nIt has a second line.");
  const saved = await page.content();
  assert.equal(
    typedIn(saved)?.answers.at(-1)?.answer,
    "Because of the majority.\nIt has a second line.",
  );
  const [run] = embeddedFiles(Buffer.from(saved));
  assert.deepEqual(Buffer.from((await run?.unpack()) ?? []), await readFile(source));
  // Chromium drops hidden elements when it saves a page as one file, or as text.
  const session = await page.context().newCDPSession(page);
  const { data: mhtml } = await session.send("Page.captureSnapshot");
  const copies = [saved, mhtml, await page.innerText("body")];
  assert.deepEqual(copies.map(detectReportFormat), ["html", "mhtml", "text"]);
  assert.deepEqual(typedIn(htmlOfReport(Buffer.from(mhtml))), typedIn(saved));
  await page.close();
  assert.deepEqual(wrong, []);
});

test("the PDF of somebody's report is printed without running or loading anything", async (context) => {
  const server = await countingServer(context);
  const [page, out] = [join(folder, "theirs.html"), join(folder, "theirs.pdf")];
  await writeFile(page, hostileReport(server.address));
  await writeFile(out, "my own work");
  process.env["RAFT_LAB_CHROMIUM"] = chromiumPath();
  const outcome = await writeReport({ source: page, folder: null, out, replaces: true });
  assert(outcome.kind === "written");
  const pdf = await readFile(out, "latin1");
  assert.match(pdf, /^%PDF-/);
  assert(pdf.includes("/Title (Raft lab report)"), "no script has changed the title");
  assert.deepEqual(server.asked, []);
  assert.equal(await readFile(outcome.keptAs ?? "", "utf8"), "my own work");
  const again = await writeReport({ source, folder: null, out, replaces: true });
  assert.deepEqual({ ...again, figures: 0 }, { ...outcome, figures: 0, keptAs: null });
});

test("the main part of the standard lab takes five pages at most", async () => {
  const { draw } = await loadPictureRenderer();
  const out = join(folder, "main.pdf");
  const main = withoutAppendix(toHtml(standardLab().report({}, { draw })));
  await printPdf(main, out, { browser: chromiumPath() });
  const pages = (await readFile(out, "latin1")).match(/\/Type \/Page\b/g) ?? assert.fail();
  assert(pages.length <= 5, `${pages.length} pages`);
});
