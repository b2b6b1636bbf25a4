import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { Action } from "../../../../../src/cluster/index.ts";
import type { Message } from "../../../../../src/raft/index.ts";
import type {
  ClientOperation,
  ClientOutcome,
} from "../../../../../src/features/own-nodes/index.ts";
import {
  runSeries,
  seriesStepText,
  type SeriesControl,
  type SeriesOptions,
} from "../../../../../src/features/own-nodes/series/index.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";

interface Program {
  readonly size?: number;
  /** How long each election takes, in their order. The last time holds for all further ones. */
  readonly elections?: readonly number[];
  readonly hasClient?: boolean;
  readonly savesNothing?: boolean;
  /** The first message is sent at this time. */
  readonly startsAt?: number;
  /** A node has led, though `leader` may never have shown it. */
  readonly hasLed?: boolean;
  /** n0 wins an election, but its heartbeats cannot be read. */
  readonly hasUnreadLeader?: boolean;
  /** All nodes exit at this time. */
  readonly exitsAt?: number;
  /** These nodes end by themselves at this time. */
  readonly ending?: { readonly nodes: readonly string[]; readonly at: number };
  readonly isScripted?: boolean;
  readonly cannotStart?: boolean;
}

/**
 * Nodes that replace a leader after a set time. Each write is one entry, and a leader sends its entries at once.
 * A node that is cut off never responds, and asks for votes unless it leads.
 */
class Nodes implements SeriesControl {
  readonly members;
  readonly isScripted: boolean;
  readonly cannotStart: boolean;
  readonly operations: SeriesControl["operations"];
  readonly asked: { node: string; operation: ClientOperation; isCutOff: boolean }[] = [];
  readonly actions: Action["kind"][] = [];
  /** For each cut: whether the node believed that it leads. */
  readonly cutLeaders: boolean[] = [];
  open = 0;
  repeats = 0;
  readonly #program: Program;
  readonly #elections: number[];
  readonly #down = new Set<string>();
  /** The length of each node's log. */
  readonly #logs = new Map<string, number>();
  /** The nodes that believe that they lead, with their terms. */
  readonly #leaders = new Map<string, number>();
  #listener: ((event: TraceEvent) => void) | undefined;
  #term = 0;
  #cutOff: string | undefined;
  #isHeard = false;

