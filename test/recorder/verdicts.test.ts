/**
 * Kinds of code that public solutions have, and that are easy to misjudge. Each file in `verdicts` changes the
 * lab of a release, which never changes itself. A search from seed 1 on one core always tries the same seeds.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, test } from "node:test";
import { promisify } from "node:util";
import { Run } from "../../src/run/index.ts";
import { findGo, virtualSource } from "../../src/sources/go-tests/index.ts";

/** For each wrong variant: its test, what the cause says, and one of its first two places as `function: code`. */
const wrong: Readonly<Record<string, readonly [test: string, text: RegExp, place: RegExp]>> = {};

/** For each right variant: its test. */
const right: Readonly<Record<string, string>> = {};

async function searched(variant: string, name: string, seeds: number) {
  const go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  const root = await mkdtemp(join(tmpdir(), "raft-lab-variant-"));
  try {
    await cp(join(import.meta.dirname, "../released/225f3d1/6-go-lab"), root, { recursive: true });
    const changes = join(import.meta.dirname, "verdicts", `${variant}.diff`);
    await promisify(execFile)("git", ["apply", changes], { cwd: root });
    const search = { seeds, millis: Number.POSITIVE_INFINITY, first: 1, atOnce: 1 };
    const aim = { kind: "search", search } as const;
    const folder = join(root, "raft");
    const source = virtualSource({ folder, go, run: `^${name}$`, aim, onNews: () => {} });
    return await new Run(source).start(new AbortController().signal);
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

describe("variants of the lab", { concurrency: 2, timeout: 600_000 }, () => {
  for (const [variant, [name, text, place]] of Object.entries(wrong)) {
    test(`the diagnosis of ${variant} names the mistake and its line`, async () => {
      const result = await searched(variant, name, 40);
      assert(result.kind === "ran", JSON.stringify(result));
      const [diagnosis] = result.recorded.diagnoses;
      const cause = diagnosis?.cause ?? assert.fail(JSON.stringify(diagnosis));
      assert.match(cause.text, new RegExp(text, "i"));
      const places = cause.places.slice(0, 2).map((each) => `${each.function}: ${each.code}`);
      assert(
        places.some((each) => place.test(each)),
        places.join("\n"),
      );
    });
  }

  for (const [variant, name] of Object.entries(right)) {
    test(`${variant} breaks no rule`, async () => {
      const result = await searched(variant, name, 2);
      assert(result.kind === "ran", JSON.stringify(result));
      const { exitCode, findings } = result.recorded;
      assert.deepEqual([exitCode, findings, result.virtual.seed], [0, [], null]);
      assert.equal(result.virtual.search?.judged, 2);
    });
  }
});
