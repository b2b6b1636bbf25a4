/** Tests the page of the panel in Chromium: its keys, a reload of the window, and errors. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ClockPicture, PanelUpdate } from "../../src/views/panel/index.ts";
import { openSample, SampleCluster, type Sample } from "../support/sample-pictures.ts";
import {
  actAndRespond,
  showSample,
  waitUntilDrawn,
  type Preview,
  type PreviewOptions,
} from "./preview.ts";
import { followToRefusal } from "./refusal.ts";
import { serverOfPage } from "./server-of-page.ts";

const size = { theme: "dark", width: 1400, height: 900 } as const;

const server = await serverOfPage("panel");

/**
 * Opens a page with a sample, and closes it right after the test: an open page slows down the next test.
 */
async function withPage(
  sample: string,
  look: (preview: Preview) => Promise<void>,
  options: Partial<PreviewOptions> = {},
): Promise<void> {
  const preview = await server.open({ ...size, ...options });
  try {
    await showSample(preview, openSample(sample, null));
    await look(preview);
  } finally {
    await server.release(preview.page);
  }
}

async function lastOf(preview: Preview, kind: string): Promise<unknown> {
  const all = await preview.requests();
  return all.findLast((request) => JSON.stringify(request).includes(`"kind":"${kind}"`));
}

test("by keys alone one goes from node to node, selects one, and lets go of it", async () => {
  await withPage("normal", async (preview) => {
    const { page } = preview;
    await page.locator(".ring [data-node]").first().focus();
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Enter");
    const node = await page.locator(".ring [data-node]:focus").getAttribute("data-node");
    assert.equal(node, "n2");
    assert.deepEqual(await lastOf(preview, "select"), {
      kind: "select",
      selection: { kind: "node", node: "n2" },
    });
    await waitUntilDrawn(page);
    assert.equal(await page.locator(".ring .node.is-selected").count(), 1);
    // The messages come after the nodes, so End goes to a message.
    await page.keyboard.press("End");
    const label = await page.locator(".ring [data-flight]:focus").getAttribute("aria-label");
    assert.match(label ?? "", /^\w+ from node\d to node\d, term \d/);
    assert.deepEqual(preview.errors, []);
  });
});

test("keys that a control uses do not reach the document, where VS Code takes them", async () => {
  await withPage("normal", async ({ page }) => {
    await page.evaluate(() => {
      const heard: string[] = [];
      Reflect.set(globalThis, "heard", heard);
      document.addEventListener("keydown", ({ key }) => heard.push(key));
    });
    await page.locator(".toolbar [data-command='submitEntry']").focus();
    await page.keyboard.press(" ");
    await page.locator(".ring [data-node]").first().focus();
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("x");
    assert.deepEqual(await page.evaluate(() => Reflect.get(globalThis, "heard")), ["x"]);
  });
});

test("over a scenario stand its title and what it shows; from there one goes to what breaks, or closes it", async () => {
  await withPage("scenario-past", async (preview) => {
    const { page } = preview;
    const head = await page.locator(".scenario").innerText();
    assert.match(head, /A leader is elected that lacks what is committed/);
    assert.match(head, /Without the rule that logs are compared/);
    assert.match(
      head,
      /Left out: A node votes only for a candidate whose log is at least as up-to-date/,
    );
    await page.locator(".chip.has-findings").focus();
    await page.keyboard.press("Enter");
    const selected = await lastOf(preview, "select");
    assert.match(JSON.stringify(selected), /"kind":"finding".*"check":"leader-completeness"/);
    assert.match(await page.locator(".finding.is-chosen").innerText(), /node4 leads term 2/);
    assert.notEqual(await lastOf(preview, "seek"), undefined);
    const offered = await page
      .locator(".toolbar [data-command]")
      .evaluateAll((buttons) => buttons.map((button) => button.getAttribute("data-command")));
    assert(offered.includes("playOrPause") && offered.includes("setSpeed"));
    for (const command of ["submitEntry", "crashNode", "startCluster"]) {
      assert(!offered.includes(command), command);
    }
    await page.locator(".scenario button").click();
    assert.deepEqual(await lastOf(preview, "run"), { kind: "run", command: "closeScenario" });
  });
});

