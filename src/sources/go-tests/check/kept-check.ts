import { createHash } from "node:crypto";
import { readFile, realpath } from "node:fs/promises";
import { join } from "node:path";
import * as v from "valibot";
import { isAbsence, withFileLock, writeAtomically } from "../../../platform/node/index.ts";
import type { LabCheck } from "../../../rules/lab-check/index.ts";
import { diagnosisSchema } from "../../../trace/index.ts";
import { keepingFolder } from "../virtual/index.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const way = v.picklist(["own", "harsh", "race", "real"]);

const failure = v.object({
  test: v.string(),
  way,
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

const version1 = v.object({
  version: v.literal(1),
  digest: v.string(),
  tests: v.array(v.object({ name: v.string(), runs, judged: runs })),
  failures: v.array(failure),
  unwritten: v.array(v.object({ part: v.string(), function: v.string() })),
  before: v.nullable(v.array(pastBug)),
  notes: v.array(v.string()),
});

const unjudgedRules = v.object({
  rules: v.array(v.string()),
  text: v.string(),
  advice: v.optional(v.string()),
  runs: count,
});

const version2 = v.object({
  ...version1.entries,
  version: v.literal(2),
  unread: v.array(v.object({ test: v.string(), way, seed: v.string() })),
  unjudged: v.array(unjudgedRules),
  short: v.nullable(
    v.object({
      lacking: v.array(v.string()),
      misfit: v.string(),
      stalls: count,
      stalledSeed: v.nullable(v.string()),
    }),
  ),
});

const knownVersion = v.variant("version", [version1, version2]);

const newerVersion = v.object({ version: v.pipe(v.number(), v.gtValue(2)) });

/** The last check of the lab in this folder; undefined if there is none, or if it cannot be read. */
export async function keptCheck(folder: string): Promise<LabCheck | undefined> {
  try {
    return checkIn(await jsonAt(await pathFor(folder)));
  } catch {
    return undefined;
  }
}

export type CheckKeeping =
  | { readonly kind: "kept"; readonly check: LabCheck }
  /** `declined`: the change has answered undefined. `newer`: a newer Raft Lab has written the file. */
  | { readonly kind: "declined" | "newer" | "unwritable" };

/** Changes the check in the user's cache. The terminal and VS Code may both do so at the same time. */
export async function changeKeptCheck(
  folder: string,
  change: (kept: LabCheck | undefined) => LabCheck | undefined,
): Promise<CheckKeeping> {
  try {
    const path = await pathFor(folder);
    return await withFileLock(path, async (): Promise<CheckKeeping> => {
      const json = await jsonAt(path);
      if (v.is(newerVersion, json)) return { kind: "newer" };
      const kept = checkIn(json);
      const check = change(kept);
      if (check === undefined) return { kind: "declined" };
      if (check !== kept) await writeAtomically(path, JSON.stringify(check), "user");
      return { kind: "kept", check };
    });
  } catch {
    return { kind: "unwritable" };
  }
}

/** Undefined if the file is missing or damaged. */
async function jsonAt(path: string): Promise<unknown> {
  try {
    return JSON.parse(await readFile(path, "utf8"));
  } catch (error) {
    if (error instanceof SyntaxError || isAbsence(error)) return undefined;
    throw error;
  }
}

function checkIn(json: unknown): LabCheck | undefined {
  const { success, output } = v.safeParse(knownVersion, json);
  if (!success) return undefined;
  return output.version === 1 ? migrated(output) : output;
}

function migrated(old: v.InferOutput<typeof version1>): LabCheck {
  const read = old.tests
    .flatMap(({ judged }) => Object.values(judged))
    .reduce((sum, each) => sum + each, 0);
  const text = "An earlier version of Raft Lab did not note which rules could judge.";
  const unjudged = read === 0 ? [] : [{ rules: [], text, runs: read }];
  return { ...old, version: 2, unread: [], unjudged, short: null };
}

async function pathFor(folder: string): Promise<string> {
  const name = createHash("sha256")
    .update(await realpath(folder))
    .digest("hex");
  return join(await keepingFolder("checks", process.env), `${name.slice(0, 32)}.json`);
}
