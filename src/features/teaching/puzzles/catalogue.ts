import { invariant } from "../../../raft/index.ts";
import { parseScenario } from "../../../sources/scenario/index.ts";
import type { Level } from "./level.ts";
import type { PuzzleId } from "./puzzle-ids.ts";
import { puzzleTexts } from "./puzzle-texts.ts";

const known = new Map<PuzzleId, Level>();

/** One of our puzzles. It needs no file, so the command line has it, too. */
export function builtInLevel(id: PuzzleId): Level {
  let level = known.get(id);
  if (level !== undefined) return level;
  const parsed = parseScenario(puzzleTexts[id]);
  invariant(parsed.kind === "scenario", `the puzzle ${id} can be read`);
  const { puzzle } = parsed.scenario;
  invariant(puzzle !== undefined, `the puzzle ${id} has a goal`);
  known.set(id, (level = { ...parsed.scenario, puzzle }));
  return level;
}
