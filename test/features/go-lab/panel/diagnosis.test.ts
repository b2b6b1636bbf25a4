/** Tests the page of the panel in Chromium, with a run that has failed. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { SourceInfo } from "../../../../src/views/panel/index.ts";
import { openSample } from "../../../support/sample-pictures.ts";
import { findAxeViolations } from "../../../panel/axe.ts";
import { actAndRespond, showSample, waitUntilDrawn } from "../../../panel/preview.ts";
import { serverOfPage } from "../../../panel/server-of-page.ts";

const main = ".diagnosis .primary";

const server = await serverOfPage("panel");

/** Shows the failure as it stands beside the code. Closes the page after the test. */
async function failure(context: { after(close: () => Promise<void>): void }) {
  const preview = await server.open({ theme: "dark", width: 460, height: 670 });
  const { page, errors, requests, post } = preview;
  context.after(async () => {
    await server.release(page);
    assert.deepEqual(errors, []);
  });
  const sample = openSample("diagnosed", null);
  await showSample(preview, sample);
  const { source, clock } = sample.opened.kind === "opened" ? sample.opened.picture : assert.fail();
  return {
    page,
    source,
    seq: clock.seq,
    click: (selector: string) =>
      actAndRespond(preview, sample, () => page.locator(selector).first().click()),
    press: (...keys: readonly string[]) =>
      actAndRespond(preview, sample, async () => {
        for (const key of keys) await page.keyboard.press(key);
      }),
    textOf: (selector: string) => page.locator(selector).innerText(),
    ran: async () =>
      (await requests()).findLast((each) => JSON.stringify(each).includes('"kind":"run"')),
    describe: async (change: Partial<SourceInfo>) => {
      await post({ kind: "changed", change: { source: { ...source, ...change } } });
      await waitUntilDrawn(page);
    },
  };
}

/** The selectors whose first element is missing, or is cut off or covered at its top or its bottom. */
function outOfSight(page: Page, selectors: readonly string[]): Promise<readonly string[]> {
  return page.evaluate(
    (all) =>
      all.filter((selector) => {
        const element = document.querySelector(selector);
        if (element === null) return true;
        const { left, width, top, bottom } = element.getBoundingClientRect();
        const at = (y: number) => document.elementFromPoint(left + width / 2, y);
        return !element.contains(at(top + 2)) || !element.contains(at(bottom - 2));
      }),
    selectors,
  );
}

test("the fact, its line, the button, the node at fault, its variables and the last print are in sight together", async (context) => {
  const { page, textOf } = await failure(context);
  const parts = [".diagnosis-cause", ".diagnosis-place", main, ".diagnosis-folds"];
  const program = [".print-row:has(.is-now)", ".variable.is-changed", ".timeline"];
  for (const [width, height] of [
    [460, 670],
    [640, 700],
    [930, 700],
    [1400, 900],
  ] as const) {
    await page.setViewportSize({ width, height });
    await waitUntilDrawn(page);
    assert.deepEqual(await outOfSight(page, [...parts, ...program]), [], `${width} × ${height}`);
    assert.equal(await page.locator(".blame:visible").count(), width < 640 ? 1 : 2);
  }
  assert.equal(
    await textOf(".diagnosis-cause"),
    "node 0 commits entry 6, although only <b>1 node</b> of 3 is known to hold it.",
  );
  const selected = await page.locator(".row-label.is-selected title").textContent();
  assert.match(selected ?? "", /^node 0, .*, at fault$/);
  assert.equal(await page.locator(".say, .chips").count(), 0);
});

test("all else unfolds by the keys, and an earlier mistake leads to its moment and back", async (context) => {
  const { page, press, click, textOf } = await failure(context);
  await page.locator(".seed-again").focus();
  for (const words of [
    /Perhaps it counts itself twice\..*at least 4 more times.*raft\.go:304\s+if copies >= 1/s,
    /An earlier mistake: node 2 votes twice/,
    /expected one leader.*node 1 holds its lock/s,
    /TestRejoin3B failed, and the cause is not known\.$/,
    /3 calls of Sync/,
    /the same run.*seed 4711/s,
  ]) {
    await press("Tab", "Enter");
    assert.match(await textOf(".diagnosis-fold"), words);
  }
  await click("[data-fold='earlier']");
  assert.deepEqual(await findAxeViolations(page, "dark"), []);
  const where = async () => [await textOf("#tab-node"), await textOf(".to-diagnosis")];
  await click(".diagnosis-links .link-button");
  assert.deepEqual(await where(), ["node 2", "Back to the fault"]);
  await click(".to-diagnosis");
  assert.deepEqual(await where(), ["node 0", "At the fault"]);
});

