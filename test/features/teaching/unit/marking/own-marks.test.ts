import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { csvText, defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import {
  markClass,
  markSubmission,
} from "../../../../../src/features/teaching/marking/node/index.ts";
import { uniqueSubmissionNames } from "../../../../../src/features/teaching/marking/results/summary.ts";
import { fieldHtml } from "../../../../../src/features/teaching/report/page/fields.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { createTar } from "../../../../support/create-tar.ts";
import { createZip } from "../../../../support/create-zip.ts";
import { longTest } from "../../../../support/long-test.ts";
import {
  folderWith,
  fullMarks,
  prefixed,
  reportWith,
  rowsOf,
  zipWith,
  type Contents,
} from "../../support/class-fixtures.ts";
import { playedLab } from "../../support/played-lab.ts";

// A mark belongs to one student, and work that nobody has read gets no 0.

const steps = { 6: [], 8: ['submit "x=1"'], 10: ['submit "x=1"', "crash n1"] };

/** The files of a lab that earns these points. The year makes it a run of its own. */
function labOf(points: keyof typeof steps, year: number): Contents {
  const files = [...playedLab(...steps[points]).files];
  return Object.fromEntries(
    files.map(([name, text]) => [name, text.replaceAll(/^\d{4}-/gm, `${year}-`)]),
  );
}

async function reportBy(name: string, files: Contents): Promise<string> {
  return `${await reportWith(files)}${fieldHtml("Name", name)}<ol class="questions"></ol>`;
}

function tarWith(files: Contents): Buffer {
  return createTar(Object.entries(files).map(([name, content]) => ({ name, content })));
}

const rar = Buffer.from("Rar!\u001a\u0007\u0001\u0000");
const shared = labOf(10, 2004);
/** `points` is null for work that a person must mark. */
const students: readonly { name: string; points: number | null; files: Contents }[] = [
  { name: "A", points: 6, files: { "lab-report.html": await reportBy("A", labOf(6, 2001)) } },
  { name: "B", points: 8, files: { "lab-report.html": await reportBy("B", labOf(8, 2002)) } },
  { name: "C", points: 10, files: { "raft-lab.zip": zipWith(labOf(10, 2003)) } },
  {
    name: "D",
    points: 10,
    files: { "lab-report.html": await reportBy("D", shared), "raft-lab.zip": zipWith(shared) },
  },
  { name: "E", points: 8, files: { "lab-report.zip": zipWith(labOf(8, 2005)) } },
  { name: "F", points: 6, files: { "raft-lab.tar": tarWith(labOf(6, 2006)) } },
  { name: "G", points: null, files: { "lab-report.pdf": "%PDF" } },
  { name: "H", points: null, files: { "lab-report.pdf": "%PDF" } },
  { name: "I", points: null, files: { "raft-lab.rar": rar } },
];

/** `earlier` has the names of the files that were uploaded before. */
const layouts: Record<
  string,
  (student: string, file: string, earlier: readonly string[]) => string
> = {
  Moodle: (student, file) => `${student}_${student.codePointAt(0)}_assignsubmission_file/${file}`,
  Canvas: (student, file, earlier) =>
    `${student}_${student.codePointAt(0)}_${earlier.length}_${file}`,
  "a flat folder"(_student, file, earlier) {
    const count = earlier.filter((each) => each === file).length;
    return count === 0 ? file : file.replace(".", `(${count}).`);
  },
};

for (const [layout, pathOf] of Object.entries(layouts)) {
  longTest(
    `in ${layout}, in any order, every file is in a row, and no student gets another's points`,
    async (context) => {
      for (let seed = 0; seed < caseCount(24); seed++) {
        const random = new RandomGenerator(seed);
        const uploads = students
          .flatMap((student) =>
            Object.entries(student.files).map(([file, content]) => ({
              student,
              file,
              content,
              time: random.below(1000),
            })),
          )
          .toSorted((one, other) => one.time - other.time)
          .map((upload, at, all) => {
            const earlier = all.slice(0, at).map(({ file }) => file);
            return { ...upload, path: pathOf(upload.student.name, upload.file, earlier) };
          });
        const files = Object.fromEntries(uploads.map(({ path, content }) => [path, content]));
        const { submissions, likenesses } = await markClass(
          await folderWith(context, files),
          defaultTask,
        );
        // Without names, D's zip may be a copy of D's report.
        const doubles = layout === "a flat folder" ? 1 : 0;
        assert.deepEqual(
          [submissions.length, likenesses.length],
          [students.length + doubles, doubles],
          `seed ${seed}`,
        );
        const owners = new Map<unknown, string>();
        for (const { student, path } of uploads) {
          const rows = submissions.filter((row) =>
            row.uploads.some(({ name }) => name === path.split("/")[0]),
          );
          const about = `seed ${seed}, ${path}`;
          assert.deepEqual(
            rows.map(({ points, byHand }) => (byHand ? null : points)),
            [student.points],
            about,
          );
          assert.equal(owners.get(rows[0]) ?? student.name, student.name, about);
          owners.set(rows[0], student.name);
        }
      }
    },
  );
}

test("files with our default names are one submission only in a student's own workspace", async (context) => {
  const report = { "lab-report.html": await reportBy("D", shared) };
  const rowsWith = async (files: Contents) =>
    rowsOf(await markClass(await folderWith(context, { ...report, ...files }), defaultTask));
  assert.deepEqual(await rowsWith({ "raft-lab.zip": zipWith(shared) }), [
    "lab-report: 10",
    "raft-lab: 10",
  ]);
  assert.deepEqual(await rowsWith(prefixed("raft-lab/", shared)), ["raft-lab: 10"]);
  assert.deepEqual(await rowsWith(prefixed("raft-lab/", labOf(6, 2001))), [
    "lab-report: 10",
    "raft-lab: 6",
  ]);
  const ofPartner = zipWith({ "a.html": await reportBy("E", shared) });
  assert.deepEqual(await rowsWith({ "raft-lab.zip": ofPartner }), [
    "lab-report: 10",
    "raft-lab: 10",
  ]);
});

test("if a file's name says nothing, the table and the CSV show the typed name, and the JSON's name stays", async (context) => {
  const folder = await folderWith(context, {
    "blue.html": await reportBy("A", fullMarks),
    "lab-report (1).html": await reportBy("=B", fullMarks),
    "lab-report (2).html": await reportBy("", fullMarks),
  });
  const marked = await markClass(folder, defaultTask);
  assert.deepEqual(
    [...uniqueSubmissionNames(marked.submissions).values()],
    ["blue", "=B", "lab-report (2)"],
  );
  assert.match(csvText(marked), /\n'=B,lab-report \(1\)\.html,10,/);
  assert.equal(marked.submissions[1]?.name, "lab-report (1)");
});

test("an archive is known by its content, and one that stays closed is marked by hand", async (context) => {
  const [tar, zip] = [tarWith(fullMarks), zipWith(fullMarks)];
  const locked = createZip([{ name: "node1.log", content: "x" }], { isEncrypted: true });
  for (const [name, content, expected] of [
    ["a.tar (1).gz", gzipSync(tar), 10],
    ["a.gz", gzipSync(tar), 10],
    ["a.tar.gz.txt", gzipSync(tar), 10],
    ["a.zip", tar, 10],
    ["a.tar", zip, 10],
    ["a.rar", zip, 10],
    ["a.rar", rar, "by hand"],
    ["a.txt", rar, "by hand"],
    ["a.zip", zip.subarray(0, 100), "by hand"],
    ["a.zip", locked, "by hand"],
    ["a.zip", zipWith({}), 0],
    ["a.zip", "", 0],
  ] as const) {
    const { submissions } = await markClass(
      await folderWith(context, { [name]: content }),
      defaultTask,
    );
    assert.deepEqual(
      submissions.map(({ points, byHand }) => (byHand ? "by hand" : points)),
      [expected],
      name,
    );
  }
});

test("if the files lack evidence, the row names the archive that may have it", async (context) => {
  const folder = await folderWith(context, {
    "node2.log": shared["node2.log"] ?? "",
    "all.rar": rar,
  });
  assert.match((await markSubmission(folder, defaultTask)).problem ?? "", /cannot read all\.rar/);
});

longTest("ignored files do not count for the size of a compressed tar", async (context) => {
  const tar = tarWith({ ".venv/library.so": Buffer.alloc(60_000_000), ...fullMarks });
  const folder = await folderWith(context, { "lab.tgz": gzipSync(tar, { level: 1 }) });
  assert.equal((await markSubmission(folder, defaultTask)).points, 10);
});

test("a takeover earns half without the old leader's output, and all points without any other", async (context) => {
  const crashWithout = async (lab: Contents, ...missing: readonly string[]) => {
    const files = Object.entries(lab).filter(([name]) => !missing.includes(name));
    const marked = await markSubmission(
      await folderWith(context, Object.fromEntries(files)),
      defaultTask,
    );
    const { points, reason } =
      marked.requirements.find(({ id }) => id === "crash") ?? assert.fail();
    return `${points}: ${reason}`;
  };
  assert.match(
    await crashWithout(shared, "node1.log"),
    /^1: node\d became leader after .* is missing\.$/,
  );
  assert.match(await crashWithout(shared, "node2.log"), /^2: /);
  assert.match(await crashWithout(shared, "node3.log"), /^2: /);
  assert.match(await crashWithout(labOf(8, 2001), "node1.log"), /^0: .* is missing\.$/);
  assert.match(await crashWithout(labOf(8, 2001), "cluster.json"), /^0: node1 was the only leader/);
});

test("a report and a zip with the same run keep their rows, and are flagged", async (context) => {
  const [report, zip] = [await reportBy("D", shared), zipWith(shared)];
  for (const [files, expected] of [
    [{ "lab-report (2).html": report, "raft-lab (1).zip": zip }, [2, 1]],
    [{ "lab-report (2).html": report, "blue.zip": zip }, [2, 1]],
    [{ "raft-lab (2).zip": zip, "raft-lab (1).zip": zip }, [2, 1]],
  ] as const) {
    const { submissions, likenesses } = await markClass(
      await folderWith(context, files),
      defaultTask,
    );
    assert.deepEqual([submissions.length, likenesses.length], expected);
  }
});

test("a copied run is found in a work that is not the best", async (context) => {
  const copied = zipWith(labOf(6, 2001));
  const files = { "a/old.zip": copied, "a/new.zip": zipWith(fullMarks), "b/logs.zip": copied };
  const { submissions, likenesses } = await markClass(
    await folderWith(context, files),
    defaultTask,
  );
  assert.match(submissions[0]?.problem ?? "", /old\.zip \(6 points\)/);
  assert.deepEqual(likenesses[0]?.folders, ["a", "b"]);
});

test("unread work withholds a mark only if evidence is missing, and no report can be read", async (context) => {
  const output = { "node1.log": shared["node1.log"] ?? assert.fail() };
  const link = "My report: https://drive.example.org/d/1";
  for (const [files, expected] of [
    [{ "link.txt": link }, true],
    [{ ...output, "link.txt": link }, true],
    [{ ...output, "a.pdf": "%PDF" }, true],
    [{ ...output, "README.md": link }, true],
    [
      { ...output, "127.0.0.1_8000.wal": "x", "lab.jsonc": "{}", ".git/config": "x", "a.pdf": "" },
      false,
    ],
    [{ ...labOf(8, 2002), "a.pdf": "%PDF" }, false],
    [{ "a.html": await reportWith(output), "a.pdf": "%PDF" }, false],
  ] as const) {
    const { byHand } = await markSubmission(await folderWith(context, files), defaultTask);
    assert.equal(byHand, expected, Object.keys(files).join());
  }
});

test("logs of entries that earn points are not called unreadable", async (context) => {
  const entry = '{"term": 1, "command": {"x": 1}}\n';
  const files = { "node1.log": entry, "node2.log": entry, "node3.log": entry };
  const { points, remarks } = await markSubmission(await folderWith(context, files), defaultTask);
  assert(points > 0);
  assert.doesNotMatch(remarks.join(), /cannot read/);
});

test("an empty output hides no leader that the other nodes name", async (context) => {
  const folder = await folderWith(context, { ...shared, "node1.log": "" });
  const { requirements } = await markSubmission(folder, defaultTask);
  const crash = requirements.find(({ id }) => id === "crash");
  assert.match(crash?.reason ?? "", /became leader after node1.*node1\.log has no line/);
});

test("of two equal marks, the one with more evidence gives the reasons", async (context) => {
  const lab = labOf(8, 2002);
  const logs = Object.fromEntries(Object.entries(lab).filter(([name]) => !name.startsWith("node")));
  const folder = await folderWith(context, { ...logs, "a.html": await reportWith(lab) });
  const { requirements } = await markSubmission(folder, defaultTask);
  assert.equal(requirements.find(({ id }) => id === "crash")?.verdict, "missed");
});

test("beside node files that lack evidence, a written text or a damaged report withholds the mark", async (context) => {
  const output = { "node1.log": shared["node1.log"] ?? assert.fail() };
  const damaged = (await reportWith(shared)).replaceAll(/data-bytes="\d+"/g, 'data-bytes="1"');
  for (const work of [{ "report.txt": "node1 led, and then node2." }, { "report.html": damaged }]) {
    const folder = await folderWith(context, { ...output, ...work });
    assert.equal((await markSubmission(folder, defaultTask)).byHand, true);
  }
});

test("of several works, the best counts only if they are one student's, and it has all that the others have", async (context) => {
  const [old, final] = [prefixed("old/", labOf(8, 2001)), prefixed("final/", shared)];
  const rowFor = async (folder: string, files: Contents) => {
    const all = { ...prefixed(folder, files), ...prefixed("z/", fullMarks) };
    return (await markClass(await folderWith(context, all), defaultTask)).submissions[0];
  };
  const moodle = "A_1_assignsubmission_file/";
  assert.equal((await rowFor(moodle, { ...old, ...final }))?.points, 10);
  const report = { "lab-report.html": await reportBy("A", labOf(6, 2002)) };
  assert.equal((await rowFor("a/", { ...old, ...final, ...report }))?.points, 10);
  assert.match(
    (await rowFor("a/", { ...old, ...final }))?.problem ?? "",
    /final \(10 points\), old \(8 points\) may be the work of several/,
  );
  const crashOnly = prefixed("final/", Object.fromEntries(playedLab("crash n1").files));
  assert.match(
    (await rowFor(moodle, { ...old, ...crashOnly }))?.problem ?? "",
    /meet different requirements/,
  );
});

test("a better cluster from before Start Over counts, although the newer one has something else", async (context) => {
  const requirements = [
    { id: "entries", points: 3 },
    { id: "crash", points: 2 },
  ] as const;
  const folder = await folderWith(context, {
    ...prefixed("earlier/2027-01-10 05-08-16/", labOf(8, 2001)),
    ...Object.fromEntries(playedLab("crash n1").files),
  });
  assert.equal((await markSubmission(folder, { ...defaultTask, requirements })).points, 3);
});

test("a copy of the handout earns no points, unless the student has continued it", async (context) => {
  const handout = labOf(8, 2004);
  const folder = await folderWith(context, {
    ...prefixed("example/", handout),
    ...prefixed("A_1_assignsubmission_file/example/", handout),
    ...prefixed("A_1_assignsubmission_file/own/", labOf(6, 2001)),
    ...prefixed("B_2_assignsubmission_file/", handout),
    ...prefixed("C_3_assignsubmission_file/", labOf(10, 2004)),
  });
  const { submissions } = await markClass(folder, { ...defaultTask, handout: ["example"] });
  const marks = submissions.map(({ byHand, points }) => (byHand ? "by hand" : points));
  assert.deepEqual(marks, [6, "by hand", 10]);
});

test("reports without a name are not known to be one student's", async (context) => {
  const folder = await folderWith(context, {
    "a/one/report.html": await reportBy("", labOf(8, 2001)),
    "a/two/report.html": await reportBy("", shared),
    ...prefixed("z/", fullMarks),
  });
  assert.equal((await markClass(folder, defaultTask)).submissions[0]?.byHand, true);
});

test("a file that belongs to nobody is in the class's account", async (context) => {
  const folder = await folderWith(context, { ...prefixed("a/", fullMarks), "b.txt": "node1 led." });
  assert.deepEqual((await markClass(folder, defaultTask)).strays, ["b.txt"]);
});
