import assert from "node:assert/strict";
import { test } from "node:test";
import type { Finding } from "../../../../../../src/rules/index.ts";
import { firstCause } from "../../../../../../src/features/message-checks/observed/index.ts";
import { findingsOf, replicationRules } from "../replication-rules.ts";
import { habits, mistakes, StudentCluster, type Mistake, type Trait } from "../student-cluster.ts";

function run(seed: number, traits: readonly Trait[]): readonly Finding[] {
  return findingsOf((onFact) => new StudentCluster(seed, traits, onFact).run(3000));
}

const seeds = Array.from({ length: 12 }, (_, seed) => seed);

for (const traits of [[], ...habits.map((habit) => [habit]), habits]) {
  const name = traits.length > 1 ? "has all these habits" : (traits[0] ?? "follows Figure 2");
  test(`a node that ${name} is not reported, even if its test fails`, () => {
    for (const seed of seeds.slice(0, 4)) {
      const findings = run(seed, traits).filter(({ rule }) => replicationRules.includes(rule));
      assert.deepEqual(findings, [], `seed ${seed}`);
    }
  });
}

/** For each mistake: the sentence that names it, and the kind of the first clue. */
const named: Record<Mistake, readonly [RegExp, "handler" | "caller" | "save" | "reply"]> = {
  "appends a repeated request again": [/it appends entries that its log already has$/, "handler"],
  "drops entries after a conflict": [
    /it has not replaced its entries with the new ones$/,
    "handler",
  ],
  "cuts its log after every request": [
    /it has cut its log, although no entry conflicts$/,
    "handler",
  ],
  "keeps conflicting entries": [
    /which is its old entry\. It must remove the conflicting/,
    "handler",
  ],
  "stamps the entries that it takes": [
    /but later .* An entry must keep the term in which it was created$/,
    "handler",
  ],
  "stamps the entries that it sends": [/stamped as term \d+, but that entry is of term/, "caller"],
  "sends nextIndex as PrevLogIndex": [/sends its entry 1 as entry 2 in AppendEntries/, "caller"],
  "sends its term as PrevLogTerm": [/PrevLogTerm \d+, but that entry is of term \d+$/, "caller"],
  "ignores PrevLogTerm": [/but its entry \d+ is of term \d+\. It must refuse$/, "handler"],
  "accepts every heartbeat": [/after a heartbeat .* so it must refuse this request/, "handler"],
  "refuses unless its log ends at PrevLogIndex": [
    /its messages show that it holds that entry$/,
    "handler",
  ],
  "commits beyond the last new entry": [/must not go beyond this last new entry$/, "handler"],
  "ignores logs in a vote": [
    /although both logs end in term .* without comparing the logs/,
    "handler",
  ],
  "compares only lengths in a vote": [
    /Perhaps it compares the lengths before the last terms/,
    "handler",
  ],
  "sends its term as LastLogTerm": [
    /with LastLogTerm \d+, but by its messages, its log ends with entry/,
    "caller",
  ],
  "sends commitIndex as LastLogIndex": [
    /with LastLogIndex \d+, but by its messages, its log/,
    "caller",
  ],
  "counts a refusal as a copy": [/Perhaps a refusal raises matchIndex/, "reply"],
  "counts its whole log as copied": [/Perhaps the leader's matchIndex is higher than/, "reply"],
  "restarts without its log": [/after the restart .*: it has saved nothing$/, "save"],
};

for (const mistake of mistakes) {
  test(`the first cause names a node that ${mistake}`, () => {
    const [sentence, kind] = named[mistake];
    const isOfHeartbeats = /heartbeat|beyond/.test(mistake);
    const traits: Trait[] = isOfHeartbeats
      ? [mistake, "sends heartbeats without entries"]
      : [mistake];
    // A mistake does not show in every run.
    const causeIn = (seed: number) => firstCause(run(seed, traits), new Map());
    const cause = causeIn(seeds.find((seed) => sentence.test(causeIn(seed)?.text ?? "")) ?? 0);
    assert.match(cause?.text ?? "", sentence);
    assert.equal(cause?.clues?.[0]?.kind, kind);
    assert.match(cause.text, new RegExp(`^node ${cause.node} `));
  });
}
