import type { Millis } from "../../../raft/index.ts";
import { sanitizeForDisplay } from "../../file-text/index.ts";
import type { LeaderClaim } from "../leaders/leader-claim.ts";
import {
  confirmedLeadershipEnd,
  describeLeadershipTransfer,
  type Leadership,
  type LeaderSuccession,
} from "../leaders/leaderships.ts";
import { formatLogDuration } from "../lines/format-time.ts";
import type { LabLogLine } from "../runs/lab-log.ts";
import { leaderNamedIn, termOf, type NodeStatement } from "../runs/node-statement.ts";
import type { LeaderlessIntervals, NodeLeaderSearch } from "./leaderless.ts";
import type { LeaderChangeClueFinder, LineFact, LostConnection } from "./leader-change-clues.ts";

/** How and when a leadership ended. A killed or paused node prints nothing, so the time is known only as a span. */
export interface LeadershipEnding {
  /** `crashed`: the node ended without a stop. `silent`: it printed nothing, and came back without a start. */
  readonly kind: "crashed" | "silent" | "stopped" | "steppedDown" | "lostMajority" | "unknown";
  /** True if the leader gave up of its own accord, and the next one won at once. */
  readonly isHandover: boolean;
  /** Set if our own cluster was stopped as a whole. Then no node misses a leader. */
  readonly isShutdown?: true;
  /** The leadership ended between these times. `earliest` is null if no line shows that it had lasted. */
  readonly earliest: Millis | null;
  readonly latest: Millis;
  /** The time of the line in which the leader, or the deciding follower, has noticed it. */
  readonly noticed: Millis;
  /** The line that shows a crash or a silence; null for the other kinds, which the leader prints itself. */
  readonly evidence: LineFact | null;
  /** The time until the next leader's win. Null if there is none, or if leaders may be missing in between. */
  readonly leaderless: TimeWithoutLeader | null;
}

export interface TimeWithoutLeader {
  readonly min: Millis;
  /** Null if `earliest` is. */
  readonly max: Millis | null;
  /** The nodes whose lines show it. */
  readonly nodes: readonly string[];
  /** True if the lines leave open whether other nodes had a leader. Then `min` holds only for `nodes`. */
  readonly mayHaveHadLeader: boolean;
}

/** What all lines of a cluster show. */
export interface EndingContext extends LeaderSuccession, Pick<LeaderlessIntervals, "departures"> {
  readonly clues: LeaderChangeClueFinder;
  /** False at the level "warn", where a node may name its leader long after it has found it. */
  readonly showsWins: boolean;
  /** When so many followers have left, the leader has no majority. */
  readonly deciding: number;
  /** A clock of whole seconds shows a time that is up to this much too early. */
  readonly grain: Millis;
  /** How far the clocks of two nodes may still be apart. */
  readonly clockError: Millis;
}

/** A busy machine runs a timer or prints a line up to this much too late. */
const delay: Millis = 500;
/**
 * It needs up to this long to end a killed process, close its connections, and let the other side see it. So if a
 * peer logs at 12:00:05.0 that its connection to the leader has closed, the leader ended after 12:00:04.1. Without
 * such a line, only the logged timeout settings show how long a node has waited for a silent leader.
 */
const closing: Millis = 900;
/** A new process may print lines for this long before it says that it starts. */
const startUp: Millis = 3_000;

/** The lines around the end of one leadership. A time is infinite if its line is missing. */
interface Change {
  readonly claim: LeaderClaim;
  /** The next leader, if its win is shown and no gap comes before it. */
  readonly winner: LeaderClaim | undefined;
  /** The leader's own line of its end, and its time. */
  readonly own: LeaderClaim["end"];
  readonly gaveUp: Millis;
  readonly left: readonly NodeLeaderSearch[];
  /** So many followers show that the leader is gone. The last of them has left it at the time `deposed`. */
  readonly needed: number;
  readonly deposed: Millis;
  readonly won: Millis;
}

type FoundEnding = Pick<LeadershipEnding, "kind" | "latest"> & {
  earliest: Millis;
  evidence?: LineFact;
};

