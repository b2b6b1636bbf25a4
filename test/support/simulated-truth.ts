import assert from "node:assert/strict";
import {
  slice,
  termAt,
  type Configuration,
  type Entry,
  type Log,
  type RaftState,
} from "../../src/raft/index.ts";
import { fairWeather, type Simulator } from "../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../src/trace/index.ts";
import { simulateRun, type Run, type RunVariation } from "../unit/run/history/runs.ts";
import { runsFewerCases } from "./case-count.ts";

// What was true in a simulation, taken from the simulator's own nodes. To test our sentences, this file must use no
// code that makes them: no view, no history and no quorum arithmetic of `src`.

/** The cluster between two steps of the simulator. */
export interface TrueMoment {
  readonly seq: number;
  readonly time: number;
  /** The running nodes. */
  readonly states: ReadonlyMap<string, RaftState>;
  /** A node that is down counts with the log on its disk. */
  readonly logs: ReadonlyMap<string, Log>;
  /** The last state of each node while it ran. */
  readonly lastStates: ReadonlyMap<string, RaftState>;
  /** The newest configuration of each node, as it was when the node last ran. */
  readonly configurations: ReadonlyMap<string, Configuration>;
  /** The nodes that exist. */
  readonly members: readonly string[];
  /** The durable logs, in the order of `members`. */
  readonly disks: readonly Log[];
  /** `n1 n2` for a link on which n2 hears nothing from n1. */
  readonly cuts: ReadonlySet<string>;
  /** The highest commit index that any node has had so far. */
  readonly commitIndex: number;
}

export class SimulatedTruth {
  readonly run: Run;
  /** All nodes that have ever existed. */
  readonly ids: readonly string[];
  /** Of the first members. */
  readonly majority: number;
  readonly moments: TrueMoment[] = [];
  /** Each leader, when it had just won. */
  readonly leaders: (RaftState & { readonly seq: number })[] = [];
  /** The entries that are committed by the end of the run, by index. */
  readonly committed = new Map<number, Entry>();

  readonly #simulate: (lastStop?: number) => Run;

  constructor(seed: number, variation: RunVariation = {}) {
    const isCalm = seed % 3 === 2;
    this.#simulate = (lastStop) =>
      simulateRun(seed, isCalm ? 40 : 100, seed % 4 > 1, isCalm, seed % 7 > 4, {
        ...variation,
        ...(lastStop !== undefined && { lastStop }),
      });
    this.run = this.#simulate();
    this.ids = this.run.simulator.known.map(({ id }) => id);
    this.majority = Math.floor(this.run.first.length / 2) + 1;
    for (const { seq, time, states, members, disks } of this.run.stops) {
      const before = this.moments.at(-1);
      const lastStates = new Map([...(before?.lastStates ?? []), ...states]);
      const logs = new Map(
        members.flatMap((id, at) =>
          lastStates.has(id) && disks[at] ? [[id, disks[at]] as const] : [],
        ),
      );
      const configurations = new Map(before?.configurations);
      let commitIndex = before?.commitIndex ?? 0;
      for (const [id, state] of states) {
        logs.set(id, state.log);
        configurations.set(id, state.configurations.at(-1)?.configuration ?? noMembers);
        if (state.role.kind === "leader" && before?.states.get(id)?.role.kind !== "leader")
          this.leaders.push({ ...state, seq });
        const first = Math.max(commitIndex, state.log.start) + 1;
        if (state.commitIndex < first) continue;
        for (const [at, entry] of slice(state.log, first, state.commitIndex).entries())
          this.committed.set(first + at, entry);
        commitIndex = state.commitIndex;
      }
      const events = this.run.events.slice(before?.seq ?? 0, seq);
      const cuts = events.reduce(cutsAfter, before?.cuts ?? new Set<string>());
      const moment = { seq, time, states, lastStates, logs, configurations, members, disks, cuts };
      this.moments.push({ ...moment, commitIndex });
    }
  }

  /** Runs the simulation again up to a moment. From there on, it has no further faults. */
  simulatorAt(moment: TrueMoment): Simulator {
    const { simulator } = this.#simulate(this.moments.indexOf(moment));
    assert.equal(simulator.eventCount, moment.seq);
    simulator.weather = fairWeather;
    return simulator;
  }

  /** The end of the step that contains this moment. */
  at(seq: number): TrueMoment {
    return this.moments.find((each) => each.seq >= seq) ?? assert.fail(`no moment ${seq}`);
  }

  isCommitted({ commitIndex }: TrueMoment, index: number, term: number): boolean {
    return index <= commitIndex && this.committed.get(index)?.term === term;
  }

  holders(
    moment: TrueMoment,
    index: number,
    term = this.committed.get(index)?.term ?? 0,
  ): string[] {
    const holds = (log: Log) =>
      index <= log.start ? this.isCommitted(moment, index, term) : termAt(log, index) === term;
    return [...moment.logs].filter(([, log]) => holds(log)).map(([id]) => id);
  }