test("the chip of a branch says where it comes from and what was changed, leads to both, and closes it", async () => {
  await withPage("branch", async (preview) => {
    const { page } = preview;
    const chip = page.locator(".run-chip.is-marked");
    assert.equal(await chip.innerText(), "Branch 1");
    assert.equal(await page.locator(".present").innerText(), "paused");
    assert.equal(await page.locator(".timeline-picture .timeline-mark.is-branch").count(), 1);
    await chip.click();
    const menu = await page.getByRole("menu", { name: "Runs" }).innerText();
    assert.match(menu, /branched from Your Cluster at \d/);
    assert.match(menu, /Your change at [\d.]+ s: node\d crashed\./);
    assert.match(
      await page.locator(".run[aria-checked='true']").innerText(),
      /^Branch 1\s*node\d crashed at \d/,
    );
    await page.locator(".branch-change").click();
    assert.notEqual(await lastOf(preview, "seek"), undefined);
    for (const key of ["Enter", "ArrowDown", "Enter"]) await page.keyboard.press(key);
    assert.deepEqual(await lastOf(preview, "showRun"), { kind: "showRun", id: 1 });
    const offered = await page.locator(".toolbar [data-command='openNodeAccount']").count();
    assert.equal(offered, 0, "a simulation has no files");
    await chip.click();
    await page.getByRole("menuitem", { name: "Close Simulation" }).click();
    assert.deepEqual(await lastOf(preview, "run"), { kind: "run", command: "closeSimulation" });
  });
});

test("back in the user's cluster, a narrow panel has Details beside a whole title, and still leads to the branch", async () => {
  await withPage("n3", async (preview) => {
    const { page } = preview;
    const sample = openSample("returned", null);
    await showSample(preview, sample);
    const chip = page.getByRole("button", { name: "Your Cluster" });
    const look = async (width: number) => {
      await page.setViewportSize({ width, height: 676 });
      await waitUntilDrawn(page);
      assert.equal(await page.locator(".has-small-title").count(), 0, `${width}`);
      const cut = await page
        .locator(".say-title")
        .evaluate((title) => title.scrollWidth - title.clientWidth);
      assert.equal(cut, 0, `${width}`);
      return {
        hasDetails: await page.locator(".tool.details").isVisible(),
        isIcon: ((await chip.boundingBox())?.width ?? assert.fail()) < 36,
      };
    };
    assert.deepEqual(await look(480), { hasDetails: true, isIcon: false });
    assert.equal(await chip.getAttribute("title"), "Runs");
    assert.deepEqual(await look(479), { hasDetails: true, isIcon: true });
    await page.locator(".tool.details").focus();
    assert.deepEqual(await look(369), { hasDetails: false, isIcon: false });
    assert.equal(await page.locator(".tool.more:focus").count(), 1);
    assert.deepEqual(await look(370), { hasDetails: true, isIcon: true });
    assert(await chip.locator(".codicon-pulse").isVisible());
    assert.equal(await chip.getAttribute("title"), "Your Cluster");
    await chip.click();
    await page.getByRole("menuitemradio", { name: "Branch 1" }).click();
    assert.deepEqual(await lastOf(preview, "showRun"), { kind: "showRun", id: 2 });
    await showSample(preview, openSample("returnedWithFinding", null));
    await look(369);
    assert.deepEqual(await look(370), { hasDetails: false, isIcon: true });
    await page.getByRole("button", { name: "More Actions…" }).click();
    assert(await page.getByRole("menuitemcheckbox", { name: "Details" }).isVisible());
    await page.keyboard.press("Escape");
    await look(479);
    await page.locator(".tool.details").focus();
    await look(440);
    assert.equal(await page.locator(".tool.details:focus").count(), 1);
    await look(370);
    assert.equal(await page.locator(".tool.more:focus").count(), 1);
    for (const named of ["branch", "returnedToSaved"]) {
      await showSample(preview, openSample(named, null));
      assert.equal(await page.locator(".tool.details, .run-chip.is-icon").count(), 0, named);
    }
    await page.setViewportSize({ width: 340, height: 676 });
    await showSample(preview, openSample("finding", null));
    assert(
      await page.locator(".without-details .tool.details").isVisible(),
      "without a chip, it stays",
    );
    assert.equal(
      await page.locator(".toolbar .details").count(),
      1,
      "without a chip, it is not in the menu",
    );
  });
});

