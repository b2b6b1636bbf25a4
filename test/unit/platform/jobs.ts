// The jobs of thread.test.ts.
import { getHeapStatistics } from "node:v8";
import { serveJobs, type ThreadChannel } from "../../../src/platform/node/index.ts";
import { untilAborted } from "../../../src/run/index.ts";

/** Sends numbers as fast as it may. `ahead[0]` counts those that it has sent. */
async function count(
  [length, ahead]: [number, Int32Array],
  link: ThreadChannel<number>,
): Promise<string> {
  for (let number = 0; number < length; number++) {
    link.send(number);
    Atomics.add(ahead, 0, 1);
    await link.drain();
  }
  return "counted";
}

async function cleanUp(_: null, link: ThreadChannel<string>): Promise<never> {
  link.send("working");
  await untilAborted(link.signal);
  link.send("cleaned up");
  throw new Error("stopped");
}

function spin(_: null, link: ThreadChannel<string>): Promise<never> {
  link.send("working");
  for (;;);
}

async function fail(_: null, link: ThreadChannel<number>): Promise<never> {
  for (let number = 0; number < 20; number++) link.send(number);
  return Promise.reject(new Error("the job has failed"));
}

function double(_: null, link: ThreadChannel<string>): Promise<number> {
  link.send("ready");
  return new Promise((resolve) => link.onRequest((request: number) => resolve(2 * request)));
}

void serveJobs({
  double: () => Promise.resolve(double),
  count: () => Promise.resolve(count),
  cleanUp: () => Promise.resolve(cleanUp),
  spin: () => Promise.resolve(spin),
  fail: () => Promise.resolve(fail),
  heapLimit: () => Promise.resolve(() => Promise.resolve(getHeapStatistics().heap_size_limit)),
  exit: () => Promise.resolve(() => process.exit()),
});
