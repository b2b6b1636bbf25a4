import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Refresher } from "../../../../../../src/features/teaching/vscode/checklist/refresher.ts";

/** A refresher whose work takes `millis` of a clock that the test moves. */
function working({ mock }: TestContext, millis: number) {
  mock.timers.enable({ apis: ["setTimeout", "Date"] });
  const clock = { sleptMillis: 0 };
  mock.method(performance, "now", () => Date.now() + clock.sleptMillis);
  const began: number[] = [];
  const refresher = new Refresher(() => {
    began.push(Date.now());
    return new Promise((done) => setTimeout(done, millis));
  });
  const pass = async (time: number): Promise<void> => {
    for (let left = time; left > 0; left -= 100) {
      mock.timers.tick(0);
      await setImmediate();
      mock.timers.tick(100);
      await setImmediate();
    }
  };
  return { refresher, began, pass, clock };
}

test("requests that come during the work lead to one more piece of work, after a rest", async (context) => {
  const { refresher, began, pass } = working(context, 300);
  refresher.ask();
  await pass(200);
  refresher.ask();
  refresher.ask();
  await pass(10_000);
  assert.deepEqual(began, [0, 900]);
  refresher.ask();
  await pass(100);
  assert.deepEqual(began, [0, 900, 10_200]);
});

test("a sleep during the work does not lengthen the rest beyond a second", async (context) => {
  const { refresher, began, pass, clock } = working(context, 200);
  refresher.ask();
  await pass(100);
  clock.sleptMillis = 3_600_000;
  refresher.ask();
  await pass(1100);
  assert.deepEqual(began, [0, 1000]);
});

test("an urgent request ends the rest, and waits only for the work that has begun", async (context) => {
  const { refresher, began, pass } = working(context, 400);
  refresher.ask();
  await pass(500);
  refresher.ask("urgent");
  await pass(100);
  refresher.ask("urgent");
  await pass(400);
  refresher.ask();
  await pass(3000);
  assert.deepEqual(began, [0, 500, 900, 2100]);
});

test("a burst of requests leads to one piece of work, which an urgent request brings forward", async (context) => {
  const { refresher, began, pass } = working(context, 100);
  for (let each = 0; each < 7; each++) {
    refresher.ask("burst");
    await pass(100);
  }
  await pass(2300);
  assert.deepEqual(began, [800]);
  refresher.ask("burst");
  await pass(200);
  refresher.ask("urgent");
  await pass(3000);
  assert.deepEqual(began, [800, 3200]);
});

test("after its end a refresher does no more work", async (context) => {
  const { refresher, began, pass } = working(context, 200);
  refresher.ask();
  await pass(100);
  refresher.ask();
  refresher.dispose();
  await pass(2000);
  assert.deepEqual(began, [0]);
});
