import { goToLogLine } from "./log-line-synchronizer.ts";
import { playLogs } from "./play-logs.ts";
import { teachForm } from "./teach-form.ts";

/** These commands need the readers of logs, so they are in the bundle of logs-entry.ts. */
export const programLogsCommands = { goToLogLine, playLogs, teachForm };
