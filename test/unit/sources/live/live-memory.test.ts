import assert from "node:assert/strict";
import { test } from "node:test";
import { slice, type Entry } from "../../../../src/raft/index.ts";
import { openCluster } from "../../../../src/sources/live/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { collectGarbage } from "../../../support/collect-garbage.ts";
import { folderOf } from "./lab.ts";

test(
  "the entries with which a node restarted leave the memory when a snapshot replaces them",
  { timeout: 60_000 },
  async (t) => {
    const atStart: WeakRef<Entry>[] = [];
    let look = (_event: TraceEvent): void => {};
    const next = (isWanted: (event: TraceEvent) => boolean) =>
      new Promise<void>((resolve) => {
        look = (event) => (isWanted(event) ? resolve() : undefined);
      });
    let led = next(({ kind }) => kind === "applied");
    const cluster = await openCluster({
      folder: await folderOf(t),
      size: 1,
      startAnew: false,
      preset: "paper",
      snapshotAfter: { entries: 100 },
      signal: t.signal,
      listener(event) {
        if (event.kind === "started") {
          atStart.push(...slice(event.saved.log, 1).map((entry) => new WeakRef(entry)));
        }
        look(event);
      },
    });
    try {
      let written = 0;
      const write = (count: number): Promise<void> => {
        const last = `write ${written + count}`;
        const answered = next((event) => event.kind === "answered" && event.action === last);
        for (let i = 0; i < count; i++) {
          const command = `{"x": ${++written}}`;
          cluster.act(`write ${written}`, { kind: "submit", node: null, command });
        }
        return answered;
      };
      await led;
      await write(3);
      led = next(({ kind }) => kind === "applied");
      cluster.act("crash", { kind: "crash", node: "n1" });
      cluster.act("restart", { kind: "restart", node: "n1" });
      await led;
      assert.equal(atStart.length, 4);

      for (let round = 0; round < 10; round++) await write(100);
      await cluster.settled();
      await collectGarbage();
      assert.deepEqual(
        atStart.flatMap((entry) => entry.deref() ?? []),
        [],
      );
    } finally {
      await cluster.close();
    }
  },
);
