import { l10n, type QuickPickItem } from "vscode";
import { paperTiming } from "../../../raft/index.ts";
import { messageLabel } from "../../../views/wording/sentences/index.ts";
import type { MessageId } from "../../../trace/index.ts";
import type { MessageChanged } from "../ui/api.ts";
import { hasJustReturned } from "../ui/arguments.ts";
import { pickOne } from "../ui/ask.ts";
import { messageArgument, millisArgument } from "./fault-arguments.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { Parts } from "../window/parts.ts";
import { performAction } from "../window/perform-action.ts";
import type { RunningCluster } from "../window/running-cluster.ts";

type Answer = Promise<MessageChanged | Refused | undefined>;

export async function dropMessage(raw: unknown, running: RunningCluster, parts: Parts): Answer {
  const title = l10n.t("Drop Message");
  const message = await chosenMessage(raw, running, parts, title);
  if (typeof message !== "number") return message;
  return (await performAction(running, { kind: "dropMessage", message }, title)) ?? { message };
}

export async function duplicateMessage(
  raw: unknown,
  running: RunningCluster,
  parts: Parts,
): Answer {
  const title = l10n.t("Duplicate Message");
  const message = await chosenMessage(raw, running, parts, title);
  if (typeof message !== "number") return message;
  return (
    (await performAction(running, { kind: "duplicateMessage", message }, title)) ?? { message }
  );
}

/** Makes a message arrive later. If no time is given, it is held back for an election timeout. */
export async function holdMessage(raw: unknown, running: RunningCluster, parts: Parts): Answer {
  const title = l10n.t("Hold Back Message");
  const message = await chosenMessage(raw, running, parts, title);
  if (typeof message !== "number") return message;
  const { history } = running;
  const { timing } = history.moment(history.count);
  const millis = millisArgument(raw) ?? (timing ?? paperTiming).electionTimeoutMillis.max;
  const action = { kind: "holdMessage", message, millis } as const;
  return (await performAction(running, action, title)) ?? { message };
}

/** The given message; else the one selected in the panel; else one that the user chooses. */
async function chosenMessage(
  raw: unknown,
  running: RunningCluster,
  { panel }: Parts,
  title: string,
): Promise<MessageId | Refused | undefined> {
  const selection = panel.session?.selection;
  const named = messageArgument(raw) ?? (selection?.kind === "message" ? selection.id : null);
  if (named === null) return pickMessage(running, title);
  // The user chose this message in the past. It is no longer on its way.
  if (!hasJustReturned(raw)) return named;
  return refuse(
    l10n.t(
      "The panel is live again, and that message is in the past. Choose one that is in flight now.",
    ),
  );
}

interface MessageItem extends QuickPickItem {
  readonly id: MessageId;
}

async function pickMessage(
  { history, words, isOwnProgram }: RunningCluster,
  title: string,
): Promise<MessageId | Refused | undefined> {
  const { inFlight } = history.moment(history.count);
  const items = [...inFlight].map(([id, { message, original }]): MessageItem => ({
    label: `${words.nameOf(message.from)} → ${words.nameOf(message.to)}`,
    description: `${original?.method ?? message.kind}, ${l10n.t("term {0}", message.term)}, ${messageLabel(message, words)}`,
    id,
  }));
  if (items.length === 0 && isOwnProgram) {
    const text = l10n.t(
      "The messages of your nodes arrive at once. Delay those of one link, then choose one of them.",
    );
    return refuse(text, { label: l10n.t("Delay Messages…"), command: "raftLab.disturbNetwork" });
  }
  if (items.length === 0) {
    return refuse(
      l10n.t("No message is in flight. Pause the cluster when you see one, then try again."),
    );
  }
  const placeholder = isOwnProgram
    ? l10n.t("Which message?")
    : l10n.t("Which message? Pause the cluster to have time to choose.");
  return (await pickOne({ title, placeholder, items, active: items[0] }))?.id;
}
