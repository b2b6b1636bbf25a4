/** One short journey through the web page in each engine. test/panel/web tests all of it, in Chromium only. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import { pathToFileURL } from "node:url";
import { runQuietly } from "../../tools/setup/npm.mjs";
import { customPuzzle } from "../features/teaching/support/practice-class.ts";
import { until } from "../support/until.ts";
import { engines } from "./engines.ts";
import { enterKey, WebDriver } from "./web-driver.ts";

const raftLab = (...words: string[]) =>
  runQuietly(process.execPath, ["dist/raft-lab.cjs", ...words]);

const folder = await mkdtemp(join(tmpdir(), "raft-lab-engines-"));
const task = join(folder, "lab.jsonc");
const page = join(folder, "lab.html");
await writeFile(task, JSON.stringify({ practice: { puzzles: { "./own.raft": 3 } } }));
await writeFile(join(folder, "own.raft"), customPuzzle);
await raftLab("page", "--task", task, "--out", page);
await cp(page, join(folder, "copy.html"));
const onDisk = (name: string) => pathToFileURL(join(folder, name)).href;

const pageText = await readFile(page, "utf8");
const frame = `<iframe src="lab.html" width="1100" height="650" sandbox="allow-scripts allow-same-origin"></iframe>`;
const courseSite = createServer(({ url }, response) => {
  response
    .writeHead(200, { "Content-Type": "text/html" })
    .end(url === "/lab.html" ? pageText : frame);
}).listen(0, "127.0.0.1");
await once(courseSite, "listening");

after(async () => {
  courseSite.close();
  await rm(folder, { recursive: true, maxRetries: 5 });
});

async function answer(browser: WebDriver, text: string): Promise<void> {
  await browser.click("dialog input");
  await browser.type(text + enterKey);
}

for (const engine of engines) {
  suite(engine.name, () => {
    let home: string;
    let browser: WebDriver;
    before(async () => {
      home = await mkdtemp(join(folder, "home-"));
      browser = await WebDriver.start(engine, home);
    });
    after(() => browser.close());

    test("a leader is elected and crashes, and the next one commits an entry", async () => {
      await browser.open(`${onDisk("lab.html")}#seed=7&nodes=3`);
      await browser.find('.ring [aria-label*=", leader"][aria-label*="committed up to 1"]');
      await browser.click('.ring [data-node][aria-label*=", leader"] .node-outline');
      await browser.click(".target-tools button", "Crash");
      await browser.find(".ring .is-down");
      await browser.find('.ring [aria-label*=", leader"][aria-label*="committed up to 2"]');
      await browser.click('.toolbar [data-command="submitEntry"]');
      await browser.find(".say", "x=1 is committed at index");
    });

    test("a drag out of the timeline shows the past, and selects no text", async () => {
      const from = await browser.find(".timeline-picture");
      const way = [
        { x: from.x - 60, y: from.y },
        await browser.find(".story"),
        await browser.find(".say"),
      ];
      await browser.drag(from, ...way);
      await browser.find(".player [data-command=goLive]");
      assert.equal(await browser.selectedText(), "");
    });

    test("the tour goes on to its next beat", async () => {
      await browser.open(`${onDisk("lab.html")}#beat=1`);
      await browser.find(".sketch");
      await browser.click(".beat-next");
      await browser.find(".beat-count", "2 ");
    });

    test("a won puzzle outlasts a reload, and its download gets the points", async () => {
      await browser.open(onDisk("lab.html"));
      for (const move of ["wake n1", "deliver n1 to n2", "deliver n2 to n1"]) {
        await browser.click(`button.move[data-name*="${move}"]`);
      }
      await browser.find(".outline", "3 of 3 points");
      await browser.open(onDisk("lab.html"));
      await browser.find(".outline", "3 of 3 points");
      await browser.click(".outline-foot button");
      await answer(browser, "student");
      const file = join(home, engine.downloads, "raft-practice.json");
      await until("the download", () =>
        readFile(file, "utf8")
          .then(JSON.parse)
          .catch(() => undefined),
      );
      assert.match(await raftLab("mark", file, "--task", task), /^3 of 3 points/m);
    });

    test("a copy of the page has the points, or else the page warns that it will not", async () => {
      const warns = await browser.has(".outline-foot", "if you move or rename this page");
      await browser.open(onDisk("copy.html"));
      await browser.find(".outline", warns ? "0 of 3 points" : "3 of 3 points");
    });

    test("in a frame that forbids downloads, the answers can be copied", async () => {
      const address = courseSite.address();
      assert(address !== null && typeof address === "object");
      await browser.open(`http://127.0.0.1:${address.port}/`);
      await browser.find("button.move");
      await browser.click(".outline-foot button");
      await answer(browser, "student");
      await browser.find(".notice button", "Copy My Answers");
    });
  });
}
