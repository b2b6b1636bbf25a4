// Node output is a stored format. `sources/file-text/output-line.ts` and the grammar in `syntaxes` must
// read every wording that was released.

export { NodeOutput } from "./node-output.ts";
export { formatNodeOutputLine, type NodeOutputLine, type OutputLineCategory } from "./line.ts";
