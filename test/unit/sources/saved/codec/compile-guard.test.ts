import assert from "node:assert/strict";
import { test } from "node:test";
import * as v from "valibot";
import { paperTiming } from "../../../../../src/raft/index.ts";
import { fairWeather, Simulator } from "../../../../../src/sources/simulator/index.ts";
import { compileGuard } from "../../../../../src/sources/saved/codec/compile-guard.ts";
import { storedEventSchema } from "../../../../../src/sources/saved/codec/schema.ts";

/** The value with one of its parts replaced, removed or added, in every way. */
function* mutationsOf(value: unknown): Generator {
  yield* [null, -1, 0.5, Infinity, "x", true, [], {}];
  if (Array.isArray(value)) {
    for (const item of mutationsOf(value[0])) yield [...value, item];
  } else if (typeof value === "object" && value !== null) {
    yield { ...value, constructor: 1 };
    const entries = Object.entries(value);
    for (const [at, [key, member]] of entries.entries()) {
      yield Object.fromEntries(entries.toSpliced(at, 1));
      for (const other of mutationsOf(member)) yield { ...value, [key]: other };
    }
  }
}

test("the guard accepts the messages of a run, and no event that the schema refuses or changes", () => {
  const examples = new Map<string, unknown>();
  const simulator = new Simulator({ seed: 7, size: 3, timing: paperTiming, weather: fairWeather });
  simulator.subscribe((event) => {
    examples.set(
      event.kind === "sent" ? event.message.kind : event.kind,
      JSON.parse(JSON.stringify(event)),
    );
  });
  simulator.runUntil(1000);
  const isValid = compileGuard(storedEventSchema);
  for (const kind of ["AppendEntries", "AppendEntriesReply", "received"])
    assert(isValid(examples.get(kind)), kind);
  for (const example of examples.values()) {
    for (const mutant of [...mutationsOf(example)].filter(isValid))
      assert.deepEqual(v.parse(storedEventSchema, mutant), mutant);
  }
});

test("the guard leaves defaults, transformations and unknown checks to the schema", () => {
  assert(!compileGuard(v.strictObject({ a: v.exactOptional(v.number(), 1) }))({}));
  assert(!compileGuard(v.pipe(v.string(), v.trim()))(" a"));
  assert(!compileGuard(v.pipe(v.number(), v.maxValue(1)))(2));
});
