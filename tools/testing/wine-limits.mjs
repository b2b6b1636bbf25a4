/** The tests that fail under Wine for a cause that a real Windows does not have. */

/** Test files that are not started, and why. */
export const skippedTestFiles = new Map([
  ["test/commands/package/shipped.test.ts", "it needs npm and tar for Windows"],
  ["test/commands/package/repository-url.test.ts", "there is no git for Windows"],
]);

const testsByCause = {
  "Wine makes no links, not even junctions": [
    "a folder that is a link is refused",
    "files, folders and links are told apart on a plain disk",
    "files, folders and links are told apart in OneDrive",
    "the next folder removes that of a process that is gone, and no other",
    "a window that is asked stops its cluster, saves its run before it gives up the folder, and says why",
    "a user can stop the cluster of another window, or learns what to do; a program is only refused",
    "a copy has the node's own list of nodes, and the project stays as it was",
    "a file is not written through a link of the copy into the project",
    "a linked folder has a row that says why it was not read",
    "a link does not lead out of a submission",
  ],
  "node_modules has esbuild and TypeScript only for Linux": [
    "the commands, the presenter, scenarios and the reading of saved runs need nothing of Node or VS Code",
    "the checklist and its evidence can be bundled for a browser",
    "a planted global or module of Node is found, and so is VS Code",
    "the watch builds each saved change, and F5 sees a mistake until it is corrected",
    "of the source every regular expression is taken, and nothing else that has slashes",
    "an expression that is made of something else is told of",
    "a project without files is no reason to be content",
    "all kinds of places that have regular expressions of ours are looked at",
  ],
  "our scripts need Node 26, which Wine 8 cannot run": [
    "a long test runs or is counted as skipped, and never vanishes",
    "a missing program fails its stage, and the summary says how to install it",
    "stages that are left out on request are counted in the last line",
    "a trial gets the words after its name, and its exit code is passed on",
  ],
  "there is no git for Windows": [
    "a change has the edited, the moved and the new files",
    "if nothing has changed, the last commit is the change",
    "a commit that does not exist is refused",
    "if git refuses a command, the way out that Troubleshooting describes keeps every entry",
  ],
  "the taskkill of Wine 8 cannot end children": [
    "a node's children end when the program that started it is killed",
    "a crash ends a node's children, also those that have left its group",
  ],
  "Wine 8 refuses a socket with a keep-alive time, which fetch sets": [
    "a program for Node keeps the true addresses, and its calls still come to the router",
    "a program in Node.js that sends a request with a term to itself is told so",
  ],
  "Wine deletes an open file only when it is closed, and Windows at once": [
    "a log file that is saved, then deleted while its node looks, is written anew",
    "a paused cluster soon writes deleted files again, and says what a crashed node has lost",
  ],
};

/** Tests that cannot pass, each with its cause. They still run, so that we notice when one of them passes. */
export const expectedFailures = new Map(
  Object.entries(testsByCause).flatMap(([cause, names]) => names.map((name) => [name, cause])),
);
