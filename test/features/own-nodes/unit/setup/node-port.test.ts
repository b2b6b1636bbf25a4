import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:net";
import { test } from "node:test";
import { portForNode } from "../../../../../src/features/own-nodes/setup/index.ts";
import { listenAsOnMac } from "../listen-as-on-mac.ts";

test("nodes get different ports, and none that an outgoing connection could take", async () => {
  const ports = await Promise.all(Array.from({ length: 10 }, portForNode));
  assert.equal(new Set(ports).size, 10);
  assert.deepEqual(
    ports.filter((port) => port >= 32_768),
    [],
  );
});

test("a port that is taken is passed over, even if the system would share it", async (t) => {
  const next = (await portForNode()) + 1;
  const server = createServer().listen(next, "127.0.0.1");
  t.after(() => server.close());
  // If another program has the port, it is taken, too.
  await once(server, "listening").catch(() => {});
  listenAsOnMac(t);
  assert.notEqual(await portForNode(), next);
});
