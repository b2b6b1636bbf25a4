/**
 * Entry of the bundle that reads the logs of other programs. It is apart from features.ts, because its
 * readers would make the first command of every user wait a quarter longer.
 */
export { isReplicatedLog } from "../../../sources/files/index.ts";
export { goToLogLine } from "./log-line-synchronizer.ts";
export { playLogs } from "./play-logs.ts";
export { isLabLog } from "./taught-forms.ts";
export { teachForm } from "./teach-form.ts";
