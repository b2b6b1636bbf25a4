/**
 * Debugs a seed from a shell, and starts at its diagnosis. The commands are the other parameters, or else the
 * lines of the input:
 *
 *     node test/features/go-lab/support/debug-seed.ts FOLDER SEED [COMMAND…]
 *     node test/features/go-lab/support/debug-seed.ts src/raft 4711h-k3f9-Backup2B next "print *args" "write rf.votedFor"
 */
import { readFile } from "node:fs/promises";
import { basename, resolve } from "node:path";
import { createInterface } from "node:readline";
import { errorText } from "../../../../src/platform/node/index.ts";
import {
  findDelve,
  findGo,
  locationOfDiagnosis,
  parseSeed,
} from "../../../../src/features/go-lab/index.ts";
import { DebugDriver, recordedSeed } from "./debug-driver.ts";

const help = `Commands: next, in, out, continue, back, reverse, write FIELD, print EXPRESSION, locals,
fields EXPRESSION, list, threads, prints, break FILE:LINE [CONDITION], clear`;

const moves: Readonly<Record<string, string>> = {
  next: "next",
  in: "stepIn",
  out: "stepOut",
  continue: "continue",
  back: "stepBack",
  reverse: "reverseContinue",
};

const [given = "", seedText = "", ...commands] = process.argv.slice(2);
const [folder, parsed, go] = [resolve(given), parseSeed(seedText), await findGo()];
if (parsed?.test == null) throw new Error("Give a folder, and a whole seed with its test.");
if (go === undefined) throw new Error("Go is not found.");
const delve = await findDelve(go);
if (delve.kind !== "found") throw new Error(delve.text);

// The run is recorded anew, so the mark of the seed does not matter.
const run = { folder, go: go.path, seed: { ...parsed, test: parsed.test, identity: null } };
const { history, diagnoses } = await recordedSeed(run);
const [diagnosis] = diagnoses;
console.log(
  diagnosis ? `Diagnosis: ${diagnosis.cause?.text ?? diagnosis.complaint}` : "No diagnosis.",
);
const location = diagnosis ? locationOfDiagnosis(history, diagnosis) : ({ kind: "start" } as const);
const driver = new DebugDriver({ ...run, delve: delve.path, location });
const breakpoints = new Map<string, { line: number; condition: string }[]>();

try {
  await driver.launch();
  await showStop();
  for await (const line of commands.length > 0 ? commands : createInterface(process.stdin)) {
    console.log(`> ${line}`);
    await obey(line).catch((error: unknown) => console.log(errorText(error)));
  }
} finally {
  await driver.close();
}

async function obey(line: string): Promise<void> {
  const [word = "", ...words] = line.trim().split(" ");
  const [rest, move] = [words.join(" "), moves[word]];
  if (move !== undefined || word === "write") {
    await (move === undefined ? driver.lastWrite(rest) : driver.move(move));
    await showStop();
  } else if (word === "print") console.log(await driver.value(rest));
  else if (word === "locals" || word === "fields") {
    const { variables } = await driver.variables(word === "locals" ? undefined : rest);
    for (const { name, value } of variables) console.log(`${name} = ${value}`);
  } else if (word === "list") await showLines(12);
  else if (word === "threads") {
    for (const { name } of (await driver.request("threads")).threads) console.log(name);
  } else if (word === "prints") console.log(driver.prints.split("\n").slice(-40).join("\n"));
  else if (word === "break") {
    const [file = "", number] = words[0]?.split(":") ?? [];
    const path = resolve(folder, file);
    const added = { line: Number(number), condition: words.slice(1).join(" ") };
    const all = [...(breakpoints.get(path) ?? []), added];
    breakpoints.set(path, all);
    console.log((await driver.setBreakpoints(path, all)).at(-1));
  } else if (word === "clear") {
    for (const path of breakpoints.keys()) await driver.setBreakpoints(path, []);
    breakpoints.clear();
  } else console.log(help);
}

async function showStop(): Promise<void> {
  const { thread, reason, statement, frames } = driver.stop;
  process.stdout.write(driver.notes);
  driver.notes = "";
  const stack = frames.map(
    ({ name, source, line }) => `${name} (${basename(source.path)}:${line})`,
  );
  console.log(`${thread} [${reason}, statement ${statement}]: ${stack.join(" < ")}`);
  await showLines(0);
}

async function showLines(around: number): Promise<void> {
  const [top] = driver.stop.frames;
  if (top === undefined) return;
  for (const [at, text] of (await readFile(top.source.path, "utf8")).split("\n").entries()) {
    if (Math.abs(at + 1 - top.line) > around) continue;
    console.log(`${at + 1 === top.line ? "=>" : "  "} ${at + 1} ${text}`);
  }
}