test("the legend explains pale entries in the place of dashed ones, while the logs have only those", async () => {
  const { opened } = openSample("normal", null);
  assert(opened.kind === "opened" && opened.picture.entryTally !== null);
  const { picture } = opened;
  const { entryTally, logTable } = opened.picture;
  await withPage("normal", async (preview) => {
    const { page } = preview;
    const isExplained = async (inheritedTerm: number, commitIndex: number) => {
      const tally = { ...entryTally, inheritedTerm, commitIndex };
      await preview.post({ ...opened, picture: { ...picture, entryTally: tally } });
      await waitUntilDrawn(page);
      const has = (hasText: string) => page.locator(".legend-item", { hasText }).isVisible();
      assert.notEqual(await has("no commit seen"), await has("uncommitted"));
      return has("no commit seen");
    };
    const term = Math.max(...Object.values(logTable.rows).flat().map(Number));
    assert.equal(await isExplained(term, logTable.last - 1), true);
    assert.equal(await isExplained(term, logTable.last), false);
    assert.equal(await isExplained(term - 1, logTable.last - 1), false);
    assert.equal(await isExplained(term, 0), true);
    assert.equal(await isExplained(term - 1, 0), false);
  });
});

test("VS Code offers Cut, Copy and Paste for texts only", async () => {
  await withPage("normal", async ({ page }) => {
    /**
     * True if VS Code offers Cut, Copy and Paste. VS Code reads the attributes of the element and of all
     * elements around it; the inner ones win.
     */
    const isOffered = (selector: string) =>
      page.evaluate((wanted) => {
        const target = document.querySelector(wanted);
        target?.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true }));
        const contexts: object[] = [];
        for (let at = target; at !== null; at = at.parentElement) {
          contexts.unshift(JSON.parse(at.getAttribute("data-vscode-context") ?? "{}"));
        }
        const context: object = Object.assign({}, ...contexts);
        return Reflect.get(context, "preventDefaultContextMenuItems") !== true;
      }, selector);
    for (const part of [
      ".timeline-picture",
      ".ring",
      ".toolbar",
      ".episode",
      ".say",
      ".inspector",
    ]) {
      assert.equal(await isOffered(part), false, part);
    }
    await page.locator(".toolbar .details").click();
    await page.locator(".events-head .tool").last().click();
    assert.equal(await isOffered(".events-filter"), true);
  });
});

test("a button runs its command, on the selected node where that matters", async () => {
  await withPage("normal", async (preview) => {
    const { page } = preview;
    await page.locator(".ring [data-node='n3']").click();
    await waitUntilDrawn(page);
    await page.locator(".toolbar [data-command='crashNode']").click();
    assert.deepEqual(await lastOf(preview, "run"), {
      kind: "run",
      command: "crashNode",
      node: "n3",
    });
    assert.equal(await page.locator(".toolbar [data-command='goLive']").count(), 0);
  });
});

test("what is selected is still selected after the page was loaded anew, but not in another run", async () => {
  const selection = { kind: "node", node: "n4" };
  const sample = openSample("normal", null);
  assert(sample.opened.kind === "opened");
  for (const run of [sample.opened.run, "another"]) {
    const state = { run, selection };
    const preview = await server.open({ ...size, state });
    try {
      await showSample(preview, sample);
      const isSame = run !== "another";
      const selected = await preview.page.locator(".ring .node.is-selected").count();
      assert.equal(selected, isSame ? 1 : 0);
      if (isSame) assert.deepEqual(await lastOf(preview, "select"), { kind: "select", selection });
    } finally {
      await server.release(preview.page);
    }
  }
});

test("the event at which one stands is in sight, in the list or, where there is none, below the sentence", async () => {
  for (const width of [1400, 1000, 400]) {
    await withPage(
      "normal-past",
      async (preview) => {
        const { page } = preview;
        const { opened } = openSample("normal-past", null);
        assert(opened.kind === "opened");
        const { event } = opened.picture;
        assert(event !== null);
        const isListed = await page.locator(".events").isVisible();
        const shown = page.locator(isListed ? ".event.is-now" : ".status-event");
        assert.match(await shown.innerText(), new RegExp(event.text.replaceAll(/\W+/g, ".+")));
        const [list, row] = [
          await page.locator(".events-list").boundingBox(),
          await shown.boundingBox(),
        ];
        assert(row !== null);
        if (isListed) assert(list !== null && row.y + row.height <= list.y + list.height);
      },
      { width, height: 800 },
    );
  }
});

