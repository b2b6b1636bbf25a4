import assert from "node:assert/strict";
import { test } from "node:test";
import type { ObservedFact } from "../../../../../src/features/message-checks/translation/facts.ts";
import { HangDetector } from "../../../../../src/features/go-lab/faults/hang-detector.ts";
import { StackSource } from "../../../../../src/features/go-lab/faults/stack-source.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

/** A comment at the end of a line is the name by which the stacks below refer to it. */
const service = `package kvraft

func (kv *KVServer) applier() {
	for m := range kv.applyCh {
		kv.mu.Lock() // applying
		kv.mu.Unlock()
		kv.results <- m // result
		go func() {
			kv.results <- m // aside
		}()
	}
}

func (kv *KVServer) Get() {
	kv.mu.Lock() // get
	defer kv.mu.Unlock()
	<-kv.done // committed
	kv.peer.Call() // call
}

func (ck *Clerk) Put() {
	<-ck.replies // client
}
`;

/** A goroutine in the service at the address 0x1000. `location` is its function and its line. */
function stack(id: number, state: string, location: string, inside = "", outside = ""): string {
  const [name, label] = location.split(" ");
  const line = service.split("\n").findIndex((text) => text.endsWith(`// ${label}`)) + 1;
  const frame = (call: string) => (call === "" ? "" : `${call}()\n\t/go/other.go:1\n`);
  const own = `kvraft.(*T).${name}(${label === "client" ? "" : "0x1000"})\n\t/lab/kvraft/server.go:${line}\n`;
  return `goroutine ${id} [${state}]:\n${frame(inside)}${own}${frame(outside)}`;
}

const locking = (id: number, location: string) =>
  stack(id, "semacquire", location, "sync.(*Mutex).Lock");

/** What the watch says after half a minute with these stacks. The fact happens between two stack dumps. */
function watched(
  stacks: readonly string[],
  { isForeign = false, fact = [] as readonly ObservedFact[] } = {},
) {
  const watch = new HangDetector(
    new StackSource(parsedFiles([["/lab/kvraft/server.go", service]])),
  );
  const head = { process: 1, micros: 0 };
  const member = { life: 7, isForeign };
  watch.see({ ...head, kind: "made", node: 1, address: 0x1000, size: 64, member });
  for (let dump = 0; dump < 60; dump++) {
    for (const each of fact) watch.take(each);
    watch.see({ ...head, kind: "stacks", text: stacks.join("\n") });
  }
  return [watch.hang?.blockage.kind, watch.isHopeless];
}

const result = stack(1, "chan send", "applier result");

test("a service hangs if its reader of applyCh sends a result that nobody receives", () => {
  assert.deepEqual(watched([result]), ["stopped", true]);
});

test("a send that nobody receives is no hang in another goroutine, or while entries are applied", () => {
  const applied = { kind: "applied", time: 0, node: 1, index: 1, command: "" } as const;
  assert.deepEqual(watched([stack(1, "chan send", "applier.func1 aside")]), [undefined, false]);
  assert.deepEqual(watched([result], { fact: [applied] }), [undefined, false]);
});

test("a node of another group is left to the watch of that group", () => {
  assert.deepEqual(watched([result], { isForeign: true }), [undefined, false]);
});

test("a handler that waits for its command with the lock held hangs only if the reader needs the lock", () => {
  const handler = stack(2, "chan receive", "Get committed");
  assert.deepEqual(watched([handler, locking(1, "applier applying")]), ["held", true]);
  assert.deepEqual(watched([handler, locking(3, "Get get")]), ["held", false]);
});

test("the test goes on while a service or a client waits for the network", () => {
  const calling = stack(2, "chan receive", "Get call", "labrpc.(*ClientEnd).Call");
  assert.deepEqual(watched([calling, locking(1, "applier applying")]), ["held", false]);
  const client = stack(4, "chan receive", "Put client", "", "testing.tRunner");
  assert.deepEqual(watched([client]), [undefined, false]);
});
