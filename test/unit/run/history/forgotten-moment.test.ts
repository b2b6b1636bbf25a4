import assert from "node:assert/strict";
import { test } from "node:test";
import { History } from "../../../../src/run/history/index.ts";
import { collectGarbage } from "../../../support/collect-garbage.ts";

test("a moment that the user has looked at leaves the memory when it is forgotten", async () => {
  const history = new History({ keep: 1024 });
  const happen = (count: number): void => {
    for (let at = 0; at < count; at++) {
      const seq = history.count;
      const kind = seq % 2 === 0 ? "paused" : "resumed";
      history.take({ seq, time: seq, node: null, kind, action: `action ${seq}` });
    }
  };
  happen(100);
  const looked = new WeakRef(history.moment(50).view);
  happen(3000);
  await collectGarbage();
  assert.equal(looked.deref(), undefined);
  assert(history.start.seq > 50);
});
