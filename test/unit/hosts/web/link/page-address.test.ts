import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setTimeout as after } from "node:timers/promises";
import { until } from "../../../../support/until.ts";
import { lessonRun, scriptedPage, type ScriptedPage, type Visit } from "./scripted-page.ts";

const never = new AbortController().signal;

function addressHas({ entries, state }: ScriptedPage, part: string) {
  return until(part, () => entries[state.at]?.text.includes(part) || undefined);
}

const lifeOf = ({ running }: ScriptedPage) => running().watch.view.nodes.get("n2")?.life.kind;

test("an action adds an entry; Back takes the action back, and Forward repeats it", async (context) => {
  const page = await scriptedPage(context, "seed=7");
  await page.run("raftLab.setSpeed", 100);
  await addressHas(page, "setSpeed");
  assert.equal(page.entries.length, 1, "the speed adds no entry");
  const { writes } = page.state;
  await until("many events", () => page.running().history.count > 1500 || undefined);
  page.panel.refresh();
  await page.running().perform({ kind: "crash", node: "n2" }, never);
  const { time, events } = page.running().cluster.recipe?.actions.at(-1) ?? assert.fail();
  await addressHas(page, "crash");
  assert.deepEqual([page.entries.length, page.state.writes], [2, writes + 2]);

  await page.go(-1);
  assert.deepEqual(
    [lifeOf(page), page.session().time, page.session().seq],
    ["running", time, events + 1],
  );
  await page.go(1);
  assert.deepEqual([lifeOf(page), page.session().runs], ["crashed", false]);
  assert.deepEqual(
    page.lab.runs.all.map(({ name }) => name),
    ["Simulation 7"],
  );
  assert.deepEqual(page.said(), []);
});

test("a new location adds an entry, another moment does not, and Back returns to the open simulation", async (context) => {
  const page = await scriptedPage(context, "", { lastLocation: {} });
  const { run } = page.panel;
  assert.equal(page.entries[0]?.text, "");
  await page.host.playScenario("split-vote");
  await addressHas(page, "lesson=split-vote");
  page.session().seek(7);
  page.panel.refresh();
  await addressHas(page, "at=7");
  assert.equal(page.entries.length, 2);
  await page.go(-1);
  assert.equal(page.panel.run, run);
  await page.go(1);
  assert.deepEqual([page.session().seq, page.said()], [7, []]);
});

test("a slow lesson does not take the place of the address that came after it", async (context) => {
  const page = await scriptedPage(context, "seed=7&at=9");
  const play = page.host.playScenario.bind(page.host);
  let later = Promise.resolve();
  page.host.playScenario = async (name) => {
    later = page.edit("seed=8&at=9");
    await after(100);
    return await play(name);
  };
  await page.edit("lesson=terms");
  await later;
  assert.equal(page.lab.runs.of(page.panel.run)?.name, "Simulation 8");
});

test("a page with a task opens on it, also in front of a packed run, unless the address has a link", async (context) => {
  const { run } = await lessonRun("commit");
  for (const [link, packed, tasksShown, runs] of [
    ["", undefined, 1, "no run"],
    ["", run, 1, "a run"],
    ["nodes=99", undefined, 1, "no run"],
    ["seed=7", undefined, 0, "a run"],
    ["slide", undefined, 0, "a run"],
  ] as const) {
    const { state, panel } = await scriptedPage(context, link, { packed, hasTask: true });
    assert.deepEqual([state.tasksShown, panel.run ? "a run" : "no run"], [tasksShown, runs], link);
  }
});

/** What the page shows first: the landing page, the task, or the first words of the link to its run. */
async function firstScreen(context: TestContext, link: string, visit: Visit): Promise<string> {
  const page = await scriptedPage(context, link, visit);
  const { state, panel, lab } = page;
  const run = () => {
    if (panel.run === visit.packed) return "packed run";
    return lab.running === undefined ? page.copy().split("&")[1] : "simulation";
  };
  const task = state.tasksShown > 0 && "task";
  return [state.doorsShown > 0 ? "door" : panel.run && run(), task].filter(Boolean).join(", ");
}

test("a new visitor sees the landing page, and a returning one the last location, or a simulation if that is gone", async (context) => {
  for (const [lastLocation, screen] of [
    [undefined, "door"],
    [{}, "simulation"],
    [{ beat: 2 }, "beat=2"],
    [{ lesson: "terms" }, "lesson=terms"],
    [{ lesson: "gone" }, "simulation"],
  ] as const) {
    assert.equal(await firstScreen(context, "", { lastLocation }), screen);
  }
});

test("a link, a task, a packed run or a slide comes before the landing page and the last location", async (context) => {
  const { run: packed } = await lessonRun("commit");
  for (const lastLocation of [undefined, { beat: 2 }]) {
    for (const [link, visit, screen] of [
      ["lesson=terms", {}, "lesson=terms"],
      ["seed=7", {}, "simulation"],
      ["", { hasTask: true }, "task"],
      ["", { packed }, "packed run"],
      ["slide", {}, "simulation"],
    ] as const) {
      assert.equal(await firstScreen(context, link, { ...visit, lastLocation }), screen);
    }
  }
});
