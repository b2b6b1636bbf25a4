import assert from "node:assert/strict";
import { test } from "node:test";
import { reportOfRun } from "../../../../../src/features/teaching/report/report-of-run.ts";
import { History } from "../../../../../src/run/history/index.ts";
import { command, ObservedRunBuilder } from "../../../../support/observed-run.ts";

/** In the steps, a digit is the entry with that index, which n0 sends to n1, and a letter is one that n2 gets. */
function catchUpText(steps: string): string | undefined {
  const observer = new ObservedRunBuilder();
  const ids = ["n0", "n1", "n2"];
  for (const node of ids) observer.at(node, { kind: "appeared", members: ids });
  observer.elect("n0", 1, ["n1", "n2"]);
  const log = ["{}", '{"x": 1}', '{"y": 2}'].map((text) => command(1, text));
  for (const step of steps.split(" ")) {
    observer.wait(100);
    const index = Number(step) || "abc".indexOf(step) + 1;
    const entry = log[index - 1];
    if (entry === undefined) {
      if (step === "crash") observer.at("n2", { kind: "crashed", unsaved: 0, action: null });
      else observer.at("n2", { kind: "appeared", members: ids });
    } else if (Number(step)) observer.replicate("n0", ["n1"], log.slice(0, index - 1), entry);
    else {
      const appended = { kind: "appended", first: index, entries: [entry] } as const;
      observer.at("n2", { kind: "leaderKnown", leaderId: "n0" }, appended);
    }
  }
  const history = new History();
  for (const event of observer.events) history.take(event);
  const { sections } = reportOfRun(
    {
      history,
      members: ids.map((id) => ({ id, name: id, address: "" })),
      about: { date: null, run: { kind: "ownNodes", name: "my-raft", wire: "udp" } },
      verdicts: new Map(),
      files: null,
      problem: null,
    },
    { draw: ({ width }) => ({ svg: "<svg/>", width, height: 100 }) },
  );
  const [block] = sections.find(({ kind }) => kind === "catchUp")?.blocks ?? [];
  return block?.kind === "paragraph" ? block.text : undefined;
}

test("the report names the submitted entries that an own node missed, and when it has the last one", () => {
  assert.equal(
    catchUpText("crash 1 2 3 restart a b c"),
    "n2 restarts at 0:00.53. While it was down, it missed x=1 (index 2) and y=2 (index 3). n2 catches up in 0.30 s.",
  );
});

test("an entry from before the crash or after the restart is not called missed", () => {
  assert.match(catchUpText("1 2 crash 3 restart a b c") ?? "", /missed y=2 \(index 3\)\./);
  assert.match(catchUpText("1 crash 2 restart 3 a b c") ?? "", /missed x=1 \(index 2\)\./);
});

test("a node that misses only an empty entry, or gets only a part, does not catch up", () => {
  assert.equal(catchUpText("crash 1 restart a"), undefined);
  assert.equal(catchUpText("crash 1 2 3 restart a b"), undefined);
  assert.equal(catchUpText("crash 1 2 restart a crash restart b"), undefined);
});
