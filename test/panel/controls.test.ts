/** Tests the page of the panel in Chromium: the Submit box, Details, and a selected node. */
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { decodePanelRequest } from "../../src/views/panel/index.ts";
import { openSample, SampleCluster } from "../support/sample-pictures.ts";
import { showSample, waitUntilDrawn } from "./preview.ts";
import { serverOfPage } from "./server-of-page.ts";

const server = await serverOfPage("panel");

async function open(context: TestContext, sample: string, width = 1010, height = 665) {
  const preview = await server.open({ theme: "dark", width, height });
  context.after(() => server.release(preview.page));
  await showSample(preview, openSample(sample, null));
  return { ...preview, sent: async () => (await preview.requests()).map(decodePanelRequest) };
}

test("Submit needs no typing, takes a typed entry, and keeps a text that cannot be submitted", async (context) => {
  const { page, sent } = await open(context, "fresh");
  const box = page.getByRole("textbox", { name: "Entry to submit" });
  await page.locator("[data-command=submitEntry]").dblclick();
  await page.locator("[data-command=submitEntry]").click();
  for (const [typed, proposed] of [
    ["y=7", "y=8"],
    ['{"a":', '{"a":'],
  ] as const) {
    await box.fill(typed);
    await box.press("Enter");
    assert.equal(await box.inputValue(), proposed);
  }
  const texts = (await sent()).flatMap((request) => (request?.kind === "run" ? request.text : []));
  assert.deepEqual(texts, ["x=1", "x=2", "y=7"]);
});

test("an arrow key moves along the toolbar, but with a modifier it is left to VS Code", async (context) => {
  const { page } = await open(context, "n3");
  const button = page.locator(".toolbar [data-command=submitEntry]");
  const hasFocus = () => button.evaluate((element) => element === document.activeElement);
  await button.press("Control+Alt+ArrowRight");
  assert(await hasFocus());
  await button.press("ArrowRight");
  assert(!(await hasFocus()));
});

test("Details adds lanes and countdowns; a lesson opens without it, and does not change the preference", async (context) => {
  const preview = await open(context, "n3");
  const { page, sent } = preview;
  const layers = () => page.locator(".stage[data-timeline=lanes], .ring .node-sub:visible").count();
  assert.equal(await layers(), 0);
  await page.locator(".details[aria-pressed=false]").click();
  await waitUntilDrawn(page);
  assert.equal(await layers(), 4);
  await showSample(preview, openSample("scenario", null));
  await page.locator(".details[aria-pressed=false]").click();
  const preferences = (await sent()).filter((request) => request?.kind === "preferDetails");
  assert.deepEqual(preferences, [{ kind: "preferDetails", isOn: true }]);
});

test("a selected node has its buttons among the actions and two lines in the story, until Escape", async (context) => {
  const { page } = await open(context, "n5", 700, 335);
  await page.locator(".ring [data-node=n1]").click();
  await page.locator(".summary").waitFor();
  // A click fails if another part covers the node.
  await page.locator(".ring [data-node=n2]").click();
  await waitUntilDrawn(page);
  const textOf = async (part: string) =>
    (await page.locator(part).innerText()).replaceAll(/\s+/g, " ");
  assert.equal(await textOf(".targets"), "node2 Crash Isolate Submit Here More…");
  assert.match(await textOf(".story"), /^node2 voted for node\d\. Commit index \d\./);
  await page.locator(".node-menu").press("Escape");
  await page.locator(".inspector").waitFor({ state: "hidden" });
  assert.equal(await page.locator(".ring [data-node=n2]:focus").count(), 1);
  assert.equal(await textOf(".targets"), "Crash… Partition… Restart…");
  await page.locator(".ring [data-node=n1]").click();
  await page.locator(".target-name").click();
  await waitUntilDrawn(page);
  assert.equal(await textOf(".targets"), "Crash… Partition… Restart…");
});

