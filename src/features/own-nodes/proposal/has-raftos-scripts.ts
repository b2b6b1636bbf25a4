import { join } from "node:path";
import { readRegular, listFolder } from "../../../platform/node/index.ts";
import { detectWire } from "./node-programs.ts";

const limits = { folders: 20, scripts: 30, bytes: 50_000 };

/** A quick look for a script of raftos, in a folder and in the folders directly inside it. Never rejects. */
export async function hasRaftosScripts(project: string): Promise<boolean> {
  const top = await entriesIn(project);
  const folders = top.filter((each) => each.isDirectory() && !each.name.startsWith("."));
  const inside = await Promise.all(
    folders.slice(0, limits.folders).map(({ name }) => entriesIn(join(project, name))),
  );
  const scripts = [top, ...inside].flat().filter(({ name }) => name.endsWith(".py"));
  for (const { parentPath, name } of scripts.slice(0, limits.scripts)) {
    const bytes = await readRegular(join(parentPath, name), limits.bytes).catch(() => undefined);
    const text = bytes?.toString() ?? "";
    if (detectWire((sign) => sign.test(text)) === "raftos") return true;
  }
  return false;
}

function entriesIn(folder: string) {
  return listFolder(folder).catch(() => []);
}
