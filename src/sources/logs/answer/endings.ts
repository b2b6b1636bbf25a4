import { grouped } from "../../../platform/index.ts";
import type { Millis } from "../../../raft/index.ts";
import { shownText } from "../../text/index.ts";
import type { LeaderClaim } from "../leaders/leader-claim.ts";
import { clearEndOf, type LeaderSuccession } from "../leaders/leaderships.ts";
import { lengthText } from "../lines/shown-time.ts";
import type { LabLogLine } from "../runs/document.ts";
import type { NodeStatement } from "../runs/node-statement.ts";
import { departuresFrom, type Departure } from "./departures.ts";
import type { ChangeSigns, LineFact, LostConnection } from "./signs.ts";

/** How and when a leadership ended. A killed or paused node prints nothing, so the time is known only as a span. */
export interface Ending {
  /** `crashed`: the node ended without a stop. `silent`: it printed nothing, and came back without a start. */
  readonly kind: "crashed" | "silent" | "stopped" | "steppedDown" | "lostMajority" | "unknown";
  readonly isHandover: boolean;
  /** The leadership ended between these times. `earliest` is null if no line shows that it had lasted. */
  readonly earliest: Millis | null;
  readonly latest: Millis;
  /** The line that shows a crash or a silence; null for the other kinds, which the leader prints itself. */
  readonly evidence: LineFact | null;
  /** The time until the next leader's win. Null if there is none, or if leaders may be missing in between. */
  readonly leaderless: TimeWithoutLeader | null;
}

export interface TimeWithoutLeader {
  readonly least: Millis;
  /** Null if `earliest` is. */
  readonly most: Millis | null;
  /** The nodes whose lines show it. */
  readonly nodes: readonly string[];
  /** True if the lines leave open whether other nodes had a leader. Then `least` holds only for `nodes`. */
  readonly mayHaveHadLeader: boolean;
}

/** What all lines of a cluster show. */
export interface EndingLines extends LeaderSuccession {
  readonly statements: readonly NodeStatement[];
  readonly signs: ChangeSigns;
  /** When so many followers have left, the leader has no majority. */
  readonly deciding: number;
  /** A clock of whole seconds shows a time that is up to this much too early. */
  readonly grain: Millis;
}

/** A busy machine runs a timer, or reads from a closed connection, up to this much too late. */
const delay: Millis = 500;
/** A new process may print lines for this long before it says that it starts. */
const startUp: Millis = 3_000;

/** The lines around the end of one leadership. A time is infinite if its line is missing. */
interface Change {
  readonly claim: LeaderClaim;
  /** The leader's own line of its end, and its time. */
  readonly own: LeaderClaim["end"];
  readonly gaveUp: Millis;
  readonly left: readonly Departure[];
  /** When the first follower had left the leader, when the deciding one had, and when the next leader won. */
  readonly missed: Millis;
  readonly deposed: Millis;
  readonly won: Millis;
}

type Found = Pick<Ending, "kind" | "latest"> & { earliest: Millis; evidence?: LineFact };

