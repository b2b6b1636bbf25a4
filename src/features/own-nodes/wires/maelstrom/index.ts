export { openMaelstromWire } from "./maelstrom-wire.ts";
