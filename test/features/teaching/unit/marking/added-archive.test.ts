import assert from "node:assert/strict";
import { test } from "node:test";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { markSubmission } from "../../../../../src/features/teaching/marking/node/index.ts";
import { fieldHtml } from "../../../../../src/features/teaching/report/page/fields.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { createTar } from "../../../../support/create-tar.ts";
import {
  folderWith,
  fullMarks,
  prefixed,
  reportWith,
  zipWith,
  type Contents,
} from "../../support/class-fixtures.ts";

function tarWith(files: Contents): Buffer {
  return createTar(Object.entries(files).map(([name, content]) => ({ name, content })));
}

/** It has more node files than the current work, and its logs contradict each other. */
const older: Contents = {
  ...fullMarks,
  "127.0.0.1_8004.log": '{"term": 1, "command": {"x": 9}}\n',
};

const additions: readonly (readonly [ending: string, content: Buffer])[] = [
  ["zip", zipWith(older)],
  ["tar", tarWith(prefixed("raft-lab/", older))],
  ["zip", zipWith({ "node1.log": "listening\n", "main.py": "pass\n" })],
  ["zip", zipWith(older).subarray(0, 100)],
  ["tgz", Buffer.from("no archive")],
];

const layouts: readonly ((files: Contents) => Contents)[] = [
  (files) => files,
  (files) => prefixed("current/raft-lab/", files),
  (files) => ({ "logs.zip": zipWith(files) }),
  (files) => ({ "logs.tar": tarWith(files), "notes.zip": zipWith({ "a.txt": "notes" }) }),
];

const report = `${await reportWith({})}${fieldHtml("Name", "A")}<ol class="questions"></ol>`;
const withAnswers: readonly Contents[] = [
  {},
  {},
  { "final.zip": zipWith({ ...older, "lab-report.html": report }) },
];

test("adding an older, unrelated or unreadable archive lowers no points, and removes no answer", async (t) => {
  for (let seed = 1; seed <= caseCount(180); seed++) {
    const random = new RandomGenerator(seed);
    const work = Object.fromEntries(Object.entries(fullMarks).filter(() => random.below(8) > 0));
    const files = { ...random.pick(layouts)?.(work), ...random.pick(withAnswers) };
    const [ending, content] = random.pick(additions) ?? assert.fail();
    const name = `${random.pick(["a", "z", "old/first"])}.${ending}`;
    const before = await markSubmission(await folderWith(t, files), defaultTask);
    const after = await markSubmission(
      await folderWith(t, { ...files, [name]: content }),
      defaultTask,
    );
    const earned = after.byHand
      ? Number(/earns (\d+)/.exec(after.problem ?? "")?.[1])
      : after.points;
    assert.ok(earned >= before.points, `seed ${seed}: ${before.points} to ${earned}`);
    assert.equal(after.reports.length, "final.zip" in files ? 1 : 0, `seed ${seed}`);
    assert.deepEqual(after.reports, before.reports, `seed ${seed}`);
  }
});

test("an archive past the limit for files hides no other archive", async (t) => {
  const code = Object.fromEntries(Array.from({ length: 20_001 }, (_, at) => [`f${at}.py`, ""]));
  const folder = await folderWith(t, { "code.tar": tarWith(code), "logs.zip": zipWith(fullMarks) });
  const { points, remarks } = await markSubmission(folder, defaultTask);
  assert.equal(points, 10);
  assert.match(remarks.join(), /left out code\.tar.*more than 20000 files/);
});

test("an unread document is named beside missing points, and only then", async (t) => {
  const remarksOf = async (files: Contents) => {
    const handedIn = { "lab-report.html": await reportWith(files), "answers.pdf": "%PDF-1.7" };
    const marked = await markSubmission(await folderWith(t, handedIn), defaultTask);
    assert.equal(marked.byHand, false);
    return marked.remarks.join();
  };
  assert.match(await remarksOf(older), /cannot read answers\.pdf/);
  assert.doesNotMatch(await remarksOf(fullMarks), /answers\.pdf/);
});
