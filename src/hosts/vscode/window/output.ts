import { LogLevel, type LogOutputChannel } from "vscode";
import { writeFinding, type Lab, type RunningCluster } from "../../../commands/index.ts";
import { unreachable, type NodeId } from "../../../raft/index.ts";
import {
  eventText,
  eventLevelOf,
  type EventLevel,
} from "../../../views/wording/sentences/index.ts";

/** Writes the events of the cluster into the output. The log level of the output decides which events. */
export function logEventsToOutput(channel: Output, lab: Lab): void {
  lab.onDidHappen(({ running, what }) => {
    // The output tells only of the cluster that the user started.
    if (running.isSimulated) return;
    const level = eventLevelOf(what);
    // There may be thousands of events a second, and most are not shown. No texts are made for those.
    if (logLevels[level] < channel.logLevel || channel.logLevel === LogLevel.Off) return;
    write(channel, level, eventText(what, running.format));
    if (what.kind === "nodeRemoved") write(channel, level, filesText(what.member, running));
  });
  lab.onDidFind(({ running, what }) => writeFinding(channel, what, running.format));
}

/** The part of the output that is used here. */
type Output = Pick<LogOutputChannel, "logLevel" | "trace" | "debug" | "info" | "warn" | "error">;

/** Names the files that a removed node has left in the folder. Nothing else tells the user about them. */
function filesText(node: NodeId, { files, format }: RunningCluster): string {
  const names = files?.fileNamesOf(node) ?? [];
  return `${format.nameOf(node)}'s files stay in the folder: ${names.join(", ")}`;
}

function write(channel: Output, level: EventLevel, text: string): void {
  switch (level) {
    case "trace":
      return channel.trace(text);
    case "debug":
      return channel.debug(text);
    case "info":
      return channel.info(text);
    case "warning":
      return channel.warn(text);
    case "error":
      return channel.error(text);
    default:
      return unreachable(level);
  }
}

const logLevels: Readonly<Record<EventLevel, LogLevel>> = {
  trace: LogLevel.Trace,
  debug: LogLevel.Debug,
  info: LogLevel.Info,
  warning: LogLevel.Warning,
  error: LogLevel.Error,
};
