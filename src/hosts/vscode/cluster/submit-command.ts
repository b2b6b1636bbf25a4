import { InputBoxValidationSeverity, l10n, ThemeIcon } from "vscode";
import { commandOf, valueText } from "../../../cluster/index.ts";
import { unreachable, type NodeId } from "../../../raft/index.ts";
import {
  answerText,
  refusalText,
  replacementText,
} from "../../../views/wording/sentences/index.ts";
import type { Confirmed, Stored } from "../ui/api.ts";
import { nodeArgument, submitArgument } from "../ui/arguments.ts";
import { askText, type Judgement } from "../ui/ask.ts";
import type { RunningCluster } from "../window/running-cluster.ts";
import { crashedNodes, nodeNamed, pickNode, runningNodes } from "../window/node-choice.ts";
import { refuse, sayDone, type Offer, type Refused } from "../ui/notifications.ts";
import { withProgressIfLong } from "../ui/progress.ts";
import { submit, type Submitted } from "../../../run/index.ts";

/** A submission waits this long for a leader. With the slowest timing, an election takes half of it. */
const patienceMillis = 10_000;

/** Submits an entry to the given node, or else to the leader. */
export async function submitEntry(
  raw: unknown,
  running: RunningCluster,
): Promise<Stored | Confirmed | Refused | undefined> {
  const argument = submitArgument(raw);
  const named = argument.node === null ? null : nodeNamed(argument.node, running);
  if (argument.text === null && ![...running.watch.view.nodes.values()].some(runningNodes)) {
    return refuse(l10n.t("No node is running. Restart one first."), ...restarting(running));
  }
  const wish =
    argument.text === null ? await askEntry(named, running) : { node: named, text: argument.text };
  if (wish === undefined) return undefined;
  const { node, text } = wish;

  const read = commandOf(text);
  if (read.kind !== "command") return refuse(problemText(read));
  const title = l10n.t("Submitting an entry: waiting for a leader and a majority of the nodes");
  const since = running.history.count;
  const submitted = await withProgressIfLong(title, (signal) =>
    submit(running, { node, command: read.command, signal, patienceMillis }),
  );
  const stored = answer(submitted, { text, command: read.command, since }, running);
  if (stored !== undefined && "index" in stored) {
    const said = l10n.t("Entry {0} is committed in term {1}.", stored.index, stored.term);
    sayDone(said);
  }
  return stored;
}

/** Submits an entry to the node that was chosen in the tree. */
export async function submitEntryToNode(
  raw: unknown,
  running: RunningCluster,
): Promise<Stored | Confirmed | Refused | undefined> {
  const named = nodeArgument(raw);
  const node =
    named === null
      ? await pickNode({ title: l10n.t("Submit Entry to Node"), running, among: runningNodes })
      : nodeNamed(named, running);
  if (node === undefined) return undefined;
  const wish = await askEntry(node, running);
  return wish && submitEntry(wish, running);
}

/** Asks the user for an entry. With a button, they can choose the node that gets it. */
async function askEntry(
  node: NodeId | null,
  running: RunningCluster,
): Promise<{ readonly node: NodeId | null; readonly text: string } | undefined> {
  let [to, value] = [node, ""];
  for (;;) {
    const given = await askText({
      title: titleOf(to, running),
      prompt: l10n.t("An entry sets a key to a value: x=1, city=Bern or list=[1, 2]."),
      placeholder: "x=1",
      value,
      judge: judgementOf,
      button: {
        iconPath: new ThemeIcon("server"),
        tooltip: l10n.t("Choose the Node to Submit To"),
      },
    });
    if (given === undefined) return undefined;
    value = given.text;
    if (given.kind === "text") return { node: to, text: value };
    const title = l10n.t("Submit Entry to Node");
    to = (await pickNode({ title, running, among: runningNodes })) ?? to;
  }
}

function titleOf(node: NodeId | null, { words }: RunningCluster): string {
  return node === null
    ? l10n.t("Submit Entry to the Leader")
    : l10n.t("Submit Entry to {0}", words.nameOf(node));
}

/** Shows what would be stored, while the user types. */
function judgementOf(text: string): Judgement {
  const read = commandOf(text);
  switch (read.kind) {
    case "command": {
      const message = l10n.t("Stored as {0}", valueText(read.command, 200));
      return {
        isAcceptable: true,
        message: { message, severity: InputBoxValidationSeverity.Info },
      };
    }
    case "empty":
      return { isAcceptable: false, message: undefined, refusal: problemText(read) };
    case "tooLong":
    case "tooDeep": {
      const message = problemText(read);
      return {
        isAcceptable: false,
        message: { message, severity: InputBoxValidationSeverity.Error },
      };
    }
    default:
      return unreachable(read);
  }
}

