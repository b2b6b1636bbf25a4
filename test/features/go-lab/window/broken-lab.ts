import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

/** The stand-in for a student's lab as files below `src`, with a Raft that breaks this rule. */
export async function brokenLab(rule: string): Promise<Readonly<Record<string, string>>> {
  const lab = join(import.meta.dirname, "../recorder/lab");
  const paths = await readdir(lab, { recursive: true });
  const sources = paths.filter((name) => /\.(?:go|mod)$/.test(name));
  const texts = await Promise.all(
    sources.map(async (name) => {
      const text = await readFile(join(lab, name), "utf8");
      const named = 'os.Getenv("RAFT_BREAK")';
      return [`src/${name}`, text.replace(named, `${named} + "${rule}"`)] as const;
    }),
  );
  return Object.fromEntries(texts);
}
