import assert from "node:assert/strict";
import { test } from "node:test";
import { appendOf, ScriptedMessages } from "./scripted-messages.ts";

const emptyLog = { last_log_index: 0, last_log_term: 0 };

/** `cy` says yes to both other nodes in term 1. */
function twoYeses(talk: ScriptedMessages, name: string, more = {}): ScriptedMessages {
  for (const from of [0, 1]) {
    const id = talk.t(from, 2, name, { term: 1, ...emptyLog, ...more });
    talk.t(2, from, `${name}_reply`, { term: 0, vote_granted: true }, id);
  }
  return talk;
}

function guessesIn({ reader }: ScriptedMessages): readonly string[] {
  return reader.coverage.guesses.map(({ text }) => text);
}

test("an election that a winner has held before its last one is a trial, whatever its name or flag", () => {
  for (const [name, more] of [
    ["canvass", {}],
    ["request_vote", { binding: false }],
  ] as const) {
    const talk = twoYeses(new ScriptedMessages(), name, more);
    const id = talk.t(0, 2, "request_vote", { term: 1, ...emptyLog, binding: true });
    talk.t(2, 0, "request_vote_reply", { term: 1, vote_granted: true }, id);
    talk.copy(0, 2, appendOf(1, [0, 0], []));
    talk.t(1, 2, name, { term: 2, ...emptyLog, ...more });
    talk.copy(0, 1, appendOf(1, [0, 0], []));
    talk.reader.end();
    assert.deepEqual([talk.broken, guessesIn(talk)], [[], []], name);
    assert.equal(talk.kinds.includes("canvass: RequestVote"), false);
  }
});

/** Two nodes get a yes in a trial, `ann` wins the real election, and `bob` tries again in vain. */
function trialAndReal(trial: object, real: object): ScriptedMessages {
  const talk = twoYeses(new ScriptedMessages(), "request_vote", trial);
  const id = talk.t(0, 2, "request_vote", { term: 1, ...emptyLog, ...real });
  talk.t(2, 0, "request_vote_reply", { term: 1, vote_granted: true }, id);
  talk.copy(0, 2, appendOf(1, [0, 0], []));
  talk.lose(1, 2, "request_vote", { term: 2, ...emptyLog, ...trial });
  talk.copy(0, 1, appendOf(1, [0, 0], []));
  talk.reader.end();
  return talk;
}

test("a flag that is false in a trial and missing in a real election tells them apart", () => {
  const talk = trialAndReal({ binding: false }, {});
  assert.deepEqual([talk.broken, guessesIn(talk)], [[], []]);
  assert.doesNotMatch(talk.missing, /changed how it interprets the messages/);
});

test("a trial causes no finding if only the real election has a flag", () => {
  const talk = trialAndReal({}, { binding: true });
  assert.deepEqual(talk.broken, []);
  assert.match(
    talk.missing,
    /changed how it interprets the messages.{1,60}request_vote asks for a pre-vote/,
  );
});

test("a trial that only a word or a number marks gives no error, and the guess is shown", () => {
  for (const [trial, real] of [
    ["probe", "ballot"],
    [0, 1],
  ]) {
    const talk = trialAndReal({ phase: trial }, { phase: real });
    assert.deepEqual(
      talk.findings.filter(({ certainty }) => certainty === "proved"),
      [],
    );
    assert.match(guessesIn(talk).join(), /^request_vote asks for a real vote/);
  }
});

test("a double vote is still an error if the voter replies with the term that it had before", () => {
  const talk = twoYeses(new ScriptedMessages(), "request_vote");
  talk.copy(0, 2, appendOf(1, [0, 0], []));
  assert.deepEqual(talk.broken, ["one-vote-per-term"]);
});

test("a double vote under an unknown name is a hint that shows the guess, and an error once it makes a leader", () => {
  const [open, won] = [
    twoYeses(new ScriptedMessages(), "canvass"),
    twoYeses(new ScriptedMessages(), "canvass"),
  ];
  won.copy(0, 2, appendOf(1, [0, 0], []));
  for (const talk of [open, won]) talk.reader.end();
  assert.deepEqual([open.broken, won.broken], [["one-vote-per-term?"], ["one-vote-per-term"]]);
  assert.match(open.findings[0]?.text ?? "", /depends on a guess: canvass asks for a real vote/);
});

test("a flag is read the other way round if that explains the run, and causes no finding", () => {
  const talk = new ScriptedMessages();
  for (const to of [1, 2]) {
    const id = talk.t(0, to, "request_vote", { term: 1, ...emptyLog });
    talk.t(to, 0, "reply", { term: 1, granted: false }, id);
  }
  talk.copy(0, 1, appendOf(1, [0, 0], []));
  talk.reader.end();
  assert.deepEqual(talk.broken, []);
  assert.match(talk.missing, /changed how it interprets the messages.{1,90}seems to say no/);
});

test("a flag with an unknown name is a guess until it has said both yes and no", () => {
  const talk = new ScriptedMessages();
  const ask = (from: number, nope: boolean) => {
    const id = talk.t(from, 2, "request_vote", { term: 1, ...emptyLog });
    talk.t(2, from, "reply", { term: 1, nope }, id);
  };
  ask(0, false);
  assert.deepEqual(guessesIn(talk), ["A reply reply grants the vote if it has nope: false."]);
  ask(1, true);
  assert.deepEqual([guessesIn(talk), talk.broken], [[], []]);
});

test("a shifted index is a guess until a request names an entry where we have put it", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1, [-1, 0]);
  talk.copy(0, 1, appendOf(1, [-1, 0], ["a"], -1));
  assert.deepEqual(guessesIn(talk), ["The first entry of a log has the index 0."]);
  talk.copy(0, 1, appendOf(1, [0, 1], [], 0));
  assert.deepEqual(guessesIn(talk), []);
});

test("a bare message with an unknown name is a heartbeat only if a winner sends it", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.t(0, 1, "ldr_tick", { term: 1 });
  talk.t(1, 2, "ldr_tick", { term: 1 });
  assert.deepEqual(talk.kinds.slice(2), ["ldr_tick: AppendEntries", "ldr_tick: other"]);
});

test("an index and a term with one unknown word in their names place the entries", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.copy(0, 1, { base_term: 0, base_index: 0, term: 1, batch: [{ term: 1, op: "x" }] });
  assert.deepEqual(talk.logOf("bob"), ["1 x"]);
});

test("an append that cannot be decoded may have brought entries", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.copy(0, 1, appendOf(1, [0, 0], ["a"]));
  talk.t(0, 2, "append_entries", "(40 bytes)");
  talk.copy(0, 2, appendOf(1, [1, 1], ["b"]));
  assert.deepEqual(talk.broken, []);
});

test("an entry's term may have an unknown name, but an index is not taken for it", () => {
  for (const [born, isRead] of [
    [1, true],
    [undefined, false],
  ] as const) {
    const talk = new ScriptedMessages();
    talk.elect(0, 1, 1);
    const entries = ["a", "b"].map((op, at) => ({ slot: at + 1, born, op }));
    talk.copy(0, 1, { ...appendOf(1, [0, 0], []), entries });
    assert.equal(talk.missing.includes("do not show their terms"), !isRead);
  }
});

test("an unread reply to a leader may be the success that makes its majority", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.copy(0, 1, appendOf(1, [0, 0], []));
  talk.t(0, 1, "sync", appendOf(1, [0, 0], ["a", "b", "c"]));
  talk.t(1, 0, "sync_reply", { term: 1, fine: true });
  talk.t(0, 1, "sync", appendOf(1, [3, 1], [], 3));
  assert.deepEqual(talk.broken, []);
});
