/**
 * The features that build on each feature, directly or not. stages.test.ts compares this with the layer table.
 *
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const dependantsOf = {
  "message-checks": ["go-lab", "own-nodes", "program-logs", "teaching"],
  "go-lab": ["program-logs"],
  "own-nodes": ["teaching"],
};

const inNode = ["test", "all-node"];
const everything = ["test", "all"];

/**
 * The sets of stages for a file outside the features. The first row that matches holds.
 *
 * @type {readonly (readonly [RegExp, readonly string[]])[]}
 */
const setsByPath = [
  [/^(?:docs\/|bench\/|media\/readme\/|[^/]+\.md$)/, []],
  [/^(?:src\/views|src\/(?:hosts|entries)\/web|media|test\/panel)\//, [...inNode, "all-pages"]],
  [
    /^src\/(?:extension\.ts|(?:hosts|entries)\/(?:vscode|language-server)\/)/,
    [...inNode, "all-vscode"],
  ],
  [/^(?:syntaxes|test\/vscode|test\/window)\//, [...inNode, "all-vscode"]],
  [/^src\/commands\//, [...inNode, "all-pages", "all-vscode"]],
  [/^src\/(?:platform|rules|(?:hosts|entries)\/cli)\//, [...inNode, "all-programs"]],
  [/^(?:src|scenarios|test\/(?:unit|commands|fixtures|regexes))\//, inNode],
];

/**
 * The names for `npm test --` that run the tests of these files at every level.
 *
 * @param {readonly string[]} changed paths from the project's folder
 * @returns {readonly string[]}
 */
export function coveringNames(changed) {
  const names = changed.flatMap(
    (file) =>
      /^(?:src|test)\/features\/([^/]+)\//.exec(file)?.[1] ??
      setsByPath.find(([path]) => path.test(file))?.[1] ??
      everything,
  );
  return names.includes("all") ? everything : [...new Set(names)];
}
