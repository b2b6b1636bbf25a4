import { Server } from "node:net";
import type { TestContext } from "node:test";

/** From now on, a try to listen on a taken port succeeds, as on macOS if that port is taken on all addresses. */
export function listenAsOnMac(context: TestContext): void {
  const listen: unknown = Reflect.get(Server.prototype, "listen");
  if (typeof listen !== "function") throw new TypeError("a server cannot listen");
  context.mock.method(
    Server.prototype,
    "listen",
    function (this: Server, _port: number, ...rest: unknown[]): unknown {
      return Reflect.apply(listen, this, [0, ...rest]);
    },
  );
}
