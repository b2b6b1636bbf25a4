import assert from "node:assert/strict";
import { mock, test } from "node:test";
import {
  minNotificationGapMillis,
  ThrottledNotifier,
} from "../../../../src/commands/lab/throttled-notifier.ts";

function withMockedTime(body: (pass: (millis: number) => void) => void): void {
  mock.timers.enable({ apis: ["setTimeout"] });
  try {
    body((millis) => mock.timers.tick(millis));
  } finally {
    mock.timers.reset();
  }
}

test("what happens together is one notification", () => {
  withMockedTime((pass) => {
    const shown: string[] = [];
    const announcer = new ThrottledNotifier((severity, text, more) =>
      shown.push(`${severity}: ${text} +${more}`),
    );
    announcer.notify("warning", "node1 listens elsewhere");
    announcer.notify("warning", "node2 listens elsewhere");
    announcer.notify("error", "node3 stopped");
    pass(1000);
    assert.deepEqual(shown, ["warning: node1 listens elsewhere +1", "error: node3 stopped +0"]);
  });
});

test("a flood of findings is one notification at a time, and none is forgotten", () => {
  withMockedTime((pass) => {
    const shown: number[] = [];
    const announcer = new ThrottledNotifier((_severity, _text, more) => shown.push(1 + more));
    for (let i = 0; i < 100; i++) {
      announcer.notify("error", `finding ${i}`);
      pass(minNotificationGapMillis / 50);
    }
    pass(2 * minNotificationGapMillis);
    assert(shown.length <= 4, `${shown.length} notifications`);
    assert.equal(
      shown.reduce((sum, count) => sum + count, 0),
      100,
    );
  });
});
