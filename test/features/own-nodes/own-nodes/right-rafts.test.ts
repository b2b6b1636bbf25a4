import assert from "node:assert/strict";
import { join } from "node:path";
import { suite, test } from "node:test";
import type { Message, NodeId, Term } from "../../../../src/raft/index.ts";
import { loadSetup } from "../../../../src/features/own-nodes/setup/index.ts";
import { runNodes, setupOf, type FinishedRun } from "./running-nodes.ts";
import { grpcClient, smallRaft, testedWires } from "./small-rafts.ts";
import { runStandardSeries } from "./standard-series.ts";

/** No finding counts only if the rules had something to check. */
function assertReadAndRight({ events, findings, messages, warnings }: FinishedRun): void {
  assert.deepEqual(
    findings.map(({ code, text }) => `${code}: ${text}`),
    [],
  );
  assert.deepEqual(warnings, []);

  const sent = events.flatMap((event) => (event.kind === "sent" ? [event.message] : []));
  assert.deepEqual(
    new Set(sent.map(({ kind }) => kind)),
    new Set(["RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply"]),
  );
  assert.ok(sent.length > 0.95 * messages, `${sent.length} of ${messages} messages were read`);

  // The nodes print what they really did, so the messages can be checked against that.
  const printed = (beginning: string) =>
    events.flatMap((event) =>
      event.kind === "printed" && event.text.startsWith(beginning)
        ? [{ node: event.node, number: Number.parseInt(event.text.slice(beginning.length), 10) }]
        : [],
    );
  const leaders = events.flatMap((event) =>
    event.kind === "roleChanged" && event.role === "leader" ? [`${event.node} ${event.term}`] : [],
  );
  const winners = printed("is the leader of term ");
  const shown = winners.filter(
    ({ node, number }) => node === null || showsLeader(sent, node, number),
  );
  assert.deepEqual(new Set(leaders), new Set(shown.map(({ node, number }) => `${node} ${number}`)));
  const committed = events.flatMap((event) => (event.kind === "committed" ? [event.index] : []));
  const applied = printed("applies entry ").map(({ number }) => number);
  const [reported, real] = [Math.max(...committed), Math.max(...applied)];
  // An entry may be applied too late for a message to tell of it, and Maelstrom has its placeholder.
  assert.ok(
    Math.abs(reported - real) <= 1,
    `the messages commit ${reported} entries, and the nodes apply ${real}`,
  );
}

/**
 * A node sends each request in a new thread. On a busy machine, a winner may crash or reply in a later term
 * before its first AppendEntries has left. The messages then cannot show it as a leader.
 */
function showsLeader(sent: readonly Message[], node: NodeId, term: Term): boolean {
  const own = sent.filter(({ from }) => from === node);
  const leads = own.findIndex((each) => each.kind === "AppendEntries" && each.term === term);
  return leads >= 0 && own.slice(0, leads).every((earlier) => earlier.term <= term);
}

suite("a right Raft gets no finding in the standard series", { concurrency: true }, () => {
  for (const wire of testedWires) {
    void test(`on the wire ${wire}`, async () => {
      // The trial calls have a time limit, which five clusters at once can exceed on a busy machine.
      const file = { ...smallRaft(wire), ...(wire === "grpc" && { client: grpcClient }) };
      assertReadAndRight(await runStandardSeries(setupOf(file), 1));
    });
  }

  void test("the sample, as it is shipped", async () => {
    const parsed = await loadSetup(join(import.meta.dirname, "../../../../media/sample"));
    assert.ok(parsed?.kind === "read", JSON.stringify(parsed));
    const ended = await runStandardSeries(parsed.setup, 1);
    assertReadAndRight(ended);
    assert.deepEqual(ended.missing, []);
  });
});

test("trial calls find out how a client writes and reads over gRPC", async () => {
  const file = { ...smallRaft("grpc", { byHand: true }), client: undefined };
  await runNodes(setupOf(file), async (nodes) => {
    const [leader = "", ...voters] = nodes.ids;
    assert.equal(nodes.control.isLearningClient, true);
    await nodes.ready();
    await nodes.elect(leader, 1, ...voters);
    await nodes.until("the end of the trials", () => nodes.control.isLearningClient === false);
    await nodes.write(leader, "42");
    assert.equal(await nodes.read(leader), "42");
  });
});