test("after an action the story shows its rows again, and the selection keeps its buttons", async (context) => {
  const { page, post } = await open(context, "n3", 373, 676);
  const cluster = new SampleCluster(3, 4);
  cluster.elect();
  await post(cluster.update());
  await page.locator(".ring [data-node=n1]").click();
  cluster.session.select({ kind: "node", node: "n1" });
  await post(cluster.session.nextUpdate() ?? assert.fail());
  await page.locator(".summary").waitFor();
  cluster.act({ kind: "crash", node: "n1" });
  cluster.run(10);
  await post(cluster.session.nextUpdate() ?? assert.fail());
  await page.locator(".episode", { hasText: "node1 crashes" }).waitFor();
  assert.match(await page.locator(".targets").innerText(), /^node1\s+Restart/);
  assert.equal(await page.locator(".summary:visible").count(), 0);
});

test("Restart stays beside the buttons of another node, and names the node that is down", async (context) => {
  const { page, post, sent } = await open(context, "n3", 525, 676);
  const cluster = new SampleCluster(3, 4);
  cluster.elect();
  cluster.act({ kind: "crash", node: "n2" });
  cluster.run(10);
  cluster.session.select({ kind: "node", node: "n3" });
  await post(cluster.update());
  await page.locator(".target-name", { hasText: "node3" }).waitFor();
  await page.getByRole("button", { name: "Restart node2" }).click();
  assert.deepEqual(
    (await sent()).filter((request) => request?.kind === "run"),
    [{ kind: "run", command: "restartNode", node: "n2" }],
  );
});

test("a tiny panel keeps Restart while a node is down", async (context) => {
  const { page, post } = await open(context, "n3", 220, 510);
  const cluster = new SampleCluster(3, 4);
  cluster.elect();
  cluster.act({ kind: "crash", node: "n2" });
  cluster.run(10);
  await post(cluster.update());
  await page.getByRole("button", { name: "Restart node2" }).waitFor();
});

test("a tiny panel has room for Heal while the network is cut", async (context) => {
  for (const width of [180, 220, 260]) {
    const { page, post } = await open(context, "n3", width, 510);
    const cluster = new SampleCluster(3, 4);
    cluster.elect();
    cluster.act({ kind: "crash", node: "n2" });
    cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
    cluster.run(10);
    await post(cluster.update());
    const heal = await page.getByRole("button", { name: "Heal" }).boundingBox();
    const others = await page.locator(".toolbar button:visible", { hasNotText: "Heal" }).all();
    for (const box of await Promise.all(others.map((button) => button.boundingBox()))) {
      assert(box !== null && heal !== null);
      assert(
        box.y !== heal.y || box.x + box.width <= heal.x,
        `a button covers Heal at ${width} px`,
      );
    }
  }
});

test("a click on a row raises the story, and a click on a node does not", async (context) => {
  const { page } = await open(context, "n3", 373, 676);
  const isRaised = async () => {
    await waitUntilDrawn(page);
    return page.locator(".story-toggle").getAttribute("aria-expanded");
  };
  await page.locator(".ring [data-node=n1]").click();
  assert.equal(await isRaised(), "false");
  await page.keyboard.press("Escape");
  await page.locator(".episode").last().click();
  assert.equal(await isRaised(), "true");
});

test("a short card ends with “Why?”, which shows the reason for the node's role", async (context) => {
  for (const [width, height] of [
    [373, 676],
    [718, 676],
  ] as const) {
    const { page, post } = await open(context, "n3", width, height);
    const cluster = new SampleCluster(3, 4);
    cluster.elect();
    cluster.session.select({ kind: "node", node: cluster.follower(0) });
    await post(cluster.update());
    await page.getByRole("button", { name: "Why?" }).press("Enter");
    const reason = page.locator(".inspector:focus .why li", { hasText: "is a follower" });
    const { y = 0, height: lines = 0 } = (await reason.boundingBox()) ?? {};
    const story = (await page.locator(".story").boundingBox()) ?? assert.fail();
    assert(y > story.y && y + lines <= story.y + story.height, `${width} px`);
  }
});

