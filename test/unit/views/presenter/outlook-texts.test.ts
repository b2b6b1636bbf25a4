import assert from "node:assert/strict";
import { test } from "node:test";
import type { Coming } from "../../../../src/run/history/index.ts";
import { outlookTexts } from "../../../../src/views/presenter/outlook-texts.ts";
import { inEnglish } from "../../../../src/views/presenter/words.ts";

// Tests the sentences about what must happen next.

const words = { say: inEnglish, nameOf: (id: string) => id };
const was = { term: 4, role: "follower", commitIndex: 6 } as const;
const hears = { from: "n1", message: "AppendEntries", at: 340, ...was } as const;

function arrives(
  arrival: Partial<Extract<Coming, { kind: "arrives" }>["arrival"]>,
  before: Partial<Extract<Coming, { kind: "arrives" }>["was"]> = {},
): Coming {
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

const cases: readonly (readonly [Coming, ...string[]])[] = [
  [{ kind: "down", node: "n2" }, "n2 is down, and stays so until it is restarted."],
  [
    { kind: "stands", node: "n2", term: 5, at: 340, asks: false },
    "340: n2 becomes a candidate in term 5, unless a leader's message arrives before.",
  ],
  [
    { kind: "stands", node: "n2", term: 5, at: 340, asks: true },
    "340: n2 asks who would vote for it, unless a leader's message arrives before.",
  ],
  [
    { kind: "renewed", node: "n2", arrival: hears },
    "340: n2 hears n1, and its election timeout begins anew.",
  ],
  [{ kind: "learns", node: "n2" }, "n2 never becomes a candidate: it has no vote."],
  [
    arrives({ role: "leader" }, { role: "candidate" }),
    "340: n2 leads term 4: the vote of n1 arrives.",
  ],
  [arrives({ role: "candidate", term: 5 }), "340: n2 becomes a candidate in term 5: it hears n1."],
  [arrives({ term: 6 }, { role: "leader" }), "340: n2 becomes a follower in term 6: it hears n1."],
  [arrives({ term: 6 }), "340: n2 adopts term 6: it hears n1."],
  [arrives({ commitIndex: 7 }), "340: n2 learns from n1 that all up to entry 7 is committed."],
  [
    arrives({ role: "leader", commitIndex: 7 }, { role: "leader" }),
    "340: n2 commits all up to entry 7: n1 has stored it.",
  ],
  [
    { ...votes, missing: { count: 1, of: three } },
    "n2 leads as soon as one more of n3, n4, n5 votes for it.",
  ],
  [
    { ...votes, missing: { count: 2, of: three } },
    "n2 leads as soon as 2 more of n3, n4, n5 vote for it.",
  ],
  [
    { ...votes, missing: { count: 1, of: ["n3"] } },
    "n2 leads as soon as it has the votes of n3, too.",
  ],
  [
    { ...votes, missing: { count: null, of: three } },
    "n2 leads once a majority of the old members and one of the new vote for it.",
  ],
  [
    { kind: "cannotWin", node: "n2", term: 5 },
    "n2 can no longer win term 5: too few votes are left.",
  ],
  [
    { ...copies, missing: { count: 1, of: three } },
    "Entry 7 is committed as soon as n1 knows that one more of n3, n4, n5 stored it.",
  ],
  [
    { ...copies, missing: { count: 2, of: three } },
    "Entry 7 is committed as soon as n1 knows that 2 more of n3, n4, n5 stored it.",
  ],
  [
    { ...copies, missing: { count: 2, of: ["n3", "n4"] } },
    "Entry 7 is committed as soon as n1 knows that n3, n4 stored it, too.",
  ],
  [
    { ...copies, first: 5, missing: { count: null, of: three } },
    "Entry 7 is committed as soon as n1 knows it to be stored by a majority of the old members and one of the new.",
    "This also commits the earlier entries, from 5 on.",
  ],
  [
    { kind: "needsOwnEntry", leader: "n1", first: 7, term: 5 },
    "Entry 7 is of an earlier term: it is committed with the first entry that n1 adds in term 5.",
  ],
  [
    { kind: "cutOff", leader: "n1", by: "links", stepsDown: false },
    "n1 commits nothing until the links to a majority are mended.",
  ],
  [
    { kind: "cutOff", leader: "n1", by: "nodes", stepsDown: true },
    "n1 commits nothing until more nodes are up.",
    "n1 steps down once it has heard no majority for an election timeout.",
  ],
  [
    { kind: "outdated", leader: "n1", term: 6 },
    "n1 leads until it hears of term 6, in which others are already.",
  ],
  [
    { kind: "idle", leader: "n1" },
    "Nothing, until a client asks for something, or a node or a link fails.",
  ],
  [
    { kind: "needsNodes", count: { up: 2, of: 5, needed: 3 } },
    "Nothing, until one more node is up: 2 of 5 are, and a majority is 3.",
  ],
  [
    { kind: "needsNodes", count: { up: 1, of: 5, needed: 3 } },
    "Nothing, until 2 more nodes are up: 1 of 5 are, and a majority is 3.",
  ],
  [
    { kind: "needsNodes", count: null },
    "Nothing, until a majority of the old members and one of the new are up.",
  ],
  [
    { kind: "apart" },
    "Nothing: no majority can be reached until links between the nodes are mended.",
  ],
  [{ kind: "final", index: 7, unaware: [] }, "Nothing: entry 7 is committed, and stays."],
  [
    { kind: "final", index: 7, unaware: ["n2", "n3"] },
    "Nothing: entry 7 is committed, and stays.",
    "The leader's next messages tell n2, n3 about the commit.",
  ],
  [
    { kind: "replaced", leader: "n1", index: 7 },
    "It is replaced as soon as n1 has another entry 7 and sends it.",
  ],
];

for (const [coming, ...expected] of cases) {
  test(expected.join(" "), () => {
    const lines = outlookTexts([coming], words);
    const told = lines.map(({ at, text }) => (at === null ? text : `${at}: ${text}`));
    assert.deepEqual(told, expected);
    for (const { section } of lines) assert.match(section, /^(?:dissertation )?§/);
  });
}
