import { readdirSync } from "node:fs";
import { basename } from "node:path";

/** The names in a folder of the repository, without hidden files such as the `.DS_Store` that Finder leaves. */
export function visibleNamesIn(folder: string | URL, { recursive = false } = {}): string[] {
  const names = readdirSync(folder, { recursive, encoding: "utf8" });
  return names.filter((name) => !basename(name).startsWith("."));
}
