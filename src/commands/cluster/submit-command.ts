import { commandOf, commandOfObject, valueText, type ObjectCommand } from "../../cluster/index.ts";
import { sleep } from "../../platform/index.ts";
import { lastIndex, slice, unreachable, type NodeId } from "../../raft/index.ts";
import {
  clientResponseText,
  commandText,
  entryProblemText,
  objectEntryExample,
  overwrittenCommandsText,
  refusalText,
} from "../../views/wording/sentences/index.ts";
import { suggestNextEntry } from "../../views/panel/index.ts";
import type { ClientNote } from "../../run/history/index.ts";
import { leaderIn } from "../../trace/index.ts";
import { submit, type SubmitResult } from "../../run/index.ts";
import type { Confirmed, Refused, Stored } from "../host/command-results.ts";
import { nodeArgument, submitArgument } from "../host/arguments.ts";
import type { Host, NotificationAction } from "../host/host.ts";
import type { TextValidation } from "../host/prompts.ts";
import { abandonPausedPlan, type RunningCluster } from "../lab/running-cluster.ts";
import { showsPresentOf } from "../lab/shows-present.ts";
import type { ClusterCall } from "./cluster-call.ts";
import { isCrashedNode, isRunningNode, pickNode, resolveNodeId } from "./node-choice.ts";
import { unansweredText } from "./perform-action.ts";
import { refuseWithoutLeader } from "./refuse-without-leader.ts";
import { suggestEntry } from "./suggest-entry.ts";

/** A program's submission waits this long for a leader. With the slowest timing, an election takes half of it. */
const timeoutMillis = 10_000;

/** A healthy cluster commits sooner, even with the slowest timing. A notification would only cover its logs. */
const progressDelayMillis = 3000;

/** A paused cluster refuses an entry within this time, or takes it. */
const refusalMillis = 200;

/** The suggested entry follows from this many entries of each log. */
const maxScannedEntries = 20;

/** Submits an entry to the given node, or else to the leader. A node that the user has chosen is tried once. */
export async function submitEntry(
  raw: unknown,
  call: ClusterCall,
): Promise<Stored | Confirmed | Refused | undefined> {
  const { running, host } = call;
  const argument = submitArgument(raw);
  const named = argument.node === null ? null : resolveNodeId(argument.node, running);
  if (argument.text === null && ![...running.watch.view.nodes.values()].some(isRunningNode)) {
    return host.refuse("No node is running. Restart one first.", ...restartActions(running));
  }
  const entry =
    argument.text === null
      ? await askEntry(named, running, host)
      : { node: named, text: argument.text, isObject: argument.isObject === true };
  const isByUser = call.caller !== "program" || argument.text === null;
  return entry && (await submitTyped(entry, isByUser, call));
}

/** A user can cancel the wait for a leader, and a program cannot. So only a program's entry has a timeout. */
async function submitTyped(
  { node, ...given }: AddressedEntry,
  isByUser: boolean,
  call: ClusterCall,
): Promise<Stored | Confirmed | Refused | undefined> {
  const { running, host, panel, caller } = call;
  // The button of a notification repeats an entry that the user has chosen already.
  const typed = isByUser && caller !== "notification" ? await offerSuggestion(given, host) : given;
  if (typed === undefined) return undefined;

  const parsed = parseCommand(typed);
  if (parsed.kind !== "command") return host.refuse(entryProblemText(parsed, typed.text));
  const since = running.history.count;
  // The panel cannot be sure what became of an entry in a student's own nodes.
  const isWatched = () => !running.isOwnProgram && showsPresentOf(running, panel);
  const isOnce = node !== null && isByUser;
  const submission = { typed, command: parsed.command, since, isOnce, isByUser, isWatched };
  const submitted = await submitAndWait(node, submission, call);
  const note = clientNotes[submitted.kind];
  if (note !== undefined) noteClient(note, parsed.command, call);
  const stored = reportSubmitResult(submitted, submission, running, host);
  // The headline of the panel says the same.
  if (stored !== undefined && "index" in stored && !isWatched()) {
    const statusText = `Your entry is committed, as entry ${stored.index} of term ${stored.term}.`;
    host.showDoneStatus(statusText);
  }
  return stored;
}