test("in the past the player leads back, and live it says so, at any width", async () => {
  for (const [sample, wanted] of [
    ["normal-past", "Return to Live"],
    ["normal-live", "live"],
  ] as const) {
    await withPage(sample, async ({ page }) => {
      for (const width of [1400, 300]) {
        await page.setViewportSize({ width, height: 676 });
        await waitUntilDrawn(page);
        const end = page.locator(".player-end");
        const box = (await end.boundingBox()) ?? assert.fail();
        assert.deepEqual([await end.innerText(), box.x + box.width <= width], [wanted, true]);
      }
    });
  }
});

test("a branch says simulated and leads back, at any width, and its past leads to its end", async () => {
  await withPage("branch", async (preview) => {
    const [{ page }, sample] = [preview, openSample("branch", null)];
    await showSample(preview, sample);
    const boxOf = async (selector: string) => {
      // Notifications cover the end of the player, so a wide panel has the way back in its headline.
      const isAtTop = selector === ".way-back" && (page.viewportSize()?.width ?? 0) >= 620;
      const part = page.locator(`${isAtTop ? ".headline" : ".player"} ${selector}`);
      assert.equal(await part.count(), 1, `${page.viewportSize()?.width}: ${selector}`);
      return (await part.boundingBox()) ?? assert.fail(selector);
    };
    const look = async (width: number, ...more: readonly string[]) => {
      await page.setViewportSize({ width, height: 676 });
      await waitUntilDrawn(page);
      const steps = ["playOrPause", "stepBack", "stepForward"].map((id) => `[data-command=${id}]`);
      const boxes = await Promise.all(
        [".timeline-picture", ".way-back", ".simulated", ...steps, ...more].map(boxOf),
      );
      for (const [at, one] of boxes.entries()) {
        assert(one.x >= 0 && one.x + one.width <= width, `${width}: part ${at}`);
        const overlaps = (other: typeof one) =>
          Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x) > 4 &&
          Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y) > 4;
        assert(!boxes.slice(0, at).some(overlaps), `${width}: part ${at} covers another`);
      }
      if (width >= 320)
        assert.equal(await page.locator(".way-back").innerText(), "Back to Your Cluster");
      return boxes.slice(0, 2);
    };
    const widths = [280, 320, 368, 373, 519, 520, 619, 620, 718, 1400];
    const present = [];
    for (const width of widths) present.push(await look(width));
    await page.locator(".run-chip").click();
    await actAndRespond(preview, sample, () => page.locator(".branch-change").click());
    for (const [at, width] of widths.entries())
      assert.deepEqual(await look(width, "[data-command=goLive]"), present[at], `${width}`);
    await page.locator(".way-back").click();
    assert.deepEqual(await lastOf(preview, "showRun"), { kind: "showRun", id: 1 });
    assert.deepEqual(await lastOf(preview, "run"), { kind: "run", command: "goLive" });
  });
});

test("Cancel stays in sight beside the waiting entries, at any width", async () => {
  await withPage("branch", async ({ page, post, requests }) => {
    const update = openSample("branch", null).opened;
    assert(update.kind === "opened");
    const { source, nodes } = update.picture;
    const picture = {
      ...update.picture,
      source: { ...source, waitingEntries: { first: "balance=100", count: 3 } },
      nodes: nodes.map((node) => ({ ...node, role: "follower" as const })),
      facts: { ...update.picture.facts, leader: null, staleLeaders: [] },
    };
    await post({ ...update, picture });
    const cancel = page.getByRole("button", { name: "Cancel" });
    for (const width of [240, 299, 300, 373, 620, 718]) {
      await page.setViewportSize({ width, height: 676 });
      await waitUntilDrawn(page);
      const overflow = await page
        .locator(".say-title")
        .evaluate((title) => title.scrollWidth - title.clientWidth);
      assert.equal(overflow, 0, `${width}`);
    }
    await cancel.click();
    assert.match(JSON.stringify(await requests()), /cancelEntries/);
  });
});

