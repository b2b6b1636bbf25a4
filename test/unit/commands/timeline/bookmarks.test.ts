import assert from "node:assert/strict";
import { test } from "node:test";
import { PanelSession } from "../../../../src/views/presenter/index.ts";
import { pausedSource } from "../../../support/sources.ts";
import { historyOf, simulateRun } from "../../run/history/runs.ts";
import { timelineCommands } from "../../../../src/commands/timeline/commands.ts";
import { ScriptedHost } from "../scripted-host.ts";

// Tests the commands for bookmarks. A program passes its choice, and a user is asked for it.

type Name = `${"add" | "remove" | "next" | "previous" | "goTo"}Bookmark`;

function panelOf(hasRun = true) {
  const { events, simulator } = simulateRun(2);
  const session = new PanelSession({
    history: historyOf(events),
    members: simulator.members,
    source: () => pausedSource,
  });
  const nothing = () => {};
  const panel = {
    session: hasRun ? session : undefined,
    isOpen: true,
    show: nothing,
    refresh: nothing,
  };
  const host = new ScriptedHost();
  const run = (name: Name, raw?: unknown): Promise<unknown> =>
    // The stand-ins have only what these commands use.
    Promise.resolve(
      Reflect.apply(timelineCommands[`raftLab.${name}`], undefined, [raw, { host, panel }]),
    );
  return { session, run, host };
}

test("a program sets a bookmark at once, at the moment shown or at the one that it names", async () => {
  const { session, run, host } = panelOf();
  session.seek(30);
  assert.deepEqual(await run("addBookmark", "here"), { seq: 30, text: "here" });
  assert.deepEqual(await run("addBookmark", { seq: 12, text: "" }), { seq: 12, text: "" });
  assert.equal(session.seq, 30);
  assert.deepEqual(host.shown, []);
});

test("by hand the note is asked for, and whoever turns away sets nothing", async () => {
  const { session, run, host } = panelOf();
  assert.equal(await run("addBookmark"), undefined);
  assert.deepEqual(
    host.shown.map(({ kind }) => kind),
    ["input"],
  );
  assert.deepEqual(session.bookmarks.items, []);
});

test("one goes from bookmark to bookmark, by name or by choice", async () => {
  const { session, run, host } = panelOf();
  for (const seq of [10, 20, 30]) await run("addBookmark", { seq, text: `at ${seq}` });
  assert.deepEqual(await run("nextBookmark"), { seq: 10, text: "at 10" });
  assert.deepEqual(await run("nextBookmark"), { seq: 20, text: "at 20" });
  assert.deepEqual(await run("previousBookmark"), { seq: 10, text: "at 10" });
  assert.deepEqual(await run("goToBookmark", { seq: 30 }), { seq: 30, text: "at 30" });
  assert.equal(session.seq, 30);
  host.press(1);
  assert.deepEqual(await run("goToBookmark"), { seq: 20, text: "at 20" });
  assert.deepEqual(host.shown.at(-1)?.choices, ["at 10", "at 20", "at 30"]);
});

test("without a name the bookmark of the moment shown is removed; elsewhere the user chooses", async () => {
  const { session, run, host } = panelOf();
  for (const seq of [10, 20]) await run("addBookmark", { seq, text: "" });
  session.seek(20);
  assert.deepEqual(await run("removeBookmark"), { seq: 20, text: "" });
  session.seek(15);
  host.press(0);
  assert.deepEqual(await run("removeBookmark"), { seq: 10, text: "" });
  assert.deepEqual(session.bookmarks.items, []);
});

test("what cannot be done is refused, with words that say why", async () => {
  const { run } = panelOf();
  const refused = async (name: Name, raw?: unknown) => {
    const answer = await run(name, raw);
    assert(typeof answer === "object" && answer !== null && "refused" in answer, name);
    return answer.refused;
  };
  assert.equal(await refused("nextBookmark"), "This run has no bookmarks yet.");
  assert.equal(await refused("removeBookmark", 7), "There is no bookmark at event 7.");
  assert.equal(
    await refused("addBookmark", { seq: 1e9, text: "" }),
    "The run on the panel has no event 1000000000.",
  );
  const none = panelOf(false);
  assert.match(JSON.stringify(await none.run("addBookmark", "x")), /no run to look at yet/);
});
