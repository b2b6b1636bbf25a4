export { openRaftosWire } from "./raftos-wire.ts";
export { findRaftosPythons, pythonWithRaftos, type RaftosPython } from "./find-pythons.ts";
