import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { Exploration } from "../../../src/exploration/index.ts";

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
  // A weak reference holds its object until the end of the turn.
  await nextTurn();
  setFlagsFromString("--expose-gc");
  runInNewContext("gc()");
  assert.equal(looked.deref(), undefined);
  assert(exploration.start.seq > 50);
});
