/** The ready-made lab in each engine, from an empty browser to its marks. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { runQuietly } from "../../tools/setup/npm.mjs";
import { until } from "../support/until.ts";
import { engines } from "./engines.ts";
import { enterKey, WebDriver } from "./web-driver.ts";

const raftLab = (...words: string[]) =>
  runQuietly(process.execPath, ["dist/raft-lab.cjs", ...words]);

const folder = await mkdtemp(join(tmpdir(), "raft-lab-engines-"));
const [task, page] = ["samples/course/lab.jsonc", join(folder, "lab.html")];
await raftLab("page", "--task", task, "--out", page);
const pageText = await readFile(page);
const site = createServer((_, response) => {
  response.writeHead(200, { "Content-Type": "text/html" }).end(pageText);
}).listen(0, "127.0.0.1");
await once(site, "listening");
const listening = site.address();
assert(listening !== null && typeof listening === "object");
const addresses = {
  disk: pathToFileURL(page).href,
  server: `http://127.0.0.1:${listening.port}/lab.html`,
};

after(async () => {
  site.close();
  await rm(folder, { recursive: true, maxRetries: 5 });
});

const steps = ["leader", "crash", "majority", "entries", "agree"];

/** Presses what the step offers until it is done, and answers its question. */
async function finish(browser: WebDriver, id: string): Promise<void> {
  const step = `[data-item=${id}]`;
  await browser.click(`${step} .title`);
  // The step may be done, or offer another button, by the time of a real click.
  const press = `document.querySelector('iframe[title="Your Lab"]').contentDocument
    .querySelector('${step}.is-open .primary[aria-disabled="false"]')?.click()`;
  const isDone = async () => {
    if (await browser.has("dialog input", "")) await browser.type(`x=1${enterKey}`);
    else await browser.evaluate(press);
    return (await browser.has(`${step}.is-done`, "")) || undefined;
  };
  await until(`the step ${id}`, isDone, 120);
  await browser.click(`${step} textarea`);
  await browser.type(`about ${id}`);
}

for (const engine of engines) {
  for (const [origin, address] of Object.entries(addresses)) {
    test(`${engine.name}, from a ${origin}: the lab outlasts a reload, and its report gets all points`, async (context) => {
      const home = await mkdtemp(join(folder, "home-"));
      const browser = await WebDriver.start(engine, home);
      context.after(() => browser.close());
      await browser.open(address);
      for (const id of steps) {
        await finish(browser, id);
        if (id !== "majority") continue;
        await browser.open(address);
        await browser.find("[data-item=majority].is-done");
      }
      await browser.click(".list-tabs button", "Report");
      await browser.click(".report-names input");
      await browser.type("student");
      await browser.click(".report-foot button");
      await browser.find("[data-item=report].is-done");
      const report = join(home, engine.downloads, "lab-report.html");
      const isWhole = async () =>
        (await readFile(report, "utf8").catch(() => "")).endsWith("</html>\n") || undefined;
      await until("the download", isWhole);
      const sheet = join(home, "answers.csv");
      const printed = await raftLab("mark", report, "--task", task, "--answers", sheet);
      assert.match(printed, /^10 of 10 points/m);
      const answers = await readFile(sheet, "utf8");
      for (const id of steps) assert(answers.includes(`about ${id}`), id);
    });
  }
}
