import type { Millis } from "../../../src/raft/index.ts";
import type { SavedRealRun, TimedText } from "./saved-run.ts";

/** What really happened in a run. */
export interface TrueRun extends TimeWindow {
  readonly program: string;
  readonly timeoutMillis: Millis;
  readonly leaderships: readonly TrueLeadership[];
}

/** A leadership as it really was, from the signals and the nodes' own lines. */
export interface TrueLeadership {
  readonly node: string;
  /** The ids and addresses by which the node calls itself. */
  readonly names: readonly string[];
  /** Null if the program does not print it. */
  readonly term: number | null;
  /** The time of the winner's own line. */
  readonly from: Millis;
  /** The time of the next winner's own line; null if nobody wins before the run ends. */
  readonly nextWin: Millis | null;
  readonly fault: TrueFault;
  /** The moments that count as its end. A stated span must contain one of them. Empty if it leads on. */
  readonly endsAt: readonly TimeWindow[];
  /** True if the leader's own line says, before the next win, that it no longer leads. */
  readonly hasSteppedDown: boolean;
  /** True if it was killed, and before the next win another node logs the loss of a connection to a peer. */
  readonly isLossLogged: boolean;
}

/**
 * What ended a leadership, and which moments count as the end:
 *
 * - `killed`, `paused`: the signal. On a busy machine a node may write a line after it, which then counts, too.
 * - `lostMajority`: the signal to the second follower, or the leader's own line that it steps down. Nothing can
 *   be committed after the first, but the node acts as leader until the second. No moment in between counts.
 * - `stopped`: any moment from the signal to the leader's own line that it steps down, or else to its last line
 *   or the next win. It leads on while it shuts down, with or without a handover.
 * - `initialized`: Vault stops its Raft after `init`, and starts it again in the same process. Any moment counts
 *   from its own line that it stops Raft to its line that it is a follower.
 * - `unforced`: the trial did nothing, so only a bound is known: the leader's own line, or the next win.
 */
export type TrueFault =
  | "killed"
  | "paused"
  | "lostMajority"
  | "stopped"
  | "initialized"
  | "unforced"
  | "none";

export interface TimeWindow {
  readonly from: Millis;
  readonly to: Millis;
}

/** Words of etcd; of Nomad and Vault; of NATS; and of MongoDB. */
const ownLines = {
  win: [
    " became leader at term ",
    "raft: election won: ",
    "Self is new JetStream cluster metadata leader",
    "Election succeeded, assuming primary role",
  ],
  stepDown: [
    " became follower at term ",
    "raft: entering follower state",
    "JetStream cluster no metadata leader",
    "JetStream cluster new metadata leader",
    '"oldState":"PRIMARY"',
  ],
  raftStop: ["core: stopping raft active node"],
  // Nomad and Vault do not say to which peer a connection is lost.
  lostConnection: [
    "lost TCP streaming connection with remote peer",
    "Router connection closed",
    "Recreating cursor for oplog fetcher due to error",
  ],
};

const has = (kind: keyof typeof ownLines) => (line: TimedText) =>
  ownLines[kind].some((words) => line.text.includes(words));

interface NodeLine extends TimedText {
  readonly node: string;
}

export function trueRunOf(run: SavedRealRun): TrueRun {
  const [, program = "unnamed", timeout = "1000"] =
    /^program: ([\w-]+), seed \S+ timeout (\d+)/.exec(run.truth[0]?.text ?? "") ?? [];
  return {
    program,
    timeoutMillis: Number(timeout),
    from: run.truth[0]?.time ?? 0,
    to: run.truth.at(-1)?.time ?? 0,
    leaderships: trueLeadershipsOf(run),
  };
}

