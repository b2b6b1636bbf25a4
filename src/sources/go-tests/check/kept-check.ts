import { createHash } from "node:crypto";
import { readFile, realpath } from "node:fs/promises";
import { join } from "node:path";
import * as v from "valibot";
import { writeAtomically } from "../../../platform/node/index.ts";
import type { LabCheck } from "../../../rules/lab-check/index.ts";
import { diagnosisSchema } from "../../../trace/index.ts";
import { keepingFolder } from "../virtual/index.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const failure = v.object({
  test: v.string(),
  way: v.picklist(["own", "harsh", "race", "real"]),
  seed: v.nullable(v.string()),
  isRefused: v.boolean(),
  isDoubtful: v.boolean(),
  symptom: v.string(),
  seconds: v.number(),
  count,
  diagnosis: diagnosisSchema,
});

const pastBug = v.object({
  key: v.string(),
  failure,
  isEarlier: v.boolean(),
  tests: v.array(v.string()),
  shown: count,
  runs: count,
});

const runs = v.object({ own: count, harsh: count, race: count, real: count });

const labCheck = v.object({
  version: v.literal(1),
  digest: v.string(),
  tests: v.array(v.object({ name: v.string(), runs, judged: runs })),
  failures: v.array(failure),
  unwritten: v.array(v.object({ part: v.string(), function: v.string() })),
  before: v.nullable(v.array(pastBug)),
  notes: v.array(v.string()),
});

/** The last check of the lab in this folder; undefined if there is none, or if it cannot be read. */
export async function keptCheck(folder: string): Promise<LabCheck | undefined> {
  try {
    return v.parse(labCheck, JSON.parse(await readFile(await pathFor(folder), "utf8")));
  } catch {
    return undefined;
  }
}

/** Keeps a check in the user's cache, where the terminal and VS Code both find it. False if it cannot. */
export async function keepCheck(folder: string, check: LabCheck): Promise<boolean> {
  try {
    await writeAtomically(await pathFor(folder), JSON.stringify(check), "user");
    return true;
  } catch {
    return false;
  }
}

async function pathFor(folder: string): Promise<string> {
  const name = createHash("sha256")
    .update(await realpath(folder))
    .digest("hex");
  return join(await keepingFolder("checks", process.env), `${name.slice(0, 32)}.json`);
}
