import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Poller } from "../../../../src/hosts/language-server/poller.ts";

test("polling slows down while nothing changes, is quick again after a change, and ends", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  let polls = 0;
  const poller = new Poller(() => Promise.resolve(void polls++), 400);
  const pollsIn = async (millis: number) => {
    polls = 0;
    for (let passed = 0; passed < millis; passed += 100) {
      t.mock.timers.tick(100);
      await setImmediate();
    }
    return polls;
  };
  assert.equal(await pollsIn(4_800), 12);
  await pollsIn(60_000);
  assert.equal(await pollsIn(4_800), 2);
  poller.onChange();
  await pollsIn(2_400);
  assert.equal(await pollsIn(4_800), 12);
  poller.close();
  assert.equal(await pollsIn(4_800), 0);
});
