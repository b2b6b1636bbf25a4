export { openUdpWire } from "./udp-wire.ts";
