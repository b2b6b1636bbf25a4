import { rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { runProcess } from "../lab/run-process.ts";
import { parseGoroutineHeader, parseStackFrames } from "../output/goroutines.ts";
import { parseStandstillReport } from "../output/standstill.ts";
import { shortTestName } from "../lab-check/index.ts";
import { scriptText, type FaultScript } from "../request/script.ts";
import { panicMismatch } from "./panic-mismatch.ts";
import { readRoundTraces, roundTraceFileName, type RoundTrace } from "./round-trace.ts";

/** One run of the short test. The number decides the timeouts, the delays and the order of the goroutines. */
export interface Round {
  readonly number: number;
  readonly script: FaultScript;
}

export interface PlayedRound extends Round {
  readonly trace: RoundTrace;
  /** The kind of violation, and for a panic its line. Empty if the round shows none. */
  readonly violation: string;
  /** Why the round has no result; empty if it has one. */
  readonly mismatch: string;
}

/** Plays rounds until one shows a violation, and returns those that it has played. A round that was stopped is left out. */
export type RoundPlayer = (rounds: readonly Round[]) => Promise<readonly PlayedRound[]>;

interface PlayerEnvironment {
  readonly lab: { readonly folder: string };
  readonly program: { readonly path: string; readonly environment: Variables };
  readonly environment: Variables;
  /** A temporary folder that no other player uses. */
  readonly folder: string;
}

type Variables = Readonly<Record<string, string>>;

/** A process plays at most this many rounds. The tickers of ended rounds go on, and slow the later ones down. */
export const maxRoundsPerProcess = 64;

/** A panic and its stack are at the end of the output. */
const keptOutput = 64 * 1024;

const unexplainedExit = "its program has ended outside your code";

/** Each call plays in one process, without a recording. A round whose process dies without a reason runs again. */
export function createRoundPlayer(
  { lab, program, environment, folder }: PlayerEnvironment,
  signal: AbortSignal,
): RoundPlayer {
  const path = join(folder, roundTraceFileName);
  const play: RoundPlayer = async (all) => {
    const rounds = all.slice(0, maxRoundsPerProcess);
    let output = "";
    await rm(path, { force: true });
    const ended = await runProcess({
      program: program.path,
      parameters: [`-test.run=^${shortTestName}$`],
      folder: lab.folder,
      environment: {
        ...environment,
        ...program.environment,
        RAFTLAB_ROUNDS: rounds
          .map(({ number, script }) => `${number}:${scriptText(script)}`)
          .join(),
        // A package may draw random numbers before the first round, and the replay of a seed sets this, too.
        RAFTLAB_SEED: String(rounds[0]?.number),
        RAFTLAB_ROUND_TRACE: path,
        RAFTLAB_QUIET: "1",
      },
      signal,
      onOutput: (text) => void (output = (output + text).slice(-keptOutput)),
    });
    const traces = await readRoundTraces(folder);
    return rounds.flatMap((round, at) => {
      const trace = traces[at];
      return trace === undefined || (ended === null && trace.end === "open")
        ? []
        : [{ ...round, trace, ...verdictOn(trace, output, ended?.code ?? null, lab.folder) }];
    });
  };
  return async (rounds) => {
    const played = await play(rounds);
    const last = played.at(-1);
    // The system may have killed the process, for example for lack of memory.
    return last?.mismatch === unexplainedExit
      ? [...played.slice(0, -1), ...(await play([last]))]
      : played;
  };
}

function verdictOn(trace: RoundTrace, output: string, exitCode: number | null, folder: string) {
  const { end, lines } = trace;
  if (end === "unfit") return { violation: "", mismatch: lines.at(-1)?.text ?? "" };
  if (end === "passed" || end === "stalled") return { violation: "", mismatch: "" };
  if (end !== "open") return { violation: end, mismatch: "" };
  const printed = output.split("\n");
  const standstill = parseStandstillReport(printed);
  if (standstill?.kind === "endless loop")
    return { violation: "", mismatch: "a loop that never waits stops virtual time" };
  if (standstill !== undefined)
    return { violation: "", mismatch: `virtual time has ended the test (${standstill.words})` };
  const mismatch = panicMismatch(trace, output);
  if (mismatch !== "") return { violation: "", mismatch };
  const stack = printed.findIndex((line) => parseGoroutineHeader(line) !== undefined);
  const own = parseStackFrames(printed.slice(stack + 1)).find(
    ({ file }) => basename(dirname(file)) === basename(folder) && !file.endsWith("_test.go"),
  );
  if (own !== undefined)
    return { violation: `panic ${basename(own.file)}:${own.line}`, mismatch: "" };
  // A call of `log.Fatal` or `os.Exit` has no stack. Go itself ends with 2, and Windows with far larger codes.
  const isOwnExit = exitCode !== null && exitCode > 0 && exitCode < 256 && exitCode !== 2;
  return isOwnExit
    ? { violation: "panic", mismatch: "" }
    : { violation: "", mismatch: unexplainedExit };
}
