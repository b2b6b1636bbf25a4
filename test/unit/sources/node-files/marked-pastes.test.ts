import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { findRootCauses } from "../../../../src/sources/node-files/index.ts";
import { visibleNamesIn } from "../../../support/visible-names.ts";
import { lab, problemLabels } from "./lab.ts";

// Each fixture is a pasted text. A line such as `^ error log-matching` is no part of it, but marks the line above.

const folder = join(import.meta.dirname, "../../../fixtures/pastes");

for (const name of visibleNamesIn(folder)) {
  test(`${name} has its marked findings, and no others`, async () => {
    const [lines, expected] = [new Array<string>(), new Array<string>()];
    for (const line of (await readFile(join(folder, name), "utf8")).split("\n")) {
      const [mark, severity, code] = line.split(" ");
      if (mark === "^") expected.push(`${lines.length} ${code} ${severity}`);
      else lines.push(line);
    }
    const pasted = lab({ "terminal.txt": lines.join("\n") });
    assert.deepEqual(pasted.checked, ["terminal.txt"]);
    const notes = pasted.problems("terminal.txt").filter(({ isUndecided }) => isUndecided);
    assert.deepEqual(
      problemLabels([...findRootCauses(pasted), ...notes]).toSorted(),
      expected.toSorted(),
    );
  });
}
