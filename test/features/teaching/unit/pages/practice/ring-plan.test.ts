import assert from "node:assert/strict";
import { test } from "node:test";
import { puzzleIds } from "../../../../../../src/features/teaching/puzzles/index.ts";
import type { Board } from "../../../../../../src/features/teaching/pages/practice/index.ts";
import {
  distanceBetween,
  distanceToBox,
  distanceToLine,
} from "../../../../../../src/features/teaching/pages/practice/geometry.ts";
import {
  ringPlan,
  type RingSpace,
} from "../../../../../../src/features/teaching/pages/practice/ring-plan.ts";
import { tokenRadius } from "../../../../../../src/features/teaching/pages/practice/token-positions.ts";
import { screensOfSolution } from "../../../support/puzzle-screens.ts";
import { sampleBoard } from "../../../support/sample-practice.ts";

/** What lies on something else, or outside the room. */
function overlapsOf(board: Board, room: RingSpace): readonly string[] {
  const { nodes, radius, scale, buttons, arrows, inFront, tokens } = ringPlan(board, room);
  const discs = [
    ...[...nodes].map(([name, at]) => ({ name, at, radius: radius * 1.15 })),
    ...[...tokens].map(([name, { at }]) => ({ name, at, radius: tokenRadius * scale })),
  ];
  const frontArrows = [...arrows].filter(([key]) => inFront.has(key));
  const found = new Set<string>();
  for (const { name, at, radius: size } of discs) {
    const note = (isSo: boolean, what: string) => isSo && found.add(`${name} ${what}`);
    note(Math.min(at.x, at.y, room.width - at.x, room.height - at.y) < size, "is outside");
    for (const other of discs)
      note(
        other.name !== name && distanceBetween(at, other.at) < size + other.radius,
        `on ${other.name}`,
      );
    for (const [id, box] of buttons) note(distanceToBox(at, box) < size, `on the buttons of ${id}`);
    const own = arrows.get(name);
    if (own === undefined) continue;
    for (const [key, { from, to }] of frontArrows) {
      note(distanceBetween(at, to) < size, `on the head of ${key}`);
      const mayCover = room.beside === "stateAndMoves" || distanceBetween(to, own.to) === 0;
      note(!mayCover && distanceToLine(at, from, to) < size, `on the arrow of ${key}`);
    }
  }
  return [...found];
}

/** The rooms that the page leaves in windows of 1024 × 700 and 1440 × 900, and at a width of 400. */
function roomsFor({ nodes }: Board, isWon: boolean): readonly RingSpace[] {
  const isLarge = nodes.length > 3;
  return [
    isWon
      ? { width: 309, height: isLarge ? 171 : 200, beside: "nothing" }
      : { width: 309, height: isLarge ? 216 : 240, beside: "moves" },
    { width: 622, height: 410, beside: "stateAndMoves" },
    { width: 376, height: 290, beside: isWon || isLarge ? "nothing" : "moves" },
  ];
}

for (const id of puzzleIds) {
  test(`${id}: at every move of the solution nothing overlaps, and at most two arrows lack a token`, () => {
    for (const [move, { frame, win }] of screensOfSolution(id).entries()) {
      for (const room of roomsFor(frame.board, win !== null)) {
        const where = `move ${move} in ${JSON.stringify(room)}`;
        assert.deepEqual(overlapsOf(frame.board, room), [], where);
        const { inFront, tokens } = ringPlan(frame.board, room);
        const mayLack = frame.board.nodes.length > 3 && room.width === 309 ? 2 : 0;
        assert(
          inFront.size - tokens.size <= mayLack,
          `${where}: ${tokens.size} of ${inFront.size}`,
        );
      }
    }
  });
}

test("a ring that is too full leaves out tokens, but keeps each arrow and the token of the last message", () => {
  const room = { width: 309, height: 216, beside: "moves" } as const;
  for (const nodes of [4, 5]) {
    const board = sampleBoard(nodes, nodes * (nodes - 1));
    const { inFront, tokens } = ringPlan(board, room);
    assert.deepEqual(overlapsOf(board, room), []);
    assert.equal(inFront.size, board.messages.length);
    assert(tokens.has(board.messages.at(-1)?.key ?? ""), `${nodes} nodes`);
  }
});
