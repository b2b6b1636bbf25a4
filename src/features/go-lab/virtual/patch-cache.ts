import { createHash, randomUUID } from "node:crypto";
import { mkdir, readFile, realpath, rename, symlink, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { isAbsolute, join } from "node:path";

type Environment = Readonly<Record<string, string | undefined>>;

/** Creates a folder in the user's cache, for one Go's patch or for saved results. It may be deleted at any time. */
export async function userCacheFolder(name: string, environment: Environment): Promise<string> {
  const folder = join(cacheOfUser(environment), "raft-lab", "virtual-time", name);
  await mkdir(folder, { recursive: true });
  return folder;
}

function cacheOfUser(environment: Environment): string {
  const chosen = environment["XDG_CACHE_HOME"] ?? "";
  if (isAbsolute(chosen)) return chosen;
  if (process.platform === "darwin") return join(homedir(), "Library", "Caches");
  if (process.platform !== "win32") return join(homedir(), ".cache");
  return environment["LOCALAPPDATA"] ?? join(homedir(), "AppData", "Local");
}

/** Writes the patched files into the folder. Returns the entries for an overlay of the Go in `goRoot`. */
export async function savePatch(
  patched: ReadonlyMap<string, string>,
  folder: string,
  goRoot: string,
): Promise<Readonly<Record<string, string>>> {
  const replaced: Record<string, string> = {};
  for (const [file, text] of patched) {
    // Two releases share this folder if their patches differ only in what a seed's mark leaves out.
    const digest = createHash("sha256").update(text).digest("hex").slice(0, 8);
    const copy = join(folder, `${digest}-${file.replaceAll("/", "-")}`);
    replaced[join(goRoot, "src", file)] = copy;
    if ((await readFile(copy, "utf8").catch(() => undefined)) === text) continue;
    // Another window may be building with this file, and must never see half of it.
    const draft = `${copy}.${randomUUID()}`;
    await writeFile(draft, text);
    await rename(draft, copy);
  }
  return replaced;
}

/** Gives Go's folder a second path, inside `folder`. */
export async function linkGoRoot(goRoot: string, folder: string, name: string): Promise<string> {
  const link = join(folder, name);
  // On Windows, a junction needs no special rights.
  await symlink(goRoot, link, "junction").catch(async (error: unknown) => {
    if ((await realpath(link).catch(() => "")) !== (await realpath(goRoot))) throw error;
  });
  return link;
}
