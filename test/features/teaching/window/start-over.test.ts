import assert from "node:assert/strict";
import { test } from "node:test";
import { repeatedTestOptions } from "../../../support/case-count.ts";
import { openWindow } from "../../../support/open-window.ts";

test(
  "after Start Over, an answer about the earlier cluster must be confirmed",
  repeatedTestOptions(),
  async (t) => {
    const workbench = await openWindow({ width: 1366, height: 768 });
    t.after(() => workbench.close());
    const patiently = { timeout: 60_000 };
    await workbench.startCluster(3);
    await workbench.palette("Raft Lab: Focus on Your Lab View");
    const list = await workbench.checklist();
    const step = list.locator('[data-item="leader"]');
    await step.and(list.locator(".is-done")).waitFor(patiently);
    await workbench.palette("Raft Lab: Write Lab Report");
    let report = await workbench.report();
    await report.locator(".questions textarea").first().fill("node1");
    await report.getByText("4 questions have no answer").waitFor(patiently);

    await workbench.palette("Raft Lab: Stop Raft Cluster");
    await workbench.untilStopped();
    await workbench.palette("Raft Lab: Start Raft Cluster");
    await workbench.choose("Start Over…");
    await workbench.choose("3 nodes");
    await step.getByRole("button", { name: "Keep This Answer" }).waitFor(patiently);
    assert.match(
      await workbench.page.locator(".statusbar").innerText(),
      /node\d · term/,
      "the step is ticked by the leader of the earlier cluster",
    );
    await workbench.page.locator(".tab", { hasText: "lab-report.html" }).click();
    report = await workbench.report();
    await report.getByRole("button", { name: "Update", exact: true }).click();
    const warning = report.getByText("You wrote answer 1 about another cluster");
    await warning.waitFor(patiently);
    await workbench.picture("report-unconfirmed");
    await report.getByRole("button", { name: "Keep This Answer" }).click();
    await warning.waitFor({ state: "detached", ...patiently });
    await step.getByText("about an earlier cluster").waitFor({ state: "detached", ...patiently });
  },
);
