import { readFileSync } from "node:fs";
import { getOrInsert } from "../../../src/platform/index.ts";
import type { Millis } from "../../../src/raft/index.ts";
import type { TraceEvent } from "../../../src/trace/index.ts";

/** What the recording of one test shows. */
export interface TrueTest {
  readonly hasPassed: boolean;
  /** In the order of their terms. */
  readonly leaders: readonly TrueLeader[];
  /** Only a run in virtual time records them. */
  readonly prints: readonly { readonly text: string; readonly time: Millis }[];
}

export interface TrueLeader {
  readonly node: number;
  readonly term: number;
  /** When the node has got its majority, or has first acted as leader. */
  readonly since: Millis;
  /** False if the node has got a majority, but has sent nothing as leader. To name it is right, and so is silence. */
  readonly isSure: boolean;
}

/** The tests in a `.rafttrace` that the trial has written. */
export function trueTestsIn(file: string): readonly TrueTest[] {
  const tests: TraceEvent[][] = [];
  for (const line of readFileSync(file, "utf8").trim().split("\n")) {
    const event: TraceEvent = JSON.parse(line);
    if (event.kind === "testBegan") tests.push([]);
    tests.at(-1)?.push(event);
  }
  return tests.map(trueTestOf);
}

/** The number at the end of a node's name; NaN if there is none. */
export function numberOfNode(name: string): number {
  return Number(/(\d+)\D*$/.exec(name)?.[1]);
}

function trueTestOf(events: readonly TraceEvent[]): TrueTest {
  const { size } = new Set(events.flatMap(({ kind, node }) => (kind === "appeared" ? node : [])));
  const grants = new Map<number, { readonly from: string; readonly term: number }>();
  const voters = new Map<string, Set<string>>();
  const leaders = new Map<string, TrueLeader>();
  // A node that saves nothing may win the same term again after a crash.
  const crashes = new Map<string, number>();
  const keyOf = (node: string, term: number) => `${node} ${term} ${crashes.get(node)}`;
  for (const event of events) {
    if (event.node === null) continue;
    const node = numberOfNode(event.node);
    if (event.kind === "crashed") crashes.set(event.node, event.seq);
    if (event.kind === "roleChanged" && event.role === "leader") {
      const key = keyOf(event.node, event.term);
      leaders.set(key, {
        node,
        term: event.term,
        since: leaders.get(key)?.since ?? event.time,
        isSure: true,
      });
    }
    if (
      event.kind === "sent" &&
      event.message.kind === "RequestVoteReply" &&
      event.message.voteGranted
    )
      grants.set(event.id, event.message);
    const grant = event.kind === "received" ? grants.get(event.id) : undefined;
    if (grant === undefined) continue;
    const key = keyOf(event.node, grant.term);
    const votes = 1 + getOrInsert(voters, key, () => new Set()).add(grant.from).size;
    if (2 * votes > size && !leaders.has(key))
      leaders.set(key, { node, term: grant.term, since: event.time, isSure: false });
  }
  return {
    hasPassed: events.some((event) => event.kind === "testEnded" && event.outcome === "passed"),
    prints: events.filter((event) => event.kind === "printed"),
    leaders: [...leaders.values()].toSorted((one, other) => one.term - other.term),
  };
}