/** The results that no event shows. */
const clientNotes: Partial<Record<SubmitResult["kind"], ClientNote["kind"]>> = {
  noLeader: "notStored",
  noLeaderWhilePaused: "notStored",
  cancelled: "notStored",
  stoppedUnsent: "notStored",
  busy: "notStored",
  unanswered: "unknown",
  nothingYet: "unknown",
  stopped: "unknown",
};

function noteClient(
  kind: ClientNote["kind"],
  command: string,
  { running: { history, cluster }, panel }: ClusterCall,
): void {
  history.addClientNote({ kind, command, time: cluster.readTime() });
  // A paused cluster has no event that would update the panel.
  panel.refresh();
}

/**
 * Shows why the entry waits, unless the panel shows the waiting entry. A notification of progress cannot have the
 * button Resume, so it comes after the pause.
 */
async function submitAndWait(
  node: NodeId | null,
  { command, isOnce, isByUser, isWatched }: Submission,
  call: ClusterCall,
): Promise<SubmitResult> {
  const { running, host } = call;
  const { watch, waitingEntries } = running;
  const cancelling = new AbortController();
  const cancel = () => cancelling.abort();
  abandonPausedPlan(running);
  const remove = isByUser && node === null ? waitingEntries.add({ command, cancel }) : undefined;
  const result = submit(running, {
    node,
    command,
    isOnce,
    waitsUntilCancelled: isByUser,
    signal: cancelling.signal,
    timeoutMillis,
    onWait: () => noteClient("waiting", command, call),
  });
  const ending = new AbortController();
  const end = () => {
    remove?.();
    ending.abort();
  };
  void result.then(end, end);
  const isShown = () =>
    isWatched() && (waitingEntries.commands.includes(command) || isInSomeLog(command, running));
  void offerResumeAtEachPause(isShown, ending.signal, running, host);
  const progressTitle = () => {
    if (ending.signal.aborted || isShown()) return undefined;
    return leaderIn(watch.view) === undefined
      ? `Submitting ${commandText(command, 40)}: waiting for a leader`
      : `Submitting ${commandText(command, 40)}: it is not committed yet`;
  };
  const showWhileTrue = (title: string) =>
    host.withProgress(title, async (signal) => {
      if (signal.aborted) cancel();
      signal.addEventListener("abort", cancel);
      while (progressTitle() === title) await sleep(progressDelayMillis, ending.signal);
    });
  await sleep(progressDelayMillis, ending.signal);
  while (!ending.signal.aborted) {
    const title = watch.view.paused ? undefined : progressTitle();
    await (title === undefined ? sleep(progressDelayMillis, ending.signal) : showWhileTrue(title));
  }
  return result;
}

/** True if a node holds the command, and has not committed it. */
function isInSomeLog(command: string, { watch }: RunningCluster): boolean {
  return [...watch.view.nodes.values()].some(({ log, commitIndex }) =>
    slice(log, commitIndex + 1).some(
      (entry) => entry.kind === "command" && entry.command === command,
    ),
  );
}

/** A user who pauses to look at the entry on the panel needs no notification. */
async function offerResumeAtEachPause(
  isShown: () => boolean,
  ended: AbortSignal,
  running: RunningCluster,
  host: Host,
): Promise<void> {
  const { watch } = running;
  // Most submissions end sooner. Thousands of them must not all listen to every event.
  await sleep(refusalMillis, ended);
  while (!ended.aborted && (await watch.until(({ paused }) => paused && !isShown(), ended))) {
    await offerResume(isShown, ended, running, host);
  }
}

/** Ends when the cluster resumes, or the submission ends. */
async function offerResume(
  isShown: () => boolean,
  ended: AbortSignal,
  { watch }: RunningCluster,
  host: Host,
): Promise<void> {
  await sleep(refusalMillis, ended);
  if (ended.aborted || !watch.view.paused || isShown()) return;
  host.notify("information", "The cluster is paused. Your entry waits until you resume it.", [
    { label: "Resume", command: "raftLab.resumeCluster" },
  ]);
  await watch.until(({ paused }) => !paused, ended);
}

/** Submits an entry to the node that was chosen in the tree. */
export async function submitEntryToNode(
  raw: unknown,
  call: ClusterCall,
): Promise<Stored | Confirmed | Refused | undefined> {
  const { running, host } = call;
  const named = nodeArgument(raw);
  const node =
    named === null
      ? await pickNode({ title: "Submit Entry to Node", running, among: isRunningNode }, host)
      : resolveNodeId(named, running);
  if (node === undefined) return undefined;
  const entry = await askEntry(node, running, host);
  return entry && (await submitTyped(entry, true, call));
}

