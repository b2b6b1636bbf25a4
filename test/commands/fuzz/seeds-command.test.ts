import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before } from "node:test";
import { checkHistory } from "../../../src/rules/linearizability/index.ts";
import { decodeHistory } from "../../../tools/fuzz/index.ts";
import { decodeTrace } from "../../../src/sources/saved/codec/codec.ts";
import { longTest } from "../../support/long-test.ts";

const command = join(import.meta.dirname, "../../../tools/fuzz/seeds.ts");
let folder = "";

before(async () => {
  folder = await mkdtemp(join(tmpdir(), "raft-lab-seeds-"));
});

after(() => rm(folder, { recursive: true, force: true }));

function run(...parameters: readonly string[]): Promise<{ code: number | null; out: string }> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [command, ...parameters], { timeout: 60_000 });
    let out = "";
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (chunk: Buffer) => (out += chunk.toString()));
    }
    child.on("error", reject);
    child.on("close", (code) => resolve({ code, out }));
  });
}

longTest(
  "traces and histories are written so that others can read them, by any number of threads",
  async () => {
    const json = join(folder, "figures.json");
    const out = join(folder, "runs");
    const wanted = ["3", "--seed", "5", "--profile", "replays", "--digest"];
    const { code, out: reported } = await run(
      ...wanted,
      "--out",
      out,
      "--threads",
      "2",
      "--json",
      json,
    );
    assert.equal(code, 0, reported);
    const names = (await readdir(out)).toSorted();
    const both = ["5", "6", "7"].flatMap((seed) =>
      ["history.jsonl", "rafttrace"].map((end) => `replays-${seed}.${end}`),
    );
    assert.deepEqual(names, both);
    const trace = decodeTrace(await readFile(join(out, "replays-5.rafttrace"), "utf8"));
    assert.deepEqual(trace.problems, []);
    assert(trace.events.length > 1000);
    const history = decodeHistory(await readFile(join(out, "replays-5.history.jsonl"), "utf8"));
    assert.deepEqual(history.problems, []);
    assert.equal(checkHistory(history.operations, { steps: 100_000 }).kind, "linearizable");

    const alone = await run(...wanted, "--threads", "1");
    const [one, other] = [reported, alone.out].map((text) => /digest=\w+/.exec(text)?.[0]);
    assert(one !== undefined && one === other);
    const figures: unknown = JSON.parse(await readFile(json, "utf8"));
    assert(typeof figures === "object" && figures !== null && "seeds" in figures);
    assert.equal(figures.seeds, 3);
  },
);

longTest("what is no number, no profile or no option is told, and ends with 2", async () => {
  for (const [wrong, why] of [
    ["many", "many is no whole number"],
    ["--profile=sunny", "a profile is all, mixed, crashes"],
    ["--sed=1", "usage: npm run seeds"],
  ] as const) {
    const { code, out } = await run(wrong);
    assert.equal(code, 2, out);
    assert(out.includes(why), out);
  }
});
