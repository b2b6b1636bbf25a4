import assert from "node:assert/strict";
import { test } from "node:test";
import {
  forecastCluster,
  forecastEntry,
  forecastNode,
  History,
  type Prediction,
} from "../../../../src/run/history/index.ts";
import type { Action } from "../../../../src/cluster/index.ts";
import { paperTiming, type Extensions, type NodeId } from "../../../../src/raft/index.ts";
import { fairWeather, Simulator } from "../../../../src/sources/simulator/index.ts";
import { leaderIn } from "../../../../src/trace/index.ts";
import { caseCount } from "../../../support/case-count.ts";
import { longTest } from "../../../support/long-test.ts";
import { historyOf, simulateRun } from "./runs.ts";

// A moment tells what must happen next before something changes. The rest of the run shows whether
// that was true.

/** A cluster in fair weather, with functions to change it. */
class Trial {
  readonly simulator: Simulator;
  readonly history = new History();
  #actions = 0;

  constructor(size: number, extensions?: Extensions) {
    const options = { seed: 7, size, timing: paperTiming, weather: fairWeather };
    this.simulator = new Simulator({ ...options, ...(extensions && { extensions }) });
    this.simulator.subscribe((event) => this.history.take(event));
  }

  get moment() {
    return this.history.moment(this.history.count);
  }

  get leader(): NodeId {
    return leaderIn(this.moment.view)?.id ?? assert.fail("nobody leads");
  }

  get followers(): readonly NodeId[] {
    return this.simulator.members.map(({ id }) => id).filter((id) => id !== this.leader);
  }

  act(...actions: readonly Action[]): this {
    for (const action of actions) this.simulator.act(`a${this.#actions++}`, action);
    return this.run(0);
  }

  until(isSo: () => boolean): this {
    this.simulator.runUntil(this.simulator.now + 20_000, isSo);
    assert(isSo());
    return this;
  }

  run(millis: number): this {
    this.simulator.runUntil(this.simulator.now + millis);
    return this;
  }

  elect(): this {
    return this.until(() => leaderIn(this.moment.view) !== undefined).run(400);
  }

  cluster(): readonly Prediction[] {
    return forecastCluster(this.moment);
  }

  entry(index: number): readonly Prediction[] {
    return forecastEntry(this.history.entryStatus(index, this.moment), this.moment);
  }
}

const kinds = (coming: readonly Prediction[]) => coming.map(({ kind }) => kind);

test("at rest nothing changes until somebody asks for something", () => {
  const trial = new Trial(3).elect();
  assert.deepEqual(trial.cluster(), [{ kind: "idle", leader: trial.leader }]);
});

test("before the first election the node whose timeout ends first becomes a candidate", () => {
  const trial = new Trial(3).run(1);
  const [coming] = trial.cluster();
  assert(coming?.kind === "stands");
  trial.until(() => [...trial.moment.view.nodes.values()].some(({ role }) => role === "candidate"));
  const { node, time } =
    trial.history.events(0, trial.history.count).findLast((event) => {
      return event.kind === "roleChanged" && event.role === "candidate";
    }) ?? assert.fail();
  assert.deepEqual([coming.node, coming.at, coming.term], [node, time, 1]);
});

test("a node that asks before it stands is told to ask (§9.6)", () => {
  const extensions = { preVote: true, checkQuorum: true };
  const trial = new Trial(3, extensions).run(1);
  const [coming] = trial.cluster();
  assert(coming?.kind === "stands" && coming.asks);
});

test("an entry needs a majority of copies of which the leader knows", () => {
  const trial = new Trial(5).elect();
  const { leader, followers } = trial;
  trial.act({ kind: "submit", node: leader, command: '{"x": 1}' });
  const [coming] = trial.entry(2);
  assert(coming?.kind === "needsCopies");
  const { first, index, missing } = coming;
  assert.deepEqual([first, index], [2, 2]);
  // The leader's own copy is not on its disk yet, either.
  assert.deepEqual(missing, { count: 3, of: trial.simulator.members.map(({ id }) => id) });
  trial.until(() => trial.moment.view.nodes.get(leader)?.savedIndex === 2);
  const [saved] = trial.entry(2);
  assert(saved?.kind === "needsCopies");
  assert.deepEqual(saved.missing, { count: 2, of: followers });
});

test("once the replies are on their way, it is known when the entry will be committed", () => {
  const trial = new Trial(5).elect();
  const { leader } = trial;
  trial.act({ kind: "submit", node: leader, command: '{"x": 1}' });
  trial.until(() => trial.entry(2)[0]?.kind === "arrives");
  const [coming] = trial.entry(2);
  assert(coming?.kind === "arrives" && coming.arrival.commitIndex === 2);
  trial.until(() => trial.moment.view.nodes.get(leader)?.commitIndex === 2);
  assert.equal(trial.moment.time, coming.arrival.at);
});

