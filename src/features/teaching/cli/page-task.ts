import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { invariant } from "../../../raft/index.ts";
import { parseScenario } from "../../../sources/scenario/index.ts";
import { isPracticeOnly } from "../marking/index.ts";
import { packTask } from "../practice/index.ts";
import { UsageError } from "../../../hosts/cli/failure.ts";
import { loadTaskFile } from "./task-file.ts";
import type { Terminal } from "../../../hosts/cli/terminal.ts";

/** What a student's page needs of the task in this file. */
export async function loadTaskFilesForPage(
  path: string,
  { out }: Terminal,
): Promise<ReadonlyMap<string, string>> {
  const whole = await loadTaskFile(path);
  if (whole.practice === undefined) {
    throw new UsageError(
      `${path} has no "practice", so it names no puzzles and no questions. raft-lab mark --example shows how`,
    );
  }
  if (!isPracticeOnly(whole)) {
    out(
      "The page contains only the task's puzzles and questions. For the cluster, students need VS Code.\n",
    );
  }
  const puzzles = whole.practice.puzzles.map((puzzle) =>
    puzzle.text === undefined
      ? puzzle
      : { ...puzzle, text: withoutComments(withoutSolution(puzzle.text)) },
  );
  const task = { puzzles, questions: whole.practice.questions };
  const id = createHash("sha256").update(JSON.stringify(task)).digest("hex").slice(0, 16);
  return packTask({ id, task });
}

function withoutSolution(text: string): string {
  const parsed = parseScenario(text);
  invariant(parsed.kind === "scenario", "the puzzle was read with its task");
  const moves = new Set(parsed.scenario.puzzle?.solution.map(({ line }) => line));
  return text
    .split("\n")
    .filter((line, at) => !moves.has(at + 1) && line.split("#", 1)[0]?.trim() !== "solution")
    .join("\n");
}

/** A `#` in a story or between quotes begins no comment. Only the parser knows that. */
function withoutComments(text: string): string {
  const lines = text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "" && !line.startsWith("#"));
  const meant = parseScenario(lines.join("\n"));
  const bare = lines.map((line, at) => {
    for (let end = line.indexOf("#"); end !== -1; end = line.indexOf("#", end + 1)) {
      const cut = line.slice(0, end).trimEnd();
      if (isDeepStrictEqual(parseScenario(lines.with(at, cut).join("\n")), meant)) return cut;
    }
    return line;
  });
  return bare.join("\n");
}
