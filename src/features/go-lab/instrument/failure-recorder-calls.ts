import { posix } from "node:path";
import { blankCommentsAndStrings, Insertions } from "../lab/go-source.ts";

const alias = "raftlabWitness";

/** A statement that ends the test or the program. Another `Fatal`, such as a logger's, may return. */
const fatal = /(?<=^|\t|\{ | {2})(?:log|(?:\w{1,40}\.){0,3}(?:t|ts|cfg))\.Fatal(?:f|ln)?\(/gm;

/**
 * Adds the calls of `recorder/failures.go` to a file of the lab, which may have the recorder in it already. Every line
 * keeps its line number. Undefined if the file needs no call.
 */
export function withFailureRecorder(
  text: string,
  module: string,
  { isOfRaft }: { readonly isOfRaft: boolean },
): string | undefined {
  const code = blankCommentsAndStrings(text);
  const insertions = new Insertions(text);
  for (const { index } of code.matchAll(fatal)) {
    const before = code.slice(code.lastIndexOf("\n", index) + 1, index).trim();
    if (before === "" || before.endsWith("{")) insertions.add(index, `${alias}.RaftLabFatal(); `);
  }
  for (const { 0: call, index } of isOfRaft ? code.matchAll(/\.(?:Lock|Wait)\(\)/g) : []) {
    const end = index + call.length;
    const lock =
      code
        .slice(code.lastIndexOf("\n", index) + 1, index)
        .split("{ ")
        .at(-1)
        ?.trim() ?? "";
    const after = code.slice(end, code.indexOf("\n", end)).trim();
    const isStatement = /^\w[\w.]*$/.test(lock) && (after === "" || after.startsWith("}"));
    // In `rf.Lock()` the variable is the node. With its address taken, stacks would no longer show the node.
    const mayBeNode = call === ".Lock()" && !lock.includes(".");
    if (isStatement && !mayBeNode) insertions.add(end, `; ${alias}.RaftLabLocked(&${lock})`);
  }
  if (insertions.count === 0) return undefined;
  insertions.addImports(code, { [alias]: posix.join(module, "labrpc") });
  return insertions.toString();
}
