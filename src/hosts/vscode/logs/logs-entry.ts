/** Entry of the bundle that reads logs of other programs, and plays them on the panel; loaded on use. */
export { checkLogs, goToSameEntry, treatAsRaftLog } from "./log-commands.ts";
export { playLogs } from "./play-logs.ts";
export { teachForm } from "./teach-form.ts";
export { isLabLog } from "./taught-forms.ts";
