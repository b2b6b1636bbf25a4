import assert from "node:assert/strict";
import { test } from "node:test";
import { Sessions } from "../../../src/cluster/index.ts";
import {
  batchByDistinctClient,
  Deduplicator,
  type DeduplicationDecision,
} from "../../../src/driver/deduplicator.ts";
import { logOf, nothingSaved, type Entry, type Persistent } from "../../../src/raft/index.ts";

// Commands are written `client.sequence`, with `@time` where the time matters. Sessions live for a
// hundred milliseconds.

function entry(written: string): Entry {
  const [client = "", sequence, time = "0"] = written.split(/[.@]/);
  const session = { client, sequence: Number(sequence), time: Number(time) };
  return { kind: "command", term: 2, command: "{}", session };
}

function repeats(saved: Persistent = nothingSaved) {
  const sessions = new Sessions(100);
  const known = new Deduplicator(sessions, saved.log, saved.snapshot?.index ?? 0, 0);
  let last = 0;
  return {
    /** Adds these commands to the node's log. */
    append: (...written: readonly string[]) => {
      known.take({ kind: "appended", first: last + 1, entries: written.map(entry) }, 0);
      last += written.length;
    },
    truncate: (from: number) => {
      known.take({ kind: "truncated", from }, 0);
      last = from - 1;
    },
    /** Applies the commands up to `index`. */
    apply: (index: number, ...written: readonly string[]) => {
      for (const [at, each] of written.map(entry).entries()) {
        if (each.kind === "command" && each.session) sessions.apply(each.session, at + 1, 2);
      }
      known.applied(index, 0);
    },
    ask: (
      written: string,
      { leads = true, ready = true, at = 0, opened = 0 } = {},
    ): DeduplicationDecision => {
      const [client = "", sequence] = written.split(".");
      const session = { client, sequence: Number(sequence), opened };
      const receiver = { isLeading: leads, isReady: ready, isForgetful: false, now: at };
      return known.decide({ id: "r", command: "{}", session }, receiver);
    },
  };
}

const committedAt = (index: number) => ({ kind: "committed", index, term: 2 });

test("a command that the log does not hold is proposed, with the time as the log has it", () => {
  const node = repeats();
  const { request, response, at } = node.ask("a.1", { at: 40 });
  assert.deepEqual(request.session, { client: "a", sequence: 1, time: 40 });
  assert.deepEqual([request.withheld, response, at], [undefined, undefined, undefined]);
});

test("a command that was applied is answered at once, by whichever node (dissertation §6.3)", () => {
  const node = repeats();
  node.append("a.1");
  node.apply(1, "a.1");
  for (const leads of [true, false]) {
    const { request, response } = node.ask("a.1", { leads });
    assert.equal(request.withheld, "repeated");
    assert.deepEqual(response, committedAt(1));
  }
});

test("one that waits in the leader's log is answered with that, and not appended again", () => {
  const node = repeats();
  node.append("b.1", "a.1");
  const { request, response, at } = node.ask("a.1");
  assert.deepEqual([request.withheld, response, at?.index], ["repeated", undefined, 2]);
  // A follower cannot know whether its entry will stay, so it lets the client ask the leader.
  assert.equal(node.ask("a.1", { leads: false }).request.withheld, undefined);
});

test("what another leader has cut off the log may be proposed again", () => {
  const node = repeats();
  node.append("a.1", "a.2");
  node.truncate(2);
  assert.equal(node.ask("a.2").request.withheld, undefined);
  assert.equal(node.ask("a.1").at?.index, 1);
});

test("a node that starts again knows what its log holds", () => {
  const node = repeats({ currentTerm: 2, votedFor: null, log: logOf([entry("a.1")]) });
  assert.equal(node.ask("a.1").at?.index, 1);
});

test("an earlier command than the newest of a client comes too late", () => {
  const node = repeats();
  node.append("a.5");
  const { request, response } = node.ask("a.4");
  assert.equal(request.withheld, "expired");
  assert.deepEqual(response, { kind: "sessionExpired", time: 0 });
});

test("a client that is not known, and began before sessions were forgotten, is told to begin anew", () => {
  const node = repeats();
  assert.equal(node.ask("a.1", { at: 99 }).request.withheld, undefined);
  assert.deepEqual(node.ask("a.1", { at: 100 }).response, { kind: "sessionExpired", time: 100 });
  assert.equal(node.ask("a.1", { at: 100, opened: 100 }).request.withheld, undefined);
});

test("a client whose last command is too long ago is told to begin anew, though it is known", () => {
  const node = repeats();
  node.append("a.1");
  assert.equal(node.ask("a.2", { at: 99 }).request.withheld, undefined);
  assert.equal(node.ask("a.2", { at: 100 }).request.withheld, "expired");
});

test("a client that began after our time takes us there, but not far", () => {
  const node = repeats();
  assert.equal(node.ask("a.1", { opened: 60 }).request.session?.time, 60);
  assert.equal(node.ask("a.1", { opened: 100 }).request.withheld, "expired");
});

test("a leader that is still reading its snapshot does not know its clients, and has them wait", () => {
  const node = repeats();
  assert.deepEqual(node.ask("a.1", { ready: false }).response, { kind: "busy" });
  // A node that does not lead proposes nothing anyway.
  assert.equal(node.ask("a.1", { ready: false, leads: false }).request.withheld, undefined);
});

test("the time of the log goes on from what stands in it", () => {
  const node = repeats();
  node.append("a.1@70");
  assert.equal(node.ask("b.1", { at: 5 }).request.session?.time, 75);
});

test("what one client asks for twice is decided one after the other", () => {
  const ask = (client: string) => ({
    id: "r",
    command: "{}",
    session: { client, sequence: 1, opened: 0 },
  });
  const plain = { id: "r", command: "{}" };
  const groups = batchByDistinctClient([ask("a"), plain, ask("b"), ask("a"), plain, ask("b")]);
  assert.deepEqual(
    groups.map(({ length }) => length),
    [3, 3],
  );
  assert.deepEqual(batchByDistinctClient([]), []);
});
