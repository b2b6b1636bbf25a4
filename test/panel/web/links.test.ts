import assert from "node:assert/strict";
import { test } from "node:test";
import { repeatedTestOptions } from "../../support/case-count.ts";
import { addressOf, origins, visitor, type Tab } from "./site.ts";

const clipboard = { permissions: ["clipboard-read", "clipboard-write"] };

async function copiedLink({ page }: Tab): Promise<string> {
  await page.getByRole("button", { name: "Copy Link", exact: true }).click();
  await page.getByText("Link copied.").first().waitFor();
  return await page.evaluate(() => navigator.clipboard.readText());
}

/** The time, the nodes and the selection of a paused cluster. */
async function pictureOf({ panel }: Tab) {
  await panel.getByRole("button", { name: "Resume the Cluster" }).waitFor();
  const nodes = await panel.locator(".ring-region [data-node][aria-label]").all();
  assert(nodes.length >= 5);
  const labels = await Promise.all(nodes.map((node) => node.getAttribute("aria-label")));
  return { time: await panel.locator(".clock b").textContent(), labels };
}

for (const origin of origins) {
  test(
    `from a ${origin}, a link shows the moment after a crash in a new tab, and Back takes the crash back`,
    repeatedTestOptions(origin === "server"),
    async (context) => {
      const open = await visitor(context, clipboard);
      const first = await open(addressOf(origin));
      const { page, panel } = first;
      await panel.getByText("node1 leads").first().waitFor();
      const node1 = (state: string) =>
        panel.locator(`.ring-region [data-node="n1"][aria-label*="${state}"]`);
      await node1("leader").click();
      await page.keyboard.press("m");
      await page.getByRole("dialog").getByRole("textbox").fill("before the crash");
      await page.keyboard.press("Enter");
      await panel.locator(".target-tools").getByRole("button", { name: "Crash" }).click();
      await page.waitForURL(/crash/);
      await panel.locator('[data-command="playOrPause"]').click();
      await panel.getByRole("button", { name: "Resume the Cluster" }).waitFor();
      const link = await copiedLink(first);
      await page.waitForURL(link);

      const second = await open(link);
      const picture = await pictureOf(second);
      assert.deepEqual(picture, await pictureOf(first));
      assert.match(picture.labels[0] ?? "", /crashed/);
      // The crashed node is selected.
      await second.panel
        .locator(".target-tools")
        .getByRole("button", { name: "Restart" })
        .waitFor();
      assert.equal(await second.page.locator(".notice").count(), 0);
      await second.panel.locator('[data-command="playOrPause"]').click();
      await second.panel.getByRole("button", { name: "Pause the Cluster" }).waitFor();
      await second.page.close();

      await page.goBack();
      await node1("leader").waitFor();
      await panel.getByRole("button", { name: "Resume the Cluster" }).waitFor();
      await panel.getByRole("button", { name: /before the crash/ }).waitFor();
      await page.goForward();
      await node1("crashed").waitFor();
      assert.deepEqual(await pictureOf(first), picture);
    },
  );
}

test("a reload keeps what has happened since the last click, but a link shows its own moment", async (context) => {
  const { page, panel } = await (await visitor(context))(addressOf("server"));
  const node = (state: string) => panel.locator(`.ring-region [data-node][aria-label*="${state}"]`);
  await panel.getByText("node1 leads").first().waitFor();
  await node("leader").click();
  await panel.locator(".target-tools").getByRole("button", { name: "Crash" }).click();
  await page.waitForURL(/crash/);
  const successor = panel.getByText(/node[2-5] leads/).first();
  await successor.waitFor();
  const clicked = page.url();
  await page.reload();
  await panel.getByRole("button", { name: "Resume the Cluster" }).waitFor();
  await successor.waitFor();
  assert.notEqual(page.url(), clicked);

  await page.goto("about:blank");
  await page.goto(clicked);
  await node("crashed").waitFor();
  assert.equal(page.url(), clicked);
});

test("a damaged link leaves a usable page, and an edited address opens a lesson, a puzzle or a slide", async (context) => {
  const open = await visitor(context, clipboard);
  const tab = await open(`${addressOf("server")}#v=1&seed=7&do=<b>bold`);
  const { page, panel, practice } = tab;
  await page.getByText("In this link, “do” must be a list of actions").waitFor();
  await panel.getByRole("button", { name: "Pause the Cluster" }).waitFor();

  await page.goto(`${addressOf("server")}#puzzle=forgotten-vote`);
  await practice.getByRole("heading").first().waitFor();
  assert.equal(await page.getByText("In this link, “do” must be").count(), 0);
  assert.equal(await copiedLink(tab), `${addressOf("server")}#v=1&puzzle=forgotten-vote`);
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage)), ["raftLab.place"]);

  await page.goto(`${addressOf("server")}#lesson=split-vote&at=24&slide`);
  await page.getByRole("banner").waitFor({ state: "hidden" });
  await panel.locator('[data-node="n4"]').first().waitFor();
});

test("without a secure context, the page runs, and shows the link to copy by hand", async (context) => {
  const open = await visitor(context);
  // The tab opens with the lesson. A `goto` to it could return too early, and the reload would cancel it.
  const { page, panel } = await open(`${addressOf("server")}#lesson=split-vote&at=24`);
  // Loopback counts as secure, so the test takes away what plain http lacks.
  await page.addInitScript(() => {
    Reflect.deleteProperty(Navigator.prototype, "clipboard");
    Reflect.deleteProperty(Crypto.prototype, "randomUUID");
  });
  await page.reload();
  await panel.locator('[data-node="n4"]').first().waitFor();
  await page.getByRole("button", { name: "More", exact: true }).click();
  await page.getByRole("button", { name: "Copy Link for a Slide" }).click();
  const link = await page.getByRole("dialog").getByRole("textbox").inputValue();
  assert.equal(link, `${addressOf("server")}#v=1&lesson=split-vote&check=wswp5g&slide=1&at=24`);
});
