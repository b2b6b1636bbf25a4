import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { citeRule } from "../../../../src/rules/index.ts";
import { History } from "../../../../src/run/history/index.ts";
import { openRun, RunStorage } from "../../../../src/sources/saved/index.ts";
import { ObservedRunBuilder } from "../../../support/observed-run.ts";

test("the saved run of another program has the findings and the gaps that came after its first write", async (context) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-runs-"));
  context.after(() => rm(folder, { recursive: true }));
  const path = join(folder, "last.rafttrace");
  const observer = new ObservedRunBuilder();
  const members = ["n0", "n1", "n2"];
  for (const node of members) observer.at(node, { kind: "appeared", members });
  observer.elect("n0", 1, ["n1", "n2"]);
  const history = new History();
  for (const event of observer.events) history.take(event);
  let missing: readonly string[] = [];
  const storage = new RunStorage({
    cluster: { subscribe: () => () => {} },
    history,
    path,
    previousPath: join(folder, "previous.rafttrace"),
    about: { members: [], date: 0, run: { kind: "ownNodes", name: "raft", wire: "udp" } },
    remarks: () => ({ missing }),
    failed: (error) => assert.fail(String(error)),
  });
  const saved = async () => {
    const opened = await openRun(path);
    assert(opened.kind === "run");
    const { missing: gaps = [] } = opened.run.description;
    return [...opened.history.findings.map(({ text }) => text), ...gaps];
  };
  await storage.save();
  assert.deepEqual(await saved(), []);

  const at = observer.events[4] ?? assert.fail();
  const rule = citeRule("clients", "answers-are-linearizable");
  history.addFinding({ ...rule, certainty: "proved", text: "An old value.", at, because: [] });
  await storage.save();
  assert.deepEqual(await saved(), ["An old value."]);
  missing = ["No read was answered."];
  await storage.close();
  assert.deepEqual(await saved(), ["An old value.", "No read was answered."]);
});
