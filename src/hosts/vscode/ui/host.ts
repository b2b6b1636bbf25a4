import { commands, env, Uri, type ExtensionContext, type LogOutputChannel } from "vscode";
import type { Host } from "../../../commands/index.ts";
import { askText, askToConfirm, pickOne, pickOrType, pickSome } from "./ask.ts";
import type { CommandId } from "./command-table.ts";
import { notify, refuse, showDoneStatus } from "./notifications.ts";
import { withProgress, withProgressIfLong } from "./progress.ts";

/** VS Code, as the commands in `src/commands` see it. */
export function vscodeHost(extension: ExtensionContext, output: LogOutputChannel): Host {
  return {
    pickOne,
    pickSome,
    pickOrType,
    askText,
    confirmed: askToConfirm,
    notify,
    refuse,
    showDoneStatus,
    withProgress,
    withProgressIfLong,
    output,
    copy: (text) => env.clipboard.writeText(text),
    has: () => true,
    execute: (id, ...given) => commands.executeCommand(id satisfies CommandId, ...given),
    playScenario: (name) =>
      commands.executeCommand(
        "raftLab.playScenario" satisfies CommandId,
        Uri.joinPath(extension.extensionUri, "scenarios", `${name}.raft`),
      ),
  };
}