/** Null if no line shows that the leadership ended, or if a gap in the history may hide when it did. */
export function endingOf(row: number, hasGapAfter: boolean, lines: EndingLines): Ending | null {
  const { statements, claims, leaderships, deciding, grain } = lines;
  const [claim, next] = [claims[row], claims[row + 1]];
  if (claim === undefined || withoutEnd.has(leaderships[row]?.end.kind)) return null;
  const until = next?.first.place ?? statements.length;
  const left = departuresFrom(claim, statements, until);
  const own = clearEndOf(claim);
  const [gaveUp, won] = [own?.at.time ?? Infinity, next?.first.at.time ?? Infinity];
  const deposed = Math.min(left[Math.min(deciding, left.length) - 1]?.time ?? won, won);
  if (Math.min(gaveUp, deposed) === Infinity) return null;
  const change = { claim, own, gaveUp, left, missed: left[0]?.time ?? won, deposed, won };
  const isHandover = claim.heir !== undefined && claim.heir === next?.leader;
  const announced = announcedEnd(change, isHandover, lines);
  const found = announced ?? unannouncedEnd(change, lines);

  const latest = found.latest + grain;
  const began = claim.basis === "win" ? claim.first.at.time : null;
  const bound = Math.max(found.earliest, began ?? -Infinity);
  const earliest = bound === -Infinity || bound > latest ? null : bound;
  const nodes = announced === null ? left.map(({ at }) => at.node) : [claim.leader];
  const isNamedByWitness =
    next?.basis === "namedByOthers" && !next.first.at.isGuess && nodes.includes(next.first.at.node);
  const isInOrder = won < Infinity && until > claim.first.place && next?.mayBeOlder !== true;
  const isKnown = (next?.basis === "win" || isNamedByWitness) && isInOrder && !hasGapAfter;
  const isOnlyMinority = found.kind === "unknown" && left.length > 0 && left.length < deciding;
  const leaderless = {
    least: Math.max(0, won - latest),
    most: earliest === null ? null : won + grain - earliest,
    nodes,
    mayHaveHadLeader: isNamedByWitness || (announced === null && isOnlyMinority),
  };
  const { kind, evidence = null } = found;
  return { kind, isHandover, earliest, latest, evidence, leaderless: isKnown ? leaderless : null };
}

const withoutEnd: ReadonlySet<string | undefined> = new Set(["leadsOn", "unread", "hidden"]);

/** Null unless the leader says that it gives up, and says it before a follower has timed out. */
function announcedEnd(change: Change, isHandover: boolean, lines: EndingLines): Found | null {
  const { own, gaveUp, left, deposed, won } = change;
  const isMissedFirst = timeoutsOf(left).some(({ time }) => (time ?? 0) < gaveUp);
  if (own === null || (!isHandover && (isMissedFirst || gaveUp > deposed))) return null;
  // The line comes a moment after the signal.
  if (own.how === "stopped") return { kind: "stopped", earliest: gaveUp - delay, latest: gaveUp };
  if (own.how === "lostMajority") return lossOfMajority(change, "lostMajority", lines);
  if (own.how !== "steppedDown") return null;
  // Some programs print no reason when they have lost the majority.
  const mayLackMajority = !isHandover && !own.at.isGuess && won - gaveUp > 2 * delay;
  if (mayLackMajority) return lossOfMajority(change, "unknown", lines);
  return { kind: "steppedDown", earliest: gaveUp, latest: gaveUp };
}

/** A leader notices only after a timeout that it has lost its majority. Its lost connections show it earlier. */
function lossOfMajority(
  { claim, gaveUp }: Change,
  kind: Ending["kind"],
  { signs, deciding }: EndingLines,
): Found {
  const heard = gaveUp - (signs.timeoutAt(claim.first.at)?.most ?? Infinity) - delay;
  const losses = signs
    .lossesBefore(gaveUp)
    .filter(({ node, time }) => node === claim.leader && time >= heard);
  const closed = losses.filter(({ isClosed }) => isClosed);
  const last = closed.at(-1)?.time ?? -Infinity;
  if (new Set(closed.map(({ peer }) => peer)).size >= deciding)
    return { kind: "lostMajority", earliest: last - delay, latest: last };
  // hashicorp/raft prints how long ago it has heard from each follower.
  const contacts = losses.flatMap(({ time, seconds }) =>
    seconds === null ? [] : time - 1000 * seconds,
  );
  const contact = contacts.length === 0 ? -Infinity : Math.min(...contacts);
  return { kind, earliest: Math.max(heard, contact - delay), latest: gaveUp };
}

