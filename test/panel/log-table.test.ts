/** Tests the log table and the bar of the leaders in Chromium. */
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { decodePanelRequest } from "../../src/views/panel/index.ts";
import { openSample, SampleCluster } from "../support/sample-pictures.ts";
import { elected, timeOut } from "../support/sample-stories.ts";
import { actAndRespond, showSample, waitUntilDrawn } from "./preview.ts";
import { serverOfPage } from "./server-of-page.ts";

const server = await serverOfPage("panel");

async function open(context: TestContext, width: number) {
  const preview = await server.open({ theme: "dark", width, height: 900 });
  context.after(() => server.release(preview.page));
  return preview;
}

test("pointer and keys point at an entry, and a file's cursor brings its cell into sight", async (context) => {
  const preview = await open(context, 525);
  const { page, post, requests } = preview;
  const sample = openSample("normal", null);
  await showSample(preview, sample);
  const act = (action: () => Promise<void>) => actAndRespond(preview, sample, action);
  const head = (index: number) => page.locator(`.log-table [data-index="${index}"]`);
  assert.deepEqual([await head(2).count(), await head(16).count()], [0, 1]);

  await act(() => post({ kind: "cursor", entry: { node: "n3", index: 2 } }));
  const cell = page.getByRole("button", { name: /^index 2, .* on node3/ });
  const [frame, box] = [await page.locator(".cell-cursor").boundingBox(), await cell.boundingBox()];
  assert(frame && box && Math.hypot(frame.x - box.x, frame.y - box.y) < 12);
  await cell.hover();
  await page.mouse.move(0, 0);
  await act(() => post({ kind: "cursor", entry: null }));
  assert.deepEqual(
    [await page.locator(".cell-cursor:visible").count(), await head(16).count()],
    [0, 1],
  );

  await head(16).focus();
  for (const key of ["ArrowLeft", "Home", "End", "Tab"]) await act(() => page.keyboard.press(key));
  const pointed = (await requests())
    .map(decodePanelRequest)
    .flatMap((request) => (request?.kind === "point" ? [request.index] : []));
  assert.deepEqual(pointed, [2, null, 16, 15, 1, 16, null]);
});

test("the bar names each leader, and only Details adds marks and legends", async (context) => {
  const { page, post } = await open(context, 1200);
  const { opened } = openSample("normal", null);
  assert(opened.kind === "opened");
  await post(opened);
  await waitUntilDrawn(page);
  assert.deepEqual(
    await page.locator(".timeline-band text").allTextContents(),
    ["node2 · term 1", "node1 · term 2", "node5 · term 5", "node2 · term 6"].flatMap((name) => [
      "no leader",
      name,
    ]),
  );
  const layers = page.locator(".match, .next, .key-item, .timeline-mark");
  assert.equal(await layers.filter({ visible: true }).count(), 0);
  const knowing = opened.picture.nodes.filter(
    ({ life, commitIndex }) => life === "running" && commitIndex > 0,
  );
  assert.equal(await page.locator('.log-table-row .commit[d^="M"]').count(), knowing.length);
  await page.locator(".toolbar .details").click();
  await waitUntilDrawn(page);
  assert.equal(await page.locator(".timeline-picture .timeline-mark.is-leader").count(), 4);
  const legend = page.locator(".key-item:visible");
  assert.deepEqual(await legend.allInnerTexts(), ["matchIndex", "nextIndex"]);
  const nodes = opened.picture.nodes.map((node) => ({ ...node, savedIndex: 1 }));
  await post({ kind: "changed", change: { nodes } });
  await waitUntilDrawn(page);
  assert.equal(await legend.last().innerText(), "not durable");
});

test("a term that would look like the term before it has another colour, all over the page", async (context) => {
  const { page, post } = await open(context, 700);
  const cluster = new SampleCluster(3, 7);
  cluster.elect();
  await post(cluster.update());
  const terms = () => [...cluster.history.view.nodes.values()].map((node) => node.currentTerm);
  const [first = 0] = terms();
  const down = [cluster.leader ?? "", cluster.follower(0)];
  for (const node of down) cluster.act({ kind: "crash", node });
  cluster.run(60_000, () => terms().includes(first + 5));
  cluster.run(700);
  for (const node of down) cluster.act({ kind: "restart", node });
  cluster.elect();
  assert.deepEqual(terms(), [first + 6, first + 6, first + 6]);
  await post(cluster.session.nextUpdate() ?? assert.fail("no update"));
  await waitUntilDrawn(page);
  const coloursOf = (selector: string) =>
    page
      .locator(selector)
      .evaluateAll((all) => [
        ...new Set(all.map((each) => getComputedStyle(each).getPropertyValue("--term"))),
      ]);
  const [, second, ...more] = await coloursOf(".log-table .cell.is-committed");
  assert(second !== undefined && more.length === 0);
  assert.deepEqual(await coloursOf(".ring .node, .say .term-chip"), [second]);
});

test("beside the log files in the default window, the entries fill the table", async (context) => {
  const preview = await open(context, 370);
  const { page, post } = preview;
  const cluster = new SampleCluster(3, 7);
  cluster.elect();
  const shownAfter = async (count: number) => {
    for (let at = 0; at < count; at++) {
      cluster.act({ kind: "submit", node: null, command: '{"city": "Bern"}' });
      cluster.run(2500);
    }
    await post(cluster.update());
    await waitUntilDrawn(page);
    return page.locator(".is-leading :is(.cell-command, .row-values)").allTextContents();
  };
  const whole = 'city="Bern"';
  assert.deepEqual(await shownAfter(1), [whole, 'city: "Bern"']);
  assert.deepEqual((await shownAfter(39)).slice(1), [whole, whole, ""]);
  const last = await page.locator(".is-leading .cell-box").last().boundingBox();
  assert(last !== null && last.x + last.width > 350);
  assert.equal(
    await page.locator(".actions [data-command=openReplicatedLog]").innerText(),
    "Log Files",
  );
});

