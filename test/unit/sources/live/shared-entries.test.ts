import assert from "node:assert/strict";
import { entryAt, lastIndex, type Entry } from "../../../../src/raft/index.ts";
import { longTest } from "../../../support/long-test.ts";
import { folderOf, Lab } from "./lab.ts";

// All nodes of a cluster run in one process, perhaps all day, so they must share their memory.

longTest(
  "an entry is in memory once for all nodes, also after one has started again",
  async (t) => {
    const lab = await Lab.open(t, await folderOf(t), { size: 3 });
    for (let i = 0; i < 5; i++) await lab.write(`{"x": ${i}}`);
    await lab.agreed();
    const leader = await lab.leader();
    const follower = lab.cluster.members.find(({ id }) => id !== leader)?.id ?? "";
    await lab.act({ kind: "crash", node: follower });
    const { seq } = await lab.act({ kind: "restart", node: follower });
    const known = new Set<Entry>();
    for (const event of lab.events) {
      if (event.kind === "appended" && event.node === leader) {
        for (const entry of event.entries) known.add(entry);
      }
    }
    for (const event of lab.events) {
      if (event.kind !== "appended") continue;
      for (const entry of event.entries) assert(known.has(entry), `${event.node} has its own`);
    }
    const started = lab.events[seq];
    assert(started?.kind === "started");
    const { log } = started.saved;
    assert(lastIndex(log) >= 6);
    for (let index = 1; index <= lastIndex(log); index++) {
      const entry = entryAt(log, index);
      assert(entry !== undefined && known.has(entry), `entry ${index} was read anew`);
    }
  },
);
