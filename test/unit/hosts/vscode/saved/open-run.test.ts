import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { openRun } from "../../../../../src/sources/saved/index.ts";
import { PanelSession, sessionOptionsOf } from "../../../../../src/views/presenter/index.ts";
import { watchedSource } from "../../../../support/sources.ts";
import { assertWellFormed } from "../../../../support/well-formed.ts";

const fixtures = join(import.meta.dirname, "../../../../fixtures");

/** The panel just after a run was opened. */
async function shown(file: string, name: string) {
  const opened = await openRun(join(fixtures, file), { name });
  assert(opened.kind === "run");
  const { run } = opened;
  const session = new PanelSession(sessionOptionsOf(run));
  const update = session.nextUpdate();
  assert(update?.kind === "opened");
  assertWellFormed(update);
  return { run, session, picture: update.picture };
}

test("the panel names a saved run, what it is of, and what its scenario found", async () => {
  const { run, session, picture } = await shown("runs/version-2.rafttrace", "my run");
  assert.deepEqual(picture.source, {
    ...watchedSource,
    about: { kind: "scenario", name: "Messages come twice" },
    file: { name: "my run", date: 1_797_705_401_466, problem: null },
  });
  // The other nodes had left before the first saved moment.
  assert.deepEqual(
    picture.members.map(({ name }) => name),
    ["node1", "node5"],
  );
  assert.equal(picture.findings[0]?.check, "scenario");
  assert.equal(picture.clock.position, "live");
  // The run is at its end, so playing starts from the beginning, slowly enough to follow.
  assert(session.playOrPause());
  assert.equal(session.seq, run.history.start.seq);
  assert(session.speed < 1);
});

test("a trace of the first version has no names, and is shown all the same", async () => {
  const file = "../released/e9fd98e/traces/live.rafttrace";
  const { picture, session } = await shown(file, "live.rafttrace");
  const { source } = picture;
  assert.deepEqual([source.about, source.file?.date], [null, null]);
  assert.deepEqual(
    picture.members.map(({ name }) => name),
    ["node1", "node2", "node3"],
  );
  session.jump(-1);
  assert(session.isPast);
});