test("a node's card never ends in a heading without its text", async (context) => {
  const { page } = await open(context, "n3", 370, 650);
  await page.locator(".ring [data-node=n1]").click();
  await page.locator(".story-toggle").click();
  await page.locator(".node-summary").waitFor();
  const taller = Array.from({ length: 12 }, (_, at) => [525, 760 + at * 15] as const);
  for (const [width, height] of [[370, 650], [525, 665], ...taller] as const) {
    await page.setViewportSize({ width, height });
    await waitUntilDrawn(page);
    const cut = await page.locator(".pane").evaluate((pane) => {
      const end = Math.min(innerHeight, pane.getBoundingClientRect().bottom);
      const topOf = (element: Element | null) => element?.getBoundingClientRect().top ?? 0;
      return [...pane.querySelectorAll("h3")]
        .filter((heading) => topOf(heading) < end && topOf(heading.nextElementSibling) + 16 > end)
        .map(({ textContent }) => textContent);
    });
    assert.deepEqual(cut, [], `${width} × ${height}`);
  }
});

test("the box gets its text back if the user cancels a question about it", async (context) => {
  const { page, post } = await open(context, "fresh");
  const box = page.getByRole("textbox", { name: "Entry to submit" });
  await box.fill("set y 5");
  await box.press("Enter");
  assert.equal(await box.inputValue(), "x=1");
  await post({ kind: "withdrawn", text: "set y 5" });
  await waitUntilDrawn(page);
  assert.equal(await box.inputValue(), "set y 5");
});

test("the box says below itself what is wrong with its text, until the user changes it", async (context) => {
  const { page, requests } = await open(context, "fresh");
  const box = page.getByRole("textbox", { name: "Entry to submit" });
  await box.fill("{x: 1}");
  await page.locator("[data-command=submitEntry]").click();
  const error = page.locator(".submit-text:focus[aria-invalid=true] ~ [role=alert]");
  assert.match(await error.innerText(), /Write it like \{"data_id": 2\}, with double quotes\./);
  assert.doesNotMatch(JSON.stringify(await requests()), /submitEntry/);
  await box.press("Backspace");
  assert.equal(await page.locator(".submit-error").textContent(), "");
  assert.equal(await box.getAttribute("aria-invalid"), null);
});

test("Space presses Submit if the keyboard has led there, and pauses after a click on it", async (context) => {
  const { page, requests } = await open(context, "fresh");
  await page.locator("[data-command=submitEntry]").dblclick();
  for (const key of ["Space", "Enter", "Shift+Tab", "Tab", "Space"]) await page.keyboard.press(key);
  assert.deepEqual(JSON.stringify(await requests()).match(/(?<="command":")\w+/g), [
    "submitEntry",
    "playOrPause",
    "submitEntry",
    "submitEntry",
  ]);
});

test("an entry flies from the box to the leader that has taken it, unless motion is reduced", async (context) => {
  for (const reducesMotion of [false, true]) {
    const { page, post } = await server.open({
      theme: "dark",
      width: 718,
      height: 676,
      reducesMotion,
    });
    context.after(() => server.release(page));
    const cluster = new SampleCluster(3, 4);
    cluster.elect();
    await post(cluster.pause().update());
    const flown = await page.locator(".stage").evaluateHandle((stage) => {
      const texts: (string | null)[] = [];
      new MutationObserver((changes) =>
        texts.push(
          ...changes
            .flatMap(({ addedNodes }) => [...addedNodes])
            .map(({ textContent }) => textContent),
        ),
      ).observe(stage, { childList: true });
      return texts;
    });
    await page.locator("[data-command=submitEntry]").click();
    await waitUntilDrawn(page);
    assert.deepEqual(await flown.jsonValue(), []);
    cluster.submit(1, 30);
    await post(cluster.update());
    await waitUntilDrawn(page);
    assert.deepEqual(await flown.jsonValue(), reducesMotion ? [] : ["x=0"]);
  }
});

test("an entry travels as a chip with its command", async (context) => {
  const { page } = await open(context, "normal");
  const chips = await page.locator(".ring .flight-chip:has(.is-uncommitted)").allTextContents();
  assert.deepEqual([...new Set(chips)], ["x=27"]);
});
