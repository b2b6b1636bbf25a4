import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { goFileText } from "../lab/go-package.ts";
import { codeOnly, goFunctionsIn, Insertions } from "../lab/go-source.ts";
import type { GoLab } from "../lab/lab.ts";

/**
 * Makes the course's tests dead code, for which Go only checks the types. Their files must stay, because the
 * student's code may use a constant of theirs. Returns the entries to lay over `overlay`, with copies in `folder`.
 */
export async function withoutCourseTests(
  lab: GoLab,
  overlay: Readonly<Record<string, string>>,
  folder: string,
): Promise<Readonly<Record<string, string>>> {
  const replaced: Record<string, string> = {};
  const names = (await readdir(lab.folder)).filter((name) => name.endsWith("_test.go"));
  for (const [at, name] of names.entries()) {
    const path = join(lab.folder, name);
    const text = await goFileText(overlay[path] ?? path);
    const insertions = new Insertions(text);
    for (const { parameters, body } of goFunctionsIn(codeOnly(text))) {
      if (parameters[0]?.type !== "*testing.T") continue;
      insertions.add(body + 1, ' if true { panic("this build has only the short tests") };');
    }
    replaced[path] = join(folder, `without-tests-${at}.go`);
    await writeFile(replaced[path], insertions.toString());
  }
  return replaced;
}