/** Null if no line shows that the leadership ended, or if a gap in the history may hide when it did. */
export function leadershipEndingOf(
  row: number,
  hasGapAfter: boolean,
  lines: EndingContext,
): LeadershipEnding | null {
  const { departures, claims, leaderships, clues, deciding, grain, clockError } = lines;
  const [claim, next] = [claims[row], claims[row + 1]];
  const endKind = leaderships[row]?.end.kind;
  // A late win of an old term says nothing about the leader of the newer one.
  if (claim === undefined || endKind === "hidden" || claim.mayBeOlder === true) return null;
  // Warnings do not show how often the node that they name has won and lost in between.
  if (!lines.showsWins && claim.basis === "namedByOthers") return null;
  const left = departures.get(claim) ?? [];
  const own = confirmedLeadershipEnd(claim);
  const [gaveUp, won] = [own?.at.time ?? Infinity, next?.first.at.time ?? Infinity];
  // A leader that gives up before the next win has outlasted a minority that left it.
  const outlasts = left.length === 0 || (gaveUp < won && own?.how !== "restarted");
  const needed = outlasts ? deciding : Math.min(deciding, left.length);
  const deposed = Math.min(left[needed - 1]?.time ?? won, won);
  if (Math.min(gaveUp, deposed) === Infinity) return null;
  const winner = hasGapAfter || next?.basis !== "win" ? undefined : next;
  const change = { claim, winner, own, gaveUp, left, needed, deposed, won };
  const isTransferred = describeLeadershipTransfer(claim, next) !== undefined;
  const announced = announcedEnd(change, isTransferred, lines);
  const found = announced ?? unannouncedEnd(change, lines);
  // The last leader leads on, though a minority has left it.
  if (
    (endKind === "leadsOn" || endKind === "unread") &&
    found.kind === "unknown" &&
    needed < deciding
  )
    return null;

  const latest = found.latest + grain + clockError;
  const began = claim.basis === "win" ? claim.first.at.time : null;
  const bound = Math.max(found.earliest, began ?? -Infinity) - clockError;
  const earliest = bound === -Infinity || bound > latest ? null : bound;
  const nodes = announced === null ? left.map(({ node }) => node) : [claim.leader];
  const isNamedByWitness = next?.basis === "namedByOthers" && namesLeader(next.first.at, nodes);
  const isInOrder =
    won < Infinity &&
    (next?.first.position ?? 0) > claim.first.position &&
    next?.mayBeOlder !== true;
  const isKnown = (next?.basis === "win" || isNamedByWitness) && isInOrder && !hasGapAfter;
  const { kind, evidence = null } = found;
  const min = Math.max(0, won - latest);
  const isLeftByMinority = !announced && kind === "unknown" && needed < deciding;
  const mayMissTerms = clues.nodeCount < deciding && next?.term !== (claim.term ?? NaN) + 1;
  const mayHaveHadLeader = min > 0 && (isNamedByWitness || isLeftByMinority || mayMissTerms);
  const max = earliest === null ? null : won + grain - earliest;
  // A node that was down cannot tell who led in the terms that it has missed.
  const wasDown = mayMissTerms && left.length === 0 && (kind === "stopped" || kind === "crashed");
  // If a follower has heard the leader after its end, their clocks differ.
  const clocksDiffer = bound > latest + delay;
  const leaderless =
    isKnown && !wasDown && !clocksDiffer && lines.showsWins
      ? { min, max, nodes, mayHaveHadLeader }
      : null;
  const isPrompt = (kind === "stopped" || kind === "steppedDown") && won - gaveUp < closing + grain;
  const noticed = announced ? gaveUp : Math.min(gaveUp, deposed);
  const isHandover = isTransferred || isPrompt;
  const ending = { kind, isHandover, earliest, latest, noticed, evidence, leaderless };
  const isShutdown =
    kind === "stopped" && own?.at.said.kind === "stops" && own.at.said.isExact === true;
  return isShutdown ? { ...ending, leaderless: null, isShutdown } : ending;
}

/** Whether the node still leads at the end of the logs; null if the lines leave it open. */
export function leadsAtEnd({ end }: Leadership, ending: LeadershipEnding | null): boolean | null {
  if (ending !== null) return false;
  if (end.kind === "leadsOn") return true;
  const isOpen = end.kind === "hidden" ? end.time === null : !("time" in end);
  return isOpen ? null : false;
}

/** True if a known program names a new leader, on a node that has seen the end of the last one. */
function namesLeader(at: NodeStatement, witnesses: readonly string[]): boolean {
  return !at.isGuess && leaderNamedIn(at) !== null && witnesses.includes(at.node);
}

