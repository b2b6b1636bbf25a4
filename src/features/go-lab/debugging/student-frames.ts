import { basename, isAbsolute, relative, sep } from "node:path";
import * as v from "valibot";
import type { DebugProgram } from "./debug-program.ts";

/** A call in the lab's code. */
export interface StudentFrame {
  /** Delve's number for it, until the program runs on. */
  readonly id: number;
  readonly name: string;
  readonly path: string;
  /** As in `ProbedStatement`. */
  readonly file: string;
  readonly line: number;
  /** False for the tester. */
  readonly hasProbes: boolean;
}

const stackSchema = v.object({
  stackFrames: v.array(
    v.object({
      id: v.number(),
      name: v.string(),
      line: v.number(),
      source: v.optional(v.object({ path: v.optional(v.string(), "") }), {}),
    }),
  ),
});

/**
 * The frames of Delve's stack that the student knows: not Go's, the network's or ours. `depth` is the number of
 * calls that the probes have counted.
 */
export function studentFramesIn(
  stack: unknown,
  { lab, program }: Pick<DebugProgram, "lab" | "program">,
  depth: number,
): readonly StudentFrame[] {
  const probed = new Set(program.statements.map(({ file }) => file));
  const inLab = v
    .parse(stackSchema, stack)
    .stackFrames.flatMap(({ source: { path }, ...frame }) => {
      const inRoot = relative(lab.root, path);
      const isElsewhere = !isAbsolute(path) || isAbsolute(inRoot) || inRoot.startsWith("..");
      const isOurs = inRoot.startsWith(`labrpc${sep}`) || basename(path).startsWith("raftlab-");
      const isWrapper = frame.name.includes(".gowrap") || frame.name.includes(".deferwrap");
      if (isElsewhere || isOurs || isWrapper) return [];
      const file = relative(lab.folder, path).replaceAll(sep, "/");
      return [{ ...frame, name: shortName(frame.name), path, file, hasProbes: probed.has(file) }];
    });
  // A probe has put the last part of a `for` into a function of its own.
  const frames = inLab.filter(({ name, line }, at) => {
    const caller = inLab[at + 1];
    return caller?.line !== line || !name.startsWith(`${caller.name}.func`);
  });
  // Before 1.22, the function that Go wraps around a `go` statement has a name like the student's literals.
  const hasOneMore = frames.filter(({ hasProbes }) => hasProbes).length > depth;
  return hasOneMore && frames.at(-1)?.name.includes(".func") ? frames.slice(0, -1) : frames;
}

/** `elect.func1` for `6.5840/raft.(*Raft).elect.func1`. */
function shortName(name: string): string {
  const inPackage = name.slice(name.indexOf(".", name.lastIndexOf("/") + 1) + 1);
  return inPackage.startsWith("(") ? inPackage.slice(inPackage.indexOf(")") + 2) : inPackage;
}
