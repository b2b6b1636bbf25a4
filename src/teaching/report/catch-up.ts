import { lastIndex, termAt, type LogIndex, type Message, type NodeId } from "../../raft/index.ts";
import { clusterCommit } from "../../run/history/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { Words } from "../../views/wording/sentences/index.ts";
import { timeText, type Say } from "../../views/wording/index.ts";
import { logsCaption } from "./captions.ts";
import type { Block, Section } from "./model.ts";
import { paragraph, type Telling } from "./run-sections.ts";
import { successionToTell, type Fall, type Story } from "./story.ts";

/** At most this many events after a restart are searched for the end of the catching up. */
const patience = 20_000;
const mostSteps = 14;

/**
 * Shows how a node that was down got the entries that it had missed (§5.3). That is the crashed leader, if it
 * came back, or else the first other node that did.
 */
export function catchUpSection(telling: Telling): Section {
  const { story, figures, words } = telling;
  const { say, nameOf } = words;
  const { history } = story;
  const found = history.isObserved ? undefined : returnToTell(story);
  if (found === undefined) return stillDownSection(telling);
  const { node, restart, goal } = found;
  const name = nameOf(node);
  const seq = restart.seq + 1;
  const then = history.moment(seq);
  const own = then.view.nodes.get(node);
  const { rows, end } = stepsOf(found, story, words);
  const texts = [
    say(
      "{0} restarts at {1}, in term {2}. The last index in its log is {3}, but the cluster has committed entries up to index {4}.",
      name,
      timeText(restart.time, 10),
      own?.currentTerm ?? 0,
      own === undefined ? 0 : lastIndex(own.log),
      goal,
    ),
    end === undefined
      ? say("{0} does not catch up completely in this part of the run.", name)
      : say("{0} catches up in {1}.", name, timeText(end.time - restart.time, 10)),
  ];
  const caption = `${say("The logs when {0} restarts.", name)} ${logsCaption(then, "wholly", words)}`;
  return {
    heading: say("How {0} catches up", name),
    blocks: [
      paragraph(texts.join(" ")),
      figures.draw({ kind: "logs", seq, caption }),
      ...stepsTable(rows, name, say),
    ],
  };
}

function stillDownSection({ story, words: { say, nameOf } }: Telling): Section {
  const fall = successionToTell(story)?.fall;
  const isDown = fall && !story.history.isObserved && restartAfter(fall, story) === undefined;
  if (!fall || !isDown) return { heading: "", blocks: [] };
  const name = nameOf(fall.node);
  return {
    heading: say("{0} stays down", name),
    blocks: [paragraph(say("{0} is not restarted in this run, so it gets no new entries.", name))],
  };
}

/** A node that restarts without some of the committed entries. */
interface Return {
  readonly node: NodeId;
  readonly restart: TraceEvent;
  /** The last entry that was committed when the node restarted. */
  readonly goal: LogIndex;
}

function returnToTell(story: Story): Return | undefined {
  const { history, falls } = story;
  const ofLeader = successionToTell(story)?.fall;
  for (const fall of ofLeader ? [ofLeader, ...falls] : falls) {
    const restart = restartAfter(fall, story);
    if (restart === undefined) continue;
    const found = { node: fall.node, restart, goal: clusterCommit(history.moment(restart.seq)) };
    if (!hasCaughtUp(found, restart, story)) return found;
  }
  return undefined;
}

function restartAfter({ node, seq }: Fall, { incidents }: Story): TraceEvent | undefined {
  return incidents.find((each) => each.kind === "started" && each.node === node && each.seq >= seq);
}

/** Whether the node has the committed entry `goal` after an event, and so all entries before it (§5.3). */
function hasCaughtUp({ node, goal }: Return, { seq }: TraceEvent, { history }: Story): boolean {
  if (goal === 0) return true;
  const { nodes } = history.moment(seq + 1).view;
  const own = nodes.get(node);
  if (own === undefined || lastIndex(own.log) < goal) return false;
  const witness = [...nodes.values()].find(({ commitIndex }) => commitIndex >= goal);
  const [mine, theirs] = [termAt(own.log, goal), witness && termAt(witness.log, goal)];
  return mine === undefined || theirs === undefined || mine === theirs;
}

