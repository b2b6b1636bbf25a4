/** A student mends three bugs, one by one, and checks the lab after each. The tests need Go and Delve. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import { runsFewerCases } from "../../../support/case-count.ts";
import { openWindow, version } from "../../../support/open-window.ts";
import type { Workbench } from "../../../support/workbench.ts";
import { brokenLab } from "./broken-lab.ts";

/** Each bug as the right code, as a student might write it, and its function. */
const bugs = [
  [
    'index <= rf.last() && rf.termAt(index) != entry.Term && broken != "conflict-is-removed"',
    "index < rf.start && rf.termAt(index) != entry.Term",
    "AppendEntries",
  ],
  [
    'isBehind && broken != "vote-for-up-to-date-log"',
    "isBehind && rf.role == leader",
    "RequestVote",
  ],
  ['broken == "applies-under-the-lock"', "rf.lastApplied > 0", "apply"],
] as const;

const inRelease = {
  skip: runsFewerCases && "three more checks take minutes, so only a release runs them",
};

const right = await brokenLab("");
const raftFile = "src/raft/raft.go";
const testFile = "src/raft/test_test.go";
/** Only the last test shows the third bug, and a check runs the tests in order. Each part keeps a test. */
const fewerTests = (right[testFile] ?? "").replaceAll(
  /func Test(?=Many|Basic|Old|Long)/g,
  "func unused",
);

function raftWith(planted: readonly (typeof bugs)[number][]): string {
  return planted.reduce((code, [good, bad]) => {
    assert(code.includes(good), good);
    return code.replaceAll(good, bad);
  }, right[raftFile] ?? "");
}

