import assert from "node:assert/strict";
import { test } from "node:test";
import { Exploration } from "../../../../src/run/history/index.ts";
import { collectGarbage } from "../../../support/collect-garbage.ts";

test("a moment that the user has looked at leaves the memory when it is forgotten", async () => {
  const exploration = new Exploration({ keep: 1024 });
  const happen = (count: number): void => {
    for (let at = 0; at < count; at++) {
      const seq = exploration.count;
      const kind = seq % 2 === 0 ? "paused" : "resumed";
      exploration.take({ seq, time: seq, node: null, kind, action: `action ${seq}` });
    }
  };
  happen(100);
  const looked = new WeakRef(exploration.moment(50).view);
  happen(3000);
  await collectGarbage();
  assert.equal(looked.deref(), undefined);
  assert(exploration.start.seq > 50);
});