test("events are counted once on the page: which one it is, of how many there are", async () => {
  await withPage("normal-past", async ({ page }) => {
    const { opened } = openSample("normal-past", null);
    assert(opened.kind === "opened");
    const { seq, count } = opened.picture.clock;
    assert.match(await page.locator(".clock").innerText(), new RegExp(`event ${seq} of ${count}$`));
    await page.locator(".toolbar .details").click();
    await waitUntilDrawn(page);
    // The list leaves out repeated events. If it showed their number, users would confuse it with the
    // number of all events.
    assert.equal(await page.locator(".events-head").innerText(), "Events\nShow All");
  });
});

test("a run whose beginning is no longer kept says so where its timeline begins", async () => {
  const { opened } = openSample("normal-past", null);
  assert(opened.kind === "opened");
  const timeline = { ...opened.picture.timeline, start: 3000, forgotten: 1234 };
  const beginning = /^…3 s$/;
  for (const width of [1400, 400]) {
    await withPage(
      "normal-past",
      async ({ page, post }) => {
        const shown = page.locator(".timeline-picture text:visible", { hasText: beginning });
        assert.equal(await shown.count(), 0);
        await post({ ...opened, picture: { ...opened.picture, timeline } });
        await shown.waitFor();
        const why = "The first 1234 events are no longer kept.";
        assert.equal(await page.locator(".timeline-picture title", { hasText: why }).count(), 1);
      },
      { width },
    );
  }
});

test("a run that comes after another has its own timeline and its own events", async () => {
  await withPage(
    "scenario",
    async (preview) => {
      const { page } = preview;
      const short = openSample("n3", null).opened;
      assert(short.kind === "opened");
      const { picture } = short;
      // With 50 ms between heartbeats, the lanes show 0.6 s.
      const timing = { ...picture.timing, heartbeatMillis: 50 };
      await preview.post({ ...short, picture: { ...picture, timing } });
      await waitUntilDrawn(page);
      assert((await shownSeconds(preview)) < 1);
      const live = openSample("normal", null);
      assert(live.opened.kind === "opened");
      await showSample(preview, live);
      assert((await shownSeconds(preview)) > 4);
      await page.getByRole("button", { name: "Show All" }).click();
      const shown = await page.locator(".event .event-text").allInnerTexts();
      assert.deepEqual(
        shown,
        live.opened.picture.events.map(({ text }) => text),
      );
      assert.deepEqual(preview.errors, []);
    },
    { showsDetails: true },
  );
});

/** The seconds between the first and the last time that are written below the lanes. */
async function shownSeconds({ page }: Preview): Promise<number> {
  const texts = await page.locator(".timeline-tick.mono").allTextContents();
  const times = texts.filter((text) => text !== "").map((text) => Number.parseFloat(text));
  return Math.max(...times) - Math.min(...times);
}

test("without a cluster it says whether there was one, and offers to start it", async () => {
  await withPage("empty", async (preview) => {
    const { page } = preview;
    await page.getByRole("heading", { name: "No cluster in this window yet" }).waitFor();
    const closed = { kind: "closed", why: "noCluster", hasStoredCluster: true };
    await page.evaluate((update) => Reflect.get(globalThis, "raftLabPost")(update), closed);
    await page.getByRole("heading", { name: "Your cluster is not running" }).waitFor();
    await page.getByRole("button", { name: "Start Raft Cluster" }).click();
    assert.deepEqual(await lastOf(preview, "run"), { kind: "run", command: "startCluster" });
  });
});

test("after a run of own nodes, the empty panel offers these nodes", async () => {
  await withPage("normal", async (preview) => {
    const closed = { kind: "closed", why: "noCluster", hadOwnNodes: true };
    await preview.page.evaluate((update) => Reflect.get(globalThis, "raftLabPost")(update), closed);
    await preview.page.getByRole("button", { name: "Start My Own Nodes" }).click();
    assert.deepEqual(await lastOf(preview, "run"), { kind: "run", command: "startOwnNodes" });
  });
});

test("an update that it cannot understand is told, and the page stays", async () => {
  await withPage("normal", async ({ page }) => {
    await page.evaluate(() => Reflect.get(globalThis, "raftLabPost")({ kind: "changed" }));
    await page.locator(".failed").waitFor();
    assert.match(await page.locator(".failed").innerText(), /stopped because of an error/);
    assert(await page.locator(".ring").isVisible());
  });
});

