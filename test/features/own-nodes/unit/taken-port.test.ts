import assert from "node:assert/strict";
import { test } from "node:test";
import {
  takenPortText,
  unknownTakenPortText,
} from "../../../../src/features/own-nodes/taken-port.ts";

test("AirPlay Receiver is named only on a Mac, and only for its ports", () => {
  assert.match(takenPortText(5000, "n1", "darwin"), /AirPlay Receiver.*give n1 another address/);
  assert.match(takenPortText(7000, "n1", "darwin"), /AirPlay Receiver/);
  assert.doesNotMatch(takenPortText(5001, "n1", "darwin"), /AirPlay/);
  assert.doesNotMatch(takenPortText(5000, "n1", "linux"), /AirPlay/);
  assert.match(unknownTakenPortText("darwin"), /AirPlay Receiver uses the ports 5000 and 7000/);
  assert.doesNotMatch(unknownTakenPortText("win32"), /AirPlay/);
});