/** The end of a leader that was killed, paused or cut off. */
function unannouncedEnd(change: Change, lines: EndingLines): Found {
  const { claim, own, gaveUp, missed, deposed } = change;
  const { signs, grain } = lines;
  const over = Math.min(gaveUp, deposed);
  const isRestarted = own?.how === "restarted";
  const life = signs.lastLineOf(claim, Math.min(over, isRestarted ? gaveUp - startUp : Infinity));
  const losses = signs.lossesBefore(over);
  const complaint = losses.findLast(({ node }) => node === claim.leader);
  // The lines before a start may be those of the new process, so they do not show that the old one outlived a loss.
  const alive = Math.max(
    (complaint?.time ?? -Infinity) + delay,
    isRestarted ? -Infinity : life.time - delay,
  );
  const ofLeader = losses.filter((loss) => loss.time > alive && signs.mayBeOf(loss, claim.leader));
  const { heard, latest, closed } = lossOfLeader(change, ofLeader, lines);
  // A leader that prints on while it is missed was cut off, and its lines do not show since when.
  const isQuiet = life.time <= Math.min(missed, latest);
  // The system closes the connections of a process when it ends. A pause or a cut cable closes none.
  const earliest = Math.max(
    heard,
    isQuiet ? life.time : -Infinity,
    (closed?.time ?? -Infinity) - delay,
  );
  const leader = shownText(claim.leader);
  const shown = (kind: Ending["kind"], { log, line }: LabLogLine, text: string): Found => {
    return { kind, earliest, latest, evidence: { text, file: log.file, line } };
  };
  if (isRestarted && !own.at.isGuess)
    return shown("crashed", own.at, `${leader} starts again, and no line shows its stop`);
  const isSilent = life.isHole && life.time <= missed && life.next > deposed;
  if (isSilent && life.next === Infinity && closed !== undefined)
    return shown(
      "crashed",
      closed,
      `the log of ${leader} ends, and ${shownText(closed.node)} loses its connection`,
    );
  // A leader that is only cut off notices it about when its followers do.
  const isBackLate = life.next - deposed > 2 * delay + grain && gaveUp < life.next + startUp;
  if (isSilent && isBackLate && own?.how !== "stopped")
    return shown(
      "silent",
      life,
      `${leader} prints nothing for ${lengthText(life.next - life.time)}`,
    );
  const isCutOff =
    own?.how === "lostMajority" &&
    (complaint?.time ?? -Infinity) >= Math.max(earliest, over - startUp);
  return { kind: isCutOff ? "lostMajority" : "unknown", earliest, latest };
}

/** When the followers have last heard the leader, and when it was surely gone, by their timeouts and connections. */
function lossOfLeader(
  { left, gaveUp, deposed }: Change,
  losses: readonly LostConnection[],
  { signs, deciding }: EndingLines,
) {
  const timeouts = timeoutsOf(left);
  const [first] = timeouts;
  const { least = 0, most = Infinity } = (first && signs.timeoutAt(first)) ?? {};
  // A follower that times out much later than the first one was itself held up.
  const last = timeouts.findLast(({ time }) => (time ?? 0) - most <= (first?.time ?? 0) - least);
  const heard = (last?.time ?? -Infinity) - most - delay;
  const recent = losses.filter(({ time }) => time >= heard);
  const signals = [
    ...left.map(({ at, time }) => ({ node: at.node, time })),
    // A node of these programs also refuses its vote until it has waited for that long.
    ...left.map(({ at, election }) => ({
      node: at.node,
      time: (election?.time ?? Infinity) - least,
    })),
    ...recent,
  ].toSorted((one, other) => one.time - other.time);
  const firsts = [...grouped(signals, ({ node }) => node).values()];
  const needed = left.length === 0 ? deciding : Math.min(deciding, firsts.length);
  const latest = Math.min(gaveUp, deposed, firsts[needed - 1]?.[0]?.time ?? Infinity);
  const closed = recent.find(
    ({ isClosed, time }) => isClosed && Math.abs(time - latest) <= delay / 2,
  );
  return { heard, latest, closed };
}

function timeoutsOf(left: readonly Departure[]): readonly NodeStatement[] {
  return left.flatMap(({ election }) =>
    election === null || election.said.kind === "votes" ? [] : election,
  );
}