test("heartbeats change nothing in the log table", async (context) => {
  const { page, post } = await open(context, 700);
  const cluster = new SampleCluster(3, 7);
  cluster.elect();
  cluster.submit(1, 3000);
  await post(cluster.pause().update());
  await page.locator(".log-table table").waitFor({ state: "attached" });
  await waitUntilDrawn(page);
  const changes = await page.locator(".log-table").evaluateHandle((table) => {
    const seen: string[] = [];
    const observer = new MutationObserver((records) =>
      seen.push(...records.map(({ type }) => type)),
    );
    observer.observe(table, { subtree: true, attributes: true, childList: true });
    return seen;
  });
  cluster.run(2000);
  await post(cluster.update());
  await waitUntilDrawn(page);
  assert.deepEqual(await changes.jsonValue(), []);
  cluster.submit(1, 3000);
  await post(cluster.update());
  await waitUntilDrawn(page);
  assert.notDeepEqual(await changes.jsonValue(), []);
});

test("a row says if its node does not know of a commit yet, and a snapshot never hides the values", async (context) => {
  const { page, post } = await open(context, 1010);
  const cluster = new SampleCluster(3, 4);
  cluster.elect();
  cluster.submit(1, 0);
  cluster.run(5000, () => cluster.simulator.stateOf(cluster.leader ?? "")?.commitIndex === 2);
  const textsOf = async (part: string) => {
    await post(cluster.update());
    await waitUntilDrawn(page);
    return (await page.locator(part).allTextContents()).filter((text) => text !== "");
  };
  assert.match((await textsOf(".row-note")).join(), /^commit index [01],commit index [01]$/);
  cluster.submit(30, 200);
  cluster.run(5000);
  const values = await textsOf(".row-values");
  for (const node of ["n1", "n2", "n3"]) cluster.act({ kind: "compact", node });
  cluster.run(1000);
  assert.deepEqual([await textsOf(".row-values"), values.length], [values, 3]);
});

test("long values leave room for eight entries and the state machine", async (context) => {
  const { page, post } = await open(context, 660);
  const cluster = new SampleCluster(3, 4);
  cluster.elect();
  for (let count = 0; count < 7; count++) {
    const command = `{"name${count}": "${"a long value ".repeat(5)}"}`;
    cluster.act({ kind: "submit", node: null, command });
    cluster.run(2000);
  }
  await post(cluster.update());
  await waitUntilDrawn(page);
  assert.equal(await page.locator(".log-table [data-index]").count(), 8);
  assert.match((await page.locator(".row-values").first().textContent()) ?? "", /^name6: /);
});

test("no entry moves when the next one or a new leader's no-op arrives", async (context) => {
  const { page, post } = await open(context, 373);
  const cluster = new SampleCluster(3, 4);
  cluster.elect();
  const placeOfFirstEntry = async () => {
    await post(cluster.update());
    await waitUntilDrawn(page);
    return (await page.locator(".log-table-row .cell").nth(1).boundingBox())?.x;
  };
  cluster.submit(1, 2000);
  const place = (await placeOfFirstEntry()) ?? assert.fail();
  cluster.act({ kind: "timeOut", node: cluster.follower(0) });
  cluster.run(4000);
  assert.equal(await placeOfFirstEntry(), place);
  cluster.submit(1, 2000);
  assert.equal(await placeOfFirstEntry(), place);
});

test("the state machines show the same keys, although a note takes room in one row", async (context) => {
  const { page, post } = await open(context, 1010);
  const cluster = elected();
  const keys = ["alpha", "beta", "gamma"];
  for (const key of [...keys, "lost"]) {
    if (key === "lost") cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
    cluster.act({ kind: "submit", node: "n1", command: `{"${key}": 1}` });
    cluster.run(500);
  }
  timeOut(cluster, "n2");
  await post(cluster.pause().update());
  const counts = new Set<number>();
  for (const width of [480, 560, 640, 720]) {
    await page.setViewportSize({ width, height: 900 });
    await waitUntilDrawn(page);
    const [first = "", ...others] = await page.locator(".row-values").allTextContents();
    assert.deepEqual(others, [first, first], `${width} pixels`);
    counts.add(first.split(",").length);
  }
  assert(counts.size > 1, "no width has left out a key");
});

test("in a narrow table, four long commands are in sight and can be told apart", async (context) => {
  const { page, post } = await open(context, 390);
  const cluster = elected();
  for (const number of [1, 2, 3, 4]) {
    const command = `{"user${number}": "Student number ${number}"}`;
    cluster.act({ kind: "submit", node: null, command });
    cluster.run(1000);
  }
  await post(cluster.pause().update());
  for (const width of [390, 500]) {
    await page.setViewportSize({ width, height: 700 });
    await waitUntilDrawn(page);
    const commands = await page.locator(".is-leading .cell-command").allTextContents();
    assert.deepEqual(
      commands.map((text) => text.slice(0, 5)),
      ["user1", "user2", "user3", "user4"],
    );
    assert.equal(await page.locator(".row-values:not(:empty)").count(), width === 390 ? 0 : 3);
  }
});
