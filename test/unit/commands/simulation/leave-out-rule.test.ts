import assert from "node:assert/strict";
import { test } from "node:test";
import { presets, type Action } from "../../../../src/cluster/index.ts";
import { omittedRuleExperiments } from "../../../../src/commands/simulation/experiments.ts";
import { leaveOutRule } from "../../../../src/commands/simulation/leave-out-rule.ts";
import { rules, slice, type NodeId, type RuleId } from "../../../../src/raft/index.ts";
import { History } from "../../../../src/run/history/index.ts";
import { RunWatcher } from "../../../../src/run/index.ts";
import { Simulator, weatherForPreset } from "../../../../src/sources/simulator/index.ts";
import { leaderIn } from "../../../../src/trace/index.ts";
import { PanelSession, sessionOptionsOf } from "../../../../src/views/presenter/index.ts";
import { scriptedContext } from "../scripted-host.ts";

// A student who does what the panel says must see the violation that it promises.

/** A student at a simulation as the command starts it. */
class Student {
  readonly history = new History();
  readonly watch = new RunWatcher(() => {});
  readonly #simulator: Simulator;

  constructor(rule: RuleId, seed: number) {
    const { timing } = presets.watch;
    const weather = weatherForPreset(presets.watch);
    this.#simulator = new Simulator({ seed, size: 5, timing, weather, ignoring: [rule] });
    this.#simulator.subscribe((event) => {
      this.history.take(event);
      this.watch.take(event, this.history.view);
    });
  }

  get nodes() {
    return [...this.watch.view.nodes.values()];
  }

  get broken(): readonly string[] {
    return this.watch.findings.map(({ code }) => code);
  }

  /** The nodes whose log has x=1. */
  get holders(): readonly NodeId[] {
    const holding = this.nodes.filter(({ log }) =>
      slice(log, 1).some((entry) => entry.kind === "command" && entry.command === '{"x": 1}'),
    );
    return holding.map(({ id }) => id);
  }

  /** The nodes whose state machine the panel shows with x=1. */
  get appliers(): readonly NodeId[] {
    const now = this.history.moment(this.history.count);
    const ids = this.nodes.map(({ id }) => id);
    return ids.filter((id) => this.history.stateMachine(id, now).get("x") === "1");
  }

  wait(seconds: number): void {
    this.#simulator.runUntil(this.#simulator.now + seconds * 1000);
  }

  act(...actions: readonly Action[]): void {
    for (const action of actions) {
      this.#simulator.act(`a${this.history.count}`, action);
      this.wait(0);
    }
  }

  /** Waits for a leader that is none of these, and then for a moment. */
  leader(...former: readonly NodeId[]): NodeId {
    const found = () => leaderIn(this.watch.view)?.id ?? "";
    const isNew = () => found() !== "" && !former.includes(found());
    this.#simulator.runUntil(this.#simulator.now + 60_000, isNew);
    assert(isNew(), "no leader was elected");
    this.wait(3);
    return found();
  }

  followers(): readonly [NodeId, NodeId] {
    this.leader();
    const [one, other] = this.nodes.filter(({ role }) => role === "follower");
    assert(one !== undefined && other !== undefined);
    return [one.id, other.id];
  }

  submit(x: number, node: NodeId | null = null): void {
    this.act({ kind: "submit", node, command: `{"x": ${x}}` });
    this.wait(3);
  }

  isolate(node: NodeId): void {
    const others = this.nodes.map(({ id }) => id).filter((id) => id !== node);
    this.act({ kind: "partition", groups: [others] });
  }

  heal(): void {
    this.act({ kind: "healAll" });
    this.wait(10);
  }

  /** Isolates the leader, and submits x=1 to it. */
  strandEntry(): NodeId {
    const old = this.leader();
    this.isolate(old);
    this.submit(1, old);
    return old;
  }
}

function twoLeaders(student: Student): void {
  const both = student.followers();
  const timeOuts = both.map((node): Action => ({ kind: "timeOut", node }));
  student.act({ kind: "pause" }, ...timeOuts, { kind: "resume" });
  student.wait(10);
  const leaders = student.nodes.filter(({ role }) => role === "leader");
  assert.deepEqual(
    leaders.map(({ id }) => id),
    both,
  );
  assert(student.broken.includes("election-safety"));
}

