import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import {
  lastIndex,
  nothingSaved,
  simpleConfiguration,
  slice,
  type Persistent,
} from "../../../../src/raft/index.ts";
import { WalFile } from "../../../../src/sources/live/wal/wal-file.ts";
import { caseCount } from "../../../support/case-count.ts";
import { longTest } from "../../../support/long-test.ts";
import { logChange, voteChange } from "./logs.ts";
import { owner } from "./wal-text.ts";

type Edit = (text: string) => string;

/** Counted from the end, where damage looks most like a crash. */
const distance = fc.oneof(fc.nat(3), fc.nat(100), fc.nat(600));
const typed = fc.constantFrom("", "1", "x", " ", '"', "}", "\n", "\0");

const edits: fc.Arbitrary<Edit> = fc.oneof(
  distance.map(
    (back): Edit =>
      (text) =>
        text.slice(0, text.length - back),
  ),
  fc.tuple(distance, fc.nat(2), typed).map(([back, count, sign]): Edit => (text) => {
    const at = Math.max(0, text.length - back);
    return text.slice(0, at) + sign + text.slice(at + (sign === "\0" ? 1 : count));
  }),
  fc.tuple(fc.constantFrom("k", '"term":1', "7", "entry"), fc.boolean()).map(
    ([word, trims]): Edit =>
      (text) =>
        (trims ? text.trimEnd() : text).replaceAll(word, "9"),
  ),
);

for (const version of [1, 2]) {
  longTest(
    `after any cut or edit of a wal of version ${version}, only what a crash could leave loses data`,
    async (context) => {
      const folder = await mkdtemp(join(tmpdir(), "raft-lab-unit-"));
      context.after(() => rm(folder, { recursive: true, force: true }));
      const path = join(folder, "127.0.0.1_8000.wal");
      const { original, acknowledged } = await writeWal(path, version);
      const lastWrite = original.lastIndexOf("\n", original.length - 2) + 1;
      const property = fc.property(edits, async (edit) => {
        const text = edit(original);
        await writeFile(path, text, "latin1");
        await rm(`${path}.cut`, { force: true });
        const opened = await WalFile.open(path, owner);
        const isCrash = text
          .split("")
          .every((sign, at) => sign === original[at] || (sign === "\0" && at >= lastWrite));
        if (opened.kind !== "opened") {
          assert(!isCrash || text.length < lastWrite, "a torn write opens");
          assert.equal(await readFile(path, "latin1"), text);
          return;
        }
        await opened.wal.append([voteChange(9, "n3")]);
        await opened.wal.close();
        // An edit of the last two bytes, such as `}` to `1`, can also give the beginning of another record.
        const endsLikeCut = !text.endsWith("\n") && original.startsWith(text.slice(0, -1));
        if (!isCrash && !endsLikeCut)
          assert.deepEqual(contentOf(opened.saved), contentOf(acknowledged));
        if (text === original.trimEnd()) assert.equal(lastIndex(opened.saved.log), 7);
        if (opened.tornBytes > 0)
          assert.equal(
            await readFile(`${path}.cut`, "latin1"),
            `${text.slice(-opened.tornBytes)}\n`,
          );
        const again = await WalFile.open(path, owner);
        assert.equal(again.kind, "opened");
        await again.wal.close();
        assert.deepEqual([again.tornBytes, again.saved.currentTerm], [0, 9]);
      });
      await fc.assert(property, {
        numRuns: caseCount(900),
        examples: [[(text) => text.trimEnd()]],
      });
    },
  );
}

async function writeWal(path: string, version: number) {
  await WalFile.create(path, owner, nothingSaved);
  const opened = await WalFile.open(path, owner);
  assert.equal(opened.kind, "opened");
  const { wal } = opened;
  await wal.append([voteChange(1, "n2"), logChange(1, "1k=1 1k=2")]);
  if (version === 2) {
    const snapshot = { index: 1, term: 1, configuration: simpleConfiguration(["n1"]), data: "{}" };
    await wal.append([{ vote: null, log: null, snapshot: { snapshot, logStart: 1 } }]);
  }
  for (let index = 3; index <= 7; index++) await wal.append([logChange(index, `1k=${index}`)]);
  await wal.close();
  return { original: await readFile(path, "latin1"), acknowledged: wal.saved };
}

function contentOf({ currentTerm, votedFor, log }: Persistent) {
  return { currentTerm, votedFor, entries: slice(log, log.start + 1) };
}
