import assert from "node:assert/strict";
import { runSeries } from "../../../../src/features/own-nodes/index.ts";
import type { Setup } from "../../../../src/features/own-nodes/setup/index.ts";
import { until } from "../../../support/until.ts";
import { runNodes, type FinishedRun, type RunningNodes } from "./running-nodes.ts";

/**
 * Runs the standard series. Then it writes and reads once more, so the run has
 * a confirmed write and a read however slow the machine is.
 */
export async function runStandardSeries(
  setup: Setup,
  seed: number,
  seconds?: number,
): Promise<FinishedRun & { readonly unreached: readonly string[] }> {
  const unreached: string[] = [];
  const script = async (nodes: RunningNodes) => {
    const { control, ids } = nodes;
    await nodes.until("a leader", () => control.leader() !== null);
    const { ending, aims = [] } = await runSeries(
      control,
      { seed, seconds },
      new AbortController().signal,
    );
    assert.equal(ending, "done");
    unreached.push(...aims.flatMap(({ id, isReached }) => (isReached ? [] : id)));
    assert(control.operations.includes("read"), "the trial calls have found no read");
    const key = "1000000";
    const confirmed = await until("a write that is read back", async () => {
      const leader = control.leader();
      if (leader === null) return undefined;
      const value = String(1_000_000 + nodes.events.length);
      const written = await nodes.ask(leader, { kind: "write", key, value });
      const read = await nodes.ask(leader, { kind: "read", key });
      return written.kind === "ok" && read.kind === "ok" && read.value === value
        ? value
        : undefined;
    });
    const has = (node: string) => nodes.linesOf(node).some((line) => line.includes(confirmed));
    await nodes.until("the last write on all nodes", () => ids.every(has));
    // A request that the series has given up may reach the leader even after the read.
    const lastApplied = (node: string) =>
      nodes
        .linesOf(node)
        .findLast((line) => line.startsWith("applies entry "))
        ?.split(":")[0];
    await nodes.until(
      "the same last entry on all nodes",
      () => new Set(ids.map(lastApplied)).size === 1,
    );
  };
  return { ...(await runNodes(setup, script, seed)), unreached };
}
