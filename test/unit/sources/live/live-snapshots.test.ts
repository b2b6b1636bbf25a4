import assert from "node:assert/strict";
import { stat } from "node:fs/promises";
import { assertSame, folderOf, Lab } from "./lab.ts";
import { longTest } from "../../../support/long-test.ts";

// §7 in a live cluster: if a node missed entries that the leader has already dropped, the leader
// sends a snapshot.

longTest(
  "a node that missed 10,000 entries catches up by a snapshot while the others go on",
  async (context) => {
    const lab = await Lab.open(context, await folderOf(context), {
      size: 3,
      snapshotAfter: { entries: 1000 },
    });
    await lab.write('{"first": 1}');
    const leader = await lab.leader();
    const lost = lab.cluster.members.find(({ id }) => id !== leader)?.id ?? "";
    lab.cluster.act("crash", { kind: "crash", node: lost });
    const acknowledged = new Set<string>();
    let count = 0;
    const submit = (): void => {
      if (count >= 10_000) return;
      const command = `{"x${count % 50}": ${count}}`;
      lab.cluster.act(`many-${count++}`, { kind: "submit", node: leader, command });
    };
    const stop = lab.cluster.subscribe((event) => {
      if (event.kind !== "answered" || !event.action.startsWith("many-")) return;
      assert.equal(event.answer.kind, "committed");
      acknowledged.add(event.action);
      submit();
    });
    for (let i = 0; i < 256; i++) submit();
    await lab.until("10,000 entries", () => acknowledged.size === 10_000 || undefined, 90_000);
    stop();

    lab.cluster.act("restart", { kind: "restart", node: lost });
    // First it gets the snapshot that was on its way when it crashed, then the newer one.
    await lab.until("the newest snapshot to be installed", () =>
      lab.events.find(
        (event) => event.kind === "restored" && event.node === lost && event.index > 9_000,
      ),
    );
    await lab.write('{"last": 1}');
    await lab.agreed();
    assertSame(await lab.files("stateMachine"));
    assert.deepEqual(await lab.cluster.compareFiles(), []);
    // Nodes that ran all the time have every line. The other node's file says with which entry it
    // begins.
    const wal = await stat(lab.cluster.filesOf(leader).wal);
    assert(wal.size < 400_000, `the wal of the leader is cut: ${wal.size} bytes`);
    const nodeOutputs = await lab.files("nodeOutput");
    const told = nodeOutputs.filter((text) => /begins after entry \d+/.test(text));
    assert.equal(told.length, 1);
  },
);
