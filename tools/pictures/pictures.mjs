/**
 * `npm run pictures`: takes new pictures for the README and for the pages under docs/.
 *
 * Six tests take them: lab.test.ts, journey.test.ts, practice.test.ts, seed.test.ts and lab-result.test.ts (which
 * need Go and Delve) in test/window, and test/features/teaching/panel/marks.test.ts. tour-pictures.ts takes those of the tour,
 * the other scripts of this folder one each, and lab-animation.ts films the animation, which needs ffmpeg.
 */
import { cp, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { bootstrap } from "../setup/bootstrap.mjs";
import { root, runQuietly, timed } from "../setup/npm.mjs";
import { whyMissing } from "../setup/programs.mjs";

/** The name of each picture in the tests, and its name in the README. */
const pictures = {
  "lab-still-down": "panel",
  "lab-done": "report",
  "journey-node-output": "node-output",
  "lab-changed": "log",
  "seed-print": "seed",
  "seed-debugger": "debug",
  "answer-3": "answer",
  "own-nodes-bug": "own-nodes",
  "any-log": "any-log",
  "real-log": "real-log",
  experiment: "experiment",
  marks: "marks",
  practice: "practice",
  "tour/1366-light/27": "tour-commit",
  "tour/1366-dark/50": "tour-split",
};

const node = process.execPath;
await bootstrap();
const lacking =
  whyMissing("go") ?? whyMissing("delve") ?? whyMissing("python") ?? whyMissing("ffmpeg");
if (lacking !== undefined) throw new Error(`Not all pictures can be taken. ${lacking}`);
await timed("Building", () => runQuietly(node, ["build.ts", "--tests"]));
await timed("Filming the lab", () => runQuietly(node, ["tools/pictures/lab-animation.ts"]));
const tests = [
  "--test",
  "--test-name-pattern",
  "by clicks|of three nodes side by side",
  "test/window/journey.test.ts",
];
await timed("Doing the lab in VS Code", () => runQuietly(node, tests));
await timed("Writing a report", () => runQuietly(node, ["--test", "test/window/lab.test.ts"]));
await timed("Solving puzzles", () =>
  runQuietly(node, ["--test", "test/features/teaching/window/practice.test.ts"]),
);
await timed("Debugging a seed", () =>
  runQuietly(node, ["--test", "test/features/go-lab/window/seed.test.ts"]),
);
await timed("Checking a lab", () =>
  runQuietly(node, ["--test", "test/features/go-lab/window/lab-result.test.ts"]),
);
await timed("Testing own nodes", () => runQuietly(node, ["tools/pictures/own-nodes-picture.ts"]));
await timed("Changing a log", () => runQuietly(node, ["tools/pictures/any-log-picture.ts"]));
await timed("Opening a real log", () => runQuietly(node, ["tools/pictures/real-log-picture.ts"]));
await timed("Isolating a leader", () => runQuietly(node, ["tools/pictures/experiment-picture.ts"]));
const marks = [
  "--test",
  "--test-name-pattern",
  "by keys alone",
  "test/features/teaching/panel/marks.test.ts",
];
await timed("Marking a class", () => runQuietly(node, marks));
await timed("Taking the tour", () => runQuietly(node, ["tools/pictures/tour-pictures.ts"]));
await mkdir(join(root, "media/readme"), { recursive: true });
for (const [taken, name] of Object.entries(pictures)) {
  const file = join("media/readme", `${name}.png`);
  await cp(join(root, "out/pictures/newest", `${taken}.png`), join(root, file));
  console.log(file);
}
