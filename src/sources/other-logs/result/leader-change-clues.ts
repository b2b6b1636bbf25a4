import { countWhile, getOrInsert } from "../../../platform/index.ts";
import type { Millis } from "../../../raft/index.ts";
import { sanitizeForDisplay } from "../../file-text/index.ts";
import { sameEventToleranceMillis } from "./leaderless.ts";
import type { LeaderClaim } from "../leaders/leader-claim.ts";
import type { Leadership } from "../leaders/leaderships.ts";
import { formatLogDuration } from "../lines/format-time.ts";
import { formatLogLocation } from "../lines/log-location.ts";
import { nodeOfSource } from "../lines/prefix.ts";
import { statementText } from "../lines/statement-text.ts";
import type { FollowerTimeout, NodeHealthWarning, StatementContent } from "../lines/statement.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import { statementAtLine, type LabLog, type LabLogLine } from "../runs/lab-log.ts";
import type { NodeStatement } from "../runs/node-statement.ts";
import type { NodeRenames } from "../runs/rename-nodes.ts";
import { findCommonSilence } from "./common-silence.ts";

export interface LineFact {
  /** A sentence without its full stop: `m2 loses contact with m1`. */
  readonly text: string;
  readonly file: string;
  /** Counted from 0. */
  readonly line: number;
}

/** What a line says at the time of a change of leader. It is a fact, and need not be the cause. */
export interface LeaderChangeClue extends LineFact {
  readonly kind: Exclude<NodeHealthWarning["symptom"], "unreachable"> | "stop" | "commonSilence";
  /** False if the line is from the same second as the change, or a little later. */
  readonly isBefore: boolean;
}

/** `before it: m2 loses contact with m1 (m2.log:76)`. */
export function formatLeaderChangeClue({
  isBefore,
  text,
  file,
  line,
}: LineFact & Partial<LeaderChangeClue>): string {
  const when = isBefore === undefined ? "" : isBefore ? "before it: " : "at about that time: ";
  return `${when}${text} (${formatLogLocation(file, line)})`;
}

/** A follower of TiKV waits up to this long for its leader. Other programs wait less. */
const justBefore: Millis = 20_000;
/** A connection to a leader that hangs is given up only after a timeout. */
const justAfter: Millis = 10_000;
/** A node tells of a delay when it is over. Longer ones are not looked for. */
const maxDelayMillis: Millis = 600_000;
/** At most this many lines of one log are looked at on each side of a change. */
const maxLinesPerSide = 20;
const maxClues = 2;

/** The most telling kind is first. */
const kinds: readonly LeaderChangeClue["kind"][] = [
  "stop",
  "slowDisk",
  "lateHeartbeat",
  "slowLoop",
  "lostConnection",
  "silence",
];

interface ClueLine extends Pick<NodeStatement, "log" | "line" | "node" | "said"> {
  readonly time: Millis;
}

export type LostConnection = Omit<ClueLine, "said"> &
  Pick<NodeHealthWarning, "peer" | "seconds"> & { readonly isClosed: boolean };

/** The last line of a node before some time, and the time of its next one. */
export interface SignOfLife extends Pick<ClueLine, "log" | "line" | "time"> {
  readonly next: Millis;
  /** False if lines that are not about Raft may stand in between. */
  readonly isSilence: boolean;
}

/** The lines of one log that are no statements of a cluster, and what is needed to read them as such. */
interface Source {
  readonly lines: readonly ClueLine[];
  /** What the cluster has added to the times of this log, for a missing year or a wrong clock. */
  readonly shift: Millis;
  /** The cluster's nodes by the names of their processes; null where several share one. */
  readonly writers: ReadonlyMap<string, string | null> | null;
  readonly onlyNode?: string | undefined;
}

/** Finds what the logs of a cluster say at a change of leader. */
export class LeaderChangeClueFinder {
  readonly #sources: Source[] = [];
  /** The lines about failed calls and new connections. They are so many that they would crowd the clues out. */
  readonly #nonClues: Source[] = [];
  /** The cluster's names for the ids that its lines have. */
  readonly #names: NodeRenames;
  readonly #byNode: ReadonlyMap<string, readonly NodeStatement[]>;
  /** False for logs that may hold only the lines of Raft. Then a node may have been started again unseen. */
  #showsProcesses = false;
  /** The lines that print a timeout, in order. */
  readonly #settings: ClueLine[] = [];
  /** The first statement of each node in each log. */
  readonly #firsts = new Map<LabLog, Map<string, NodeStatement>>();

