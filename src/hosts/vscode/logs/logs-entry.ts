/**
 * Entry of the bundle that reads the logs of other programs. It is apart from features.ts, because its
 * readers would make the first command of every user wait a quarter longer.
 */
export { isReplicatedLog } from "../../../sources/files/index.ts";
export { programLogsCommands } from "../../../features/program-logs/vscode/program-logs-commands.ts";
export { isLabLog } from "./taught-forms.ts";
