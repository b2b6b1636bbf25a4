import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { runInThread } from "../../../src/platform/node/index.ts";

/** Runs a job of jobs.ts. `onMessage` gets each message, and can stop the job. */
function run(
  job: string,
  task: unknown,
  onMessage = (_stop: () => void) => {},
  stopTimeoutMillis = 0,
) {
  const stopping = new AbortController();
  const received: unknown[] = [];
  const result = runInThread({ module: join(import.meta.dirname, "jobs.ts"), job }, task, {
    signal: stopping.signal,
    stopTimeoutMillis,
    onMessage: (message) => {
      received.push(message);
      onMessage(() => stopping.abort());
    },
  });
  return { received, result };
}

const numbers = (length: number) => Array.from({ length }, (_, number) => number);

test("the messages of a job come in order and before its result, and it never runs far ahead", async () => {
  const sent = new Int32Array(new SharedArrayBuffer(4));
  let maxAhead = 0;
  const { received, result } = run("count", [300, sent], () => {
    maxAhead = Math.max(maxAhead, Atomics.load(sent, 0) - received.length);
  });
  assert.equal(await result, "counted");
  assert.deepEqual(received, numbers(300));
  assert(maxAhead <= 5, `${maxAhead} words ahead`);
});

test("a job gets a request while it works", async () => {
  let send: ((request: unknown) => void) | undefined;
  const thread = { module: join(import.meta.dirname, "jobs.ts"), job: "double" };
  const result = await runInThread(thread, null, {
    signal: new AbortController().signal,
    connect: (given) => void (send = given),
    onMessage: () => send?.(21),
  });
  assert.equal(result, 42);
});

test("a job that fails delivers all its messages, and then rejects with its error", async () => {
  const { received, result } = run("fail", null);
  await assert.rejects(result, /the job has failed/);
  assert.deepEqual(received, numbers(20));
});

test("a thread that ends without a result is an error", async () => {
  await assert.rejects(run("exit", null).result, /ended too early/);
});

test("a stopped job can clean up if it is given time", async () => {
  const { received, result } = run("cleanUp", null, (stop) => stop(), 60_000);
  await assert.rejects(result, { name: "AbortError" });
  assert.deepEqual(received, ["working", "cleaned up"]);
});

test("a job that never waits is stopped all the same", async () => {
  await assert.rejects(run("spin", null, (stop) => stop(), 10).result, { name: "AbortError" });
});

test("a job may fill only about half of the 4 GB that VS Code has for all threads", async () => {
  const bytes = Number(await run("heapLimit", null).result);
  assert(bytes <= 2100 * 2 ** 20, `${bytes} bytes`);
});