test("the page takes an update only from its host", async () => {
  await withPage("normal", async ({ page, post }) => {
    const closed = { kind: "closed", why: "noCluster" } as const;
    await page.evaluate((data) => {
      postMessage(data, "*");
      dispatchEvent(new MessageEvent("message", { data, origin: "null" }));
    }, closed);
    await waitUntilDrawn(page);
    assert(await page.locator(".ring").isVisible());
    await post(closed);
    await page.locator(".ring").waitFor({ state: "hidden" });
  });
});

test("a refused vote says why: its request, and its event, also to who hears the page", async () => {
  await atRefusal(async ({ page, post, errors }) => {
    const why = /^node\d refuses to vote for node\d: /;
    const made = await page.locator(".inspector .why li").last().innerText();
    assert.match(made.replace(/^\d+\s*/, ""), why);
    const id = await page.locator(".event[aria-current]").getAttribute("aria-describedby");
    assert.match(await page.locator(`#${id} li`).last().innerText(), why);
    await post({ kind: "changed", change: { reason: null } });
    await page.locator(".event-why").waitFor({ state: "detached" });
    assert.equal(await page.locator("[aria-describedby='event-why']").count(), 0);
    assert.deepEqual(errors, []);
  });
});

test("the replies to a candidate cover no other node, however small the ring is", async () => {
  await withPage(
    "election",
    async ({ page }) => {
      await page.locator(".ring .ballot").first().waitFor();
      const distances = await page.evaluate(() => {
        const middles = (part: string) =>
          [...document.querySelectorAll(part)].map((element) => {
            const { x, y, width, height } = element.getBoundingClientRect();
            return { x: x + width / 2, y: y + height / 2, radius: width / 2 };
          });
        return middles(".ring .ballot").flatMap((ballot) =>
          middles(".ring .node-outline").map(
            (node) => Math.hypot(node.x - ballot.x, node.y - ballot.y) - node.radius,
          ),
        );
      });
      assert(distances.length > 0 && Math.min(...distances) > 0, distances.join(" "));
    },
    { width: 700, height: 420, showsDetails: true },
  );
});

test("in the past, the Tab key leads to the event that the panel shows", async () => {
  await atRefusal(async ({ page }) => {
    const stops = page.locator(".event[tabindex='0']");
    assert.equal(await stops.count(), 1);
    assert.equal(await stops.getAttribute("aria-current"), "true");
  });
});

test("the event that is clicked stays under the pointer, though the reason above it goes", async () => {
  await atRefusal(async (preview, sample) => {
    const { page } = preview;
    const next = page.locator(".event.is-future").first();
    const position = await next.boundingBox();
    assert(position !== null);
    await actAndRespond(preview, sample, () => next.click());
    assert.deepEqual(await page.locator(".event[aria-current]").boundingBox(), position);
  });
});

/** Selects a refused vote, on a page that is tall enough to show everything about it. */
async function atRefusal(look: (preview: Preview, sample: Sample) => Promise<void>): Promise<void> {
  const sample = openSample("normal-past", null);
  const preview = await server.open({ ...size, height: 1150, showsDetails: true });
  try {
    await showSample(preview, sample);
    await followToRefusal(preview, sample);
    await look(preview, sample);
  } finally {
    await server.release(preview.page);
  }
}

test("a message moves from frame to frame, but hops where motion is reduced", async () => {
  for (const reducesMotion of [false, true]) {
    await withPage(
      "normal-live",
      async (preview) => {
        const update = onItsWay(openSample("normal-live", null).opened);
        await preview.post(update);
        const positions = await positionsOf(preview, update.picture.clock);
        if (reducesMotion) assert.equal(positions.size, 1, [...positions].join(" / "));
        else assert(positions.size >= enoughPositions, `${positions.size} places`);
      },
      { reducesMotion },
    );
  }
});

/** A message moves if the test has seen it at this many positions. */
const enoughPositions = 5;