  /** Without those whose disks had not confirmed the entry when they went down. No event shows whether they have it. */
  knownHolders(moment: TrueMoment, index: number, term: number): string[] {
    return this.holders(moment, index, term).filter((id) => {
      const { savedIndex, log } = moment.lastStates.get(id) ?? assert.fail();
      if (moment.states.has(id)) return true;
      if (savedIndex >= log.start)
        return index <= savedIndex && (termAt(log, index) ?? term) === term;
      // The node was saving a leader's snapshot. Both that and its old log have the committed entries.
      const old = this.moments
        .flatMap(({ seq, states }) => (seq <= moment.seq && states.get(id)) || [])
        .findLast((state) => state.savedIndex >= state.log.start);
      return index <= (old?.savedIndex ?? 0) && this.isCommitted(moment, index, term);
    });
  }

  /** Whether a node can talk with a majority if only these nodes answer. By default, its own members count. */
  reachesMajority(
    moment: TrueMoment,
    node: string,
    up = [...moment.states.keys()],
    configuration = moment.configurations.get(node),
  ): boolean {
    return isMajority(
      configuration,
      up.filter((other) => canTalk(moment, node, other)),
    );
  }

  /** A node in a newer term rejects the leader's entries. */
  canCommit(moment: TrueMoment, node: string): boolean {
    const own = moment.states.get(node);
    if (own?.role.kind !== "leader") return false;
    const willing = [...moment.states].filter(([, each]) => each.currentTerm <= own.currentTerm);
    return this.reachesMajority(
      moment,
      node,
      willing.map(([id]) => id),
    );
  }

  /** Tries every choice of nodes to crash. All nodes count the members as `leader` does, or else as they know them. */
  survives(
    moment: TrueMoment,
    crashes: number,
    leader?: string,
    up = [...moment.states.keys()],
  ): boolean {
    const canLead = (id: string) => {
      const configuration = moment.configurations.get(leader ?? id);
      return (
        votersOf(configuration).includes(id) && this.reachesMajority(moment, id, up, configuration)
      );
    };
    if (!up.some(canLead)) return false;
    return (
      crashes === 0 ||
      up.every((_, at) => this.survives(moment, crashes - 1, leader, up.toSpliced(at, 1)))
    );
  }
}

const noMembers: Configuration = { voters: [], outgoing: [], learners: [] };

export function votersOf({ voters, outgoing }: Configuration = noMembers): readonly string[] {
  return [...new Set([...voters, ...outgoing])];
}

/** During a change, of both the old and the new voters. */
export function isMajority(
  configuration: Configuration | undefined,
  nodes: readonly string[],
): boolean {
  const { voters, outgoing } = configuration ?? noMembers;
  const isMajorityOf = (all: readonly string[]) =>
    all.filter((id) => nodes.includes(id)).length * 2 > all.length;
  return isMajorityOf(voters) && (outgoing.length === 0 || isMajorityOf(outgoing));
}

export function canTalk({ cuts }: TrueMoment, one: string, other: string): boolean {
  return one === other || (!cuts.has(`${one} ${other}`) && !cuts.has(`${other} ${one}`));
}

export function leadsTerm({ states }: TrueMoment, node: number, term: number): boolean {
  const state = states.get(`n${node}`);
  return state?.role.kind === "leader" && state.currentTerm === term;
}

function cutsAfter(cuts: ReadonlySet<string>, event: TraceEvent): ReadonlySet<string> {
  if (event.kind === "allHealed") return new Set();
  if (event.kind === "linkCut") return new Set(cuts).add(`${event.from} ${event.to}`);
  if (event.kind === "linkHealed")
    return new Set([...cuts].filter((link) => link !== `${event.from} ${event.to}`));
  if (event.kind !== "partitioned") return cuts;
  return new Set(
    event.groups.flatMap((group) => {
      const others = event.groups.flat().filter((id) => !group.includes(id));
      return group.flatMap((from) => others.map((to) => `${from} ${to}`));
    }),
  );
}

/** If the text makes the claim, `isTrue` must agree. It gets the numbers that the claim captures. */
export type CheckClaim = (
  text: string,
  claim: RegExp,
  isTrue: (...numbers: number[]) => boolean,
) => void;

/**
 * Fails with one example of each false claim. It also fails if no seed makes a claim, so that a reworded sentence
 * does not go unchecked. `RAFT_LAB_SEEDS` sets the number of seeds of a long run.
 */
export function fuzzClaims(
  quickSeeds: readonly number[],
  checkRun: (truth: SimulatedTruth, check: CheckClaim) => void,
): void {
  const count = Number(process.env["RAFT_LAB_SEEDS"] ?? 300);
  const made = new Map<string, boolean>();
  const examples = new Map<string, string>();
  for (const seed of runsFewerCases ? quickSeeds : Array(count).keys()) {
    checkRun(new SimulatedTruth(seed), (text, claim, isTrue) => {
      const found = claim.exec(text);
      made.set(claim.source, found !== null || made.get(claim.source) === true);
      if (found === null || examples.has(claim.source)) return;
      const numbers = found.slice(1).map(Number);
      if (!isTrue(...numbers)) examples.set(claim.source, `seed ${seed}, ${claim}: ${text}`);
    });
  }
  const unmade = [...made].filter(([, isMade]) => !isMade).map(([claim]) => `never said: ${claim}`);
  assert.deepEqual([...examples.values(), ...unmade], []);
}
