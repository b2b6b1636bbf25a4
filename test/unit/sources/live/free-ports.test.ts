import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, Server } from "node:net";
import { test } from "node:test";
import { isFree } from "../../../../src/sources/live/sockets/free-ports.ts";

test("a port on which a server answers is not free, even if the system lets us listen beside it", async (t) => {
  const other = createServer((socket) => socket.destroy());
  t.after(() => other.close());
  await once(other.listen(0, "127.0.0.1"), "listening");
  const address = other.address();
  assert(address !== null && typeof address === "object");
  // As on macOS, where the other server has the port on all addresses: listening succeeds.
  const listen = t.mock.method(Server.prototype, "listen", function (this: Server) {
    listen.mock.restore();
    return this.listen(0, "127.0.0.1");
  });
  assert.equal(await isFree(address.port), false);
});
