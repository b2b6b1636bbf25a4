import assert from "node:assert/strict";
import { checks, Checker } from "../../../../src/rules/checks/index.ts";
import { newestConfiguration } from "../../../../src/raft/index.ts";
import type { Preset } from "../../../../src/cluster/index.ts";
import { Replay, type TraceEvent } from "../../../../src/trace/index.ts";
import type { Lab } from "./lab.ts";

/** The timeouts are so long that no leader is lost during a change, even on a busy machine. */
export const preset: Preset = {
  timing: { electionTimeoutMillis: { min: 900, max: 1800 }, heartbeatMillis: 60 },
  delayMillis: null,
};

/** The ids that a lab's cluster has now. */
export function idsOf({ cluster }: Lab): readonly string[] {
  return cluster.members.map(({ id }) => id);
}

/** The voters that each running node knows, with the learners after a plus. */
export function configurationsOf({ events }: Lab): readonly string[] {
  const replay = new Replay();
  for (const event of events) replay.take(event);
  return [...replay.states.values()].map((state) => {
    const { voters, outgoing, learners } = newestConfiguration(state);
    assert.deepEqual(outgoing, []);
    return [voters.toSorted().join(" "), ...learners].join(" + ");
  });
}

export async function change(
  lab: Lab,
  action: Parameters<Lab["act"]>[0],
  kind: "nodeAdded" | "nodeRemoved",
): Promise<void> {
  // A new leader accepts no change until an entry of its own term is committed.
  await lab.write('{"ready": true}');
  const ended = await lab.act(action, "membershipEnded");
  assert(ended.kind === "membershipEnded" && ended.outcome.kind === "done");
  await lab.until(kind, () =>
    lab.events.find((event) => event.kind === kind && event.action === ended.action),
  );
}

/** Asks for the removal of a node. Resolves when it has ended, successful or not. */
export async function askedToRemove(lab: Lab, node: string, action: string): Promise<void> {
  lab.cluster.act(action, { kind: "removeNode", node });
  const ends: readonly TraceEvent["kind"][] = ["membershipEnded", "refused", "unanswered"];
  await lab.until("what comes of the removal", () =>
    lab.events.find(
      (event) => "action" in event && event.action === action && ends.includes(event.kind),
    ),
  );
}

export function assertNothingFound({ events }: Lab): void {
  const checker = new Checker(checks);
  for (const event of events) checker.take(event);
  assert.deepEqual(checker.findings, []);
}

/**
 * Writes entries one after the other, until the function that this returns is called. That function
 * returns which entries were acknowledged.
 */
export function startWriteLoad(lab: Lab): () => Promise<ReadonlyMap<string, number>> {
  const acknowledged = new Map<string, number>();
  const stopping = new AbortController();
  const written = (async () => {
    for (let i = 1; !stopping.signal.aborted; i++) {
      acknowledged.set(`k${i}`, await lab.write(`{"k${i}": ${i}}`));
    }
  })();
  return async () => {
    stopping.abort();
    await written;
    return acknowledged;
  };
}