type NoCommand = Exclude<ReturnType<typeof commandOf>, { readonly kind: "command" }>;

function problemText(problem: NoCommand): string {
  switch (problem.kind) {
    case "empty":
      return l10n.t("An entry cannot be empty. Type something like x=1.");
    case "tooLong":
      return l10n.t("The entry is too long. The limit is {0} characters.", problem.limit);
    case "tooDeep":
      return l10n.t("The value is nested too deeply.");
    default:
      return unreachable(problem);
  }
}

/** What the user has submitted: as it was typed, as it is stored, and at which moment of the run. */
interface Given {
  readonly text: string;
  readonly command: string;
  readonly since: number;
}

/** Tells the user how a submission has ended, and makes the answer for programs. */
function answer(
  submitted: Submitted,
  given: Given,
  running: RunningCluster,
): Stored | Confirmed | Refused | undefined {
  const { words } = running;
  const { text } = given;
  switch (submitted.kind) {
    case "committed": {
      const { node, index, term } = submitted;
      return { node, index, term };
    }
    case "confirmed":
      sayDone(l10n.t("{0} says that the value is written.", words.nameOf(submitted.node)));
      return { node: submitted.node };
    case "unknown":
      return refuse(
        l10n.t(
          "{0} has not said whether the value is written. Look at the logs before you submit it again.",
          words.nameOf(submitted.node),
        ),
      );
    case "cancelled":
      return undefined;
    case "notLeader": {
      const { node, leaderId } = submitted;
      if (leaderId === null) {
        const toLeader = submitAgain(l10n.t("Submit to the Leader"), { text });
        return refuse(
          l10n.t("{0} is not the leader, and does not know who is.", words.nameOf(node)),
          toLeader,
        );
      }
      const label = l10n.t("Submit to {0}", words.nameOf(leaderId));
      const said = l10n.t(
        "{0} is not the leader; {1} is.",
        words.nameOf(node),
        words.nameOf(leaderId),
      );
      return refuse(said, submitAgain(label, { text, node: leaderId }));
    }
    case "replaced":
      return refuse(
        replacedText(submitted.node, given, running),
        submitAgain(l10n.t("Submit to the Leader"), { text }),
      );
    case "busy":
      return refuse(answerText(submitted, words), submitAgain(l10n.t("Submit Again"), { text }));
    case "unanswered":
      return refuse(
        l10n.t(
          "{0} stopped before it could answer, and there is no new leader yet. The entry may or may not be committed later. Look at the logs before you submit it again.",
          words.nameOf(submitted.node),
        ),
        { label: l10n.t("Open Replicated Log"), command: "raftLab.openReplicatedLog" },
      );
    case "nothingYet":
      return refuse(
        l10n.t(
          "The entry is not committed yet. The leader commits it once a majority has stored it, unless a new leader overwrites it first.",
        ),
      );
    case "stopped":
      return refuse(
        l10n.t(
          "The cluster was stopped before the entry was committed. It may or may not be committed when you start the cluster again.",
        ),
      );
    case "noLeaderWhilePaused":
      return refuse(
        l10n.t("There is no leader, and none will be elected while the cluster is paused."),
        { label: l10n.t("Resume"), command: "raftLab.resumeCluster" },
      );
    case "noLeader":
      return refuse(refusalText(submitted, words), ...restarting(running));
    case "refused":
      return refuse(refusalText(submitted.reason, words));
    default:
      return unreachable(submitted);
  }
}

/** The node knows only its own log. Whether another node had committed the entry is known from the run. */
function replacedText(
  node: NodeId,
  { command, since }: Given,
  { history, words }: RunningCluster,
): string {
  for (const replacement of history.replacedBetween(since, history.count)) {
    const own = replacement.commands.find(({ entry }) => entry.command === command);
    if (replacement.node === node && own !== undefined) {
      return replacementText({ ...replacement, commands: [own] }, words);
    }
  }
  return l10n.t("Another leader's entry has replaced this one on {0}.", words.nameOf(node));
}

/** Offers to restart a node, if one is down. */
function restarting({ watch }: RunningCluster): readonly Offer[] {
  const isOneDown = [...watch.view.nodes.values()].some(crashedNodes);
  return isOneDown ? [{ label: l10n.t("Restart Node"), command: "raftLab.restartNode" }] : [];
}

function submitAgain(
  label: string,
  argument: { readonly text: string; readonly node?: NodeId },
): Offer {
  return { label, command: "raftLab.submitEntry", argument };
}
