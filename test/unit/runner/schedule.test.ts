import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { schedule, type Job } from "../../runner/schedule.mjs";

const timed = (name: string, ...after: readonly string[]): Job => ({ name, kind: "timed", after });
const computing = (name: string): Job => ({ name, kind: "computing" });
const exclusive = (name: string): Job => ({ name, kind: "exclusive" });

/**
 * Schedules the jobs on two cores. Then it ends the named jobs one by one, and returns which jobs ran at the
 * start and after each of these steps. The step `prepare NAME` ends the preparation of a job.
 */
async function runningAfter(jobs: readonly Job[], ...steps: readonly string[]) {
  const endings = new Map<string, () => void>();
  const until = (step: string) => new Promise<void>((end) => endings.set(step, end));
  const running = new Set<string>();
  const done = schedule(jobs, {
    cores: 2,
    prepare: async ({ name }) => {
      if (steps.includes(`prepare ${name}`)) await until(`prepare ${name}`);
    },
    run: async ({ name }) => {
      running.add(name);
      await until(name);
      running.delete(name);
    },
  });
  await setImmediate();
  const seen = [[...running].join(" ")];
  for (const step of steps) {
    (endings.get(step) ?? assert.fail(`${step} has not begun`))();
    await setImmediate();
    seen.push([...running].join(" "));
  }
  await done;
  return seen;
}

test("timed jobs run one after the other, in the order of the list", async () => {
  assert.deepEqual(await runningAfter([timed("a"), timed("b")], "a", "b"), ["a", "b", ""]);
});

test("one computing job for each core runs beside a timed one", async () => {
  const jobs = [computing("x"), computing("y"), computing("z"), timed("a")];
  const seen = await runningAfter(jobs, "x", "a", "y", "z");
  assert.deepEqual(seen, ["a x y", "a y z", "y z", "z", ""]);
});

test("an exclusive job runs alone, after the others", async () => {
  const jobs = [exclusive("v"), exclusive("w"), computing("x"), timed("a")];
  assert.deepEqual(await runningAfter(jobs, "a", "x", "v", "w"), ["a x", "x", "v", "w", ""]);
});

test("no download runs beside an exclusive job", async () => {
  const jobs = [exclusive("v"), timed("a")];
  assert.deepEqual(await runningAfter(jobs, "prepare a", "a", "v"), ["", "a", "v", ""]);
});

test("other jobs run while a job is prepared, and a timed job does not wait for computing ones", async () => {
  const jobs = [timed("a"), computing("x"), computing("y"), computing("z")];
  const seen = await runningAfter(jobs, "prepare a", "x", "y", "a", "z");
  assert.deepEqual(seen, ["x y", "x y a", "y a z", "a z", "z", ""]);
});

test("a job begins only when the jobs that it comes after have ended", async () => {
  const jobs = [timed("a", "x"), timed("b"), computing("x")];
  assert.deepEqual(await runningAfter(jobs, "b", "x", "a"), ["b x", "x", "a", ""]);
});

test("a job that could never begin is an error, and is not left out in silence", async () => {
  const options = { cores: 2, prepare: async () => {}, run: async () => {} };
  await assert.rejects(schedule([timed("a"), timed("b", "c")], options), /^Error: b: /);
});