function trueLeadershipsOf(run: SavedRealRun): readonly TrueLeadership[] {
  const lines = [...run.logs]
    .flatMap(([node, log]) => log.map((line) => ({ ...line, node })))
    .toSorted((one, other) => one.time - other.time);
  const wins = lines.filter(has("win"));
  return wins.map((win, index) => {
    const nextWin = wins[index + 1]?.time ?? null;
    const isDuring = ({ time }: TimedText) => time <= (nextWin ?? Infinity);
    const own = lines
      .slice(lines.indexOf(win))
      .filter((line) => line.node === win.node && isDuring(line));
    const term = /term[ =":]+(\d+)/.exec(win.text)?.[1];
    const end = endOf(win, own, run.truth.filter(isDuring), nextWin);
    const killed = end.fault === "killed" ? (end.endsAt[0]?.from ?? Infinity) : Infinity;
    const afterKill = lines.filter((line) => line.time >= killed && isDuring(line));
    return {
      node: win.node,
      names: ownNamesIn(run.logs.get(win.node) ?? []),
      term: term === undefined ? null : Number(term),
      from: win.time,
      nextWin,
      ...end,
      hasSteppedDown: own.some(has("stepDown")),
      isLossLogged: afterKill.some(has("lostConnection")),
    };
  });
}

function ownNamesIn(log: readonly TimedText[]): readonly string[] {
  const ownName = /(?<=Node at |"local-member-id":")[\w.:]+/;
  return [...new Set(log.flatMap(({ text }) => ownName.exec(text)?.[0] ?? []))];
}

/** `own` and `truth` end at the next win. */
function endOf(
  win: NodeLine,
  own: readonly TimedText[],
  truth: readonly TimedText[],
  nextWin: Millis | null,
): Pick<TrueLeadership, "fault" | "endsAt"> {
  const timeOf = (words: string, after = win.time) =>
    truth.find(({ time, text }) => time >= after && text.startsWith(words))?.time ?? Infinity;
  const steppedDown = own.find(has("stepDown"))?.time ?? Infinity;
  const over = Math.min(steppedDown, nextWin ?? Infinity);
  const killed = timeOf(`did: SIGKILL to ${win.node}`);
  const stopped = timeOf(`did: SIGTERM to ${win.node}`);
  const lastOwn = truth.findLast(({ text }) => text.startsWith("did:") && text.endsWith(win.node));
  const paused = lastOwn?.text.includes("SIGSTOP") === true ? lastOwn.time : Infinity;
  const alone = aloneSince(win.node, truth, steppedDown);
  const signal = Math.min(killed, stopped, paused, alone);
  if (signal === Infinity || signal > over) {
    if (over === Infinity) return { fault: "none", endsAt: [] };
    const raftStop = own.find(has("raftStop"))?.time ?? Infinity;
    if (raftStop <= over && !truth.some(({ text }) => text.startsWith("did: SIG"))) {
      return { fault: "initialized", endsAt: [{ from: raftStop, to: over }] };
    }
    return { fault: "unforced", endsAt: [{ from: win.time, to: over }] };
  }
  if (signal === alone) {
    const moments = [alone, steppedDown].filter((time) => time < Infinity);
    return { fault: "lostMajority", endsAt: moments.map((time) => ({ from: time, to: time })) };
  }
  const exited = timeOf(`seen: ${win.node} has exited`, signal);
  const gone = Math.min(exited, timeOf(`did: start ${win.node}`, signal));
  const lastLine = own.findLast(({ time }) => time <= gone)?.time ?? signal;
  const isStillShuttingDown = signal === stopped && gone === Infinity;
  const to = Math.min(over, isStillShuttingDown ? Infinity : Math.max(signal, lastLine));
  const fault = signal === stopped ? "stopped" : signal === killed ? "killed" : "paused";
  return { fault, endsAt: [{ from: signal, to }] };
}

/** Since when both other nodes are killed or paused at `time`; Infinity if one of them runs. */
function aloneSince(leader: string, truth: readonly TimedText[], time: Millis): Millis {
  const downSince = new Map<string, Millis>();
  for (const line of truth) {
    const node = line.text.slice(line.text.lastIndexOf(" ") + 1);
    if (line.time > time || !line.text.startsWith("did:") || node === leader) continue;
    const goesDown = line.text.includes("SIGKILL") || line.text.includes("SIGSTOP");
    if (goesDown) downSince.set(node, line.time);
    else downSince.delete(node);
  }
  return downSince.size < 2 ? Infinity : Math.max(...downSince.values());
}

/** Where the winners' lines and the responses of the API disagree. If they do, the run has no truth. */
export function disagreementsWithApi(
  { truth }: SavedRealRun,
  leaderships: readonly TrueLeadership[],
): readonly string[] {
  const claims = truth.filter(({ text }) => text.includes(" says by its API that it leads"));
  const isOf = ({ text }: TimedText, { node }: TrueLeadership) => text.startsWith(`seen: ${node} `);
  const at = (time: Millis) => new Date(time).toISOString();
  const withoutWin = claims.filter((claim) => {
    const term = /\(term (\d+)\)/.exec(claim.text)?.[1];
    // etcd may report the term before the one that it has just won.
    const fits = (each: TrueLeadership) => Number(term ?? 0) <= (each.term ?? Infinity);
    return !leaderships.some((each) => isOf(claim, each) && each.from <= claim.time && fits(each));
  });
  // The trial sends a signal only when the API has named the leader. Other leaderships may pass unseen.
  const unseen = leaderships.filter(
    (each) =>
      each.fault !== "unforced" &&
      each.fault !== "initialized" &&
      !claims.some(
        (claim) =>
          isOf(claim, each) && claim.time >= each.from && claim.time <= (each.nextWin ?? Infinity),
      ),
  );
  return [
    ...withoutWin.map(({ time, text }) => `${at(time)} ${text}, but it has no line of that win`),
    ...unseen.map(({ from, node }) => `${at(from)} ${node} wins, but its API never says so`),
  ];
}