/** Null unless the leader says that it gives up, and says it before a follower has timed out. */
function announcedEnd(
  change: Change,
  isTransferred: boolean,
  lines: EndingContext,
): FoundEnding | null {
  const { claim, winner, own, gaveUp, left, deposed, won } = change;
  const timedOut = timeoutsOf(left)[0]?.time ?? Infinity;
  if (own?.at.said.kind === "stops" && gaveUp <= Math.min(timedOut, deposed) + lines.grain) {
    const node = sanitizeForDisplay(own.at.node);
    if (own.at.said.isExact) {
      if (!own.at.said.isAbrupt) return { kind: "stopped", earliest: gaveUp, latest: gaveUp };
      const evidence = factOf(own.at, `${node} crashes`);
      return { kind: "crashed", earliest: gaveUp, latest: gaveUp, evidence };
    }
    const evidence = factOf(own.at, `systemd reports the end of ${node}`);
    // The line comes a moment after the signal.
    return own.at.said.isAbrupt
      ? { kind: "crashed", earliest: gaveUp - closing, latest: gaveUp, evidence }
      : { kind: "stopped", earliest: gaveUp - delay, latest: gaveUp };
  }
  if (own === null || (!isTransferred && (timedOut <= gaveUp || deposed < gaveUp))) return null;
  if (own.how === "lostMajority") return lossOfMajority(change, "lostMajority", lines);
  if (own.how !== "steppedDown") return null;
  // A node also becomes a follower in its own term if it has lost the majority, or was started again.
  const isOutvoted = (termOf(own.at) ?? NaN) === winner?.term;
  const saysItLed = winner !== undefined && own.at.said.former !== undefined;
  // If terms lie in between, the others have looked for a leader in lines that are not shown.
  const skipsTerms = (winner?.term ?? NaN) > (claim.term ?? NaN) + 1;
  const isReplacedAtOnce =
    (isOutvoted || saysItLed) && !skipsTerms && won - gaveUp < closing + lines.grain;
  if (!isTransferred && !isReplacedAtOnce) return lossOfMajority(change, "unknown", lines);
  return { kind: "steppedDown", earliest: gaveUp, latest: gaveUp };
}

/** A leader notices only after a timeout that it has lost its majority. Its lost connections show it earlier. */
function lossOfMajority(
  { claim, gaveUp }: Change,
  kind: LeadershipEnding["kind"],
  { clues, deciding }: EndingContext,
): FoundEnding {
  const heard = gaveUp - clues.timeoutAt({ ...claim.first.at, time: gaveUp }).max - delay;
  const losses = clues
    .lossesBefore(gaveUp)
    .filter(({ node, time }) => node === claim.leader && time >= heard);
  const closed = losses.filter(({ isClosed }) => isClosed);
  const last = closed.at(-1)?.time ?? -Infinity;
  if (firstOfEach(closed, "peer").length >= deciding)
    return { kind: "lostMajority", earliest: last - closing, latest: last };
  // hashicorp/raft prints how long ago it has heard from each follower. Its other lines name them by address.
  const contacts = losses.flatMap(({ time, seconds }) => (seconds ? time - 1000 * seconds : []));
  const contact = contacts.length === 0 ? -Infinity : Math.min(...contacts.slice(-deciding));
  const earliest = Math.max(heard, contact - delay);
  const failures = losses.filter(({ time, seconds }) => !seconds && time >= earliest);
  const failed = earliest === -Infinity ? undefined : firstOfEach(failures, "peer")[deciding - 1];
  return { kind, earliest, latest: failed?.time ?? gaveUp };
}

