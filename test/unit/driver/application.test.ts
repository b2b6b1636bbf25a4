import assert from "node:assert/strict";
import { test } from "node:test";
import { Driver } from "../../../src/driver/index.ts";
import { emptyLog, paperTiming, type Persistent } from "../../../src/raft/index.ts";
import { Words } from "../../embedding/list-of-words.ts";
import { RecordingWorld } from "./recording-world.ts";

// Tests the driver with another state machine than Raft Lab's.

/** A node that is the only one in its cluster, and leads. */
function leading(saved: Persistent): { world: RecordingWorld; driver: Driver; words: Words } {
  const world = new RecordingWorld();
  const words = new Words();
  const given = { id: "n1", members: ["n1"], timing: paperTiming, seed: 1, saved, action: null };
  const driver = new Driver({ ...given, application: words, world });
  world.sync();
  world.time = world.wakeTime;
  driver.wake();
  world.sync();
  return { world, driver, words };
}

test("a read is answered by the application, and a snapshot of it brings back words and clients", () => {
  const first = leading({ currentTerm: 0, votedFor: null, log: emptyLog });
  const session = { client: "c1", sequence: 1, opened: 0 };
  first.driver.request([{ id: "a", command: "one", session }]);
  first.world.sync();
  first.driver.read([{ id: "r", name: null }]);
  first.driver.compact("s");
  first.world.sync();
  assert(first.world.responses.includes("r read one"), first.world.responses.join("; "));

  const { currentTerm, votedFor, log, snapshot } = first.driver.state;
  assert(snapshot !== null);
  const second = leading({ currentTerm, votedFor, log, snapshot });
  // Sends the same request again. The snapshot shows that it was already applied.
  second.driver.request([{ id: "b", command: "one", session }]);
  second.driver.request([{ id: "c", command: "two" }]);
  second.world.sync();
  assert.deepEqual(second.words.list, ["one", "two"]);
});
