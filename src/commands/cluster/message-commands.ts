import { paperTiming } from "../../raft/index.ts";
import { messageLabel } from "../../views/wording/sentences/index.ts";
import type { MessageId } from "../../trace/index.ts";
import type { MessageChanged, Refused } from "../host/command-results.ts";
import type { Host } from "../host/host.ts";
import type { PickItem } from "../host/prompts.ts";
import type { Panel } from "../lab/panel.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import type { ClusterCall } from "./cluster-call.ts";
import { messageArgument, millisArgument } from "./fault-arguments.ts";
import { performAction, type ClusterControlAction } from "./perform-action.ts";

export const dropMessage = messageCommand(
  () => "Drop Message",
  (message) => ({ kind: "dropMessage", message }),
);

export const duplicateMessage = messageCommand(
  () => "Duplicate Message",
  (message) => ({ kind: "duplicateMessage", message }),
);

/** Makes a message arrive later. If no time is given, it is held back for an election timeout. */
export const holdMessage = messageCommand(
  () => "Hold Back Message",
  (message, raw, { history }) => {
    const { timing } = history.moment(history.count);
    const millis = millisArgument(raw) ?? (timing ?? paperTiming).electionTimeoutMillis.max;
    return { kind: "holdMessage", message, millis };
  },
);

/** Makes a command that acts on one message in flight. */
function messageCommand(
  titleOf: (host: Host) => string,
  actionOn: (message: MessageId, raw: unknown, running: RunningCluster) => ClusterControlAction,
) {
  return async (raw: unknown, { running, host, panel }: ClusterCall): Result => {
    const title = titleOf(host);
    const message = await resolveOrPickMessage(raw, running, host, panel, title);
    if (typeof message !== "number") return message;
    const action = actionOn(message, raw, running);
    return (await performAction(running, action, title, host)) ?? { message };
  };
}

type Result = Promise<MessageChanged | Refused | undefined>;

/** The given message; else the one selected in the panel; else one that the user chooses. */
async function resolveOrPickMessage(
  raw: unknown,
  running: RunningCluster,
  host: Host,
  panel: Panel,
  title: string,
): Promise<MessageId | Refused | undefined> {
  const selection = panel.session?.selection;
  const named = messageArgument(raw) ?? (selection?.kind === "message" ? selection.id : null);
  return named ?? (await pickMessage(running, title, host));
}

interface MessageItem extends PickItem {
  readonly id: MessageId;
}

async function pickMessage(
  { history, format, isOwnProgram }: RunningCluster,
  title: string,
  host: Host,
): Promise<MessageId | Refused | undefined> {
  const { inFlight } = history.moment(history.count);
  const items = [...inFlight].map(([id, { message, original }]): MessageItem => ({
    label: `${format.nameOf(message.from)} → ${format.nameOf(message.to)}`,
    description: `${original?.method ?? message.kind}, term ${message.term}, ${messageLabel(message)}`,
    id,
  }));
  if (items.length === 0 && isOwnProgram) {
    const text =
      "The messages of your nodes arrive at once. Delay those of one link, then choose one of them.";
    return host.refuse(text, { label: "Delay Messages…", command: "raftLab.disturbNetwork" });
  }
  if (items.length === 0) {
    return host.refuse(
      "No message is in flight. Pause the cluster when you see one, then try again.",
    );
  }
  const placeholder = isOwnProgram
    ? "Which message?"
    : "Which message? Pause the cluster to have time to choose.";
  return (await host.pickOne({ title, placeholder, items, active: items[0] }))?.id;
}
