import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as v from "valibot";

const root = join(import.meta.dirname, "../../../..");

test("package.nls.json holds the texts of package.json and no others", () => {
  const manifest = readFileSync(join(root, "package.json"), "utf8");
  const used = [...manifest.matchAll(/"%([\w.]+)%"/g)].map(([, key = ""]) => key);
  const texts = v.parse(
    v.record(v.string(), v.string()),
    JSON.parse(readFileSync(join(root, "package.nls.json"), "utf8")),
  );
  assert.deepEqual([...new Set(used)].toSorted(), Object.keys(texts).toSorted());
});
