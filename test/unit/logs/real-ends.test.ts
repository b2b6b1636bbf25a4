import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { gunzipSync } from "node:zlib";
import { visibleNamesIn } from "../../support/visible-names.ts";
import { checkRun } from "../../logs/real-cluster/check-run.ts";
import { readSavedRealRun } from "../../logs/real-cluster/saved-run.ts";
import { operatorForms } from "../../logs/real-cluster/operator-forms.ts";
import { runLeadersCommand } from "../../logs/real-cluster/leaders-output.ts";
import { trueRunOf } from "../../logs/real-cluster/true-run.ts";
import { longTest } from "../../support/long-test.ts";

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

function unpacked(t: TestContext, program: string): string {
  const folder = mkdtempSync(join(tmpdir(), "real-ends-"));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const file of visibleNamesIn(join(fixtures, program))) {
    const bytes = readFileSync(join(fixtures, program, file));
    const plain = file.replace(/\.gz$/, "");
    writeFileSync(join(folder, plain), plain === file ? bytes : gunzipSync(bytes));
  }
  return folder;
}

for (const [program, [kinds, longest]] of Object.entries(runs)) {
  longTest(
    `each span contains the truth about a real cluster of ${program}, and each kind of end is right`,
    async (t) => {
      const folder = unpacked(t, program);
      const reported = await runLeadersCommand(folder);
      const verdict = checkRun(trueRunOf(readSavedRealRun(folder)), reported);
      assert.deepEqual(verdict.mistakes, []);
      const endings = reported.analyses.flatMap((account) =>
        account.endings.flatMap((each) => each ?? []),
      );
      assert.equal(endings.map(({ kind }) => kind).join(" "), kinds);
      assert.match(verdict.longest, longest);
      assert.match(
        reported.printed,
        /^Stands out: (?:n\d ended without a stop|n\d lost the majority|a new leadership) /m,
      );
    },
  );
}

// Here `truth.txt` has a time of day for each signal, and for each moment at which a node said that it leads.
const polledRuns = {
  consul: [
    "n3 2 crashed, n2 4 silent, n3 6 stopped, n2 8 crashed, n3 13 lostMajority, n3 17 leads",
  ],
  rabbitmq: [
    "n2 1 silent, n3 2 stopped, n1 5 crashed, n3 7 crashed, n1 8 leads",
    "n1 1 crashed, n2 2 silent, n3 4 stopped, n1 6 crashed, n1 7 leads",
  ],
};

for (const [program, expected] of Object.entries(polledRuns)) {
  test(`the leaders of a real cluster of ${program} are right from its start, and each span has its fault`, async (t) => {
    const folder = unpacked(t, program);
    const truth = readFileSync(join(folder, "truth.txt"), "utf8");
    rmSync(join(folder, "truth.txt"));
    const timesOf = (event: string) =>
      [...truth.matchAll(new RegExp(`^(\\S+) ${event}$`, "gm"))].map(([, time]) =>
        Date.parse(`2027-01-01T${time}Z`),
      );
    const { analyses } = await runLeadersCommand(folder);
    const found = analyses.map(({ history, endings }) =>
      history.leaderships.map(({ leader, term, from }, row) => {
        const [node, ending] = [leader.replace("@localhost", ""), endings[row]];
        const wins = timesOf(`seen: ${node} \\S+ leader ${term}`);
        assert(
          wins.some((time) => Math.abs(time - (from ?? NaN)) < 1000),
          `the win of ${node} in term ${term}`,
        );
        if (ending == null) return `${node} ${term} leads`;
        const faults = timesOf(
          `did: SIG(?:KILL|STOP|TERM) to ${ending.kind === "lostMajority" ? "n." : node}`,
        );
        assert(
          faults.some((time) => time >= (ending.earliest ?? NaN) && time <= ending.latest),
          `the end of ${node} in term ${term}`,
        );
        return `${node} ${term} ${ending.kind}`;
      }),
    );
    assert.deepEqual(
      found.map((rows) => rows.join(", ")),
      expected,
    );
  });
}

const lossyCases = [
  ["nomad", "sort", "lines without a node"],
  ["vault", "sort", "a node with an id and an address"],
  ["etcd", "sort", "lines that are sorted by their level"],
  ["nomad", "warn", "a node that is known by its file and by its address"],
  ["nomad", "sort-warn", "warnings of all nodes in one file"],
  ["nats", "excerpt-8", "a node that names itself only at its next start"],
  ["nats", "sort-excerpt-8", "processes that never name their node"],
  ["vault", "warn", "wins that are not printed"],
  ["nomad", "excerpt-5", "a paused leader that gives up late"],
  ["nomad", "sort-excerpt-1", "an excerpt that begins in an election"],
  ["vault", "clock-seconds-behind-n1", "a leader that is heard after its end"],
  ["vault", "clock-seconds-ahead-n2", "a winner whose clock is 37 s ahead"],
] as const;

for (const [program, name, what] of lossyCases) {
  test(`nothing false is said about ${what}: ${program}, ${name}`, async (t) => {
    const folder = unpacked(t, program);
    const run = readSavedRealRun(folder);
    const form = operatorForms.find((each) => each.name === name) ?? assert.fail(name);
    const reported = await runLeadersCommand(form.write(run, mkdtempSync(join(folder, "form-"))));
    const { result, mistakes } = checkRun(trueRunOf(run), reported, {
      ...form,
      window: form.windowOf?.(run),
    });
    assert.deepEqual(mistakes, []);
    assert.notEqual(result, "none");
  });
}
