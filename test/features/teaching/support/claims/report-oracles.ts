import assert from "node:assert/strict";
import { entryAt, lastIndex, termAt, type RaftState } from "../../../../../src/raft/index.ts";
import { typedIn } from "../../../../../src/features/teaching/report/index.ts";
import type {
  Block,
  ExcerptLine,
  FileComparison,
  Section,
  SectionKind,
  Table,
} from "../../../../../src/features/teaching/report/model.ts";
import type { PanelPicture } from "../../../../../src/views/panel/index.ts";
import { commitBrackets } from "../../../../../src/views/panel/log-table/brackets.ts";
import { logTableModel } from "../../../../../src/views/panel/log-table/model.ts";
import { areSame, askOracle, type OraclesByKind } from "../../../../support/claims/oracle.ts";
import { lagOracle } from "./checklist-oracles.ts";
import { namesIn, type ClaimTally, type SentenceOracle } from "./claim-tally.ts";
import { questions, type RandomStudent } from "./random-student.ts";
import {
  isAbout,
  isBefore,
  leaderAt,
  type IndexedEntry,
  type LabMoment,
  type LabTime,
  type TrueCluster,
} from "./true-cluster.ts";

/** One text of a report while it is read. A sentence may refer to the time and the node of an earlier one. */
interface Reading {
  readonly student: RandomStudent;
  readonly truth: TrueCluster;
  readonly text: string;
  /** For a caption: what its figure shows. */
  readonly picture?: PanelPicture;
  when: LabTime;
  node?: string;
  /** The last entry that the node has missed. */
  goal?: IndexedEntry | undefined;
}

type Oracles = Readonly<Record<string, SentenceOracle<Reading>>>;