  constructor(program: Program) {
    const { size = 3, elections = [300], hasClient = true } = program;
    this.#program = program;
    this.members = Array.from({ length: size }, (_, at) => {
      return { id: `n${at}`, name: `n${at}`, address: "" };
    });
    this.operations = hasClient ? ["write", "read", "cas"] : [];
    this.#elections = [...elections];
    this.#elect();
    setInterval(() => this.#beat(), 200);
    this.isScripted = program.isScripted ?? false;
    this.cannotStart = program.cannotStart ?? false;
    for (const node of program.ending?.nodes ?? [])
      setTimeout(() => void this.perform({ kind: "crash", node }), program.ending?.at);
  }

  readTime(): number {
    return Date.now();
  }

  guesses(): ReturnType<SeriesControl["guesses"]> {
    const vote = { name: "vote", kind: "RequestVote", count: 1, isCorrected: false } as const;
    if (this.#program.hasLed) return [vote, { ...vote, name: "append", kind: "AppendEntries" }];
    return Date.now() < (this.#program.startsAt ?? 0) ? [] : [vote];
  }

  leader(): string | null {
    const [leader] = [...this.#leaders].find(([, term]) => term === this.#term) ?? [];
    return leader !== undefined && this.isUp(leader) ? leader : null;
  }

  isUp(node: string): boolean {
    return !this.#down.has(node) && Date.now() < (this.#program.exitsAt ?? Infinity);
  }

  hasForgotten(): boolean {
    return this.#program.savesNothing === true && this.actions.includes("restart");
  }

  listen(listener: (event: TraceEvent) => void) {
    this.#listener = listener;
    return () => (this.#listener = undefined);
  }

  keep() {
    return () => ++this.repeats > 0;
  }

  perform(action: Action) {
    const leader = this.leader();
    this.actions.push(action.kind);
    this.#isHeard = action.kind === "healLink";
    if (action.kind === "partition") this.#cutOff = action.groups[0]?.[0];
    if (action.kind === "partition") this.cutLeaders.push(this.#leaders.has(this.#cutOff ?? ""));
    if (action.kind === "healAll") this.#cutOff = undefined;
    if (action.kind === "restart") this.#down.delete(action.node);
    if (action.kind === "crash") this.#leaders.delete(action.node);
    if (action.kind === "crash") this.#down.add(action.node);
    const isCutOff = action.kind === "partition" && leader === this.#cutOff;
    if (leader !== null && (isCutOff || this.#down.has(leader))) this.#elect();
    if (action.kind === "restart" && this.members.length === 2) this.#elect();
    return Promise.resolve({ kind: "done" } as const);
  }

  ask(node: string, operation: ClientOperation, signal: AbortSignal): Promise<ClientOutcome> {
    this.asked.push({ node, operation, isCutOff: node === this.#cutOff });
    if (operation.kind === "write" && this.#leaders.has(node)) this.#replicate(node, 1);
    if (node !== this.#cutOff) return Promise.resolve({ kind: "ok" });
    this.open++;
    return new Promise((resolve) => {
      signal.addEventListener("abort", () => {
        this.open--;
        resolve({ kind: "unknown" });
      });
    });
  }

  #elect(): void {
    const millis = this.#elections.length > 1 ? this.#elections.shift() : this.#elections[0];
    if (millis === Infinity) return;
    setTimeout(() => {
      const able = this.members.filter(({ id }) => id !== this.#cutOff && this.isUp(id));
      const next = able.find(({ id }) => !this.#leaders.has(id)) ?? able[0];
      if (next !== undefined) this.#leaders.set(next.id, ++this.#term);
    }, millis);
  }

  #beat(): void {
    if (this.#program.hasUnreadLeader) {
      const log = { lastLogIndex: 0, lastLogTerm: 0 };
      this.#send({ kind: "RequestVote", from: "n0", to: "n1", term: 1, ...log }, true);
      this.#send(
        { kind: "RequestVoteReply", from: "n1", to: "n0", term: 1, voteGranted: true },
        true,
      );
    }
    for (const leader of this.#leaders.keys()) this.#replicate(leader, 0);
    const from = this.#cutOff;
    if (from === undefined || this.#leaders.has(from) || !this.isUp(from)) return;
    const log = { lastLogIndex: this.#logs.get(from) ?? 0, lastLogTerm: 1 };
    this.#send({ kind: "RequestVote", from, to: "", term: 99, ...log }, this.#isHeard);
  }

  #replicate(from: string, count: number): void {
    const [term = 0, prevLogIndex = 0] = [this.#leaders.get(from), this.#logs.get(from)];
    const entries = Array.from({ length: count }, () => {
      return { kind: "command", term, command: "" } as const;
    });
    const log = { prevLogIndex, prevLogTerm: term, entries, leaderCommit: 0 };
    const outcome = { success: true, matchIndex: prevLogIndex + count } as const;
    this.#logs.set(from, outcome.matchIndex);
    for (const { id: to } of this.members.filter(({ id }) => id !== from)) {
      const arrives = ![from, to].includes(this.#cutOff ?? "") && this.isUp(to);
      this.#send({ kind: "AppendEntries", from, to, term, ...log }, arrives);
      if (!arrives || term < this.#term) continue;
      this.#leaders.delete(to);
      this.#logs.set(to, outcome.matchIndex);
      this.#send({ kind: "AppendEntriesReply", from: to, to: from, term, outcome }, true);
    }
  }

  #send(message: Message, arrives: boolean): void {
    const [time, node] = [Date.now(), message.from];
    const arrival = arrives ? time : null;
    this.#listener?.({ kind: "sent", seq: 0, id: 0, time, node, message, arrival });
  }
}

/** Runs the series on a false clock. `cancelAt` is the beginning of the step at which the user cancels. */
async function series(
  { mock }: TestContext,
  program: Program,
  { cancelAt, ...options }: Partial<SeriesOptions> & { readonly cancelAt?: string } = {},
) {
  mock.timers.enable({ apis: ["setTimeout", "setInterval", "Date"] });
  const nodes = new Nodes(program);
  const cancelling = new AbortController();
  const steps: string[] = [];
  const onStep: SeriesOptions["onStep"] = (step) => {
    steps.push(seriesStepText(step, (node) => node));
    if (step.kind === cancelAt) setTimeout(() => cancelling.abort(), 100);
  };
  const ending = runSeries(nodes, { seed: 1, onStep, ...options }, cancelling.signal);
  const turn = () =>
    new Promise<undefined>((resolve) => void setImmediate(() => resolve(undefined)));
  for (;;) {
    const result = await Promise.race([ending, turn()]);
    const seconds = Date.now() / 1000;
    if (result !== undefined) {
      mock.timers.reset();
      const missed = (result.aims ?? []).flatMap(({ id, isReached }) => (isReached ? [] : id));
      return { ...result, steps, seconds, nodes, missed };
    }
    assert(seconds < 300, "the series ends");
    mock.timers.tick(20);
  }
}

test("a fast cluster reaches each aim soon, and no question stays open", async (t) => {
  const { ending, remarks, steps, seconds, nodes, missed } = await series(t, {});
  assert.deepEqual([ending, remarks, missed, nodes.open, nodes.repeats], ["done", [], [], 0, 1]);
  assert.deepEqual(
    steps.map((step) => step.replace(/\d+/g, "")),
    [
      "Wait for a leader",
      "n leads, and clients begin",
      "Cut off the leader, n",
      "Read at the old leader, n",
      "Write at the old leader, n",
      "Cut off n, and bring back n with its conflicting entries",
      "Heal the network",
      "Cut off a follower, n",
      "Let n ask for votes before it can catch up",
      "Heal the network",
      "Deliver an old request to n again",
      "Lose % of the messages, and delay the others by up to  ms",
      "Heal the network",
      "Kill the leader, n",
      "Restart n, cut off from the others",
      "Heal the network",
      "Kill all nodes, and restart them",
    ],
  );
  assert(seconds < 10, `${seconds} s`);
  const writes = nodes.asked.flatMap(({ operation }) => ("value" in operation ? operation : []));
  assert(writes.length > 20 && new Set(writes.map(({ value }) => value)).size === writes.length);
  assert(writes.some(({ from }) => from !== undefined));
});

test("the cut-off leader gets only a read of what the new leader has just confirmed, then only writes", async (t) => {
  const { asked } = (await series(t, {}, { seconds: 1 })).nodes;
  const first = asked.findIndex(({ isCutOff }) => isCutOff);
  assert.deepEqual(
    asked
      .filter(({ node, isCutOff }, at) => at === first - 1 || (isCutOff && node === "n0"))
      .map(({ node, operation }) => `${node} ${operation.kind} ${operation.key}`),
    ["n1 write 1", "n0 read 1", ...Array.from({ length: 4 }, () => "n0 write 1")],
  );
});

test("with few seconds, the first steps are taken and the others are not reached", async (t) => {
  const { missed, remarks } = await series(t, {}, { seconds: 0.5 });
  assert.deepEqual([missed[0], missed.length], ["follower-conflict", 6]);
  assert.deepEqual(remarks, ["The 0.5 s ran out before the last steps of the test with faults."]);
});

test("nodes that save nothing are not all restarted", async (t) => {
  const { missed, nodes } = await series(t, { savesNothing: true });
  assert.deepEqual([missed, nodes.actions.at(-1)], [["restart-all"], "healAll"]);
});

test("the same seed gives the same steps, and other seeds give others", async (t) => {
  const stepsOf = async (seed: number) => (await series(t, {}, { seed })).steps.join();
  const first = await stepsOf(1);
  assert.equal(await stepsOf(1), first);
  assert.notEqual(await stepsOf(2), first);
});

test("an old leader that has not stepped down is not cut off as a follower", async (t) => {
  for (const seed of [1, 2, 3, 4]) {
    const { nodes } = await series(t, { hasClient: false }, { seed, cancelAt: "cutFollower" });
    assert.deepEqual(nodes.cutLeaders, [true, false]);
  }
});

test("slow elections are waited for", async (t) => {
  const { ending, remarks, missed } = await series(t, { elections: [9000] });
  assert.deepEqual([ending, remarks, missed], ["done", [], []]);
});

test("a long series repeats its faults, and restarts only at its end", async (t) => {
  const { nodes, seconds } = await series(t, {}, { seconds: 40 });
  const count = (kind: string) => nodes.actions.filter((each) => each === kind).length;
  assert.deepEqual([count("disturb") > 2, count("crash"), Math.floor(seconds)], [true, 4, 40]);
  assert(nodes.actions.lastIndexOf("disturb") < nodes.actions.indexOf("crash"));
});

test("without faults only the clients work, and without clients only the faults", async (t) => {
  const calm = await series(t, {}, { hasFaults: false, seconds: 2 });
  assert.deepEqual([calm.nodes.actions, Math.floor(calm.seconds)], [[], 2]);
  assert(calm.nodes.asked.length > 10);
  const { nodes, steps, missed } = await series(t, { hasClient: false });
  assert.deepEqual([nodes.asked, steps[1]], [[], "n0 leads"]);
  assert.equal(
    missed.join(),
    "cut-off-reads,cut-off-writes,follower-conflict,short-log-candidate,late-request",
  );
});

test("the series says that no leader came, or no second one", async (t) => {
  const none = await series(t, { elections: [Infinity] });
  assert.deepEqual(
    [none.ending, none.remarks, none.nodes.actions],
    ["noLeader", ["No leader was seen within 30 s."], []],
  );
  assert.deepEqual((await series(t, { elections: [300, Infinity] })).remarks, [
    "No other node became leader within 30 s after n0 was cut off.",
    "No other node became leader within 30 s after n0 was killed.",
  ]);
});

test("a slow start is not taken for a failed election, and silent nodes are not waited for for ever", async (t) => {
  const slow = await series(t, { startsAt: 20_000, elections: [25_000, 300] });
  assert.deepEqual([slow.ending, slow.remarks], ["done", []]);
  const silent = await series(t, { startsAt: Infinity, elections: [Infinity] });
  assert.deepEqual(silent.remarks, ["Raft Lab saw no message between the nodes within 30 s."]);
});

test("the leader of two nodes is not cut off, because the other could not take over", async (t) => {
  const { remarks, steps } = await series(t, { size: 2 });
  assert.deepEqual(remarks, [
    "No leader was cut off, because the other running nodes are not a majority.",
  ]);
  assert(!steps.some((step) => step.startsWith("Cut off")));
});

test("a cancelled series heals the network at once, and does nothing more", async (t) => {
  const { ending, nodes, seconds } = await series(t, {}, { cancelAt: "cutLeader" });
  assert.deepEqual([ending, nodes.actions, nodes.open], ["cancelled", ["partition", "healAll"], 0]);
  assert(seconds < 3.1, `${seconds} s`);
});

test("the series ends when all nodes have exited", async (t) => {
  const { ending, seconds } = await series(t, { exitsAt: 1000 });
  assert.equal(ending, "nodesEnded");
  assert(seconds < 5, `${seconds} s`);
});

test("nodes that have ended are restarted before the leader is killed, so another can take over", async (t) => {
  for (const nodes of [["n2"], ["n1", "n2"]]) {
    const { steps } = await series(t, { ending: { nodes, at: 400 } });
    const before = steps.slice(
      0,
      steps.findIndex((step) => step.startsWith("Kill the leader")),
    );
    assert.equal(before.at(-1), "Restart n2, which has ended");
  }
});

test("the restart of all nodes includes one that has ended", async (t) => {
  const { nodes } = await series(t, { size: 5, ending: { nodes: ["n4"], at: 400 } });
  assert(nodes.isUp("n4"));
});

test("the election after the end of a script's leader is awaited, however short the run", async (t) => {
  const program = { isScripted: true, elections: [300, 9000], ending: { nodes: ["n0"], at: 900 } };
  const { nodes } = await series(t, program, { hasFaults: false, seconds: 3 });
  assert.equal(nodes.leader(), "n1");
});

test("a script may store its first entry before the first fault", async (t) => {
  const secondsOf = async (isScripted: boolean) =>
    (await series(t, { isScripted, hasClient: false }, { cancelAt: "cutLeader" })).seconds;
  assert((await secondsOf(true)) > (await secondsOf(false)) + 10);
});

test("the series does not wait for nodes whose library cannot start", async (t) => {
  const { seconds } = await series(t, { cannotStart: true, startsAt: Infinity });
  assert(seconds < 1, `${seconds} s`);
});

test("the time of the elections is part of the seconds that were asked for", async (t) => {
  const { seconds } = await series(t, { elections: [0, 600] }, { seconds: 20 });
  assert(seconds > 19.9 && seconds < 20.5, `${seconds} s`);
});

test("the series does not deny a leader that has stepped down at once", async (t) => {
  const { remarks } = await series(t, { elections: [Infinity], hasLed: true });
  assert.deepEqual(remarks, ["A node became leader, but no stable leader emerged in 30 s."]);
});

test("the series does not deny a leader whose heartbeats cannot be read", async (t) => {
  const { remarks } = await series(t, { elections: [Infinity], hasUnreadLeader: true });
  assert.match(remarks.join(), /^n0 got the votes of a majority, but no heartbeat .* "messages"/);
});

test("the series ends when a whole network has no leader", async (t) => {
  const stuck = await series(t, { elections: [300, 300, 300, Infinity] });
  assert.deepEqual(
    [stuck.remarks, stuck.missed],
    [
      ["No other node became leader within 30 s after n2 was killed."],
      ["restart-one", "restart-all"],
    ],
  );
});

test("a client knocks at silent nodes, because some look at their timers only after a message", async (t) => {
  const { nodes } = await series(t, { startsAt: Infinity, elections: [Infinity] });
  const asked = nodes.asked.map(({ node, operation }) => `${operation.kind} ${node}`);
  assert.deepEqual(new Set(asked), new Set(["read n0", "read n1", "read n2"]));
});