/** The text of an entry, and how to read it. */
interface TypedEntry {
  readonly text: string;
  readonly isObject: boolean;
}

interface AddressedEntry extends TypedEntry {
  /** Null for the leader. */
  readonly node: NodeId | null;
}

/** Only the box takes a brace for the start of an object. Programs rely on such a text being stored as a string. */
function entryFromInput(text: string): TypedEntry {
  return { text, isObject: text.trimStart().startsWith("{") };
}

function parseCommand({ text, isObject }: TypedEntry): ObjectCommand {
  return isObject ? commandOfObject(text) : commandOf(text);
}

/** Enter keeps the entry as it was typed. */
async function offerSuggestion(typed: TypedEntry, host: Host): Promise<TypedEntry | undefined> {
  const parsed = parseCommand(typed);
  const suggestion = parsed.kind === "command" ? suggestEntry(typed.text) : undefined;
  if (parsed.kind !== "command" || suggestion === undefined) return typed;
  const items = [
    { label: valueText(parsed.command, 200), description: "as typed", entry: typed },
    {
      label: valueText(suggestion, 200),
      description: "did you mean this?",
      entry: entryFromInput(suggestion),
    },
  ];
  const question = { title: "Submit Entry", placeholder: "Which entry should be stored?" };
  return (await host.pickOne({ ...question, items, active: items[0] }))?.entry;
}

/** Asks the user for an entry. An empty box stands for its grey suggestion. With a button, they can choose the node. */
async function askEntry(
  node: NodeId | null,
  running: RunningCluster,
  host: Host,
): Promise<AddressedEntry | undefined> {
  let [to, value] = [node, ""];
  const placeholder = suggestNextEntry(newestCommands(running));
  for (;;) {
    const given = await host.askText({
      title: titleOf(to, running),
      prompt: `An entry sets a key to a value: x=1, city=Bern or ${objectEntryExample}.`,
      placeholder,
      value,
      validate: (text) => validate(text),
      button: { icon: "server", tooltip: "Choose the Node to Submit To" },
    });
    if (given === undefined) return undefined;
    value = given.text;
    if (given.kind === "text")
      return { node: to, ...entryFromInput(value.trim() === "" ? placeholder : value) };
    const title = "Submit Entry to Node";
    to = (await pickNode({ title, running, among: isRunningNode }, host)) ?? to;
  }
}

/** The commands at the end of each log, as a user types them. */
function newestCommands({ watch }: RunningCluster): readonly string[] {
  return [...watch.view.nodes.values()]
    .flatMap(({ log }) => slice(log, Math.max(log.start, lastIndex(log) - maxScannedEntries) + 1))
    .flatMap((entry) => (entry.kind === "command" ? [commandText(entry.command, 40)] : []));
}

function titleOf(node: NodeId | null, { format }: RunningCluster): string {
  return node === null
    ? "Submit Entry to the Leader"
    : `Submit Entry to ${format.nameOf(node)} (Once, Without Retries)`;
}

/** Shows what would be stored, while the user types. */
function validate(text: string): TextValidation {
  const parsed = parseCommand(entryFromInput(text));
  switch (parsed.kind) {
    case "command": {
      const message = `Will be stored as ${valueText(parsed.command, 200)}`;
      return { isAcceptable: true, message: { message, severity: "information" } };
    }
    case "empty":
      return { isAcceptable: true, message: undefined };
    case "malformed": {
      // Every object is malformed until its last brace is typed, so this is an error only after Enter.
      const message = entryProblemText(parsed, text);
      return {
        isAcceptable: false,
        message: { message, severity: "information" },
        refusal: message,
      };
    }
    case "emptyObject":
    case "tooLong":
    case "tooDeep": {
      const message = entryProblemText(parsed, text);
      return { isAcceptable: false, message: { message, severity: "error" } };
    }
    default:
      return unreachable(parsed);
  }
}

/** What the user has submitted: as it was typed, as it is stored, and at which moment of the run. */
interface Submission {
  readonly typed: TypedEntry;
  readonly command: string;
  readonly since: number;
  readonly isOnce: boolean;
  readonly isByUser: boolean;
  /** Whether the user sees in the panel what becomes of the entry. */
  readonly isWatched: () => boolean;
}

