import { readPackage } from "../lab/go-package.ts";
import { blankCommentsAndStrings, goFunctionsIn } from "../lab/go-source.ts";
import type { GoLab } from "../lab/lab.ts";

/**
 * Those of `tests` that ask a server's process for its memory, themselves or through a helper. In virtual time
 * they would measure all servers and the recorder together.
 */
export async function memoryTestsAmong(
  tests: readonly string[],
  lab: GoLab,
): Promise<readonly string[]> {
  if (lab.shape === "oneProcess") return [];
  const own = await readPackage(lab.folder);
  const code = blankCommentsAndStrings(`${own.text}\n${own.tests}`);
  const functions = goFunctionsIn(code);
  const measuring = new Set(["MemSize"]);
  for (const called of measuring) {
    for (const { name, body, end } of functions) {
      if (code.slice(body, end).split(/\W+/).includes(called)) measuring.add(name);
    }
  }
  return tests.filter((test) => measuring.has(test));
}
