import assert from "node:assert/strict";
import type { Entry } from "../../../../src/raft/index.ts";
import { observedEventKinds } from "../../../../src/rules/checks/index.ts";
import { citeRule, type Certainty } from "../../../../src/rules/index.ts";
import { Run } from "../../../../src/run/index.ts";
import { openRunFromBytes, runMetadataOf } from "../../../../src/sources/saved/index.ts";
import { serializeRun } from "../../../../src/sources/saved/writing/serialize-run.ts";
import { TraceEncoder } from "../../../../src/sources/saved/codec/codec.ts";
import { command, ObservedRunBuilder } from "../../../support/observed-run.ts";

export interface OwnRunPlan {
  /** How many entries all nodes store before the leader crashes. */
  readonly entries: number;
  /** The nodes send nothing that can be read. */
  readonly isSilent?: boolean;
  /** How many reads the first leader answers. */
  readonly reads?: number;
  readonly wire?: string;
  /** What n2 prints at the end. */
  readonly prints?: readonly string[];
  readonly finding?: Certainty;
  readonly missing?: readonly string[];
}

/** A run of three nodes of a student, saved and opened again. n0 leads and crashes, and n1 takes over. */
export async function savedOwnRun(plan: OwnRunPlan) {
  const { entries, isSilent, reads = 0, finding, missing = [] } = plan;
  const observer = new ObservedRunBuilder();
  const members = ["n0", "n1", "n2"];
  for (const node of members) observer.at(node, { kind: "appeared", members });
  if (isSilent !== true) {
    observer.elect("n0", 1, ["n1", "n2"]);
    let log: readonly Entry[] = [];
    while (log.length < entries) {
      log = observer.replicate("n0", ["n1", "n2"], log, command(1, `{"x":${log.length}}`));
    }
    for (let read = 0; read < reads; read++) {
      const action = `read ${read}`;
      observer.at("n0", { kind: "readRequested", reads: [{ id: action, name: "x" }] });
      observer.at("n0", { kind: "answered", action, answer: { kind: "confirmed", value: "0" } });
    }
    observer.at("n0", { kind: "crashed", unsaved: 0, action: null });
    observer.elect("n1", 2, ["n2"], log);
  }
  for (const text of plan.prints ?? [])
    observer.at("n2", { kind: "printed", text, file: "", line: 0 });
  const about = { kind: "ownNodes", name: "my-raft", wire: plan.wire ?? "udp" } as const;
  const run = new Run({
    description: { about, recorded: observedEventKinds, missing },
    members: members.map((id) => ({ id, name: id, address: "" })),
    bringsFindings: true,
    feed(into) {
      for (const event of observer.events) into.take(event);
      if (finding !== undefined) {
        const found = { text: "n1 answered with an old value.", at: 5, because: [] };
        into.note({
          ...citeRule("clients", "answers-are-linearizable"),
          certainty: finding,
          ...found,
        });
      }
      return Promise.resolve();
    },
  });
  await run.start(new AbortController().signal);
  const pieces = [...serializeRun(run.history, 0, runMetadataOf(run), new TraceEncoder())];
  const opened = await openRunFromBytes(Buffer.from(pieces.map(({ text }) => text).join("")));
  assert(opened.kind === "run" && opened.problem === null);
  return opened;
}
