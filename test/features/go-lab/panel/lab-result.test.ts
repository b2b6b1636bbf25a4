import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { labResultText } from "../../../../src/features/go-lab/cli/check-report.ts";
import { failuresToReplay, labResultOf } from "../../../../src/features/go-lab/lab-check/index.ts";
import type { LabResultUpdate } from "../../../../src/features/go-lab/pages/lab-result/index.ts";
import { formatLabResult } from "../../../../src/features/go-lab/wording/index.ts";
import { findAxeViolations } from "../../../panel/axe.ts";
import { measureContrast } from "../../../panel/contrast.ts";
import { serverOfPage } from "../../../panel/server-of-page.ts";
import {
  checkOf,
  failedShortRun,
  failing,
  passing,
  seenIn,
  shortRecordOf,
} from "../unit/lab-check/checks.ts";

const server = await serverOfPage("lab-answer");

const b = "TestB3B";
const grants = { kind: "wrote", name: "VoteGranted", value: "true" } as const;
const check = checkOf([b], passing(b, 9), {
  ...failuresToReplay(checkOf([b], [failing(b, seenIn("Start", "no-deadlock", 3))])),
  short: shortRecordOf([
    failedShortRun(seenIn("RequestVote", "one-vote-per-term", 9, grants)),
    failedShortRun(seenIn("apply", "no-panic", 70), "panic"),
  ]),
});

const update: LabResultUpdate = {
  folder: "",
  name: "raft",
  result: formatLabResult(labResultOf(check)),
  isOld: false,
  status: "Checking",
  isRunning: true,
  output: "",
  buttons: [],
  labels: { debug: "Debug", show: "Show" },
};

async function open(context: TestContext, reducesMotion = true) {
  const preview = await server.open({ theme: "dark", width: 500, height: 700, reducesMotion });
  context.after(() => preview.page.close());
  await preview.post(update);
  return preview;
}

test("the tab has the terminal's list, and a later item opens by key and stays open", async (context) => {
  const { page, post, requests } = await open(context);
  assert.deepEqual(
    await page.locator("h2").allInnerTexts(),
    labResultText(check, "raft").match(/^\d\. .*/gm),
  );
  assert.match(await page.locator(".past").innerText(), /^3\. [^]*No longer fails in 9 runs/);
  assert.equal(await page.locator(".counterexample:visible").count(), 1);
  await page.locator(".bug summary").nth(1).press("Enter");
  await post({ ...update, status: "Still checking" });
  assert.equal(await page.locator(".counterexample:visible").count(), 2);
  await page.locator(".link", { hasText: "raft.go:70" }).click();
  assert.deepEqual((await requests()).at(-1), { kind: "open", bug: "short panic" });
});

test("the list can be read by all in every theme", async (context) => {
  const { page, wear, errors } = await open(context);
  for (const theme of ["dark", "light", "hc-dark", "hc-light"] as const) {
    await wear(theme);
    assert.deepEqual((await measureContrast(page, 4.5)).faint, [], theme);
    assert.deepEqual(await findAxeViolations(page, theme), [], theme);
  }
  assert.deepEqual(errors, []);
});

test("the spinner of Check My Lab stands still for a user who wants less motion", async (context) => {
  const { page } = await open(context, false);
  const animations = () => page.evaluate(() => document.getAnimations().length);
  assert.equal(await animations(), 1);
  await page.emulateMedia({ reducedMotion: "reduce" });
  assert.equal(await animations(), 0);
});
