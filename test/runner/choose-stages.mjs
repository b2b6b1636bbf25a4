import { dependantsOf } from "./covering-tests.mjs";
import { forAll, forRelease, forTest, whole } from "./stages.mjs";
import { featureNames, featureOf } from "./test-files.mjs";

/** @typedef {import("./stages.mjs").Stage} Stage */

const everyStage = [...forTest, ...forAll, ...forRelease];

/** Each of these runs a part of a stage that the release runs whole. */
const parts = [
  ...everyStage.map(({ name }) => name).filter((name) => name.endsWith(":long")),
  "seeds",
  "seeds:more",
  "regexes",
  "environments",
];

/** @type {ReadonlyMap<string, readonly Stage[]>} */
const sets = new Map([
  ["test", forTest],
  ["all", forAll],
  ["release", everyStage.filter(({ name }) => !parts.includes(name))],
  ...forAll
    .map(jobOf)
    .map((job) => /** @type {const} */ ([job, forAll.filter((stage) => jobOf(stage) === job)])),
]);

/**
 * The stages of a run, with the stages that they need.
 *
 * @param {string} set in the set `release`, the stages include their repetitions
 * @param {readonly string[]} names of stages, sets and features, or `main`; they replace the stages of the set
 * @returns {readonly Stage[]}
 */
export function chooseStages(set, names = []) {
  const ofSet = sets.get(set);
  if (ofSet === undefined) {
    throw new Error(`There is no set ${set}. The sets are: ${[...sets.keys()].join(", ")}.`);
  }
  const asked = names.length > 0 ? namedStages(names) : ofSet;
  // Without a file, Node would run every test that it finds.
  const wanted = asked.filter(({ files }) => files?.length !== 0);
  if (wanted.length === 0) throw new Error("These stages have no test files.");
  const chosen = [...wanted, ...wanted.flatMap(stagesBefore)];
  const stages = everyStage.flatMap(({ name }) => chosen.find((each) => each.name === name) ?? []);
  return set === "release" ? stages.map(whole) : stages;
}

/**
 * The last lines of a set's summary.
 *
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const notCovered = {
  test: [
    "Not covered: lint, types, format, long tests, most unit tests of the features, imitated laptops,",
    "a real VS Code, the pages in a browser, Go, Python, packaging and the promises of earlier releases.",
    "Run them with: npm run test:all",
  ],
  all: [
    "Not covered: the stages of npm test, whole series, other sizes, themes and origins,",
    "Wine, Firefox, WebKit and VS Code 1.105.",
    "Run everything with: npm run test:release",
  ],
};

/**
 * The job of .github/workflows/tests.yml that runs a stage of the set `all`. Each job is a set, too.
 *
 * @param {Stage} stage
 */
function jobOf({ needs }) {
  if (needs === undefined) return "all-node";
  if (needs.includes("server newest")) return "all-vscode";
  return needs.includes("chromium") ? "all-pages" : "all-programs";
}

/**
 * @param {readonly string[]} asked
 * @returns {readonly Stage[]}
 */
function namedStages(asked) {
  const names = asked.flatMap(
    (word) => sets.get(word)?.map(({ name }) => name) ?? [word, ...(dependantsOf[word] ?? [])],
  );
  const features = ["main", ...featureNames];
  const stages = everyStage.map(({ name }) => name);
  const unknown = names.find((name) => !features.includes(name) && !stages.includes(name));
  if (unknown !== undefined) {
    throw new Error(
      `There is no feature or stage ${unknown}. The features are: ${features.join(", ")}. The stages are: ${stages.join(", ")}.`,
    );
  }
  return everyStage.flatMap((stage) => {
    if (names.includes(stage.name)) return stage;
    if (forRelease.includes(stage)) return [];
    if (stage.isMainPath === true && names.includes("main")) return stage;
    return {
      ...stage,
      files: (stage.files ?? []).filter((file) => names.includes(featureOf(file))),
    };
  });
}

/**
 * @param {Stage} stage
 * @returns {readonly Stage[]}
 */
function stagesBefore({ after = [] }) {
  const direct = everyStage.filter(({ name }) => after.includes(name));
  return [...direct, ...direct.flatMap(stagesBefore)];
}