/** What the node receives and does, up to the answer by which the leader learns that it has caught up. */
function stepsOf(found: Return, story: Story, words: Words) {
  const { node, restart } = found;
  const { history, to } = story;
  const rows: (readonly string[])[] = [];
  let end: TraceEvent | undefined;
  for (const event of history.events(restart.seq + 1, Math.min(to, restart.seq + patience))) {
    if (event.node !== node) continue;
    if (event.kind === "crashed" || event.kind === "failed") break;
    const message = event.kind === "received" ? history.journey(event.id)?.message : undefined;
    // Requests that were sent before the leader knew only repeat what the table has shown.
    const text =
      message === undefined
        ? deedText(event, words)
        : end
          ? undefined
          : receivedText(message, words);
    if (text !== undefined) rows.push([timeText(event.time, 10), text]);
    const isChange = event.kind === "appended" || event.kind === "restored";
    if (end === undefined && isChange && hasCaughtUp(found, event, story)) end = event;
    if (end !== undefined && event.kind === "sent" && text !== undefined) break;
  }
  return { rows, end };
}

function receivedText(message: Message, { say, nameOf }: Words): string | undefined {
  const from = nameOf(message.from);
  if (message.kind === "InstallSnapshot" && message.offset === 0) {
    return say("{0} sends its snapshot, which ends at index {1}.", from, message.lastIncludedIndex);
  }
  if (message.kind !== "AppendEntries") return undefined;
  const { prevLogIndex, prevLogTerm, entries } = message;
  const what =
    entries.length === 0 ? say("no entries") : entriesText(prevLogIndex + 1, entries.length, say);
  return say(
    "AppendEntries arrives from {0}: prevLogIndex {1}, prevLogTerm {2}, {3}.",
    from,
    prevLogIndex,
    prevLogTerm,
    what,
  );
}

function deedText(event: TraceEvent, { say, nameOf }: Words): string | undefined {
  const name = event.node === null ? "" : nameOf(event.node);
  switch (event.kind) {
    case "termChanged":
      return say("{0} moves to term {1}.", name, event.term);
    case "truncated":
      return say("{0} deletes its conflicting entries, from index {1} on.", name, event.from);
    case "appended":
      return say("{0} appends {1}.", name, entriesText(event.first, event.entries.length, say));
    case "restored":
      return say("{0} installs the snapshot.", name);
    case "sent":
      return replyText(event.message, name, say);
    default:
      return undefined;
  }
}

function replyText(message: Message, name: string, say: Say): string | undefined {
  if (message.kind === "InstallSnapshotReply" && message.outcome.kind === "installed") {
    return say("{0} confirms the snapshot.", name);
  }
  if (message.kind !== "AppendEntriesReply") return undefined;
  const { outcome } = message;
  return outcome.success
    ? say("{0} confirms that its log matches up to index {1}.", name, outcome.matchIndex)
    : say("{0} rejects the request with prevLogIndex {1}.", name, outcome.prevLogIndex);
}

function entriesText(first: LogIndex, count: number, say: Say): string {
  return count === 1
    ? say("entry {0}", first)
    : say("entries {0} to {1}", first, first + count - 1);
}

function stepsTable(
  rows: readonly (readonly string[])[],
  name: string,
  say: Say,
): readonly Block[] {
  if (rows.length === 0) return [];
  const left = rows.length - mostSteps;
  const half = mostSteps / 2;
  const shown =
    left < 2
      ? rows
      : [...rows.slice(0, half), ["…", say("{0} more steps", left)], ...rows.slice(-half)];
  const columns = [
    { title: say("Time"), looks: "number" },
    { title: say("What happens") },
  ] as const;
  return [{ kind: "table", caption: say("After {0} restarts", name), columns, rows: shown }];
}
