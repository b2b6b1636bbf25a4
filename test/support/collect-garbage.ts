import { setImmediate as nextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/** Frees every object that only weak references still hold. */
export async function collectGarbage(): Promise<void> {
  // A weak reference holds its object until the end of the turn.
  await nextTurn();
  setFlagsFromString("--expose-gc");
  runInNewContext("gc()");
}
