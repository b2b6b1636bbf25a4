/** Tests the headline and the rows of the panel in Chromium. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { futureKey } from "../../src/run/history/index.ts";
import { overlapsAny } from "../../src/views/panel/ring/ring-layout.ts";
import { openSample, SampleCluster } from "../support/sample-pictures.ts";
import { actAndRespond, showSample, waitUntilDrawn } from "./preview.ts";
import { serverOfPage } from "./server-of-page.ts";

const server = await serverOfPage("panel");
const size = { theme: "light", width: 1010, height: 665 } as const;

test("the header keeps its height whatever happens, and cuts no text", async (context) => {
  const { page, post, errors } = await server.open(size);
  context.after(() => server.release(page));
  const names = ["fresh-live", "election", "partition", "disturbed", "normal-past", "finding"];
  const refused = { kind: "refused", text: "This panel is out of date. Reopen it." } as const;
  const updates = [...names.map((name) => openSample(name, null).opened), refused];
  for (const width of [1010, 525, 360]) {
    await page.setViewportSize({ width, height: size.height });
    const tops = new Set<number | undefined>();
    for (const update of updates) {
      await post(update);
      await waitUntilDrawn(page);
      tops.add((await page.locator(".actions").boundingBox())?.y);
      const cut = await page
        .locator(".say-title, .say-notes, .episode:last-child .episode-text")
        .evaluateAll((parts) =>
          parts
            .filter(
              (part) =>
                part.scrollWidth > part.clientWidth || part.scrollHeight > part.clientHeight + 2,
            )
            .map((part) => part.textContent),
        );
      assert.deepEqual(cut, [], `${width} px`);
    }
    assert.equal(tops.size, 1, `${width} px: ${[...tops].join()}`);
  }
  assert.deepEqual(errors, []);
});

test("a low story shows an older row whole or not at all", async (context) => {
  const { page, post } = await server.open({ ...size, width: 373 });
  context.after(() => server.release(page));
  const { opened } = openSample("n3", null);
  assert(opened.kind === "opened");
  const row = opened.picture.episodes?.[0] ?? assert.fail();
  const [short, long] = [
    "node1 crashes",
    "node2 is elected in term 2, because node3 has voted for it, too",
  ];
  const shownOf = async (...texts: readonly string[]) => {
    const episodes = texts.map((text, at) => ({ ...row, seq: at, saidAt: at, text }));
    await post({ ...opened, picture: { ...opened.picture, episodes, event: null } });
    await waitUntilDrawn(page);
    return await page.locator(".events-list").evaluate((list) => {
      const { top, left, bottom } = list.getBoundingClientRect();
      return [...list.querySelectorAll(".episode-text")].map((text) => {
        const box = text.getBoundingClientRect();
        if (box.right <= left) return "hidden";
        const isInside = box.top >= top && box.bottom <= bottom;
        return isInside && text.scrollHeight <= text.clientHeight + 2 ? "whole" : "cut";
      });
    });
  };
  assert.deepEqual(await shownOf(long, short), ["whole", "whole"]);
  assert.deepEqual(await shownOf(short, long), ["whole", "whole"]);
  assert.deepEqual(await shownOf(long, long), ["hidden", "whole"]);
});

test("an ended run does not offer to pause", async (context) => {
  const { page, post } = await server.open(size);
  context.after(() => server.release(page));
  const { opened } = openSample("n3", null);
  assert(opened.kind === "opened");
  const source = { ...opened.picture.source, state: "ended" } as const;
  await post({ ...opened, picture: { ...opened.picture, source } });
  assert.equal(await page.locator('[data-command="playOrPause"]').innerText(), "Play");
});

test("a resize fits the headline again only if the header has another size", async (context) => {
  const preview = await server.open(size);
  const { page } = preview;
  context.after(() => server.release(page));
  await showSample(preview, openSample("n3", null));
  // Fitting begins by removing this class, and adds it again only for a title that is too long.
  const headline = page.locator(".headline");
  await headline.evaluate((element) => element.classList.add("has-small-title"));
  const isFittedAt = async (width: number, height: number) => {
    await page.setViewportSize({ width, height });
    await waitUntilDrawn(page);
    return await headline.evaluate((element) => !element.classList.contains("has-small-title"));
  };
  assert.equal(await isFittedAt(size.width, size.height + 1), false);
  assert.equal(await isFittedAt(size.width + 1, size.height + 1), true);
});

test("by keys a row opens, leads to a moment and closes; and a paused cluster resumes", async (context) => {
  const preview = await server.open(size);
  const { page } = preview;
  context.after(() => server.release(page));
  const sample = openSample("n3", null);
  await showSample(preview, sample);
  await page.getByRole("button", { name: "Resume" }).press("Enter");
  assert.match(JSON.stringify(await preview.requests()), /"command":"playOrPause"/);
  assert.equal(await page.locator(":is(.event, .events-head, .event-section):visible").count(), 0);
  const row = page.locator(".episode", { hasText: "x=0" });
  await actAndRespond(preview, sample, () => row.press("Enter"));
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await actAndRespond(preview, sample, () => page.keyboard.press("Enter"));
  assert.match(await page.locator(".event.is-now:focus").innerText(), /appends x=0/);
  assert.match(await page.locator(".say").innerText(), /x=0 .* needs 1 more copy/);
  assert.match(
    await row.innerText(),
    /^now\s+x=0 is uncommitted at index 2, which it got from node\d in term 1/,
  );
  await actAndRespond(preview, sample, () => row.click());
  assert.equal(await row.getAttribute("aria-expanded"), "false");
});

test("at rest the list shows whole rows up to the newest, and heartbeats touch neither it nor the header", async (context) => {
  const { page, post } = await server.open(size);
  context.after(() => server.release(page));
  const cluster = new SampleCluster(3, 4, { min: 10, max: 20 });
  cluster.elect();
  await post(cluster.update());
  const goOn = async () => {
    cluster.run(1000);
    await post(cluster.session.nextUpdate() ?? assert.fail());
    await waitUntilDrawn(page);
  };
  for (const count of [30, 40, 1]) {
    cluster.submit(count, 200);
    await goOn();
    const list = (await page.locator(".events-list").boundingBox()) ?? assert.fail();
    const last = (await page.locator(".episode").last().boundingBox()) ?? assert.fail();
    assert.deepEqual([list.height % last.height, last.y + last.height], [0, list.y + list.height]);
  }
  const writes = await page.evaluateHandle(() => {
    const kinds: string[] = [];
    const observer = new MutationObserver((all) => kinds.push(...all.map(({ type }) => type)));
    for (const part of document.querySelectorAll(".status-line, .events")) {
      observer.observe(part, {
        subtree: true,
        childList: true,
        attributes: true,
        characterData: true,
      });
    }
    return kinds;
  });
  await goOn();
  await goOn();
  assert.deepEqual(await writes.jsonValue(), []);
});

test("an opened row stops the list until the user's next action", async (context) => {
  const { page, post } = await server.open(size);
  context.after(() => server.release(page));
  const cluster = new SampleCluster(3, 4, { min: 10, max: 20 });
  cluster.elect();
  cluster.submit(30, 200);
  await post(cluster.update());
  await waitUntilDrawn(page);
  const followsAfter = async (act: () => void) => {
    act();
    await post(cluster.session.nextUpdate() ?? assert.fail());
    await waitUntilDrawn(page);
    return page
      .locator(".events-list")
      .evaluate((list) => list.scrollHeight - list.scrollTop - list.clientHeight < 2);
  };
  const open = async () => {
    await page.locator(".episode").nth(-2).click();
    const seq = cluster.history.episodesAt(Infinity).list.at(-2)?.seq;
    return followsAfter(() => cluster.session.request({ kind: "openEpisode", seq, isOpen: true }));
  };
  assert.equal(await open(), false);
  assert.equal(await followsAfter(() => cluster.run(1000)), false);
  assert.equal(await followsAfter(() => cluster.submit(1, 200)), true);
  await followsAfter(() => cluster.pause().run(1000));
  assert.equal(await open(), false);
  assert.equal(await followsAfter(() => cluster.run(1000)), true, "a Step");
});

test("a “could” that the headline has no room for stays watched, so that it is a link when it is back", async (context) => {
  const preview = await server.open({ ...size, width: 700 });
  const { page, post } = preview;
  context.after(() => server.release(page));
  const { opened } = openSample("n3", null);
  assert(opened.kind === "opened");
  const { picture } = opened;
  const could = { text: "node2 could win", future: { kind: "election", nodes: ["n2"] } } as const;
  const text = `x=1 can be lost: ${could.text}.`;
  const last = { claim: "lastEntry", text, isNews: true, could } as const;
  const entryTally = { ...(picture.entryTally ?? assert.fail()), last };
  const futures = [futureKey(could.future)];
  await post({ ...opened, picture: { ...picture, entryTally, event: null } });
  await post({ kind: "playable", futures });
  await page.locator('.say .could[tabindex="0"]').waitFor();
  await post({ kind: "refused", text: "This sentence takes the whole line. ".repeat(6) });
  await page.locator(".say .visually-hidden .could").waitFor({ state: "attached" });
  await waitUntilDrawn(page);
  await waitUntilDrawn(page);
  const watches = (await preview.requests()).filter((request) =>
    JSON.stringify(request).includes("watchFutures"),
  );
  assert.deepEqual(watches, [{ kind: "watchFutures", futures }]);
  assert.equal(await page.locator(".say .could").getAttribute("tabindex"), "-1");
});

test("the names of moving messages keep clear of the votes", async (context) => {
  const { page, post } = await server.open(size);
  context.after(() => server.release(page));
  const cluster = new SampleCluster(3, 4);
  cluster.run(1);
  cluster.act({ kind: "timeOut", node: "n1" });
  cluster.run(60_000, () => cluster.leader !== undefined);
  cluster.run(1);
  // The no-ops get their names during the pause, and keep them. The clock then runs, but hardly moves them.
  const opened = cluster.pause().update();
  assert(opened.kind === "opened");
  await post(opened);
  await waitUntilDrawn(page);
  await post({
    kind: "changed",
    change: { clock: { ...opened.picture.clock, runs: true, speed: 1e-6 } },
  });
  await waitUntilDrawn(page);
  const boxesOf = (selector: string) =>
    page
      .locator(selector)
      .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
  const [names, badges] = [await boxesOf(".flight-chip"), await boxesOf(".node-badge:has(*)")];
  assert.deepEqual([names.length, badges.length], [2, 3]);
  assert.deepEqual(
    names.filter((name) => overlapsAny(name, badges)),
    [],
  );
});

test("the sides of a partition keep their words in a small picture", async (context) => {
  const { page, post } = await server.open(size);
  context.after(() => server.release(page));
  await post(openSample("partition", null).opened);
  for (const [width, height] of [
    [390, 664],
    [718, 560],
    [900, 500],
  ] as const) {
    await page.setViewportSize({ width, height });
    await waitUntilDrawn(page);
    const names = await page.locator(".group-name").allTextContents();
    assert.deepEqual(
      names.map((name) => name.replace(/:.*/, "")).toSorted(),
      ["majority", "minority"],
      `${width} pixels`,
    );
  }
});
