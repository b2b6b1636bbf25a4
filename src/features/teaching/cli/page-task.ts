import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { invariant } from "../../../raft/index.ts";
import { parseScenario } from "../../../sources/scenario/index.ts";
import { isPracticeOnly, type Task } from "../marking/index.ts";
import { packTask } from "../practice/index.ts";
import { UsageError } from "../../../hosts/cli/failure.ts";
import { loadTaskFile } from "./task-file.ts";

/** What a student's page needs of the task in this file. */
export async function loadTaskFilesForPage(path: string): Promise<ReadonlyMap<string, string>> {
  const whole = await loadTaskFile(path);
  if (whole.nodes > maxNodes) {
    throw new UsageError(
      `${path} asks for ${whole.nodes} nodes, but a cluster in the page has at most ${maxNodes}`,
    );
  }
  const puzzles = whole.practice?.puzzles.map((puzzle) =>
    puzzle.text === undefined
      ? puzzle
      : { ...puzzle, text: withoutComments(withoutSolution(puzzle.text)) },
  );
  const task = whole.practice
    ? { puzzles: puzzles ?? [], questions: whole.practice.questions }
    : null;
  const lab = labTextOf(whole);
  // Browsers store answers under this id. So it does not change with the lab beside the same exercises.
  const named = JSON.stringify(task ?? lab);
  return packTask({ id: createHash("sha256").update(named).digest("hex").slice(0, 16), task, lab });
}

const maxNodes = 9;

function labTextOf(task: Task): string | undefined {
  const { nodes, entries, questions, requirements } = task;
  if (isPracticeOnly(task) && questions.length === 0) return undefined;
  const points = Object.fromEntries(
    requirements.flatMap((each) => (each.id === "practice" ? [] : [[each.id, each.points]])),
  );
  return JSON.stringify({ nodes, entries, points, questions });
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
