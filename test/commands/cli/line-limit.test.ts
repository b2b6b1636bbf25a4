import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { findInFolder } from "../../../src/sources/node-files/disk/index.ts";
import { LineBudget } from "../../../src/sources/other-logs/node/line-budget.ts";
import { longTest } from "../../support/long-test.ts";
import { createTar } from "../../support/create-tar.ts";
import { folderWith, vaultLines, vaultLogOf } from "../../support/vault-logs.ts";
import { createZip } from "../../support/create-zip.ts";
import { commandFile } from "../../support/entry-points.ts";

const nodes = ["n1", "n2", "n3"];
const logs = nodes.map((node) => ({ name: `${node}.log`, content: vaultLogOf(node) }));
const rows = vaultLines.map(({ node, time, text }) => ({
  line: text,
  time,
  labels: { pod: node },
}));

const inputs = {
  "a folder": Object.fromEntries(logs.map(({ name, content }) => [name, content])),
  "a folder for each node": Object.fromEntries(
    nodes.map((node) => [`${node}/vault.log`, vaultLogOf(node)]),
  ),
  "a tar": { "b.tar": createTar(logs) },
  "a zip for each node": Object.fromEntries(
    nodes.map((node) => [
      `${node}.zip`,
      createZip([{ name: "vault.log", content: vaultLogOf(node) }]),
    ]),
  ),
  "an export": { "e.json": JSON.stringify(rows) },
};

for (const [name, files] of Object.entries(inputs)) {
  test(`the lines of all nodes in ${name} count together, and past the limit none is checked`, async (t) => {
    const folder = await folderWith(t, files);
    const within = await findInFolder(folder, { budget: new LineBudget(vaultLines.length) });
    assert.notDeepEqual(within.logs, []);
    assert.deepEqual(within.notices, []);
    // Below a tenth of its lines, an export meets its limit of rows first.
    for (const limit of [Math.ceil(vaultLines.length / 10), vaultLines.length - 1]) {
      const past = await findInFolder(folder, { budget: new LineBudget(limit) });
      assert.deepEqual([past.logs, past.skipped], [[], []]);
      assert.deepEqual(
        past.notices.map(({ notice }) => notice),
        [{ kind: "tooManyLines", limit }],
      );
    }
  });
}

longTest(
  "logs that would fill the heap together are refused, and the limit is named",
  async (t) => {
    const wins = Array.from(
      { length: 10_000 },
      (_, at) => `raft2025/03/02 10:00:00 INFO: a1a1a1a1a1a1a1a1 became leader at term ${at + 2}\n`,
    ).join("");
    const names = Array.from({ length: 20 }, (_, at) => `n${at}.log`);
    const cwd = await folderWith(t, Object.fromEntries(names.map((name) => [name, wins])));
    for (const args of [
      ["leaders", ...names],
      ["check", ...names],
      ["check", "--recursive", "."],
    ]) {
      const command = ["--max-old-space-size=96", commandFile, ...args];
      const { status, stdout, stderr } = spawnSync(process.execPath, command, {
        cwd,
        encoding: "utf8",
      });
      assert.match(stdout + stderr, /\.log .*more than \d+,000 lines about Raft/);
      assert.doesNotMatch(stdout, /leadership/);
      assert.equal(status, 2, stderr);
    }
  },
);

const padding = "x".repeat(900_000);
const letters = (at: number) => at.toString(2).replaceAll("0", "y").replaceAll("1", "z");

/** Each function writes one part of a file, of which only a few bytes are needed later. */
const paddedParts: Readonly<Record<string, (at: number) => string>> = {
  "unknown-lines.log": (at) => `the ${letters(at)} candidate ${padding}\n`,
  "names.log": (at) => `${rows[1]?.line.replace("10.4.0.1", `10.400.400.${at}`)} a=${padding}\n`,
  "labels.json": (at) =>
    `${JSON.stringify({ ...rows[0], labels: { pod: at === 0 ? "a" : at + padding } })}\n`,
  "between-rows.json": (at) => `${at === 0 ? "[" : ""}${JSON.stringify(rows[0])},"${padding}",`,
};

longTest("the unused text of long lines and rows does not fill the heap", async (t) => {
  for (const [name, partAt] of Object.entries(paddedParts)) {
    const text = Array.from({ length: 80 }, (_, at) => partAt(at)).join("");
    const cwd = await folderWith(t, { [name]: text });
    const command = [
      "--max-old-space-size=64",
      "--max-semi-space-size=1",
      commandFile,
      "leaders",
      name,
    ];
    const { status, stderr } = spawnSync(process.execPath, command, { cwd, encoding: "utf8" });
    assert.ok(status === 0 || status === 3, `${name}: ${stderr}`);
  }
});

longTest(
  "the paths in an archive do not fill the heap: too many long ones are refused",
  async (t) => {
    const deep = "a/".repeat(30_000);
    for (const [count, code, text] of [
      [3, 0, /leadership/],
      [300, 2, /file names in this archive are too long/],
    ] as const) {
      const files = Array.from({ length: count }, (_, at) => ({
        name: `${deep}${at}/vault.log`,
        content: vaultLogOf(`n${(at % 3) + 1}`),
      }));
      const cwd = await folderWith(t, { "b.zip": createZip(files) });
      const command = ["--max-old-space-size=96", commandFile, "leaders", "b.zip"];
      const { status, stdout, stderr } = spawnSync(process.execPath, command, {
        cwd,
        encoding: "utf8",
      });
      assert.match(stdout + stderr, text);
      assert.equal(status, code);
    }
  },
);
