import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { judgeRun } from "../../logs/real-cluster/judge-run.ts";
import { readKeptRun } from "../../logs/real-cluster/kept-run.ts";
import { toldAbout } from "../../logs/real-cluster/told-about-run.ts";
import { trueRunOf } from "../../logs/real-cluster/true-run.ts";

// Logs of three real nodes each. `truth.txt` says what was done to them.
const fixtures = join(import.meta.dirname, "../../fixtures/real-clusters");

const runs = {
  etcd: [
    "crashed silent stopped lostMajority",
    /: 30\.6 to 31\.5 s, until \S+ 03:55:17, after n1 lost/,
  ],
  nomad: [
    "crashed silent stopped",
    /: 2\.6 to 3\.6 s, .* after n3 ended without a stop; another may/,
  ],
  vault: ["unknown crashed", /: 10 to 16 s, until \S+ 02:55:02, after n1 ended without a stop\.$/],
  mongodb: ["crashed", /: 9\.8 to 10\.8 s, until \S+ 02:54:52, after n1 ended without a stop\.$/],
  nats: ["crashed stopped crashed lostMajority crashed unknown silent", /: 22 to 23 s, /],
} as const;

for (const [program, [kinds, longest]] of Object.entries(runs)) {
  test(`each span contains the truth about a real cluster of ${program}, and each kind of end is right`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), "real-ends-"));
    t.after(() => rmSync(folder, { recursive: true }));
    for (const file of readdirSync(join(fixtures, program))) {
      const bytes = readFileSync(join(fixtures, program, file));
      const plain = file.replace(/\.gz$/, "");
      writeFileSync(join(folder, plain), plain === file ? bytes : gunzipSync(bytes));
    }
    const told = await toldAbout(folder);
    const verdict = judgeRun(trueRunOf(readKeptRun(folder)), told);
    assert.deepEqual(verdict.mistakes, []);
    const endings = told.accounts.flatMap((account) =>
      account.endings.flatMap((each) => each ?? []),
    );
    assert.equal(endings.map(({ kind }) => kind).join(" "), kinds);
    assert.match(verdict.longest, longest);
    assert.match(
      told.printed,
      /^Stands out: (?:n\d ended without a stop|n\d lost the majority|a new leadership) /m,
    );
  });
}
