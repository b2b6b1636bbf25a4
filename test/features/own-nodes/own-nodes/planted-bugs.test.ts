/** Elections start by hand here, and each step waits for the one before. So each bug shows in every run. */
import assert from "node:assert/strict";
import { suite, test } from "node:test";
import type { Message, NodeId } from "../../../../src/raft/index.ts";
import type { Finding } from "../../../../src/rules/index.ts";
import { repeatedTestOptions } from "../../../support/case-count.ts";
import { runNodes, setupOf, type RunningNodes } from "./running-nodes.ts";
import { smallRaft, testedWires, type Bug } from "./small-rafts.ts";

interface Provocation {
  /** Completes "a node that …". */
  readonly mistake: string;
  /** The rules that must be named. */
  readonly breaks: readonly Finding["rule"][];
  /** Rules that may tell of the same fault. Any other finding is a false one. */
  readonly alike?: readonly Finding["rule"][];
  readonly script: (nodes: RunningNodes, a: NodeId, b: NodeId, c: NodeId) => Promise<void>;
}

const provocations: readonly (readonly [Bug, Provocation])[] = [
  [
    "votes-twice",
    {
      mistake: "votes twice in a term",
      breaks: ["one-vote-per-term", "election-safety"],
      async script(nodes, a, b, c) {
        await nodes.connectOnly(a, c);
        await nodes.elect(a, 1, c);
        await nodes.connectOnly(b, c);
        await nodes.elect(b, 1, c);
        await appendSent(nodes, b);
      },
    },
  ],
  [
    "any-log-gets-votes",
    {
      mistake: "votes without a look at the logs",
      breaks: ["vote-for-up-to-date-log"],
      async script(nodes, a, b, c) {
        await nodes.elect(a, 1, b, c);
        await nodes.connectOnly(a, b);
        await nodes.write(a, "1");
        await nodes.connectOnly(b, c);
        await nodes.elect(c, 2, b);
      },
    },
  ],
  [
    "commits-alone",
    {
      mistake: "commits without a majority",
      breaks: ["quorum-holds-committed", "acknowledged-is-committed", "answers-are-linearizable"],
      alike: ["only-success-is-counted", "committed-stays"],
      async script(nodes, a, b, c) {
        await nodes.elect(a, 1, b, c);
        await nodes.write(a, "1");
        await nodes.printed("applies entry 1", b, c);
        await nodes.connectOnly(b, c);
        await nodes.write(a, "2");
        // One entry too many could still be the program's way to count.
        await nodes.write(a, "3");
        await appendSent(nodes, a, (sent) => sent.leaderCommit === 3);
        await nodes.elect(b, 2, c);
        assert.equal(await nodes.read(b), "1");
      },
    },
  ],
  [
    "reads-alone",
    {
      mistake: "answers a read without a majority",
      breaks: ["answers-are-linearizable"],
      async script(nodes, a, b, c) {
        await nodes.elect(a, 1, b, c);
        await nodes.write(a, "1");
        await nodes.printed("applies entry 1", b, c);
        await nodes.connectOnly(b, c);
        await nodes.elect(b, 2, c);
        await nodes.write(b, "2");
        assert.equal(await nodes.read(a), "1");
      },
    },
  ],
  [
    "forgets-log",
    {
      mistake: "loses its log in a restart",
      breaks: ["log-survives-restart", "answers-are-linearizable"],
      async script(nodes, a, b, c) {
        await nodes.elect(a, 1, b, c);
        await nodes.write(a, "1");
        assert.equal(await nodes.read(a), "1");
        // A node can lose only what it has acknowledged.
        await nodes.printed("applies entry 1", b, c);
        for (const node of [a, b, c]) await nodes.perform({ kind: "crash", node });
        for (const node of [a, b, c]) await nodes.perform({ kind: "restart", node });
        await nodes.ready(2);
        await nodes.elect(b, 2, a, c);
        assert.equal(await nodes.read(b), null);
      },
    },
  ],
  [
    "ignores-previous-entry",
    {
      mistake: "does not check the entry at prevLogIndex",
      breaks: ["previous-entry-is-checked"],
      async script(nodes, a, b, c) {
        await nodes.elect(a, 1, b, c);
        await nodes.connectOnly(b, c);
        void nodes.ask(a, { kind: "write", key: "2", value: "1" });
        await appendSent(nodes, a, (sent) => sent.entries.length > 0);
        await nodes.elect(b, 2, c);
        await nodes.write(b, "2");
        // A new leader begins at the end of its log, where the log of the first leader differs.
        await nodes.elect(c, 3, b);
        await nodes.connectOnly(a, c);
        await nodes.write(c, "3");
      },
    },
  ],
];

function appendSent(
  nodes: RunningNodes,
  leader: NodeId,
  fits: (request: Extract<Message, { kind: "AppendEntries" }>) => boolean = () => true,
): Promise<void> {
  const since = nodes.events.length;
  return nodes.until(`an AppendEntries from ${leader}`, () =>
    nodes
      .eventsOf(leader, "sent")
      .some(
        ({ seq, message }) => seq >= since && message.kind === "AppendEntries" && fits(message),
      ),
  );
}

suite("a planted bug is named", { concurrency: 4 }, () => {
  for (const [at, [bug, { mistake, breaks, alike = [], script }]] of provocations.entries()) {
    // The wires take turns, so that each bug and each wire is tested in every run.
    const defaultWire = testedWires[at % testedWires.length];
    for (const wire of testedWires) {
      void test(
        `${wire}: a node that ${mistake}`,
        repeatedTestOptions(wire !== defaultWire),
        async () => {
          const setup = setupOf(smallRaft(wire, { bug, byHand: true }));
          const { findings } = await runNodes(setup, async (nodes) => {
            const [a = "", b = "", c = ""] = nodes.ids;
            await nodes.ready();
            await script(nodes, a, b, c);
          });
          const texts = findings.map(
            ({ certainty, code, text }) => `${certainty} ${code}: ${text}`,
          );
          const named = findings.map(({ rule }) => rule).filter((rule) => !alike.includes(rule));
          assert.deepEqual(new Set(named), new Set(breaks), texts.join("\n"));
        },
      );
    }
  }
});
