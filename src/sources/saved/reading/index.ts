// Reads saved runs from bytes. This part needs no Node, so a web page can import it.
export { openRunFromBytes, type OpenedRun } from "./read-run.ts";
export type { RunFile } from "./saved-source.ts";
