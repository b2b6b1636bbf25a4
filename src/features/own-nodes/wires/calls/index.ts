export { openRpcWire } from "./calls-wire.ts";
export { whyNotInterceptable } from "./call-interceptor.ts";
