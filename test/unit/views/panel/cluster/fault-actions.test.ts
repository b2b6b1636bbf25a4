import assert from "node:assert/strict";
import { test } from "node:test";
import {
  linkFaultActions,
  messageFaultActions,
} from "../../../../../src/views/panel/cluster/fault-actions.ts";
import type { PanelAction } from "../../../../../src/views/panel/cluster/panel-action.ts";
import type { PanelPicture } from "../../../../../src/views/panel/protocol/protocol.ts";
import { stoppedSource } from "../../../../support/sources.ts";
import { flight, node, picture } from "../pictures.ts";

const shown = picture([node("n1"), node("n2")]);
const possible = (actions: readonly PanelAction[]) =>
  actions.filter(({ isEnabled }) => isEnabled).map(({ text }) => text);

test("a message can be dropped, doubled and held back while it is on its way, also in the past", () => {
  const at = (time: number, more: Partial<PanelPicture> = {}) =>
    possible(messageFaultActions(flight(7), { ...shown, ...more }, time));
  assert.deepEqual(at(50), ["Drop", "Duplicate", "Hold Back"]);
  assert.deepEqual(at(100), []);
  assert.deepEqual(at(50, { clock: { ...shown.clock, position: "past" } }), at(50));
  assert.deepEqual(at(50, { source: stoppedSource }), []);
  const [drop] = messageFaultActions(flight(7), shown, 50);
  assert.deepEqual(drop?.target, { message: 7 });
  const end = { time: 40, how: "lost" } as const;
  assert.deepEqual(possible(messageFaultActions(flight(7, { end }), shown, 50)), []);
});

test("a link can be cut both ways or one, and healed where it is cut", () => {
  const [there, back] = [
    { from: "n1", to: "n2" },
    { from: "n2", to: "n1" },
  ];
  const at = (cutLinks: PanelPicture["cutLinks"]) =>
    possible(linkFaultActions(there, { ...shown, cutLinks }, (id) => id));
  const linkFault = "Delay or Lose Messages…";
  assert.deepEqual(at([]), ["Cut", "Cut n1 → n2", "Cut n2 → n1", linkFault]);
  assert.deepEqual(at([there]), ["Cut", "Heal Link", linkFault]);
  assert.deepEqual(at([there, back]), ["Heal Link", linkFault]);
  const [, oneWay] = linkFaultActions(back, shown, (id) => id);
  assert.deepEqual(oneWay?.target, { ...back, isOneWay: true });
});
