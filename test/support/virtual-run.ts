import type { NodeId } from "../../src/raft/index.ts";
import type { TraceEvent, VariableChange } from "../../src/trace/index.ts";
import type { SourceInfo } from "../../src/views/panel/index.ts";
import { command, ObservedRunBuilder } from "./observed-run.ts";
import { recordedSource } from "./sources.ts";

export const virtualSource: SourceInfo = {
  ...recordedSource("TestBackup3B", { outcome: "passed" }),
  about: { kind: "recording", test: "TestBackup3B", seed: "4711" },
};

const linesThatWrite: Readonly<Record<string, readonly number[]>> = {
  commitIndex: [305],
  nextIndex: [287, 287],
  matchIndex: [98, 286],
};

/** Makes the events of a test in virtual time. */
export class VirtualRunBuilder extends ObservedRunBuilder {
  print(node: NodeId | null, text: string, line = 120): void {
    const printed = { kind: "printed", text, file: "raft.go", line } as const;
    if (node === null) this.cluster(printed);
    else this.at(node, printed);
  }

  /** If `indexShift` is null, the recorder does not know yet how the program counts its entries. */
  assign(node: NodeId, values: Record<string, string | null>, indexShift: number | null = 0): void {
    const changes: readonly VariableChange[] = Object.entries(values);
    // The first values have no lines: Make has set them.
    const writes = changes.flatMap(([name]) => {
      const position = { statement: this.events.length, step: this.events.length };
      const lines = "me" in values ? [] : (linesThatWrite[name] ?? []);
      return lines.map((line) => ({ name, file: "raft.go", line, ...position }));
    });
    this.at(node, {
      kind: "variablesChanged",
      changes,
      ...(writes.length > 0 && { writes }),
      ...(indexShift !== null && { indexShift }),
    });
  }
}

/**
 * Node 0 leads three nodes, and sends twelve entries to node 1 alone. All nodes print much. The last print
 * and one value look like HTML, but must stay text.
 */
export function virtualRun(): readonly TraceEvent[] {
  const observer = new VirtualRunBuilder();
  const nodes = observer.begin("TestBackup3B", 3);
  observer.print(null, "Test (3B): leader backs up quickly ...", 36);
  for (const node of nodes) {
    const indexes = { commitIndex: "0", nextIndex: "[]", matchIndex: "[]" };
    const others = { note: '"<b>mine</b>"', log: "1 item" };
    observer.assign(node, {
      me: node.slice(1),
      state: "Follower",
      term: "0",
      ...indexes,
      ...others,
    });
  }
  observer.wait(210);
  observer.elect("n0", 1, ["n1", "n2"]);
  observer.assign("n0", {
    state: "Leader",
    term: "1",
    nextIndex: "[1, 1, 1]",
    matchIndex: "[0, 0, 0]",
  });
  let log: ReturnType<ObservedRunBuilder["replicate"]> = [];
  for (let index = 1; index <= 12; index++) {
    for (let tick = 0; tick < 9; tick++) {
      observer.wait(5);
      observer.print(
        `n${tick % 3}`,
        `ticker wakes, ${index * 50 + tick} ms since the last heartbeat`,
        412,
      );
    }
    log = observer.replicate("n0", ["n1"], log, command(1, `${100 + index}`));
    observer.print("n0", `reply from 1: success, so nextIndex[1] = ${index + 1}`, 288);
    observer.assign("n0", {
      commitIndex: `${index}`,
      nextIndex: `[1, ${index + 1}, 1]`,
      matchIndex: `[0, ${index}, 0]`,
    });
    observer.commit(["n0", "n1"], log);
  }
  observer.print("n0", "<img src=x onerror=alert(1)>\nsecond line", 301);
  observer.cluster({ kind: "testEnded", outcome: "passed", text: "" });
  return observer.events;
}