/** The end of a leader that was killed, paused or cut off. */
function unannouncedEnd(change: Change, lines: EndingContext): FoundEnding {
  const { claim, own, gaveUp, left, deposed, won } = change;
  const missed = left[0]?.time ?? won;
  const { clues, grain } = lines;
  const over = Math.min(gaveUp, deposed);
  const isRestarted = own?.how === "restarted";
  const life = clues.lastLineOf(claim, Math.min(over, isRestarted ? gaveUp - startUp : Infinity));
  // A leader that is only cut off notices it about when its followers do.
  const isLongGone = isRestarted || life.next - deposed > 2 * delay + grain;
  const silentSince = life.isSilence && life.time <= missed && isLongGone ? life.time : Infinity;
  const losses = clues.lossesBefore(over);
  const complaint = losses.findLast(({ node }) => node === claim.leader)?.time ?? -Infinity;
  // The lines before a start may be those of the new process, so they do not show that the old one outlived a loss.
  const alive = Math.max(complaint + delay, isRestarted ? -Infinity : life.time - delay);
  const ofLeader = losses.filter((loss) => loss.time > alive && clues.mayBeOf(loss, claim.leader));
  const { heard, latest, closed } = lossOfLeader(change, ofLeader, silentSince, clues);
  // A leader that prints on while it is missed was cut off, and its lines do not show since when.
  const isInTime = life.time <= Math.min(missed, latest, won - 1);
  // If only others name the leader, its own lines may be those of its next process.
  const earliest = Math.max(
    heard,
    isInTime && claim.basis !== "namedByOthers" ? life.time : -Infinity,
  );
  const shown = (kind: LeadershipEnding["kind"], at: LabLogLine, text: string): FoundEnding => {
    return {
      kind,
      earliest,
      latest,
      evidence: factOf(at, sanitizeForDisplay(claim.leader) + text),
    };
  };
  if (own?.at.said.kind === "starts" && own.at.said.mayFollowStop)
    return { kind: "unknown", earliest, latest };
  if (isRestarted && !own.at.isGuess)
    return shown("crashed", own.at, " starts again, and no line shows its stop");
  const isSilent = silentSince < Infinity && own?.how !== "stopped";
  if (isSilent && life.next === Infinity && closed !== undefined)
    return shown("crashed", closed, "'s log ends, and its connections close");
  if (isSilent && gaveUp < life.next + startUp)
    return shown("silent", life, ` prints nothing for ${formatLogDuration(life.next - life.time)}`);
  // A leader that was paused says that it has lost its majority, too, but only after its successor has won.
  const hasLostConnection = complaint >= Math.max(earliest, over - startUp);
  const isCutOff = own?.how === "lostMajority" && (hasLostConnection || gaveUp <= won);
  return { kind: isCutOff ? "lostMajority" : "unknown", earliest, latest };
}

/** When the followers have last heard the leader, and when it was surely gone, by their timeouts and connections. */
function lossOfLeader(
  { claim, left, needed, gaveUp, deposed, won }: Change,
  losses: readonly LostConnection[],
  silentSince: Millis,
  clues: LeaderChangeClueFinder,
) {
  const timeouts = timeoutsOf(left);
  const { min } = clues.timeoutAt(timeouts[0] ?? claim.first.at);
  const unheard = (timeouts[0]?.time ?? won) - min;
  // A follower that times out much later than the first one was itself held up.
  const heardAt = timeouts.map((at) => (at.time ?? 0) - clues.timeoutAt(at).max);
  const heard = Math.max(...heardAt.filter((time) => time <= unheard)) - delay;
  const recent = losses.filter(({ time }) => time >= heard);
  const firsts = firstOfEach([...left, ...recent], "node");
  // One follower may be cut off while the leader keeps its majority. But then the leader would complain of it.
  const ofAll = min > 0 && silentSince <= unheard ? unheard : Infinity;
  const gone = Math.min(gaveUp, deposed, firsts[needed - 1]?.time ?? won, ofAll);
  // The system closes the connections of a process when it ends. A pause or a cut cable closes none.
  const named = recent.find(({ peer }) => peer === claim.leader)?.time ?? Infinity;
  const sure = silentSince <= named ? Math.min(gone, named) : gone;
  const closed = recent.find(({ isClosed, time }) => isClosed && Math.abs(sure - time) < delay);
  if (closed === undefined) return { heard, latest: gone, closed };
  const latest = Math.min(gone, closed.time);
  return { heard: Math.max(heard, closed.time - closing), latest, closed };
}

/** The first of these events for each node or peer, in order. */
function firstOfEach<Key extends string, Event extends Record<Key, unknown> & { time: Millis }>(
  events: readonly Event[],
  key: Key,
): readonly Event[] {
  if (events.length < 2) return events;
  const sorted = events.toSorted((one, other) => one.time - other.time);
  return [...Map.groupBy(sorted, (each) => each[key]).values()].flatMap(([first]) => first ?? []);
}

function timeoutsOf(left: readonly NodeLeaderSearch[]): readonly NodeStatement[] {
  return left.flatMap(({ timeout }) => timeout ?? []);
}

function factOf({ log, line }: LabLogLine, text: string): LineFact {
  return { text, file: log.file, line };
}
