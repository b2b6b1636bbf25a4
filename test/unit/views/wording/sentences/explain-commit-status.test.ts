import assert from "node:assert/strict";
import { test } from "node:test";
import type {
  CommitVerdict,
  EntryStatus,
  ReplicaStatus,
} from "../../../../../src/run/history/index.ts";
import { explainCommitStatus } from "../../../../../src/views/wording/sentences/explain-commit-status.ts";

const format = { nameOf: (id: string) => id };
const holding: ReplicaStatus = { node: "n1", isUp: true, what: { kind: "saved" } };

function status(verdict: CommitVerdict, copies: readonly ReplicaStatus[] = [holding]): EntryStatus {
  const entry = { kind: "noOp", term: 2 } as const;
  const fate = verdict.kind === "committed" ? verdict : null;
  return {
    index: 4,
    entry,
    copies,
    holders: copies.filter(({ what }) => what.kind === "saved").map(({ node }) => node),
    nonVoters: [],
    needed: 2,
    joint: null,
    verdict,
    fate,
    isCommitUnknown: false,
    isLeaderStale: false,
    isObserved: false,
  };
}

function why(verdict: CommitVerdict, copies?: readonly ReplicaStatus[]): string {
  return explainCommitStatus(status(verdict, copies), format)
    .map(({ text, section }) => `${text} ${section}`)
    .join("\n");
}

test("§6: a copy that does not count is named", () => {
  const texts = explainCommitStatus({ ...status({ kind: "noLeader" }), nonVoters: ["n4"] }, format);
  assert.equal(texts.at(-1)?.text, "n4 has the entry, but is not counted: it is not a voter.");
});

test("§6: while two configurations are joint, both majorities are told", () => {
  const joint = {
    incoming: { held: 2, of: 5, needed: 3 },
    outgoing: { held: 2, of: 3, needed: 2 },
  };
  const verdict = { kind: "spreading", leader: "n1", acknowledged: ["n1"] } as const;
  const texts = explainCommitStatus({ ...status(verdict), joint }, format);
  assert.match(texts[0]?.text ?? "", /stored on 2 of 5 new members \(3 needed\)/);
  assert.match(texts[0]?.text ?? "", /on 2 of 3 old members \(2 needed\): n1/);
  assert.match(texts[1]?.text ?? "", /majorities of both the new and the old members/);
  assert.deepEqual(
    texts.map(({ section }) => section),
    ["§6", "§6"],
  );
});

test("why an entry is committed or not is told with the section that says so", () => {
  const counted = { kind: "counted", by: "n1", term: 2, index: 4 } as const;
  const committed = why({ kind: "committed", knownBy: ["n1", "n3"], how: counted });
  assert.match(
    committed,
    /n1 created it as leader of term 2 and replicated it on a majority\. §5\.3/,
  );
  assert.match(committed, /know it is committed: n1, n3\. §5\.3/);
  assert.match(committed, /Every future leader will have it.* §5\.4\.1/);
  const along = { kind: "takenAlong", by: "n2", term: 3, index: 6 } as const;
  assert.match(
    why({ kind: "committed", knownBy: ["n2"], how: along }),
    /n2, leader of term 3, .* its own entry 6 .* commits all earlier entries\. §5\.4\.2/,
  );
  assert.match(
    why({ kind: "olderTerm", leader: "n1", leaderTerm: 4, ownEntry: 7 }),
    /not committed: it is from term 2, and n1 is the leader of term 4\..* §5\.4\.2\nIt is committed as soon as the leader learns that a majority has entry 7/,
  );
  assert.match(
    why({ kind: "olderTerm", leader: "n1", leaderTerm: 4, ownEntry: null }),
    /n1 has no entry from its own term yet/,
  );
  assert.match(
    why({ kind: "spreading", leader: "n1", acknowledged: ["n1"] }),
    /stored on 1 of 1 nodes: n1\. A majority is 2\. §5\.3\n.*the leader, n1, has counted 1 of the 2 copies/,
  );
  assert.match(
    why({ kind: "uncounted", leader: "n1", acknowledged: [] }),
    /the leader, n1, has acknowledgements for 0 of the 2/,
  );
  assert.match(why({ kind: "leaderLacks", leader: "n2" }), /the leader, n2, lacks it/);
  assert.match(why({ kind: "noLeader" }), /No current leader can commit it\..* §5\.2/);
  const nowhere = { ...status({ kind: "nowhere" }, []), entry: null };
  assert.deepEqual(explainCommitStatus(nowhere, format), [
    { text: "No log has an entry 4.", section: "" },
  ]);
});

test("of each node without a durable copy it is told why", () => {
  const lacks = { kind: "lacks", isCut: false, isComing: false, nextIndex: null } as const;
  const texts = why({ kind: "noLeader" }, [
    { node: "n1", isUp: true, what: { kind: "saving" } },
    { node: "n2", isUp: false, what: { kind: "saving" } },
    { node: "n3", isUp: true, what: { kind: "conflicts", term: 1 } },
    { node: "n4", isUp: false, what: lacks },
    { node: "n5", isUp: true, what: lacks },
    { node: "n6", isUp: true, what: { ...lacks, isComing: true } },
    { node: "n7", isUp: true, what: { ...lacks, nextIndex: 3 } },
    { node: "n8", isUp: true, what: { ...lacks, isCut: true, nextIndex: 3 } },
  ]);
  assert.match(texts, /not known to be on any voter's disk yet/);
  assert.match(texts, /n1 is still saving it/);
  assert.match(texts, /n2 went down while saving it/);
  assert.match(texts, /n3 has a different entry there, from term 1/);
  assert.match(texts, /n4 is down and does not have it\. §5\.5/);
  assert.match(texts, /n5 does not have it\. /);
  assert.match(texts, /on its way to n6/);
  assert.match(texts, /n7 does not have it yet; its nextIndex is 3/);
  assert.match(texts, /n8 does not have it: its link from the leader is cut\./);
});

test("nodes that lack an entry for the same reason share a sentence", () => {
  const lacks = { kind: "lacks", isCut: false, isComing: false, nextIndex: 3 } as const;
  const copyOf = (isUp: boolean, what: object) => (node: string) => ({
    node,
    isUp,
    what: { ...lacks, ...what },
  });
  const texts = why({ kind: "noLeader" }, [
    ...["n1", "n2", "n3"].map(copyOf(true, { isCut: true })),
    ...["n4", "n5"].map(copyOf(false, { isCut: true })),
    ...["n6", "n7"].map(copyOf(true, { isComing: true })),
    ...["n8", "n9"].map(copyOf(true, {})),
  ]);
  const lines = texts.split("\n").filter((line) => /n[1-9]/.test(line));
  assert.deepEqual(lines, [
    "n1, n2 and n3 do not have it: their links from the leader are cut. §5.3",
    "n4 and n5 are down and do not have it. §5.5",
    "It is on its way to n6 and n7. §5.3",
    "n8 does not have it yet; its nextIndex is 3. §5.3",
    "n9 does not have it yet; its nextIndex is 3. §5.3",
  ]);
});
