import assert from "node:assert/strict";
import { extname } from "node:path";
import { gzipSync } from "node:zlib";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { markClass } from "../../../../../src/features/teaching/marking/node/index.ts";
import { initialMoment } from "../../../../../src/trace/index.ts";
import { TraceEncoder } from "../../../../../src/sources/saved/codec/codec.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { longTest } from "../../../../support/long-test.ts";
import {
  folderWith,
  prefixed,
  reportWith,
  zipWith,
  type Contents,
} from "../../support/class-fixtures.ts";
import { playedLab } from "../../support/played-lab.ts";

const labs = [
  { points: 6, lab: playedLab() },
  { points: 8, lab: playedLab('submit "x=1"') },
  { points: 10, lab: playedLab('submit "x=1"', "crash n1") },
];
type Lab = (typeof labs)[number]["lab"];

/** The year makes it a run of its own. */
function filesOf(lab: Lab, year: number): Contents {
  return Object.fromEntries(
    [...lab.files].map(([name, text]) => [name, text.replaceAll(/^\d{4}-/gm, `${year}-`)]),
  );
}

const forms: Readonly<Record<string, (lab: Lab, year: number) => Promise<Contents> | Contents>> = {
  files: filesOf,
  run({ events }, year) {
    const members = [1, 2, 3].map((at) => ({ id: `n${at}`, name: `node${at}`, address: "" }));
    const encoder = new TraceEncoder();
    const head = encoder.beginning(
      { members, date: year * 1e9, run: { kind: "live" } },
      initialMoment,
    );
    const lines = [...head, ...events.flatMap((event) => [...encoder.event(event)])];
    return { "run.rafttrace": `${lines.join("\n")}\n` };
  },
  report: async (lab, year) => ({
    "lab-report.html": `<html>${await reportWith(filesOf(lab, year))}</html>`,
  }),
};

function withOne(
  files: Contents,
  random: RandomGenerator,
  change: (name: string, content: Buffer) => Contents,
): Contents {
  const name = random.pick(Object.keys(files)) ?? "";
  const { [name]: content = "", ...others } = files;
  return { ...others, ...change(name, Buffer.from(content)) };
}

/** Each keeps the student's work in the submission, in a form that a person could read or ask about. */
const changes: Readonly<Record<string, (files: Contents, random: RandomGenerator) => Contents>> = {
  wrap: (files) => ({ "work.zip": zipWith(files) }),
  nest: (files) => prefixed("lab 4/", files),
  double: (files) => ({ ...files, ...prefixed("copy/", files) }),
  rename: (files, random) => withOne(files, random, (_, content) => ({ "part.txt": content })),
  // Nothing shows that a node's own file was longer.
  truncate: (files, random) =>
    withOne(files, random, (name, content) => ({
      [name]: /\.(?:zip|html|rafttrace)$/.test(name) ? cutWithinLine(content, random) : content,
    })),
  convert: (files, random) =>
    withOne(files, random, (name, content) => ({
      [`${name}.pdf`]: `%PDF ${gzipSync(content).toString("hex")}`,
    })),
};

function cutWithinLine(content: Buffer, random: RandomGenerator): Buffer {
  let end = 1 + random.below(content.length - 1);
  while (end > 1 && [content[end - 1], content[end]].includes(0x0a)) end--;
  return content.subarray(0, end);
}

type Layout = (student: string, files: Contents, at: number) => Contents;

const layouts: Readonly<Record<string, Layout>> = {
  folders: (student, files) => prefixed(`${student}/`, files),
  Moodle: (student, files, at) => prefixed(`${student}_10${at}_assignsubmission_file/`, files),
  "one folder down": (student, files) => prefixed(`submissions/${student}/`, files),
  "one folder down, beside another folder": (student, files) => ({
    ...prefixed(`submissions/${student}/`, files),
    "late/notes.txt": "None so far.",
  }),
  "one folder down, as single files"(student, files) {
    const [only, ...others] = Object.entries(files);
    return only === undefined || others.length > 0
      ? { [`submissions/${student}.zip`]: zipWith(files) }
      : { [`submissions/${student}${extname(only[0])}`]: only[1] };
  },
};

function allConverted(files: Contents): Contents {
  return { "work.pdf": `%PDF ${zipWith(files).toString("hex")}` };
}

longTest(
  "each row has the true points or is by hand, and no student vanishes in silence",
  async (t) => {
    const counts = new Map<string, { all: number; byHand: number }>();
    for (let seed = 0; seed < caseCount(240); seed++) {
      const random = new RandomGenerator(seed);
      const pick = <Value>(all: Readonly<Record<string, Value>>) =>
        random.pick(Object.entries(all)) ?? assert.fail();
      const [layout, arrange] = pick(layouts);
      const hasOneReadable = random.happens(0.2);
      const students = [];
      for (const [at, name] of ["oak", "elm", "ash"].entries()) {
        const { points, lab } = random.pick(labs) ?? assert.fail();
        const [form, make] = pick(forms);
        const made = Array.from({ length: random.below(3) }, () => pick(changes));
        if (hasOneReadable && at > 0) made.push(["convert", allConverted]);
        const files = made.reduce(
          (each, [, change]) => change(each, random),
          await make(lab, 2001 + at),
        );
        const steps = made.map(([step]) => step);
        students.push({ name, points, form, steps, files: arrange(name, files, at) });
      }
      const all = Object.fromEntries(students.flatMap(({ files }) => Object.entries(files)));
      const { submissions } = await markClass(await folderWith(t, all), defaultTask);
      for (const { name, points, form, steps } of students) {
        const about = `seed ${seed}, ${layout}: ${name} with ${form}, ${steps.join(", ")}`;
        const row = submissions.find(({ folder }) => folder.startsWith(name));
        if (row === undefined) {
          const shared = submissions.find(({ folder }) => folder === "submissions");
          assert(shared?.byHand === true, about);
          continue;
        }
        assert(row.byHand || row.points === points, `${about}: ${row.points} of ${points}`);
        const isIntact = !steps.some(
          (step) => step === "truncate" || step === "convert" || step === "double",
        );
        if (form === "report" && isIntact) assert(!row.byHand, about);
        const key = steps.length === 0 ? "unchanged" : "changed";
        const { all: before, byHand } = counts.get(key) ?? { all: 0, byHand: 0 };
        counts.set(key, { all: before + 1, byHand: byHand + Number(row.byHand) });
      }
    }
    assert.equal(counts.get("unchanged")?.byHand, 0);
    t.diagnostic(JSON.stringify([...counts]));
  },
);