/** Tells the user how a submission has ended, and makes the result for programs. */
function reportSubmitResult(
  submitted: SubmitResult,
  given: Submission,
  running: RunningCluster,
  host: Host,
): Stored | Confirmed | Refused | undefined {
  const { format } = running;
  const { typed } = given;
  switch (submitted.kind) {
    case "committed": {
      const { node, index, term } = submitted;
      return { node, index, term };
    }
    case "confirmed":
      host.showDoneStatus(`${format.nameOf(submitted.node)} confirmed the write.`);
      return { node: submitted.node };
    case "unknown":
      return host.refuse(
        `${format.nameOf(submitted.node)} has not confirmed the write. Look at the logs before you submit it again.`,
      );
    case "cancelled":
      if (!given.isWatched())
        host.showDoneStatus(`${commandText(given.command, 40)} was not stored.`);
      return undefined;
    case "notLeader": {
      const { node, leaderId } = submitted;
      if (leaderId === null) {
        const toLeader = resubmitAction("Submit to the Leader", typed);
        return host.refuse(
          `${format.nameOf(node)} is not the leader, and does not know who is.`,
          toLeader,
        );
      }
      const label = `Submit to ${format.nameOf(leaderId)}`;
      const message = `${format.nameOf(node)} is not the leader, and believes that ${format.nameOf(leaderId)} is.`;
      return host.refuse(message, resubmitAction(label, { ...typed, node: leaderId }));
    }
    case "replaced": {
      const text = replacementText(submitted.node, given, running);
      if (text !== undefined && given.isWatched()) return { refused: text };
      const name = format.nameOf(submitted.node);
      return host.refuse(
        text ?? `Another leader's entry has replaced this one on ${name}.`,
        resubmitAction("Submit to the Leader", typed),
      );
    }
    case "busy":
      return host.refuse(
        clientResponseText(submitted, format),
        resubmitAction("Submit Again", typed),
      );
    case "unanswered": {
      const fate = given.isOnce
        ? "The client does not resend, so it never learns whether the entry is committed."
        : "No leader has confirmed the entry since. Look at the logs before you submit it again.";
      const text = `${unansweredText(submitted.node, running)} ${fate}`;
      if (given.isOnce && given.isWatched()) return { refused: text };
      return host.refuse(text, {
        label: "Open Replicated Log",
        command: "raftLab.openReplicatedLog",
      });
    }
    case "nothingYet":
      return host.refuse(
        "The entry is not confirmed, so its outcome is unknown. It stays if a leader commits it before another one overwrites it.",
      );
    case "stopped":
      return host.refuse(
        "The cluster was stopped before the entry was confirmed. It may or may not be committed when you start the cluster again.",
      );
    case "stoppedUnsent":
      // The text names no entry, so that several entries get one notification. The story names each.
      return host.refuse("Your entry was not stored: the cluster has stopped.");
    case "noLeaderWhilePaused":
    case "noLeader":
      return refuseWithoutLeader(
        running.watch.view,
        host,
        `${commandText(given.command, 40)} was not stored.`,
      );
    case "refused":
      return host.refuse(refusalText(submitted.reason, format));
    default:
      return unreachable(submitted);
  }
}

/** The panel's sentence about the entry. The node knows only its own log, so the entry's fate is taken from the run. */
function replacementText(
  node: NodeId,
  { command, since }: Submission,
  { history, format }: RunningCluster,
): string | undefined {
  for (const replacement of history.replacedBetween(since, history.count)) {
    const own = replacement.commands.find(({ entry }) => entry.command === command);
    if (replacement.node === node && own !== undefined) {
      return overwrittenCommandsText({ ...replacement, commands: [own] }, format);
    }
  }
  return undefined;
}

/** Offers to restart a node, if one is down. */
function restartActions({ watch }: RunningCluster): readonly NotificationAction[] {
  const isOneDown = [...watch.view.nodes.values()].some(isCrashedNode);
  return isOneDown ? [{ label: "Restart Node", command: "raftLab.restartNode" }] : [];
}

function resubmitAction(
  label: string,
  argument: TypedEntry & { readonly node?: NodeId },
): NotificationAction {
  return { label, command: "raftLab.submitEntry", argument };
}
