/** Tests the page of the panel in Chromium: the summary of a student's own nodes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { OwnNodesSummary } from "../../../../src/rules/index.ts";
import { loadSample } from "../../../support/sample-pictures.ts";
import { waitUntilDrawn } from "../../../panel/preview.ts";
import { serverOfPage } from "../../../panel/server-of-page.ts";

const about = { kind: "ownNodes", name: "my-raft", wire: "udp" } as const;
const summary: OwnNodesSummary = {
  rows: [{ id: "starts", title: "Starts", status: "notTested", text: "<b>n1</b> was silent." }],
  result: ["0 errors."],
  notes: [],
  details: ["Not reached: a restart."],
};

test("the rows are in sight with and without a diagnosis, and the details open by keyboard", async () => {
  const server = await serverOfPage("panel");
  const preview = await server.open({ theme: "dark", width: 1400, height: 900 });
  const { page } = preview;
  for (const run of ["fresh", "diagnosed"]) {
    const { opened } = await loadSample(run, null);
    assert(opened.kind === "opened");
    const source = { ...opened.picture.source, about, summary };
    await preview.post({ ...opened, run, picture: { ...opened.picture, source } });
    await waitUntilDrawn(page);
    await page.getByRole("row", { name: "Starts not tested <b>n1</b> was silent." }).waitFor();
    const detail = page.getByText("Not reached: a restart.");
    assert.equal(await detail.isVisible(), false);
    await page.getByText("What was not checked").press("Enter");
    await detail.waitFor();
  }
  assert.deepEqual(preview.errors, []);
  await server.release(page);
});