function noLeader(student: Student): void {
  student.wait(30);
  const events = student.history.events(0, student.history.count);
  assert(!events.some((event) => event.kind === "roleChanged" && event.role === "leader"));
  assert(student.nodes.every(({ currentTerm }) => currentTerm > 3));
}

const moves: { readonly [Id in RuleId]?: (student: Student) => void } = {
  "one-vote-per-term": twoLeaders,
  "majority-elects": twoLeaders,
  "random-timeouts": noLeader,
  "newer-terms-are-adopted": noLeader,
  "up-to-date-log"(student) {
    const [node] = student.followers();
    student.isolate(node);
    student.submit(1);
    assert.equal(student.holders.length, 4);
    student.act(
      { kind: "pause" },
      { kind: "healAll" },
      { kind: "timeOut", node },
      { kind: "resume" },
    );
    student.wait(10);
    assert.equal(student.leader(), node);
    assert.deepEqual(student.holders, []);
    assert.equal(student.appliers.length, 4, "the state machines have diverged");
    assert(student.broken.includes("leader-completeness"));
    assert(student.broken.includes("committed-stays"));
  },
  "previous-entry-matches"(student) {
    const first = student.strandEntry();
    const second = student.leader(first);
    student.act({ kind: "crash", node: second });
    student.leader(first, second);
    student.heal();
    assert.deepEqual(student.appliers, [first]);
    assert(student.broken.includes("log-matching"));
  },
  "conflicts-are-replaced"(student) {
    const old = student.strandEntry();
    student.leader(old);
    student.heal();
    assert.deepEqual(student.appliers, [old]);
    assert(student.broken.includes("state-machine-safety"));
  },
  "majority-commits"(student) {
    const old = student.strandEntry();
    assert.deepEqual(student.appliers, [old]);
    student.leader(old);
    student.heal();
    assert.deepEqual(student.holders, []);
    assert(student.broken.includes("committed-stays"));
  },
  "no-op-first"(student) {
    student.leader();
    student.submit(1);
    for (const kind of ["crash", "restart"] as const) {
      student.act(...student.nodes.map(({ id }): Action => ({ kind, node: id })));
      student.wait(1);
    }
    student.leader();
    student.wait(10);
    assert(student.nodes.every(({ lastApplied }) => lastApplied === 0));
    student.submit(2);
    assert(student.nodes.every(({ lastApplied }) => lastApplied === 2));
  },
  "reads-confirm-the-leader"(student) {
    const old = student.leader();
    student.submit(1);
    student.isolate(old);
    student.leader(old);
    student.submit(2);
    student.act({ kind: "read", node: old, name: "x" });
    assert.deepEqual(student.broken, ["reads-see-what-was-acknowledged"]);
  },
};

test("every experiment with moves is tried here", () => {
  const all = omittedRuleExperiments();
  const told = rules.map(({ id }) => id).filter((id) => all[id].moves !== undefined);
  assert.deepEqual(told.toSorted(), Object.keys(moves).toSorted());
});

for (const { id, says } of rules) {
  const make = moves[id];
  if (make === undefined) continue;
  test(`without ${id}, the moves show the violation, no node dies, and the rule is blamed`, () => {
    for (let seed = 1; seed <= 2; seed++) {
      const student = new Student(id, seed);
      make(student);
      assert(student.nodes.every(({ life }) => life.kind !== "failed"));
      for (const { text, details } of student.watch.findings) {
        assert(details?.includes(says.slice(0, -1)), text);
      }
    }
  });
}

test("the command starts a simulation without the rule, and the panel says what to try", async (context) => {
  const commandContext = scriptedContext(context);
  const { lab } = commandContext;
  await leaveOutRule({ rule: "up-to-date-log" }, commandContext);
  assert(lab.run !== undefined);
  const { source } = new PanelSession(sessionOptionsOf(lab.run)).opened().picture;
  assert.deepEqual(
    source.without.map(({ section }) => section),
    ["§5.4.1"],
  );
  assert.match(source.advice ?? "", /^Isolate a follower/);
});

test("if single messages must arrive in an exact order, the host plays the rule's scenario", async (context) => {
  const answer = await leaveOutRule({ rule: "own-term-commits" }, scriptedContext(context));
  assert.deepEqual(answer, { refused: "This host cannot play without-own-term-commits." });
});