/** In a pattern, N is a node, L a list of nodes, # a number, T a time with its run, and D a duration. */
function reads(pattern: string, isTrue: SentenceOracle<Reading>[1]): SentenceOracle<Reading> {
  const parts: Readonly<Record<string, string>> = {
    N: "(node\\d)",
    L: "(node\\d(?:(?:,| and) node\\d)*)",
    "#": "(\\d+)",
    T: "(\\d+:\\d\\d\\.\\d\\d(?: of run \\d+)?)",
    D: "([\\d.]+) s",
  };
  const source = pattern.replaceAll(/\b[NLTD]\b|#/g, (part) => parts[part] ?? part);
  return [new RegExp(`^${source}\\.?$`), isTrue];
}

/** A sentence that explains, and says nothing about this run. */
const explains = (pattern: string) => reads(pattern, () => undefined);

/** Reads a time. The sentences that follow are about it. */
function at(reading: Reading, text: string): LabTime {
  const [minutes = 0, seconds = 0, run = reading.when.run] = text.split(/:| of run /).map(Number);
  reading.when = { run, time: 1000 * (60 * minutes + seconds) };
  return reading.when;
}

function wasSo(reading: Reading, isSo: (then: LabMoment) => boolean, time?: string): boolean {
  return reading.truth.around(time === undefined ? reading.when : at(reading, time)).some(isSo);
}

function leads({ states }: LabMoment, node: string, term: string): boolean {
  const state = states.get(node);
  return state?.role.kind === "leader" && state.currentTerm === Number(term);
}

/** A sentence about the state of some running nodes at the time of its figure. */
function areAll(
  pattern: string,
  isSo: (state: RaftState, leader: RaftState | undefined) => boolean,
) {
  return reads(pattern, (reading, names) =>
    wasSo(reading, (then) =>
      namesIn(names).every((name) => {
        const state = then.states.get(name);
        return state !== undefined && isSo(state, then.states.get(leaderAt(then) ?? ""));
      }),
    ),
  );
}

function crashOf(reading: Reading, node: string, time: string) {
  const when = at(reading, time);
  return reading.truth.faults.find(
    (each) => each.kind === "crash" && each.node === node && isAbout(each, when),
  );
}

function hasFault(reading: Reading, kind: string, time: string, node = ""): boolean {
  const when = at(reading, time);
  return reading.truth.faults.some(
    (each) => each.kind === kind && each.node === node && isAbout(each, when),
  );
}

function stands({ candidacies }: TrueCluster, node: string, term: string | number): boolean {
  return candidacies.some((each) => each.node === node && each.term === Number(term));
}

function winAfter({ truth, when }: Reading) {
  // The sentence has rounded its time, and a cut-off leader may crash just before another wins.
  const crash = truth.faults.find((each) => each.led !== undefined && isAbout(each, when));
  return truth.wins.find((win) => isBefore(crash ?? { ...when, time: when.time + 10 }, win));
}

const later = ({ run, time }: LabTime, seconds: string) => ({
  run,
  time: time + 1000 * Number(seconds),
});
const isNear = (one: LabTime | undefined, other: LabTime) =>
  one?.run === other.run && Math.abs(one.time - other.time) <= 20;
const goesDown = "(?:crashes|finishes its script|goes down)";

const clusterCaptions: Oracles = {
  leaderAt: reads("At T, N is the leader of term #", (reading, time, node, term) =>
    wasSo(reading, (then) => leads(then, node, term), time),
  ),
  noLeaderAt: reads("At T, there is no leader", (reading, time) =>
    wasSo(reading, (then) => leaderAt(then) === undefined, time),
  ),
  follow: areAll("L follows? it", (state, leader) => state.currentTerm === leader?.currentTerm),
  newerTerm: areAll(
    "L (?:is|are) in a newer term",
    (state, leader) => state.currentTerm > (leader?.currentTerm ?? 0),
  ),
  unaware: areAll(
    "L do(?:es)? not know about this leader",
    ({ role }, leader) => role.kind === "follower" && role.leaderId !== leader?.id,
  ),
  staleLeader: areAll(
    "L still acts? as .*",
    (state, leader) => state.role.kind === "leader" && state !== leader,
  ),
  candidates: areAll(
    "L (?:is a candidate|are candidates)",
    ({ role }) => role.kind === "candidate",
  ),
  down: reads("L (?:is|are) down", (reading, names) =>
    wasSo(reading, ({ states }) =>
      areSame(
        namesIn(names),
        reading.truth.names.filter((name) => !states.has(name)),
      ),
    ),
  ),
  cannotReach: reads("L cannot reach L", (reading, one, other) =>
    wasSo(reading, ({ cutOff }) => [one, other].some((side) => areSame(namesIn(side), cutOff))),
  ),
};

const lengthsAt = ({ logs }: LabMoment) => [...logs.values()].map(lastIndex);

function areSameLogs(then: LabMoment): boolean {
  const ends = [...then.logs.values()].map(
    (log) => `${lastIndex(log)} ${termAt(log, lastIndex(log))}`,
  );
  return new Set(ends).size === 1;
}

/** Whether the first log is a beginning of the second. */
function isPrefix({ logs }: LabMoment, one: string, other: string): boolean {
  const [short, long] = [logs.get(one) ?? assert.fail(), logs.get(other) ?? assert.fail()];
  return termAt(short, lastIndex(short)) === termAt(long, lastIndex(short));
}

/** The indexes that the figure has above a bracket of this kind. */
function bracketed({ picture }: Reading, kind: string): readonly number[] {
  const model = logTableModel(picture ?? assert.fail());
  return commitBrackets(model)
    .filter((bracket) => bracket.kind === kind)
    .flatMap(({ from, to }) => model.columns.slice(from, to).map(({ index }) => index));
}

/** The figure shows what the nodes know. If that is less, the caption says so. */
function isForgotten({ text }: Reading): boolean {
  return text.endsWith("the nodes must learn this again.");
}

function indexesIn(ranges: string): readonly number[] {
  return ranges.split(/, | and /).flatMap((range) => {
    const [first = 0, last = first] = range.split(" to ").map(Number);
    return Array.from({ length: last - first + 1 }, (_, step) => first + step);
  });
}

const logsCaptions: Oracles = {
  whenRestarts: reads("The logs when N restarts", (reading, node) =>
    wasSo(reading, ({ states }) => states.has(node)),
  ),
  duringPartition: reads("The logs during the partition", (reading) =>
    wasSo(reading, ({ cutOff }) => cutOff.length > 0),
  ),
  allEmpty: reads("All logs are empty", (reading) =>
    wasSo(reading, (then) => Math.max(...lengthsAt(then)) === 0),
  ),
  allSame: reads("All logs are the same and end with entry #", (reading, last) =>
    wasSo(reading, (then) => areSameLogs(then) && lengthsAt(then)[0] === Number(last)),
  ),
  longest: reads("The longest log ends with entry #", (reading, last) =>
    wasSo(reading, (then) => !areSameLogs(then) && Math.max(...lengthsAt(then)) === Number(last)),
  ),
  shorter: reads("The logs? of L (?:is|are) shorter", (reading, names) =>
    wasSo(reading, (then) =>
      namesIn(names).every((name) =>
        reading.truth.names.some(
          (other) => isPrefix(then, name, other) && !isPrefix(then, other, name),
        ),
      ),
    ),
  ),
  different: reads("The logs? of L ha(?:s|ve) different entries", (reading, names) =>
    wasSo(reading, (then) =>
      namesIn(names).every((name) =>
        reading.truth.names.some((other) => !isPrefix(then, name, other)),
      ),
    ),
  ),
  allCommitted: reads("All entries are committed", (reading) =>
    wasSo(reading, (then) => then.commitIndex === Math.max(...lengthsAt(then))),
  ),
  noneCommitted: reads("No entry is known to be committed", (reading) =>
    wasSo(reading, ({ commitIndex }) => commitIndex === 0),
  ),
  // The number is the one at which the figure's bracket ends.
  committedUpTo: reads("Entries up to index # are committed", (reading, index) => {
    const [, ranges] = / at index(?:es)? (.*) (?:is|are) also committed/.exec(reading.text) ?? [];
    const last = Math.max(Number(index), ...(ranges === undefined ? [] : indexesIn(ranges)));
    return (
      (isForgotten(reading) || bracketed(reading, "committed").at(-1) === Number(index)) &&
      wasSo(reading, ({ commitIndex }) => commitIndex === last)
    );
  }),
  contested: reads(
    "The entr\\w+ of N at index(?:es)? (.*) (?:is|are) (?:also )?committed, although the logs differ there",
    (reading, node, ranges) => {
      const indexes = indexesIn(ranges);
      const isHeld = (then: LabMoment) =>
        indexes.every(
          (index) => index <= then.commitIndex && reading.truth.holders(then, index).includes(node),
        );
      return (
        (isForgotten(reading) || indexes.join() === bracketed(reading, "contested").join()) &&
        wasSo(reading, isHeld)
      );
    },
  ),
  forgotten: reads("After their start, the nodes must learn this again", (reading) =>
    wasSo(reading, (then) =>
      [...then.states.values()].every(({ commitIndex }) => commitIndex < then.commitIndex),
    ),
  ),
};

const elections: Oracles = {
  wins: reads(
    "N starts an election in term # and wins with its own vote and th\\w+ of L",
    ({ truth }, node, term, voters) => {
      const hasVoted = (voter: string) =>
        truth.moments.some(({ states }) => {
          const state = states.get(voter);
          return (
            state?.currentTerm === Number(term) && state.votedFor === node.replace("node", "n")
          );
        });
      const names = namesIn(voters);
      return (
        truth.winnerOf(Number(term)) === node &&
        names.length + 1 === truth.majority &&
        names.every(hasVoted)
      );
    },
  ),
  rivals: reads(
    "L (?:is also a candidate|are also candidates) in term #, and loses?",
    ({ truth }, names, term) =>
      namesIn(names).every(
        (name) => stands(truth, name, term) && truth.winnerOf(Number(term)) !== name,
      ),
  ),
  fails: reads(
    "L (?:starts an election|are candidates) in term #,? but (?:does not win|none of them wins)",
    ({ truth }, names, term) =>
      namesIn(names).every((name) => stands(truth, name, term)) &&
      truth.winnerOf(Number(term)) === undefined,
  ),
  leaderCrashes: reads(
    `N, the leader of term #, ${goesDown} at T`,
    (reading, node, term, time) => crashOf(reading, node, time)?.led === Number(term),
  ),
  wasLeader: reads(
    "N was the leader of term #",
    ({ truth }, node, term) => truth.winnerOf(Number(term)) === node,
  ),
};

const leaderLineCaptions: Oracles = {
  leaderLines: explains("What each node printed about the leader.*"),
  addresses: reads("((?:127\\.0\\.0\\.1:|None means).*)", (_, keys) =>
    Array.from(keys.matchAll(/:800(\d) is node(\d)/g)).every(
      ([, port, node]) => Number(port) + 1 === Number(node),
    ),
  ),
};

const isPartitionEntry = (reading: Reading) => {
  const [, named = ""] = /accepts (.*?)(?:\.|, (?:which|but))/.exec(reading.text) ?? [];
  const texts = named.match(/x=\d+/g) ?? [];
  const committed = reading.truth
    .submittedCommits()
    .map(({ entry }) => reading.truth.textOf(entry));
  return {
    texts,
    isCommitted: texts.every((text) => committed.includes(text)),
    isLost: texts.every((text) => !committed.includes(text)),
  };
};

function isAcceptedInPartition(reading: Reading, node?: string): boolean {
  const { truth } = reading;
  const has = ({ states, cutOff }: LabMoment, name: string, text: string) => {
    const state = states.get(name);
    const isMinority =
      cutOff.length > 0 && cutOff.includes(name) === cutOff.length < truth.majority;
    return (
      isMinority &&
      state?.role.kind === "leader" &&
      truth.textOf(entryAt(state.log, lastIndex(state.log))) === text
    );
  };
  return isPartitionEntry(reading).texts.every((text) =>
    truth.moments.some((then) =>
      (node === undefined ? truth.names : [node]).some((name) => has(then, name, text)),
    ),
  );
}

const noFinding = reads(
  "Raft Lab (?:found no broken rule|checked \\d+ rules after every event and found none broken)",
  () => true,
);

export const summaryOracles: Oracles = {
  firstWinner: reads(
    "N wins the first election",
    ({ truth }, node) => truth.wins[0]?.node === node,
  ),
  noWinner: reads("No leader is elected", ({ truth }) => truth.wins.length === 0),
  takesOver: reads(
    `N ${goesDown} as leader(?:, and N takes over| and is elected again) D later`,
    ({ truth }, node, heir = node, took) =>
      truth.leaderCrashes.some((crash) => {
        const next = truth.wins.find((win) => isBefore(crash, win));
        return crash.node === node && next?.node === heir && isNear(next, later(crash, took));
      }),
  ),
  laterLeader: reads(
    `N ${goesDown} as leader, and N is the leader of term #`,
    ({ truth }, node, heir, term) =>
      truth.leaderCrashes.some((crash) => crash.node === node) &&
      truth.winnerOf(Number(term)) === heir,
  ),
  leaderCrashes: reads(`N ${goesDown} as leader of term #`, ({ truth }, node, term) =>
    truth.leaderCrashes.some((crash) => crash.node === node && crash.led === Number(term)),
  ),
  doesNotWin: reads("While other nodes are down, N does not win an election", ({ truth }, node) =>
    truth.hopelessElections.some((each) => each.node === node),
  ),
  catchesUp: reads(
    "N restarts and catches up",
    ({ truth }, node) =>
      truth.now.run > 1 ||
      truth.faults.some((each) => each.kind === "restart" && each.node === node),
  ),
  partitioned: reads("The network is partitioned", ({ truth }) =>
    truth.faults.some(({ kind }) => kind === "partition"),
  ),
  stranded: reads(
    "In a partition, a cut-off leader accepts .*?(never commits|commits later)?",
    (reading, fate) => {
      const { isLost, isCommitted } = isPartitionEntry(reading);
      return (
        isAcceptedInPartition(reading) &&
        (fate === undefined || (fate === "never commits" ? isLost : isCommitted))
      );
    },
  ),
  submittedCount: reads(
    "(No|One|In all, \\d+) submitted entr\\w+ (?:is|are) committed",
    ({ truth }, count) =>
      truth.submittedCommits().length === ({ No: 0, One: 1 }[count] ?? Number(count.slice(8))),
  ),
  noFinding,
};

function restartOracle(reading: Reading, node: string, time: string, term: string): boolean {
  reading.node = node;
  return wasSo(reading, ({ states }) => states.get(node)?.currentTerm === Number(term), time);
}

/** The oracles for the sentences of each kind of section. Null for one that no student of this test gets. */
export const sectionOracles: Record<SectionKind, Oracles | null> = {
  questions: {},
  practice: null,
  contradictions: {},
  nodesInFiles: null,
  cluster: {
    source: explains(
      "The nodes (?:talk over|are the).*|Raft Lab (?:inferred|saw only).*|The lines of node output.*",
    ),
    simulated: reads("The cluster is simulated", ({ student }) => student.place.isWebPage),
    timing: reads(
      "The heartbeat interval is # ms, and the election timeout is # to # ms",
      ({ student }, ...millis) => {
        const { heartbeatMillis, electionTimeoutMillis: timeout } = student.place.network.timing;
        return millis.join() === [heartbeatMillis, timeout.min, timeout.max].join();
      },
    ),
    lasts: reads(
      "The run lasts D",
      ({ truth }, seconds) => Math.abs(1000 * Number(seconds) - truth.now.time) < 2500,
    ),
    severalRuns: reads(
      "Each start of the cluster begins a new run.*",
      ({ truth }) => truth.now.run > 1,
    ),
  },
  firstElection: {
    ...clusterCaptions,
    ...elections,
    ...leaderLineCaptions,
    firstFail: reads(
      "The first # elections fail",
      ({ truth }, count) => (truth.wins[0]?.term ?? 0) > Number(count),
    ),
    neverElected: reads(
      "No leader was elected in this run",
      ({ truth }) => truth.wins.length === 0,
    ),
  },
  leaderChange: {
    ...clusterCaptions,
    ...elections,
    ...leaderLineCaptions,
    crashes: reads(
      `(?:The leader, )?N,? ${goesDown} at T`,
      (reading, node, time) => crashOf(reading, node, time)?.led !== undefined,
    ),
    electedLater: reads("N is elected D later, in term #", (reading, node, took, term) => {
      const next = winAfter(reading);
      return (
        next?.node === node && next.term === Number(term) && isNear(next, later(reading.when, took))
      );
    }),
    electedAt: reads("N is elected in term #, at T", (reading, node, term, time) =>
      reading.truth.wins.some(
        (win) => win.node === node && win.term === Number(term) && isAbout(win, at(reading, time)),
      ),
    ),
    becomesLeader: reads(
      "N becomes leader in term #",
      ({ truth }, node, term) => truth.winnerOf(Number(term)) === node,
    ),
    replaces: reads(
      "It replaces N, the leader of term #",
      ({ truth }, node, term) => truth.winnerOf(Number(term)) === node,
    ),
    termsBetween: reads(
      "No candidate wins the (?:# )?terms? in between",
      ({ truth, text }, count = "1") => {
        const won = truth.wins.findIndex(
          ({ term }) => term === Number(/in term (\d+)/.exec(text)?.[1]),
        );
        return (
          (truth.wins[won]?.term ?? 0) - (truth.wins[won - 1]?.term ?? 0) === Number(count) + 1
        );
      },
    ),
    stoppedBefore: reads(
      "The cluster is stopped before another leader.*",
      ({ truth }) => truth.now.run > 1,
    ),
    noChange: reads(
      "The leader does not change.*|No other leader is elected after that",
      ({ truth }) => truth.wins.length === 1,
    ),
    noSuccessor: reads(
      "No new leader is elected after that",
      (reading) => winAfter(reading) === undefined,
    ),
  },
  outage: {
    ...clusterCaptions,
    ...elections,
    ...leaderLineCaptions,
    followerCrashes: reads(
      "N goes down at T",
      (reading, node, time) => crashOf(reading, node, time) !== undefined,
    ),
    tooMany: explains("Too many nodes have crashed"),
    downAlready: reads("L (?:is|are) down already", (reading, names) =>
      wasSo(reading, ({ states }) => namesIn(names).every((name) => !states.has(name))),
    ),
    leaves: reads("Of the # nodes, that leaves only L", (reading, size, names) => {
      const { truth, text } = reading;
      const isLeft = ({ states }: LabMoment) => areSame([...states.keys()], namesIn(names));
      const isSo = text.startsWith("Too many")
        ? truth.moments.some(isLeft)
        : wasSo(reading, isLeft);
      return isSo && Number(size) === truth.names.length && namesIn(names).length < truth.majority;
    }),
    stillTooFew: reads(
      "Even after a restart, only L (?:is|are) running",
      ({ truth, when }, names) => {
        const restart = truth.faults.find(
          (each) => each.kind === "restart" && isBefore(when, each),
        );
        const running = namesIn(names);
        const isSo = truth.moments.some(
          (then) =>
            restart && !isBefore(then, restart) && areSame([...then.states.keys()], running),
        );
        return isSo && running.length < truth.majority;
      },
    ),
    asks: reads(
      "While the others are down(?: in run #)?, N asks for votes (?:once|# times), and does not win",
      ({ truth, text }, run: string | undefined, node, count = "1") => {
        const last = Number(/Its term is then (\d+)/.exec(text)?.[1]);
        const terms = truth.candidacies.filter(
          (each) => !each.hasMajority && each.node === node && each.term <= last,
        );
        const final = terms.at(-1);
        if (final?.term !== last || terms.length < Number(count)) return false;
        const end = truth.wins.find((win) => isBefore(final, win)) ?? truth.now;
        return run === (end.run === final.run ? undefined : String(final.run));
      },
    ),
    termThen: explains("Its term is then #"),
    electedAgain: reads("After a restart, an election succeeds", ({ truth }) =>
      truth.hopelessElections.some((each) => truth.wins.some((win) => isBefore(each, win))),
    ),
    noRecovery: reads(
      "The report shows no leader after that",
      ({ truth }) => leaderAt(truth.now) === undefined,
    ),
  },
  partition: {
    ...clusterCaptions,
    ...logsCaptions,
    partitionedAt: reads("The network is partitioned at T", (reading, time) =>
      hasFault(reading, "partition", time),
    ),
    healedAt: reads("The network is healed at T", (reading, time) =>
      hasFault(reading, "heal", time),
    ),
    endsWithStop: reads(
      "The partition ends when the cluster is stopped",
      ({ truth, when }) =>
        truth.now.run > when.run &&
        truth.moments.findLast(({ run }) => run === when.run)?.cutOff.length !== 0,
    ),
    accepts: reads("The cut-off leader, N, accepts .*", (reading, node) =>
      isAcceptedInPartition(reading, node),
    ),
    overwrites: reads(
      "At T, a newer leader overwrites .* in the log of N",
      (reading, time, node) => {
        const { truth } = reading;
        const has = ({ logs }: LabMoment) => {
          const log = logs.get(node) ?? assert.fail();
          const texts = Array.from({ length: lastIndex(log) }, (_, index) =>
            truth.textOf(entryAt(log, index + 1)),
          );
          return texts.includes(isPartitionEntry(reading).texts[0]);
        };
        return wasSo(reading, has, time) && wasSo(reading, (then) => !has(then));
      },
    ),
    neverCommitted: reads(
      "(?:The entry is|These entries are) never committed",
      (reading) => isPartitionEntry(reading).isLost,
    ),
    committedBy: reads("(?:The entry is|These entries are) committed by T", (reading, time) => {
      const { truth } = reading;
      const { texts } = isPartitionEntry(reading);
      return wasSo(
        reading,
        (then) =>
          texts.every((text) =>
            truth.submittedCommits(then).some(({ entry }) => truth.textOf(entry) === text),
          ),
        time,
      );
    }),
  },
  catchUp: {
    ...logsCaptions,
    restarts: reads("N restarts at T, in term #", restartOracle),
    isBehind: reads(
      "The last index in its log is #, but the cluster has committed entries up to index #",
      (reading, last, commit) =>
        wasSo(
          reading,
          ({ logs, commitIndex }) =>
            commitIndex === Number(commit) &&
            lastIndex(logs.get(reading.node ?? "") ?? assert.fail()) === Number(last),
        ),
    ),
    lacks: reads("N lacks (.*), which (?:is|are) committed", (reading, node, named) =>
      wasSo(reading, (then) => {
        const { truth } = reading;
        const missed = truth
          .submittedCommits(then)
          .filter(({ index }) => !truth.holders(then, index).includes(node));
        const texts = missed.map(({ entry, index }) => `${truth.textOf(entry)} (index ${index})`);
        return (
          named === `${missed.length} submitted entries` || areSame(named.split(/, | and /), texts)
        );
      }),
    ),
    restartsUnseen: reads("N restarts at T", (reading, node, time) => {
      reading.node = node;
      return hasFault(reading, "restart", time, node);
    }),
    missed: reads("While it was down, it missed (.*?)", (reading, named) => {
      const { truth, node, when } = reading;
      const restart = truth.faults.find(
        (each) => each.kind === "restart" && each.node === node && isAbout(each, when),
      );
      const missed = truth.catchUpAfter(restart ?? assert.fail());
      reading.goal = missed.at(-1);
      const texts = missed.map(({ entry, index }) => `${truth.textOf(entry)} (index ${index})`);
      return (
        named === `${missed.length} submitted entries` || areSame(named.split(/, | and /), texts)
      );
    }),
    catchesUpIn: reads("N catches up in D", (reading, node, took) => {
      const { truth, text, goal } = reading;
      const index = goal?.index ?? Number(/up to index (\d+)/.exec(text)?.[1]);
      const has = (then: LabMoment) => truth.holders(then, index, goal?.entry.term).includes(node);
      reading.when = later(reading.when, took);
      const moments = reading.truth.around(reading.when, 20);
      return moments.some(has) && !moments.every(has);
    }),
    staysBehind: reads(
      "N does not catch up completely in this part of the run",
      (reading, node) => {
        const { truth, when, text } = reading;
        const goal = Number(/up to index (\d+)/.exec(text)?.[1]);
        const life = truth.moments.filter(
          (then) => then.run === when.run && then.time > when.time + 10,
        );
        const end =
          life.find(({ states }) => !states.has(node)) ?? life.at(-1) ?? truth.around(when).at(-1);
        return end !== undefined && !truth.holders(end, goal).includes(node);
      },
    ),
    staysDown: reads(
      "N is not restarted in this run, so it gets no new entries",
      ({ truth }, node) => !truth.now.states.has(node),
    ),
  },
  faults: {
    laterEvents: reads(
      "The table leaves out (?:one|\\d+) later events?",
      ({ truth }) => truth.faults.length + truth.now.run > 16,
    ),
  },
  terms: {
    inOrderOfTime: explains("The rows are in order of time"),
    oldTerm: reads("A node that has not learnt of the newer terms may start .*", ({ truth }) =>
      truth.candidacies.some(({ term }, place) => term < (truth.candidacies[place - 1]?.term ?? 0)),
    ),
    electionsLeftOut: reads(
      "The table leaves out # elections.*",
      ({ truth }, count) => truth.candidacies.length > Number(count),
    ),
  },
  entries: {
    ...logsCaptions,
    noOp: explains("A no-op is an empty entry.*|The table leaves out no-ops.*"),
  },
  files: {
    kinds: explains(
      "The \\.log file holds the entries.*|Lines that are not in every file.*|Each node stores its own term.*",
    ),
    behind: lagOracle,
    sameFile: reads(
      "(?:The|This is the) (\\.\\w+) files? (?:is the same on|of) L( (?:is|are) empty)?",
      (reading, ending, names, empty) => {
        const texts = textsOf(reading, ending);
        return (
          areSame([...texts.keys()], namesIn(names)) &&
          new Set(texts.values()).size === 1 &&
          (empty !== undefined) === [...texts.values()].includes("")
        );
      },
    ),
    versions: reads(
      "The (\\.\\w+) files differ: there are # versions",
      (reading, ending, count) => new Set(textsOf(reading, ending).values()).size === Number(count),
    ),
    noFile: reads("L ha(?:s|ve) no (\\.\\w+) files?", (reading, names, ending) =>
      namesIn(names).every((name) => !textsOf(reading, ending).has(name)),
    ),
  },
  rules: { noFinding },
  omissions: {
    unseen: reads(
      "Raft Lab cannot see what the nodes save.*",
      ({ student }) => student.program !== "ours",
    ),
  },
  electionSteps: {
    ...elections,
    firstElected: reads("The election of N", ({ truth }, node) => truth.wins[0]?.node === node),
    pictureBegins: explains("The picture begins at T"),
    skippedTerms: reads("No candidate wins terms # to #", ({ truth }, first, last) =>
      indexesIn(`${first} to ${last}`).every(
        (term) =>
          truth.winnerOf(term) === undefined &&
          truth.candidacies.some((each) => each.term === term),
      ),
    ),
  },
  restartSteps: logsCaptions,
  nodeOutput: {
    outputCaption: explains(
      "The output of each node|Node output about entry #|The report shows # of the # lines of node output|Open the run in Raft Lab.*",
    ),
    aroundCrash: reads(`(?:Before|After) N ${goesDown}`, ({ truth }, node) =>
      truth.leaderCrashes.some((each) => each.node === node),
    ),
  },
};

/** The text of each node's file with this ending, by the name of the node. */
function textsOf(
  { student }: Pick<Reading, "student">,
  ending: string,
): ReadonlyMap<string, string> {
  const files = [...student.cluster.files()].filter(
    ([name]) => name.startsWith("127.") && name.endsWith(ending),
  );
  return new Map(
    files.map(([name, text]) => [`node${Number(/_800(\d)/.exec(name)?.[1]) + 1}`, text.trim()]),
  );
}

/** A row of a table, by the titles of its columns. */
type Row = Readonly<Record<string, string>>;

function electionRow(row: Row, reading: Reading): boolean {
  const { truth } = reading;
  const [first = 0, last = first] = (row["Term"] ?? "").split("–").map(Number);
  const [candidates, leader = ""] = [namesIn(row["Candidates"]), row["Leader"]];
  const stood = truth.candidacies.filter(
    ({ term, node }) => first <= term && term <= last && candidates.includes(node),
  );
  const start = at(reading, row["Start"] ?? "");
  const won = truth.wins.filter(({ term }) => first <= term && term <= last);
  if (!candidates.every((name) => stood.some(({ node }) => node === name))) return false;
  if (!stood.some((each) => isAbout(each, start))) return false;
  if (leader === "not elected") return won.every(({ node }) => !candidates.includes(node));
  if (!leader.startsWith("node")) return won.length === 0;
  return (
    won[0]?.node === leader &&
    Number(row["Votes"]) === truth.majority &&
    isAbout(won[0], at(reading, row["Elected"] ?? "")) &&
    isNear(won[0], later(start, row["Voting took"]?.replace(" s", "") ?? ""))
  );
}

function entryRow(row: Row, reading: Reading): boolean {
  const { truth } = reading;
  const [index, term] = [Number(row["Index"]), Number(row["Term"])];
  const holders = truth.holders(truth.now, index, term);
  const entry = entryAt(truth.now.logs.get(holders[0] ?? "") ?? assert.fail(), index);
  const [commit, committed = ""] = [truth.commits.get(index), row["Committed"]];
  const isCommitRight = /^\d/.test(committed)
    ? commit?.entry.term === term && isAbout(commit, at(reading, committed))
    : committed === "" ||
      committed.startsWith("unknown") ||
      (committed === "yes") === (commit !== undefined);
  return (
    isCommitRight &&
    row["Command"] === truth.textOf(entry) &&
    row["Written by"] === truth.winnerOf(term) &&
    row["Copies"] === `${holders.length} of ${truth.names.length}`
  );
}

function faultRow(row: Row, reading: Reading): boolean {
  const [time = "", text = ""] = [row["Time"], row["What happens"]];
  const [node] = namesIn(text);
  if (text.startsWith("The cluster starts again")) {
    const { states } =
      reading.truth.moments.find(({ run }) => run === reading.when.run) ?? assert.fail();
    const down = reading.truth.names.filter((name) => !states.has(name));
    return areSame(down, namesIn(text)) && text.endsWith("stays down") === (down.length === 1);
  }
  if (/crashed|finished its script/.test(text)) return hasFault(reading, "crash", time, node);
  if (/start/.test(text)) return hasFault(reading, "restart", time, node);
  return hasFault(reading, /heal/i.test(text) ? "heal" : "partition", time);
}

export const rowOracles: Readonly<
  Record<string, readonly [RegExp, (row: Row, reading: Reading) => boolean]>
> = {
  "row of a node": [
    /^The nodes$/,
    (row, { truth: { now } }) => {
      const name = row["Node"] ?? "";
      return (
        row["Role at the end"] === (now.states.get(name)?.role.kind ?? "down") &&
        Number(row["Term"]) === now.terms.get(name) &&
        Number(row["Last entry"]) === lastIndex(now.logs.get(name) ?? assert.fail())
      );
    },
  ],
  "row of an election": [/^Elections$/, electionRow],
  "row of an entry": [/^Entries$/, entryRow],
  "row of a fault": [/, restarts and network changes$/, faultRow],
  "row of a contradiction": [
    /^What Raft Lab found$/,
    (row, { truth }) => {
      const [, node = "", index, term] =
        /^(node\d): Entry (\d+) has term (\d+) here/.exec(row["What is wrong"] ?? "") ?? [];
      const holders = truth.holders(truth.now, Number(index), Number(term));
      // Our nodes break no rule, but a log may still have an entry that a leader will overwrite.
      return (
        row["Kind"] === "warning" &&
        holders.includes(node) &&
        truth.commits.get(Number(index))?.entry.term !== Number(term)
      );
    },
  ],
  "row of a restart": [
    /^After node\d restarts$/,
    (row, { truth, text }) => {
      const [node = ""] = namesIn(text);
      const [, sender] =
        /^AppendEntries arrives from (node\d)/.exec(row["What happens"] ?? "") ?? [];
      const isOwn = row["Time"] === "…" || row["What happens"]?.startsWith(node) === true;
      return sender === undefined ? isOwn : truth.wins.some((win) => win.node === sender);
    },
  ],
};

interface InSection {
  readonly section: Section;
  readonly student: RandomStudent;
  readonly tally: ClaimTally;
  readonly pictureOf: (figure: Extract<Block, { readonly kind: "figure" }>) => PanelPicture;
}

function readingOf(student: RandomStudent, given: string, picture?: PanelPicture): Reading {
  const [, run = "1", text = given] = /^Run (\d+): (.*)/.exec(given) ?? [];
  const when = { run: Number(run), time: picture?.clock.time ?? 0 };
  return { student, truth: student.cluster.truth, text, when, ...(picture && { picture }) };
}

function readText(
  { section, student, tally }: InSection,
  text: string,
  picture?: PanelPicture,
): undefined {
  const reading = readingOf(student, text, picture);
  tally.read(reading.text, sectionOracles[section.kind] ?? {}, reading);
  return undefined;
}

function readTable({ caption, columns, rows }: Table, { student, tally }: InSection): undefined {
  const found = Object.entries(rowOracles).find(([, [pattern]]) => pattern.test(caption));
  if (found === undefined) {
    tally.add(`no oracle reads the table “${caption}”`, false, JSON.stringify(rows));
    return undefined;
  }
  const [kind, [, isTrue]] = found;
  for (const cells of rows) {
    const row = Object.fromEntries(
      columns.map(({ title }, column) => [title, cells[column] ?? ""]),
    );
    const reading = readingOf(student, `Run ${row["Run"] ?? 1}: ${caption}`);
    tally.add(kind, isTrue(row, reading), JSON.stringify(row));
  }
  return undefined;
}

function readFiles({ file, text, files }: FileComparison, where: InSection): boolean {
  readText(where, text);
  const texts = textsOf(where, file);
  return files.every(({ copies, rows }) =>
    copies.every(
      ({ node }) =>
        rows.some(({ kind }) => kind === "gap") ||
        texts.get(node) === rows.map((row) => row.text).join("\n"),
    ),
  );
}

/** Whether a node's output file has each quoted line, and each quoted crash took place. Only our nodes write one. */
function areQuoted(lines: readonly ExcerptLine[], { student }: InSection) {
  if (student.program !== "ours") return undefined;
  const files = student.cluster.files();
  const hasCrashed = (node: string, time: string) =>
    student.cluster.truth.faults.some(({ run }) =>
      hasFault(readingOf(student, ""), "crash", `${time} of run ${run}`, node),
    );
  return lines.every(
    (line) =>
      line.kind === "gap" ||
      (files.get(`${line.node}.log`)?.includes(line.text) === true &&
        (line.text !== "crashed" || hasCrashed(line.node, line.time))),
  );
}

const blockOracles: OraclesByKind<Block, InSection> = {
  paragraph: ({ text }, where) => readText(where, text),
  figure: (figure, where) => readText(where, figure.caption, where.pictureOf(figure)),
  table: readTable,
  files: readFiles,
  output: ({ caption, columns }, where) =>
    readText(where, caption) ??
    areQuoted(
      columns.flatMap(({ lines }) => lines),
      where,
    ),
  nodeOutput: ({ caption, lines }, where) => readText(where, caption) ?? areQuoted(lines, where),
  questions: (block) => areSame(block.questions, questions),
  // The items are the narrator's sentences, which have their oracles in test/support/claims.
  list: () => undefined,
  heading: () => undefined,
};

/** The main part is all that a teacher gets on paper. */
function checkWholeStory(
  main: readonly Section[],
  student: RandomStudent,
  tally: ClaimTally,
): void {
  const { truth } = student.cluster;
  const blocks = main.flatMap((section) => section.blocks);
  const texts = blocks.flatMap((block) => {
    if (block.kind === "table") return block.rows.map((row) => row.join(" "));
    return block.kind === "paragraph" ? block.text.split(". ") : [];
  });
  for (const crash of truth.faults.filter(({ kind }) => kind === "crash")) {
    const isTold = texts.some((text) => {
      const time = /\d+:\d\d\.\d\d/.exec(text)?.[0];
      const isThen =
        time !== undefined &&
        isAbout(crash, { ...at(readingOf(student, ""), time), run: crash.run });
      return isThen && text.includes(crash.node) && /crash|script|goes down/.test(text);
    });
    tally.add("each crash is told", isTold, JSON.stringify(crash));
  }
  const hasCaughtUp =
    student.program === "ours"
      ? truth.hasCaughtUp()
      : truth.faults.some((each) => each.kind === "restart" && truth.catchUpAfter(each).length > 0);
  if (hasCaughtUp) {
    const section = main.find(({ heading }) => heading.endsWith("catches up"));
    const [told] = section?.blocks ?? [];
    const text = told?.kind === "paragraph" ? told.text : "";
    tally.add("the missed entry is named", /x=\d|submitted entries/.test(text), text);
  }
  const rows = blocks.flatMap((block) =>
    block.kind === "table" && block.caption === "Entries" ? block.rows : [],
  );
  for (const { entry } of truth.submittedCommits()) {
    const text = truth.textOf(entry) ?? "";
    tally.add(
      "each committed entry is listed",
      rows.some((row) => row.includes(text)),
      text,
    );
  }
}

/** Holds each sentence, row and quoted line of the report against the truth. */
export async function checkReport(student: RandomStudent, tally: ClaimTally): Promise<void> {
  const { report, drawn } = await student.reportAsData();
  const pictureOf: InSection["pictureOf"] = ({ picture }) =>
    drawn.get(picture)?.opened.picture ?? assert.fail();
  tally.read(report.summary, summaryOracles, readingOf(student, report.summary));
  for (const section of report.sections) {
    for (const block of section.blocks) {
      const isTrue = askOracle(blockOracles, block, { section, student, tally, pictureOf });
      tally.add(`block ${block.kind}`, isTrue, JSON.stringify(block).slice(0, 600));
    }
  }
  checkWholeStory(
    report.sections.filter(({ isInAppendix }) => !isInAppendix),
    student,
    tally,
  );
  const typed = typedIn(await student.savedHtml());
  const isKept = typed?.answers.every(
    ({ question, answer }) => answer === (student.answers.get(question)?.text ?? ""),
  );
  tally.add(
    "an update keeps what was typed",
    isKept === true && (typed?.name === "Ada") === student.hasName,
    JSON.stringify(typed),
  );
}
