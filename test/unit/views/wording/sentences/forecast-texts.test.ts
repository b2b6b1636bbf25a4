import assert from "node:assert/strict";
import { test } from "node:test";
import type { Prediction } from "../../../../../src/run/history/index.ts";
import { forecastTexts } from "../../../../../src/views/wording/sentences/forecast-texts.ts";

// Tests the sentences about what must happen next.

const format = { nameOf: (id: string) => id };
const was = { term: 4, role: "follower", commitIndex: 6 } as const;
const hears = { from: "n1", message: "AppendEntries", at: 340, ...was } as const;

function arrives(
  arrival: Partial<Extract<Prediction, { kind: "arrives" }>["arrival"]>,
  before: Partial<Extract<Prediction, { kind: "arrives" }>["was"]> = {},
): Prediction {
  return {
    kind: "arrives",
    node: "n2",
    was: { ...was, ...before },
    arrival: { ...hears, ...arrival },
  };
}

const copies = { kind: "needsCopies", leader: "n1", first: 7, index: 7 } as const;
const votes = { kind: "needsVotes", node: "n2", term: 5 } as const;
const three = ["n3", "n4", "n5"];

const cases: readonly (readonly [Prediction, ...string[]])[] = [
  [{ kind: "down", node: "n2" }, "n2 stays down until it is restarted."],
  [
    { kind: "stands", node: "n2", term: 5, at: 340, asks: false },
    "340: n2 becomes a candidate in term 5, unless a message reaches it first.",
  ],
  [
    { kind: "stands", node: "n2", term: 5, at: 340, asks: true },
    "340: n2 asks who would vote for it, unless a message reaches it first.",
  ],
  [
    { kind: "renewed", node: "n2", arrival: hears },
    "340: n2 hears from n1 and resets its election timer.",
  ],
  [{ kind: "learns", node: "n2" }, "n2 does not become a candidate while it has no vote."],
  [
    arrives({ role: "leader" }, { role: "candidate" }),
    "340: n2 wins term 4 when n1's vote arrives. A later message could still come first.",
  ],
  [
    arrives({ role: "candidate", term: 5 }),
    "340: n2 becomes a candidate in term 5 when it hears from n1. A later message could still come first.",
  ],
  [
    arrives({ term: 6 }, { role: "leader" }),
    "340: n2 becomes a follower in term 6 when it hears from n1. A later message could still come first.",
  ],
  [
    arrives({ term: 6 }),
    "340: n2 moves to term 6 when it hears from n1. A later message could still come first.",
  ],
  [
    arrives({ commitIndex: 7 }),
    "340: n2 learns from n1 that entries up to 7 are committed. A later message could still come first.",
  ],
  [
    arrives({ role: "leader", commitIndex: 7 }, { role: "leader" }),
    "340: n2 commits up to entry 7 when n1 acknowledges it. A later message could still come first.",
  ],
  [
    { ...votes, missing: { count: 1, of: three } },
    "n2 wins with one more vote, from any of n3, n4 and n5.",
  ],
  [
    { ...votes, missing: { count: 2, of: three } },
    "n2 wins with 2 more votes, from any of n3, n4 and n5.",
  ],
  [{ ...votes, missing: { count: 1, of: ["n3"] } }, "n2 wins as soon as it gets a vote from n3."],
  [
    { ...votes, missing: { count: null, of: three } },
    "n2 wins once majorities of both the old and the new members vote for it.",
  ],
  [
    { kind: "cannotWin", node: "n2", term: 5 },
    "n2 cannot win term 5 for now: too few of the nodes that it reaches can still vote for it.",
  ],
  [
    { ...copies, missing: { count: 1, of: three } },
    "Entry 7 is committed as soon as n1 learns that one of n3, n4 and n5 has stored it.",
  ],
  [
    { ...copies, missing: { count: 2, of: three } },
    "Entry 7 is committed as soon as n1 learns that 2 of n3, n4 and n5 have stored it.",
  ],
  [
    { ...copies, missing: { count: 2, of: ["n3", "n4"] } },
    "Entry 7 is committed as soon as n1 learns that it is stored on n3 and n4.",
  ],
  [
    { ...copies, first: 5, missing: { count: null, of: three } },
    "Entry 7 is committed as soon as n1 learns that majorities of both the old and the new members have stored it.",
    "The commit index of n1 then covers the earlier entries too, starting at entry 5.",
  ],
  [
    { kind: "needsOwnEntry", leader: "n1", first: 7, term: 5 },
    "Entry 7 is from an earlier term, so the commit index of n1 reaches it only with an entry of term 5.",
  ],
  [
    { kind: "cutOff", leader: "n1", by: "links", stepsDown: false },
    "n1 cannot commit until a majority answers it again.",
    "Without check-quorum, it stays leader until it learns of a newer term.",
  ],
  [
    { kind: "cutOff", leader: "n1", by: "nodes", stepsDown: true },
    "n1 cannot commit until more nodes are up.",
    "n1 steps down if it does not hear from a majority within an election timeout.",
  ],
  [
    { kind: "outdated", leader: "n1", term: 6 },
    "n1 stays leader until it learns of a newer term. Another node is in term 6.",
  ],
  [
    { kind: "idle", leader: "n1" },
    "Nothing, until a client sends a request or a node or link fails.",
  ],
  [
    { kind: "needsNodes", count: { up: 2, of: 5, needed: 3 } },
    "No new entry can be committed until one more node is up (2 of 5 now; a majority is 3).",
  ],
  [
    { kind: "needsNodes", count: { up: 1, of: 5, needed: 3 } },
    "No new entry can be committed until 2 more nodes are up (1 of 5 now; a majority is 3).",
  ],
  [
    { kind: "needsNodes", count: null },
    "No new entry can be committed until majorities of both the old and the new members are up.",
  ],
  [{ kind: "apart" }, "No new entry can be committed while no node can reach a majority."],
  [{ kind: "final", index: 7, unaware: [] }, "Nothing: entry 7 is committed, so it is permanent."],
  [
    { kind: "final", index: 7, unaware: ["n2", "n3"] },
    "Nothing: entry 7 is committed, so it is permanent.",
    "Not known yet to n2 and n3. A new leader learns it by committing its own entry, and a follower from a leader that knows.",
  ],
  [
    { kind: "replaced", leader: "n1", index: 7 },
    "It will be replaced if n1 commits its own entry 7.",
  ],
];

for (const [coming, ...expected] of cases) {
  test(expected.join(" "), () => {
    const lines = forecastTexts([coming], format);
    const texts = lines.map(({ at, text }) => (at === null ? text : `${at}: ${text}`));
    assert.deepEqual(texts, expected);
    for (const { section } of lines) assert.match(section, /^(?:dissertation )?§/);
  });
}
