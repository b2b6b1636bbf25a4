// Reads saved runs from bytes. This part needs no Node, so a web page can import it.
export { openRunIn, type OpenedRun, type OpenRunOptions } from "./read-run.ts";
export type { RunProblem } from "./saved-source.ts";
