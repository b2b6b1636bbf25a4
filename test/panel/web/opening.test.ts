import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { addressOf, origins, siteFolder, visitor } from "./site.ts";

for (const origin of origins) {
  test(`from a ${origin}, the page opens on a cluster that elects a leader`, async (context) => {
    const open = await visitor(context);
    const { page, panel } = await open(addressOf(origin));
    await panel.getByText("node1 leads").first().waitFor();
    assert(await page.getByText("If this text stays").isHidden());
  });
}

test("the first picture has a candidate", async (context) => {
  const { page, panel } = await (await visitor(context))(addressOf("disk"));
  // The simulation's time stands still, and its timers still fire.
  await page.addInitScript(() => (performance.now = () => 0));
  await page.goto("about:blank");
  await page.goto(addressOf("disk"));
  assert.match(await panel.locator(".say").innerText(), /^No leader\.\s+node4 /);
});

test("a file that was cut off says so", async (context) => {
  const whole = await readFile(join(siteFolder, "raft-lab.html"), "utf8");
  const open = await visitor(context);
  for (const share of [0.2, 0.99]) {
    await writeFile(join(siteFolder, "cut.html"), whole.slice(0, whole.length * share));
    const { page } = await open(addressOf("disk", "cut.html"));
    await page.getByText("the file is damaged or incomplete").waitFor();
  }
});

test("a file in which the panel's script was changed says so", async (context) => {
  const whole = await readFile(join(siteFolder, "raft-lab.html"), "utf8");
  const changed = whole.replace('id="panel.js">', 'id="panel.js">;');
  await writeFile(join(siteFolder, "changed.html"), changed);
  const open = await visitor(context, {}, /Content Security Policy/);
  const { page } = await open(addressOf("disk", "changed.html"));
  await page.getByText("the file is damaged or incomplete").waitFor();
  assert(await page.getByRole("banner").isHidden());
});
