import { createHash, randomUUID } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { observeBoth } from "./both-versions.ts";
import { changesBetween, formatChanges } from "./changes.ts";
import { outFolder } from "./checkout.ts";
import type { CommandLine } from "./command-line.ts";
import { inputFolders, shortPath } from "./input-folders.ts";
import type { Part } from "./part.ts";

/** The exit codes, totals and points of `check`, `leaders` and `mark`, and the sheet of `--answers`. */
export const resultsPart: Part = {
  name: "results",
  readsFolders: true,
  async compare(comparison) {
    const calls = (await inputFolders(comparison.folders)).flatMap((folder) =>
      subcommands.map(([words, pattern]) => ({
        subject: [...words, shortPath(folder)].join(" "),
        args: [...words, folder],
        pattern,
      })),
    );
    const { pairs, failures } = await observeBoth(comparison, calls, resultOf);
    const changes = pairs.flatMap(({ input, before, now }) =>
      changesBetween(input.subject, before, now),
    );
    const details = formatChanges(changes);
    return { unit: "results", compared: pairs.length, changed: changes.length, details, failures };
  },
};

/** For each subcommand, the part of its output that is compared beside its exit code. */
const subcommands = [
  [["check"], /\d+ errors?, \d+ warnings?(?=\.(?: Undecided: .*)?$)/gm],
  [["leaders"], /(?<=^Leaders: ).*?leaderships?/gm],
  [["mark", "--single"], /\d+(?:\/| of )\d+(?= points|$)|by hand$/gm],
  [["mark"], /\d+\/\d+$|by hand$/gm],
] as const;

async function resultOf(
  { args, pattern }: { readonly args: readonly string[]; readonly pattern: RegExp },
  run: CommandLine,
): Promise<string> {
  const sheet = join(outFolder, `${randomUUID()}.csv`);
  const { exitCode, stdout } = await run(args[0] === "mark" ? [...args, "--answers", sheet] : args);
  return [`exit ${exitCode}`, ...(stdout.match(pattern) ?? []), ...takeAnswerSheet(sheet)].join(
    "; ",
  );
}

/** Describes the sheet by its length and its digest, and removes its file. */
function takeAnswerSheet(path: string): readonly string[] {
  if (!existsSync(path)) return [];
  const sheet = readFileSync(path);
  rmSync(path);
  const digest = createHash("sha256").update(sheet).digest("hex").slice(0, 8);
  return [`answers of ${sheet.length} bytes (${digest})`];
}