/** The same update with only one message, which is on its way for a minute. */
function onItsWay(update: PanelUpdate): Extract<PanelUpdate, { readonly kind: "opened" }> {
  if (update.kind !== "opened") throw new Error("there is no cluster to look at");
  const { picture } = update;
  const [flight] = picture.flights;
  if (flight === undefined) throw new Error("nothing flies");
  const { time } = picture.clock;
  const slow = { ...flight, id: 1_000_000, sent: time, arrival: time + 60_000, end: null };
  return { ...update, picture: { ...picture, flights: [slow] } };
}

/**
 * The positions where the page draws the message while the clock runs. Stops after enough of them, or after 120
 * frames.
 */
async function positionsOf({ page }: Preview, clock: ClockPicture): Promise<ReadonlySet<string>> {
  const positions = await page.evaluate(
    async ([enough, first]) => {
      const found = new Set<string>();
      let ringSize = "";
      // The cluster's time advances with every frame, because a busy computer may draw only one frame in a
      // second.
      for (let frame = 1; frame <= 120 && found.size < enough; frame++) {
        const time = first.time + frame * 100;
        const change = { clock: { ...first, time, end: time } };
        Reflect.get(globalThis, "raftLabPost")({ kind: "changed", change });
        await new Promise((resolve) => requestAnimationFrame(resolve));
        // The page may still change its size. Then the ring moves the message, so earlier positions do not
        // count.
        const ring = document.querySelector(".ring")?.getBoundingClientRect();
        const isSettled = ringSize === (ringSize = `${ring?.width} ${ring?.height}`);
        const mover = document.querySelector("[data-flight='1000000'] > g");
        if (!isSettled) found.clear();
        else if (mover instanceof SVGElement) found.add(mover.style.transform);
      }
      return [...found];
    },
    [enoughPositions, clock] as const,
  );
  assert(positions.length > 0, "the message is nowhere to be seen");
  return new Set(positions);
}

test("when no node is left to restart, Restart keeps its place and the focus", async () => {
  const { opened } = openSample("normal", null);
  assert(opened.kind === "opened");
  const nodes = opened.picture.nodes.map((node) => ({ ...node, life: "running" as const }));
  await withPage("normal", async ({ page, post }) => {
    await page.locator(".toolbar [data-command='restartNode']").focus();
    await post({ kind: "changed", change: { nodes } });
    await page.locator("[data-command=restartNode][aria-disabled=true]:focus").waitFor();
  });
});

test("the menu has no empty key cap, and the page without a cluster has the lab's three placeholders", async () => {
  await withPage("normal", async (preview) => {
    const { page } = preview;
    await page.locator(".toolbar .more").click();
    const keys = await page.locator(".menu kbd").allTextContents();
    assert(keys.length > 0 && !keys.includes(""), keys.join());
    await preview.post({ kind: "closed", why: "noCluster" });
    await page.locator(".closed-picture").waitFor();
    assert.equal(await page.locator(".empty-node").count(), 3);
  });
});

test("on a laptop the events show a change of the leader whole, and its details on request", async (context) => {
  // This is the size of the panel beside the side bar, in a window of 1366×768.
  const { page, post } = await server.open({ ...size, width: 1008, height: 666 });
  context.after(() => server.release(page));
  const cluster = new SampleCluster(3, 4, { min: 10, max: 20 });
  cluster.elect();
  cluster.act({ kind: "crash", node: cluster.leader ?? "" });
  cluster.elect();
  await post(cluster.pause().update());
  const row = (hasText: string) => page.locator(".event, .episode", { hasText });
  await row("crashes").waitFor();
  await waitUntilDrawn(page);
  const list = (await page.locator(".events-list").boundingBox()) ?? assert.fail();
  for (const text of ["crashes", "wins term 2"]) {
    const { y, height } = (await row(text).boundingBox()) ?? assert.fail();
    assert(y >= list.y && y + height <= list.y + list.height + 1, text);
  }
  await page.locator(".toolbar .details").click();
  await waitUntilDrawn(page);
  assert.match(await page.locator(".timeline-legend").innerText(), /crash\s+lost message/);
  await page.getByRole("button", { name: "Show All" }).click();
  assert.equal(await row("appends an empty entry").count(), 5);
  await page.getByRole("button", { name: "Show Fewer" }).click();
  assert.equal(await row("empty").count(), 0);
  await page.getByRole("button", { name: "Filter events" }).click();
  await page.keyboard.type("appends");
  assert.equal(await row("empty").count(), 5);
});
