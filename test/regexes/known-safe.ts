import { createHash } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import recheck from "recheck/package.json" with { type: "json" };
import type { Pattern } from "./pattern.ts";

/** The hashes of the expressions that the tool has found safe. To check all of them takes minutes. */
const path = join(import.meta.dirname, "known-safe.txt");

/** The hash changes with the expression, and with the version of the tool. */
export function patternHash({ engine, flags, source }: Pattern): string {
  const text = JSON.stringify([recheck.version, engine, flags, source]);
  return createHash("sha256").update(text).digest("hex").slice(0, 12);
}

export async function readSafeHashes(): Promise<ReadonlySet<string>> {
  return new Set((await readFile(path, "utf8")).split(/\r?\n/));
}

export function writeSafeHashes(marks: Iterable<string>): Promise<void> {
  return writeFile(path, `${[...marks].toSorted().join("\n")}\n`);
}