test("what is committed stays, and is told to whoever has not heard of it", () => {
  const trial = new Trial(3).elect();
  trial.act({ kind: "submit", node: trial.leader, command: '{"x": 1}' });
  trial.until(() => trial.moment.view.nodes.get(trial.leader)?.commitIndex === 2);
  assert.deepEqual(trial.entry(2), [{ kind: "final", index: 2, unaware: trial.followers }]);
  trial.run(400);
  assert.deepEqual(trial.entry(2), [{ kind: "final", index: 2, unaware: [] }]);
});

test("without a majority of nodes that are up nothing happens", () => {
  const trial = new Trial(5).elect();
  const down = trial.followers.slice(0, 3);
  trial.act(...down.map((node) => ({ kind: "crash", node }) as const));
  const count = { up: 2, of: 5, needed: 3 };
  assert.deepEqual(trial.cluster(), [{ kind: "needsNodes", count }]);
  assert.deepEqual(forecastNode(down[0] ?? "", trial.moment), [{ kind: "down", node: down[0] }]);
  const [alone] = forecastNode(trial.leader, trial.moment).slice(-1);
  assert.deepEqual(alone, { kind: "cutOff", leader: trial.leader, by: "nodes", stepsDown: false });
});

test("a partition without a majority on any side has to be healed", () => {
  const trial = new Trial(4).elect();
  const [one = "", ...others] = trial.followers;
  trial.act({ kind: "partition", groups: [[trial.leader, one], others] });
  assert.deepEqual(trial.cluster(), [{ kind: "apart" }]);
});

test("an old leader in the minority commits nothing, and the majority elects another", () => {
  const trial = new Trial(5).elect();
  const { leader, followers } = trial;
  const [one = "", ...others] = followers;
  trial.act({ kind: "partition", groups: [[leader, one], others] });
  trial.run(20);
  const [stranded, next] = trial.cluster();
  assert.deepEqual(stranded, { kind: "cutOff", leader, by: "links", stepsDown: false });
  assert(next?.kind === "stands" && others.includes(next.node));
  trial.until(() => trial.leader !== leader);
  const [last] = forecastNode(leader, trial.moment).slice(-1);
  assert.deepEqual(last, {
    kind: "outdated",
    leader,
    term: trial.moment.states.get(trial.leader)?.currentTerm,
  });
});

test("links over which all is lost are as good as cut", () => {
  const trial = new Trial(3).elect();
  trial.act({ kind: "disturb", from: null, to: null, delay: { min: 0, max: 0 }, loss: 1 });
  assert.deepEqual(kinds(trial.cluster()), ["apart"]);
});

test("a candidate needs the votes that are still open", () => {
  const trial = new Trial(5).elect();
  const old = trial.leader;
  trial.act({ kind: "crash", node: old });
  const candidate = () =>
    [...trial.moment.states.values()].find(({ role }) => role.kind === "candidate")?.id;
  trial.until(() => candidate() !== undefined);
  const node = candidate() ?? "";
  const [coming, later] = forecastNode(node, trial.moment);
  assert(coming?.kind === "needsVotes");
  // The candidate's own vote counts once it is saved.
  assert.deepEqual(coming.missing.count, 3);
  assert(!coming.missing.of.includes(old) && coming.missing.of.length === 4);
  assert(later?.kind === "stands" && later.node === node);
  trial.until(() => forecastNode(node, trial.moment)[0]?.kind === "arrives");
  const [wins] = forecastNode(node, trial.moment);
  assert(wins?.kind === "arrives" && wins.arrival.role === "leader");
  trial.until(() => leaderIn(trial.moment.view)?.id === node);
  assert.equal(trial.moment.time, wins.arrival.at);
});

longTest(
  "in rough weather, too, what is predicted of a message comes about when it arrives",
  () => {
    let [seen, roles] = [0, 0];
    for (let seed = 1; seed <= caseCount(20); seed++) {
      const { events } = simulateRun(seed);
      const history = historyOf(events);
      for (let seq = 10; seq < history.count; seq += 7) {
        const moment = history.moment(seq);
        for (const node of moment.states.keys()) {
          const [coming] = forecastNode(node, moment).filter(({ kind }) => kind === "arrives");
          if (coming?.kind !== "arrives") continue;
          const { at, term, role, commitIndex } = coming.arrival;
          const until = history.seqAt(at);
          // Leaves out the cases in which something unexpected happens to the node before then. Only
          // messages that were already in flight may reach it.
          const meanwhile = history.events(seq, until);
          const isDisturbed = meanwhile.some((event) => {
            if (event.node === null) return true;
            if (event.node !== node) return false;
            if (event.kind === "received") return !moment.inFlight.has(event.id);
            return ["woke", "saved", "crashed", "requested", "started", "failed"].includes(
              event.kind,
            );
          });
          if (isDisturbed || until >= history.count) continue;
          const after = history.moment(until).states.get(node);
          seen++;
          if (role !== coming.was.role) roles++;
          const where = `seed ${seed}, ${seq}, ${node}`;
          assert.equal(after?.currentTerm, term, where);
          assert.equal(after.role.kind, role, where);
          assert.equal(after.commitIndex, commitIndex, where);
        }
      }
    }
    assert(seen > 100 && roles > 3, `${seen} and ${roles}`);
  },
);
