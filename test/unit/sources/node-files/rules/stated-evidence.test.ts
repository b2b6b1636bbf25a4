import assert from "node:assert/strict";
import { test } from "node:test";
import { captionsOf, findRootCauses } from "../../../../../src/sources/node-files/index.ts";
import { filesOf, linesOf, right, stateOf, withoutIndex } from "../../../../logs/stored-forms.ts";
import { lab, log, one, onlyProblem } from "../lab.ts";

const rival = right.map((entry, at) => (at < 2 ? entry : { ...entry, term: 2, command: "z" }));
const textsIn = (ending: string, ...files: readonly string[]) =>
  findRootCauses(lab(filesOf(ending, files))).map(({ severity, text }) => `${severity}: ${text}`);

test("a state's commit index says what becomes of two different entries", () => {
  const outcome = (
    ofRight: object,
    ofRival: object,
    form = (entry: (typeof right)[0]): object => entry,
  ) => {
    const ours = stateOf(right.map(form), ofRight);
    return textsIn("json", ours, stateOf(rival.map(form), ofRival), ours).join();
  };
  const unknown = /^warning: .* If these entries are not committed yet/;
  assert.match(
    outcome({ commitIndex: 3 }, { commit_index: 3 }),
    /^warning: .* Both entries are committed/,
  );
  assert.match(
    outcome({ commitIndex: 3 }, { commitIndex: 2 }),
    /n1 says that its commit index is 3/,
  );
  assert.match(outcome({ commitIndex: 2 }, { commitIndex: 3 }), /This entry is committed/);
  assert.match(outcome({ commitIndex: 3, currentTerm: 1 }, {}), /committed before term 2 began/);
  assert.match(outcome({ commitIndex: 2 }, { commitIndex: 2 }), unknown);
  assert.match(outcome({ commitIndex: 5 }, {}), unknown);
  assert.match(outcome({ commitIndex: 3, leader: { commitIndex: 3 } }, {}), unknown);
  assert.match(outcome({ commitIndex: 3 }, { commitIndex: 3 }, withoutIndex), unknown);
  const fromZero = (entry: (typeof right)[0]) => ({ ...entry, index: entry.index - 1 });
  assert.match(outcome({ commitIndex: 3 }, { commitIndex: 3 }, fromZero), unknown);
});

test("what a program says of its own commits is no proof for a mark", () => {
  const folder = lab(filesOf("json", Array(3).fill(stateOf(right, { commitIndex: 4 }))));
  assert.deepEqual(folder.witnesses(), []);
  assert.deepEqual(
    folder.logs().map(({ committed }) => committed),
    [0, 0, 0],
  );
});

test("a state's term is not below that of its entries", () => {
  assert.deepEqual(textsIn("json", stateOf(rival, { currentTerm: 2 })), []);
  assert.deepEqual(
    textsIn("json", JSON.stringify({ votedFor: 1, snapshot: { currentTerm: 1 }, log: rival })),
    [],
  );
  assert.match(
    textsIn("json", stateOf(rival, { currentTerm: 1 })).join(),
    /^warning: This entry has term 2, but the node's current term is 1\./,
  );
});

/** The logs of three nodes, with these values of one field in their four entries. */
function withField(name: string, ...values: readonly (readonly unknown[])[]): readonly string[] {
  return values.map((own) => linesOf(right.map((entry, at) => ({ ...entry, [name]: own[at] }))));
}

const [rising, nothing] = [[10, 20, 30, 40], Array(4).fill(null)];
const times = (second: number) =>
  [1, 2, 3, 4].map((minute) => `2027-01-04T10:0${minute}:0${second}Z`);
const flags = (yes: unknown, no: unknown, ...counts: readonly number[]) =>
  counts.map((count) => right.map((_, at) => (at < count ? yes : no)));

for (const [title, count, texts] of [
  ["one node always lacks", 1, withField("value", rising, rising, nothing)],
  ["both followers lack", 1, withField("value", rising, nothing, nothing)],
  ["is an argument with two values", 1, withField("args", ...flags("on", "off", 3, 3, 4))],
  ["one node mostly has wrong", 1, withField("value", rising, rising, [10, 0, 0, 0])],
  [
    "is the same in all entries",
    0,
    withField("storedAs", ...["f", "f", "l"].map((role) => Array(4).fill(role))),
  ],
  ["each node has for itself", 0, withField("seen", rising, [1, 2, 3, 4], nothing)],
  ["differs on changing nodes", 0, withField("seen", [1, 20, 3, 40], rising, [10, 2, 30, 4])],
  ["only two nodes show", 0, withField("value", rising, nothing)],
  ["holds a time", 0, withField("seen", times(1), times(1), times(2))],
  ["is named as a time", 0, withField("received_at", rising, rising, [11, 21, 31, 41])],
  ["is a word that lags", 0, withField("status", ...flags("committed", "pending", 4, 3, 3))],
  ["is a bit that lags", 0, withField("done", ...flags(1, 0, 4, 3, 2))],
  ["is a flag that lags from the start", 0, withField("done", ...flags(true, false, 3, 3, 0))],
  [
    "is a part of the command with two values",
    1,
    withField("op", ...flags("put", "delete", 4, 4, 3)),
  ],
  [
    "is a flag that changes both ways",
    2,
    withField("done", [1, 1, 1, 0], [1, 1, 1, 0], [0, 1, 1, 1]),
  ],
  ["is a number that differs at the end", 1, withField("amount", ...flags(7, 8, 4, 4, 3))],
  [
    "is a flag that differs in the middle",
    1,
    withField("done", [1, 1, 1, 1], [1, 1, 1, 1], [1, 0, 1, 1]),
  ],
] as const) {
  test(`a field that ${title} gets ${count} warnings, or is named as not compared`, () => {
    const found = textsIn("log", ...texts);
    assert.deepEqual(
      found.map((text) => text.slice(0, 7)),
      Array(count).fill("warning"),
    );
    const captions = captionsOf("n1.log", lab(filesOf("log", texts)).analysis());
    assert.equal(
      captions.some(({ text }) => /^"\w+" not compared$/.test(text)),
      count === 0,
    );
  });
}

test("without commands, a field that one node always lacks gets one warning, too", () => {
  const logWith = (values: readonly unknown[]) =>
    linesOf(values.map((value, at) => ({ term: 1, index: at + 1, key: `k${at}`, value })));
  assert.match(
    textsIn("log", ...[rising, rising, nothing].map(logWith)).join("\n"),
    /^warning: Entry 1 has null as its "value" here, but 10 on n1 and n2\.[^\n]*$/,
  );
});

test("a .state_machine with a term and a vote is said to look like a .storage", () => {
  const factOf = (state: string) =>
    onlyProblem(lab({ [one.log]: log("1:1"), [one.state]: state }), one.state, "state-not-from-log")
      .fact;
  assert.match(factOf('{"term": 1, "voted_for": "127.0.0.1:8000"}'), /looks like a \.storage/);
  assert.match(factOf('{"term": 1}'), /never produces this state/);
});
