import assert from "node:assert/strict";
import { test } from "node:test";
import { citeRule, type Finding, type RuleFoundIn } from "../../../../../src/rules/index.ts";
import { ExecutedLines } from "../../../../../src/features/go-lab/diagnosis/executed-lines.ts";
import { clueLocations } from "../../../../../src/features/go-lab/diagnosis/witnessed-locations.ts";
import { StudentCode } from "../../../../../src/features/go-lab/lab/student-code.ts";
import type { ProbedStatement } from "../../../../../src/features/go-lab/lines/probed-statement.ts";
import { withProbes } from "../../../../../src/features/go-lab/lines/probes.ts";
import type { RawSideEffect } from "../../../../../src/features/go-lab/records/insight-records.ts";
import type { NodeHappening, TraceEvent } from "../../../../../src/trace/index.ts";
import {
  formatSourceLocation,
  formatSupportingLine,
} from "../../../../../src/views/wording/index.ts";
import { parsedGo } from "../../support/parsed-go.ts";

/** A comment at the end of a line is the name by which the tests refer to it. */
const text = `package raft
type Node struct { nextIndex []int; disk *Persister; log []Entry }
func (n *Node) Push(in *Batch, out *Ack) {
	applyCh <- message // handled
}
func (n *Node) tick() {
	if n.isLate() { // late
		n.elect() // electing
	}
	n.send()
}
func (n *Node) elect() {
	n.peer.Call("Node.Vote", in, out) // ask
}
func (n *Node) send() {
	prev := n.nextIndex[to] - 1 // previous
	in := Batch{PrevLogTerm: terms[prev]} // build
	if !n.peer.Call("Node.Push", &in, &out) { return } // call
	if out.Success { // read
		n.nextIndex[to] += 2 // advance
		n.count()
	}
}
func (n *Node) count() {
	if n.matchIndex[middle] > index { // majority
		n.commit(index) // committing
	}
}
func (n *Node) commit(index int) {
	n.commitIndex = index
	applyCh <- message // counted
}
func (n *Node) Snapshot() {
	n.log = n.log[4:] // trim
	n.disk.Save(state, nil) // save
}
func Make() *Node { // make
	n := &Node{disk: disk}
	go n.tick()
	return n
}`;

const [file, syntax] = ["raft.go", parsedGo(text)];
const code = new StudentCode(new Map([[file, syntax]]));
const statements: ProbedStatement[] = [];
withProbes(syntax.root, { text, file, module: "lab", isOfRaft: true }, statements);
const labels = text.split("\n").map((line) => line.split("// ")[1] ?? "");
const lineOf = (label: string) => labels.indexOf(label) + 1;
const siteOf = (label: string) => statements.findIndex(({ line }) => line === lineOf(label));

/** A run of node 0, in which all lines but these have run. */
function runWithout(...skipped: readonly string[]) {
  const lines = new ExecutedLines(statements);
  const firstRuns = [...statements.keys()].filter((site) => !skipped.map(siteOf).includes(site));
  lines.takeRecord({ kind: "position", statement: 1, step: 1, firstRuns });
  let seq = 0;
  const take = (happening: NodeHappening): TraceEvent => {
    const event = { ...happening, seq: seq++, time: 0, node: "n0" };
    lines.take(event);
    return event;
  };
  const start = () => {
    take({ kind: "appeared", members: [] });
    take({ kind: "variablesChanged", changes: [["me", "0"]] });
  };
  start();
  return {
    start,
    take,
    act: (act: RawSideEffect["act"], label: string, step = 1) => {
      lines.takeRecord({ kind: "acted", act, node: 0, step, sites: [siteOf(label)] });
    },
    write: (label: string, name: string, value: string) => {
      const writes = [{ index: "", text: value, statement: seq, step: 1, sites: [siteOf(label)] }];
      lines.takeRecord({
        kind: "changed",
        node: 0,
        values: [{ name, type: "", text: value, writes }],
      });
      take({ kind: "variablesChanged", changes: [[name, value]] });
    },
    /** The node applies an entry. Returns the locations of a finding at that event, as a user reads them. */
    locationsOf: (rule: RuleFoundIn<"observed">, more: Partial<Finding> = {}) => {
      const at = take({ kind: "applied", first: 1, entries: [] });
      const seen = { text: "", at, because: [], certainty: "proved" } as const;
      const node = more.panic === undefined && { node: 0 };
      return clueLocations(
        { ...citeRule("observed", rule), ...seen, ...node, ...more },
        lines,
        code,
      )
        .flatMap((location) => [
          formatSourceLocation(location),
          ...(location.related ?? []).map((each) => formatSupportingLine(each)),
        ])
        .join("; ")
        .replaceAll(/raft\.go:(\d+)/g, (_, line) => `<${labels[Number(line) - 1]}>`);
    },
  };
}