test("the way back to the fault is not cut in a narrow panel", async (context) => {
  const { page, source, seq, describe, textOf } = await failure(context);
  const diagnosis = source.diagnoses?.[0] ?? assert.fail();
  const cause = { ...(diagnosis.cause ?? assert.fail()), isHint: true };
  await describe({ diagnoses: [{ ...diagnosis, cause, seq: seq - 1 }] });
  assert.equal(await textOf(".to-diagnosis"), "Back to the likely fault");
  const label = page.locator(".to-diagnosis > span");
  for (let width = 400; width <= 560; width += 20) {
    await page.setViewportSize({ width, height: 670 });
    await waitUntilDrawn(page);
    const hidden = await label.evaluate(
      ({ scrollWidth, clientWidth }) => scrollWidth - clientWidth,
    );
    assert.equal(hidden, 0, `at ${width} px`);
  }
});

test("a counterexample marks its mistake, links its line, and ends with the logs", async (context) => {
  const { page, source, click, describe, ran, textOf } = await failure(context);
  const diagnosis = source.diagnoses?.[0] ?? assert.fail();
  const location = {
    file: "vote.go",
    line: 7,
    function: "vote",
    code: "return a < b",
    precision: "exact",
  } as const;
  const entries = [{ index: 2, term: 3, command: "<i>" }];
  const marked = { check: "one-vote-per-term", places: [location] };
  const violation = {
    kind: "twoCommands",
    steps: ["Node 0 is cut off.", "Node 1 votes twice.", "Node 1 applies B."],
    mistake: { step: 1, check: marked.check, place: location },
    logs: { source: "saves", nodes: [{ node: 0, snapshotIndex: 1, entries }] },
  } as const;
  const cause = diagnosis.cause && { ...diagnosis.cause, ...marked };
  await describe({ diagnoses: [{ ...diagnosis, cause, harm: violation }] });
  await page.locator("[data-fold='story']").click();
  assert.match(
    await textOf(".is-mistake"),
    /^Mistake: Node 1 votes twice\.\s+Related code:\s+at vote\.go:7/,
  );
  assert.match(await textOf(".counterexample table"), /node 0\s+snapshot\s+<i> t3/);
  assert.deepEqual(await findAxeViolations(page, "dark"), []);
  await click(".is-mistake button");
  assert.deepEqual(await ran(), { kind: "run", command: "goToCode", file: "vote.go", line: 7 });
});

test("the keys open the debugger for the diagnosis, the moment, a print, an event and a change", async (context) => {
  const { page, seq, press, click, ran } = await failure(context);
  const debugged = async (selector: string, ...keys: readonly string[]) => {
    await page.locator(selector).focus();
    await press(...keys, "Enter");
    return await ran();
  };
  const debug = { kind: "run", command: "debugMoment" };
  const seqOfNow = async () => Number(await page.locator(".is-now").getAttribute("data-seq"));
  assert.deepEqual(await debugged(main), { ...debug, diagnosis: "TestBackup3B" });
  assert.deepEqual(await debugged(".toolbar [data-command='debugMoment']"), { ...debug, seq });
  await click(".event.is-future");
  assert.deepEqual(await debugged(".is-now", "Tab", "Tab"), { ...debug, seq: await seqOfNow() });
  await click(".print-switch button");
  await click(".event-row .is-future");
  assert.deepEqual(await debugged(".is-now", "Tab"), { ...debug, seq: await seqOfNow() });
  await click(".variable:has-text('commitIndex')");
  const change = await debugged(".change-row:has(.change-line) .change >> nth=0", "Tab", "Tab");
  await click(".change-row:has(.change-line) .change");
  assert.deepEqual(change, await debugged(".toolbar [data-command='debugMoment']"));
});

test("without a debugger the main button is the next best step, and an unknown cause leads to a moment", async (context) => {
  const { page, source, seq, click, textOf, ran, describe } = await failure(context);
  const about = { kind: "recording", test: "TestBackup3B" } as const;
  await describe({ about });
  assert.equal(await page.locator(".debug-moment, [data-command='debugMoment']").count(), 0);
  await click(main);
  assert.deepEqual(await ran(), { kind: "run", command: "goToCode", file: "raft.go", line: 305 });

  const diagnoses = [{ ...(source.diagnoses?.[0] ?? assert.fail()), cause: null, seq: seq + 9 }];
  await describe({ about, diagnoses });
  assert.match(
    await textOf(".diagnosis"),
    /not known\.\s+The test ended with: expected one leader/,
  );
  assert.equal(await textOf(main), "Find a Failure in Virtual Time");
  assert.equal(await page.locator(".blame").count(), 0);
  assert.equal(await textOf(".to-diagnosis"), "Back to the failure");
  await click(".diagnosis-place button");
  // The sample has answered with its own diagnosis.
  await describe({ about, diagnoses });
  assert.equal(await textOf(".to-diagnosis"), "At the failure");
});