  constructor({ statements, names = new Map() }: Pick<LoggedCluster, "statements" | "names">) {
    this.#names = names;
    this.#byNode = Map.groupBy(statements, ({ node }) => node);
    const own: ClueLine[] = [];
    for (const at of statements) {
      const { log, line, node, time, said } = at;
      if (time === null || at.isGuess) continue;
      if (kindOf(said) !== null) own.push({ log, line, node, time, said });
      this.#showsProcesses ||=
        said.kind === "starts" || said.kind === "isSlow" || log.healthWarnings.length > 0;
      if (said.timeout !== undefined) this.#settings.push({ log, line, node, time, said });
      const ofLog = getOrInsert(this.#firsts, log, () => new Map<string, NodeStatement>());
      if (!ofLog.has(node)) ofLog.set(node, at);
    }
    if (own.length > 0)
      this.#sources.push({ lines: own.toSorted(byTime), shift: 0, writers: null });
    for (const [log, ofLog] of this.#firsts) {
      const { clues, nonClues } = healthWarningsOf(log);
      const source = { ...sourceOf(log, [...ofLog.values()]), lines: clues };
      if (clues.length > 0) this.#sources.push(source);
      if (nonClues.length > 0) this.#nonClues.push({ ...source, lines: nonClues });
      for (const at of source.lines) {
        if (at.said.timeout !== undefined)
          this.#settings.push({ ...at, time: at.time + source.shift });
      }
    }
    this.#settings.sort(byTime);
  }

  get nodeCount(): number {
    return this.#byNode.size;
  }

  /** The timeout that the log of this line has printed last. */
  timeoutAt({ log, line, time }: NodeStatement): FollowerTimeout {
    const count = countWhile(this.#settings, (each) => each.time <= (time ?? 0));
    const recent = this.#settings.slice(Math.max(0, count - maxLinesPerSide), count);
    const printed = recent.findLast((each) => each.log === log);
    // These programs allow only multiples of their shortest timeout, which is 1 s.
    const isOfHashicorp = /Consul|Nomad|Vault/.test(
      statementAtLine(log, line)?.statement.program ?? "",
    );
    const { min = isOfHashicorp ? 800 : 0, max = Infinity } = printed?.said.timeout ?? {};
    // Vault waits longer for a while after its start.
    const isYoung = printed?.said.kind === "isConfigured" && (time ?? 0) - printed.time < 2 * max;
    return { min, max: isYoung ? Infinity : max };
  }

  /** The connections that were lost just before this time, in order. */
  lossesBefore(time: Millis): readonly LostConnection[] {
    if (this.#sources.length === 0) return [];
    return [...this.#linesAround(time, 0)]
      .flatMap(({ log, line, node, time: at, said }) => {
        if (said.kind !== "hasTrouble" || said.symptom !== "lostConnection") return [];
        const { peer, seconds, isClosed = false } = said;
        return { log, line, node, time: at, peer, seconds, isClosed };
      })
      .toSorted(byTime);
  }

  /** When another node first lost this one between two times. A closed connection counts before a timeout. */
  lossOf(node: string, from: Millis, to: Millis): Millis | undefined {
    const losses = this.#sources.flatMap(({ lines, shift }) => {
      const next = countWhile(lines, (each) => each.time <= from - shift);
      return lines.slice(next, next + 10 * maxLinesPerSide).flatMap(({ said, time }) => {
        const isLoss = said.kind === "hasTrouble" && said.symptom === "lostConnection";
        const isOfNode = isLoss && (this.#names.get(said.peer ?? "") ?? said.peer) === node;
        return isOfNode && time + shift < to ? { ...said, time: time + shift } : [];
      });
    });
    const sorted = losses.toSorted(byTime);
    return (sorted.find(({ isClosed }) => isClosed) ?? sorted[0])?.time;
  }

  /** The first line about each peer that the node fails to reach between two times. */
  unreachedBy(node: string, from: Millis, to: Millis): ReadonlyMap<string, LabLogLine> {
    const peers = new Map<string, LabLogLine>();
    for (const source of [...this.#sources, ...this.#nonClues]) {
      const next = countWhile(source.lines, (each) => each.time < from - source.shift);
      for (const printed of source.lines.slice(next, next + 10 * maxLinesPerSide)) {
        const at = this.#inCluster(printed, source);
        if (at.node !== node || at.time > to || at.said.kind !== "hasTrouble") continue;
        const { symptom, peer, isClosed = false } = at.said;
        const fails = symptom === "unreachable" || (symptom === "lostConnection" && !isClosed);
        if (fails && peer !== null && !peers.has(peer)) peers.set(peer, at);
      }
    }
    return peers;
  }

  /** The lines in which a node loses or regains contact with a peer, in order. */
  contactChanges(): readonly ClueLine[] {
    return [...this.#sources, ...this.#nonClues]
      .flatMap((source) => source.lines.map((at) => this.#inCluster(at, source)))
      .filter(({ said }) => said.kind === "reconnects" || kindOf(said) === "lostConnection")
      .toSorted(byTime);
  }

  /** A clue if all nodes were silent before this line, in which a leader gives up, but printed after `printedAt`. */
  commonSilenceAt(loss: NodeStatement, printedAt = -Infinity): LeaderChangeClue | null {
    const silence = findCommonSilence(this.#byNode, loss);
    if (silence === null || silence.from < printedAt) return null;
    const text = `no node prints a line for ${formatLogDuration(silence.millis)}`;
    return { kind: "commonSilence", isBefore: true, text, file: loss.log.file, line: loss.line };
  }

  /** A line about a closed connection often names no node, but only a port. */
  mayBeOf({ peer, isClosed }: LostConnection, node: string): boolean {
    return peer === node || (isClosed && !this.#byNode.has(peer ?? ""));
  }

  /** The last line of any kind that a leader has printed up to this time. */
  lastLineOf(
    { leader, last: led, end, basis }: Pick<LeaderClaim, "leader" | "last" | "end" | "basis">,
    time: Millis,
  ): SignOfLife {
    const own = this.#byNode.get(leader) ?? [];
    const ended = end?.at.time ?? Infinity;
    const count = countWhile(own, (at) => (at.time ?? 0) <= time && (at.time ?? 0) < ended);
    const last = this.#showsProcesses && !led.at.isGuess ? own[count - 1] : undefined;
    const { log, line, time: printedAt } = last ?? led.at;
    const isOwn =
      last !== undefined || (basis !== "namedByOthers" && led.position !== end?.position);
    const next = own[count]?.time ?? Infinity;
    const logged = {
      log,
      line,
      time: (isOwn ? printedAt : null) ?? -Infinity,
      next,
      isSilence: false,
    };
    const printed = statementAtLine(log, line)?.statement;
    if (last === undefined || printed?.time == null) return logged;
    const [silences, shift] = [log.silences ?? [], logged.time - printed.time];
    const until = countWhile(silences, ({ from }) => from + shift <= time && from + shift < next);
    const silence = silences
      .slice(Math.max(0, until - maxLinesPerSide), until)
      .findLast(({ source }) =>
        source === "" ? this.#firsts.get(log)?.size === 1 : printed.source.includes(source),
      );
    if (silence === undefined || printed.time - silence.from > sameEventToleranceMillis)
      return logged;
    const [from, to] = [
      Math.max(logged.time, silence.from + shift),
      Math.min(next, silence.to + shift),
    ];
    return { log, line: silence.line, time: from, next: to, isSilence: true };
  }

  /** The clues at the time `end`, at which the leadership ended. It began at `start`. */
  at(leadership: Leadership, start: Millis, end: Millis): readonly LeaderChangeClue[] {
    const { leader } = leadership;
    if (this.#sources.length === 0) return [];
    const distance = ({ at }: NearLine) => Math.abs(at.time - end);
    const found = [...this.#linesAround(end)]
      .flatMap((at) => (at.time < start ? [] : (nearLine(at, leadership, end) ?? [])))
      .toSorted((one, other) => one.rank - other.rank || distance(one) - distance(other));
    const clues = new Map<string, LeaderChangeClue>();
    for (const { at, kind, isBefore } of found) {
      const { node, said, log, line } = at;

      const peer = "symptom" in said ? said.peer : null;
      // It is enough that one node misses the leader. But each peer that the leader misses counts.
      const key = `${kind} ${peer ?? (kind === "silence" ? "" : node)}`;
      if (clues.has(key)) continue;
      clues.set(key, { kind, isBefore, text: textOf(at), file: log.file, line });
      // A leader that stops loses contact with all others.
      if (clues.size === maxClues || (kind === "stop" && node === leader)) break;
    }
    return [...clues.values()];
  }

  *#linesAround(time: Millis, ahead = Infinity): Generator<ClueLine> {
    for (const source of this.#sources) {
      const { lines, shift, writers } = source;
      const next = countWhile(lines, (each) => each.time <= time - shift);
      for (const at of lines.slice(Math.max(0, next - maxLinesPerSide), next + maxLinesPerSide)) {
        const after = at.time + shift - time;
        if (
          after + justBefore < 0 ||
          after > Math.min(ahead, writers === null ? maxDelayMillis : justAfter)
        )
          continue;
        yield this.#inCluster(at, source);
      }
    }
  }

  /** The line with the cluster's names and clock. */
  #inCluster(at: ClueLine, { shift, writers, onlyNode }: Source): ClueLine {
    if (writers === null || !("peer" in at.said)) return at;
    const { peer } = at.said;
    const said = peer === null ? at.said : { ...at.said, peer: this.#names.get(peer) ?? peer };
    const node = this.#names.get(at.node) ?? writers.get(at.node) ?? onlyNode ?? "a node";
    return { log: at.log, line: at.line, time: at.time + shift, node, said };
  }
}

interface NearLine extends Pick<LeaderChangeClue, "kind" | "isBefore"> {
  readonly at: ClueLine;
  /** Lines about the leader come first, and then the more telling kinds. */
  readonly rank: number;
}

/** Null if the line comes after the change at `end`, and does not speak of that time. */
function nearLine(at: ClueLine, leadership: Leadership, end: Millis): NearLine | null {
  const { leader } = leadership;
  const { node, time, said } = at;
  const kind = kindOf(said);
  const { peer = null, seconds = null } = "symptom" in said ? said : {};
  // If the leader had stopped first, that line would be the end.
  const isTheEnd = kind === "stop" && node === leader && leadership.end.kind === "stopped";
  const isBefore = time < end || (time === end && (isTheEnd || kind === "silence"));
  // A clock of whole seconds does not show what came first within a second.
  const isSameMoment = time === end || (end % 1000 === 0 && time < end + 1000);
  const wasLeaderDelayed =
    node === leader && seconds !== null && time - 1000 * seconds <= end + 1000;
  const isLeaderLost = peer === leader && time <= end + justAfter;
  if (kind === null || !(isBefore || isSameMoment || wasLeaderDelayed || isLeaderLost)) return null;
  const isOfLeader = node === leader || peer === leader;
  const kindRank = kinds.indexOf(kind) + (isOfLeader ? 0 : kinds.length);
  return { at, kind, isBefore, rank: 2 * kindRank + (isBefore ? 0 : 1) };
}

/** All Raft groups of a process share its health warnings. `node` is the id or the process that the line names. */
const knownHealthWarnings = new WeakMap<LabLog, HealthWarnings>();

type HealthWarnings = Readonly<Record<"clues" | "nonClues", readonly ClueLine[]>>;

function healthWarningsOf(log: LabLog): HealthWarnings {
  const known = knownHealthWarnings.get(log);
  if (known !== undefined) return known;
  const lines: readonly ClueLine[] = [log, ...(log.quietParts ?? [])]
    .flatMap((part) => part.healthWarnings.map((placed) => ({ part, ...placed })))
    .flatMap(({ part, line, statement: { time, node, source, said } }) =>
      time === null ||
      (said.kind !== "hasTrouble" && said.kind !== "isConfigured" && said.kind !== "reconnects")
        ? []
        : { log: part, line, time, said, node: node ?? nodeOfSource(source) },
    )
    .toSorted(byTime);
  const isNoClue = ({ said }: ClueLine) =>
    said.kind === "reconnects" || ("symptom" in said && said.symptom === "unreachable");
  const found = {
    clues: lines.filter((at) => !isNoClue(at)),
    nonClues: lines.filter(isNoClue),
  };
  knownHealthWarnings.set(log, found);
  return found;
}

/** `firsts` has the first statement of each node in this log. */
function sourceOf(log: LabLog, firsts: readonly NodeStatement[]): Omit<Source, "lines"> {
  const writers = new Map<string, string | null>();
  let shift = 0;
  for (const { line, node, time } of firsts) {
    const printed = statementAtLine(log, line)?.statement;
    const process = nodeOfSource(printed?.source ?? "");
    writers.set(process, writers.has(process) ? null : node);
    shift = (time ?? 0) - (printed?.time ?? time ?? 0);
  }
  return { shift, writers, onlyNode: firsts.length === 1 ? firsts[0]?.node : undefined };
}

function kindOf(said: StatementContent): LeaderChangeClue["kind"] | null {
  if (said.kind === "isSlow" || said.kind === "hasTrouble")
    return said.symptom === "unreachable" ? null : said.symptom;
  // The line of a crash is the evidence of the end itself.
  if (said.kind === "stops") return said.isExact ? null : "stop";
  // hashicorp/raft names the leader whose heartbeats have stopped.
  return said.kind === "names" && said.former !== undefined ? "silence" : null;
}

function textOf({ node, said }: ClueLine): string {
  const peer = said.former?.leader ?? null;
  const logged: StatementContent =
    said.kind === "names" ? { kind: "hasTrouble", symptom: "silence", peer, seconds: null } : said;
  return statementText(logged, sanitizeForDisplay(node), null).slice(0, -1);
}

function byTime(one: { time: Millis }, other: { time: Millis }): number {
  return one.time - other.time;
}