const applying = ["applied-in-order", { clues: [{ kind: "apply" }] }] as const;
const [handled, counted] = ["<handled>, in Push", "<counted>, in commit"].map(
  (location) => `sent to the service at ${location}`,
);

test("a send on applyCh that has never run has applied nothing", () => {
  assert.equal(runWithout("counted").locationsOf(...applying), handled);
});

test("no send is named while two are possible, and neither was seen", () => {
  assert.equal(runWithout().locationsOf(...applying), "");
});

test("each entry has its own send, even if the sender is ahead of the service", () => {
  const { act, locationsOf } = runWithout();
  act("applied", "handled");
  act("applied", "counted");
  assert.deepEqual([locationsOf(...applying), locationsOf(...applying)], [handled, counted]);
});

test("two goroutines that send at once are both named, but not after the service has caught up", () => {
  const { act, locationsOf } = runWithout();
  act("applied", "handled", 1);
  act("applied", "counted", 2);
  assert.equal(locationsOf(...applying), `${handled}; ${counted}`);
  assert.equal(locationsOf(...applying), `${counted}; ${handled}`);
  act("applied", "handled", 3);
  assert.equal(locationsOf(...applying), handled);
});

test("an entry that a snapshot has overtaken has the send that was held back first", () => {
  const { act, take, locationsOf } = runWithout();
  act("applied", "counted", 1);
  assert.equal(locationsOf(...applying), counted);
  act("applied", "counted", 2);
  act("applied", "handled", 3);
  take({ kind: "restored", index: 4 });
  assert.equal(locationsOf(...applying), `${counted}; ${handled}`);
});

test("a send that may still be blocked is not said to have reached the service", () => {
  const { act, locationsOf } = runWithout();
  act("applied", "counted");
  const message = { kind: "TimeoutNow", from: "n0", to: "n1", term: 1 } as const;
  const at = { kind: "sent", id: 1, message, arrival: null, seq: 9, time: 0, node: "n0" } as const;
  assert.equal(
    locationsOf("committed-is-applied", { ...applying[1], at }),
    "got as far as <counted>, in commit",
  );
});

test("an election that never starts has the condition before it, even in a caller", () => {
  assert.equal(
    runWithout("electing", "ask").locationsOf("timeout-starts-election"),
    "got as far as <late>, in tick; but never reached <electing>",
  );
  assert.equal(runWithout().locationsOf("timeout-starts-election"), "");
});

test("a leader that never commits has the condition before its commit", () => {
  assert.equal(
    runWithout("committing").locationsOf("majority-commits", { clues: [{ kind: "commit" }] }),
    "got as far as <majority>, in count; but never reached <committing>",
  );
});

test("a call has the lines that built its request and read its reply, if they have run", () => {
  const clues = (["caller", "reply"] as const).map((kind) => ({ kind, method: "Push" }));
  assert.equal(
    runWithout().locationsOf("next-index-finds-match", { clues }),
    "built the request at <build>, in send; read the reply at <read>, in send",
  );
  assert.equal(
    runWithout("read").locationsOf("next-index-finds-match", { clues: clues.slice(1) }),
    "got as far as <call>, in send; but never reached <read>",
  );
});

test("a snapshot that is missing after a restart has the save and the cut from before the crash", () => {
  const { write, act, start, locationsOf } = runWithout();
  write("handled", "log", "5 items");
  act("saved", "save");
  write("trim", "log", "1 item");
  start();
  assert.equal(
    locationsOf("applied-in-order", { clues: [{ kind: "trim" }] }),
    "saved at <save>, in Snapshot; set log to 1 item at <trim>, in Snapshot",
  );
});

function locationsOfPanic(label: string, panic: string): string {
  const { write, act, locationsOf } = runWithout();
  write("advance", "nextIndex", "[1, 9]");
  write("trim", "log", "1 item");
  act("panicked", label);
  return locationsOf("no-panic", { panic, clues: [{ kind: "line", file, line: lineOf(label) }] });
}

test("a panic on an index has the last write of the variable that the index comes from", () => {
  assert.equal(
    locationsOfPanic("build", "index out of range [8] with length 2"),
    "set nextIndex to [1, 9] at <advance>, in send; under the condition at <read>",
  );
});

test("a panic on a field that nothing has set leads to Make", () => {
  assert.equal(
    locationsOfPanic("previous", "index out of range [1] with length 0"),
    "nextIndex was not set in Make, which begins at <make>",
  );
  assert.equal(locationsOfPanic("save", "nil pointer dereference"), "");
});