suite(`Check My Lab in VS Code ${version}`, () => {
  let workbench: Workbench;
  before(async () => {
    const files = { ...right, [raftFile]: raftWith(bugs), [testFile]: fewerTests };
    const settings = {
      "editor.minimap.enabled": false,
      "editor.fontSize": 12,
      "files.autoSave": "off",
    };
    workbench = await openWindow({ files, settings, width: 1400, height: 860 });
  });
  after(() => workbench.close());

  const long = { timeout: 300_000 };

  /** Stops the check when its headline matches, and it has a failure in each of these functions. */
  async function stopAt(sentence: RegExp, left: readonly (typeof bugs)[number][]): Promise<void> {
    const result = await workbench.labResult();
    await result.locator("h1:not(.is-old)", { hasText: sentence }).waitFor(long);
    for (const [, , name] of left) {
      await result
        .locator(".bug.reaches-fails > details > summary", { hasText: `in ${name}` })
        .first()
        .waitFor(long);
    }
    await result.getByRole("button", { name: "Stop" }).click();
    await result.getByRole("button", { name: "Run More Seeds" }).waitFor();
  }

  /** Changes the code in the editor, and saves it. */
  async function save(code: string): Promise<void> {
    const { page } = workbench;
    await page.locator(".tab", { hasText: "raft.go" }).click();
    await page.keyboard.press("Control+A");
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(code)})`);
    await page.keyboard.press("Control+V");
    await page.locator(".tab.dirty").waitFor();
    await page.keyboard.press("Control+S");
  }

  async function pictures(name: string): Promise<void> {
    if (runsFewerCases) return;
    await workbench.picture(`answer-${name}`);
    await workbench.page.setViewportSize({ width: 900, height: 860 });
    await workbench.page.waitForTimeout(500);
    await workbench.picture(`answer-${name}-narrow`);
    await workbench.page.setViewportSize({ width: 1400, height: 860 });
  }

  async function mend(left: readonly (typeof bugs)[number][]): Promise<void> {
    const path = join(workbench.workspace, raftFile);
    assert.notEqual(await readFile(path, "utf8"), raftWith(left));
    await writeFile(path, raftWith(left));
    await (await workbench.labResult()).getByText("This result is out of date").waitFor();
    await workbench.reload();
    const result = await workbench.labResult();
    await result.getByText("This result is out of date").waitFor();
    await workbench.picture(`answer-old-${left.length}`);
    await result.getByRole("button", { name: "Check Again" }).click();
    await result
      .locator(".results:not(.is-old) .verdict:not(.is-stillFails, .is-unsure, .is-new)")
      .first()
      .waitFor(long);
  }

  test("three bugs are listed in the result, the Problems and the Test Explorer", async () => {
    const { page } = workbench;
    await workbench.openFile(testFile);
    await page.locator(".codelens-decoration a", { hasText: /^Check\sMy\sLab$/ }).click();
    await stopAt(/A bug was found\./, bugs);
    await page.locator(".codelens-decoration a", { hasText: /A\sbug\swas\sfound/ }).waitFor();
    await page
      .locator(".statusbar")
      .getByRole("button", { name: /^Errors: [3-9]/ })
      .waitFor();
    await pictures("3");
    await workbench.palette("Testing: Focus on Test Explorer View");
    await page.locator(".test-explorer .codicon-testing-failed-icon").first().waitFor();
    await workbench.picture("answer-tests");
  });

  test("each save replays the failures, until they no longer fail", async () => {
    const result = await workbench.labResult();
    const headline = (hasText: RegExp) =>
      result.locator("h1:not(.is-old)", { hasText }).waitFor(long);
    await workbench.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await result.locator(".bug .link").first().click();
    await save(`${raftWith(bugs)}\nfunc unfinished() { nowhere() }\n`);
    await result.getByText("Your code does not build yet.").waitFor(long);
    assert.equal(await result.locator(".output").count(), 0);
    await workbench.picture("answer-save-not-built");
    await save(raftWith(bugs).replace("rand.Intn(80)", "rand.Intn(90)"));
    await headline(/still fail/i);
    await workbench.picture("answer-save-still-fails");
    await save(raftWith([]));
    await headline(/no longer fail/i);
    await result.getByRole("button", { name: "Check Again" }).waitFor(long);
    assert.equal(await result.locator(".bug, .is-stillFails").count(), 0);
    await workbench.page
      .locator(".statusbar")
      .getByRole("button", { name: "No Problems" })
      .waitFor();
    await pictures("save-fixed");
  });

  test(
    "after each fix and a reload, the result is old, and the next check says which bug is gone",
    inRelease,
    async () => {
      await mend(bugs.slice(1));
      await stopAt(/A bug was found\./, bugs.slice(1));
      await pictures("2");
      await (await workbench.labResult()).locator(".coverage > summary").click();
      await (await workbench.labResult()).locator(".part summary", { hasText: "2B" }).click();
      for (const theme of ["dark", "hc-dark", "hc-light", "light"] as const) {
        await workbench.theme(theme);
        await workbench.picture(`answer-${theme}`);
      }
      await mend(bugs.slice(2));
      await stopAt(/A bug was found\./, bugs.slice(2));
      await pictures("1");
    },
  );

  test("Debug This Moment stops at the line of the bug", inRelease, async () => {
    const result = await workbench.labResult();
    const location = await result.locator(".bug .link").first().innerText();
    const line = /raft\.go:(\d+)/.exec(location)?.[1] ?? assert.fail(location);
    await result.getByRole("button", { name: "Debug This Moment" }).first().click();
    const { page } = workbench;
    const top = page.locator(".debug-call-stack .stack-frame .line-number").first();
    await top.filter({ hasText: new RegExp(`^${line}\\b`) }).waitFor(long);
    await workbench.picture("answer-debugger");
    await workbench.palette("Debug: Stop");
    await page.locator(".tab", { hasText: "Check My Lab" }).click();
  });

  test("when all parts pass, the result offers -race and real time", inRelease, async () => {
    await mend([]);
    await stopAt(/2A, 2B, 2C and 2D pass\.\s+No bug was found\./, []);
    const result = await workbench.labResult();
    await result.locator("button.primary", { hasText: "Check with -race" }).waitFor();
    await result.getByRole("button", { name: "Run in Real Time" }).waitFor();
    await pictures("0");
  });
});
