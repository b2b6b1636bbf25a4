import assert from "node:assert/strict";
import { runSeed } from "../../../tools/fuzz/index.ts";
import { isSameHappening, type TraceEvent } from "../../../src/trace/index.ts";
import { longTest } from "../../support/long-test.ts";

function traceOf(seed: number): readonly TraceEvent[] {
  const events: TraceEvent[] = [];
  runSeed(seed, (event) => events.push(event));
  return events;
}

longTest("the same happened if nothing but the number of the event differs", () => {
  const [one, other] = [traceOf(1), traceOf(1)];
  for (const [at, event] of one.entries()) {
    const again = other[at];
    assert(again !== undefined && isSameHappening(event, { ...again, seq: at + 7 }));
    assert(!isSameHappening(event, { ...again, time: again.time + 1 }));
  }
  const sent = one.find((event) => event.kind === "sent");
  assert(sent !== undefined);
  const message = { ...sent.message, term: sent.message.term + 1 };
  assert(!isSameHappening(sent, { ...sent, message }));
});
