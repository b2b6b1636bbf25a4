/**
 * `npm run trial -- puzzles:shortest [NAME…] [--games N] [--seeds N]`: searches our puzzles, or those with these
 * names or paths, for a solution that is shorter than the one in the file. Then plays each at random.
 *
 * Exits with code 1 if it finds a shorter solution or a fault, and with 2 if it cannot read a puzzle.
 */
import { readFile } from "node:fs/promises";
import { parseArgs } from "node:util";
import { gameLimits } from "../../src/sources/scenario/index.ts";
import {
  builtInLevel,
  isPuzzleId,
  puzzleIds,
  readLevel,
  type Level,
} from "../../src/features/teaching/puzzles/index.ts";
import { playAtRandom } from "./random-play.ts";
import { searchShortest } from "./search.ts";

const { names, games, seeds } = readArguments();
for (const name of names.length > 0 ? names : puzzleIds) {
  const level = isPuzzleId(name) ? builtInLevel(name) : await levelAt(name);
  const known = level.puzzle.solution.length;
  const searched = searchShortest(level, {
    moves: known === 0 ? gameLimits.moves : known - 1,
    games,
  });
  const verdict =
    searched.kind === "found"
      ? `SHORTEST: ${searched.lines.join("; ")}`
      : searched.moves === known - 1
        ? "shortest, proved"
        : `none shorter up to ${searched.moves} moves`;
  const { wins, faults } = await playAtRandom(level, seeds);
  const played = `${seeds} seeds: ${wins} wins, ${faults.length} faults`;
  console.log(
    `${name.padEnd(24)} ${known} moves: ${verdict} (${searched.states} states); ${played}`,
  );
  for (const fault of faults.slice(0, 3)) console.log(`  ${fault}`);
  if (faults.length > 0 || (searched.kind === "found" && known > 0)) process.exitCode = 1;
}

async function levelAt(path: string): Promise<Level> {
  const read = readLevel(await readFile(path, "utf8").catch((error) => stop(String(error))));
  if (read.kind === "level") return read.level;
  if (read.kind === "noGoal") return stop(`${path} has no goal`);
  return stop(read.problems.map(({ line, text }) => `${path}:${line}: ${text}`).join("\n"));
}

function readArguments(): { names: readonly string[]; games: number; seeds: number } {
  const usage = "usage: npm run trial -- puzzles:shortest [NAME…] [--games N] [--seeds N]";
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        games: { type: "string", default: "100000" },
        seeds: { type: "string", default: "200" },
      },
    });
    if (!/^\d{1,9}$/.test(values.games) || !/^\d{1,9}$/.test(values.seeds)) return stop(usage);
    return { names: positionals, games: Number(values.games), seeds: Number(values.seeds) };
  } catch (error) {
    return stop(`${String(error)}\n${usage}`);
  }
}

function stop(text: string): never {
  console.error(text);
  return process.exit(2);
}
