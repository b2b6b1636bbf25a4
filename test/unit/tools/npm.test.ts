import assert from "node:assert/strict";
import { test } from "node:test";
import { timed } from "../../../tools/setup/npm.mjs";

test("long work says that it is still going on, and stops saying so when it ends", async (t) => {
  const log = t.mock.method(console, "log", () => {});
  t.mock.timers.enable({ apis: ["setInterval"] });
  const lines = (): readonly string[] =>
    log.mock.calls.map(({ arguments: [line] }) => String(line).replace(/[\d.]+/, "0"));
  await timed("Waiting", async () => {
    assert.deepEqual(lines(), ["Waiting …"]);
    t.mock.timers.tick(30_000);
    assert.deepEqual(lines(), ["Waiting …", "Waiting: 0 s so far …", "Waiting: 0 s so far …"]);
  });
  assert.equal(lines().at(-1), "Waiting: 0 s");
  t.mock.timers.tick(60_000);
  assert.equal(lines().length, 4);
});
