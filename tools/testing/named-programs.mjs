/**
 * @typedef {object} NamedProgram
 * @property {string} purpose one line of the list that a developer gets without a name
 * @property {readonly string[]} command the parameters of Node; the developer's words follow them
 * @property {readonly string[]} [build] the flags of build.ts, if the program needs dist/
 */

/**
 * The programs behind `npm run bench -- NAME` and `npm run trial -- NAME`. Each lists its options at its top.
 *
 * @type {Readonly<Record<"bench" | "trial", Readonly<Record<string, NamedProgram>>>>}
 */
export const namedPrograms = {
  bench: {
    all: program("bench/all.ts", "the next ten, one after the other"),
    ...parts({
      raft: "entries a second through three nodes in one process",
      simulation: "simulated events a second",
      live: "commits a second of a live cluster, beside etcd",
      rest: "the CPU time of nine nodes at rest",
      elections: "how long simulated elections take",
      linearizability: "the time to check client histories",
      runs: "the time to open a saved run, and to seek in it",
      recorder: "the time and memory to read a recording",
      sizes: "the sizes of the bundles and of the package",
      activation: "the time to activate in VS Code",
      windowRest: "the CPU time of a whole VS Code at rest",
      liveElections: "how long live elections take",
    }),
    soak: program("bench/soak.ts", "the heap and the delays of a cluster over 30 minutes"),
    panel: program("bench/panel.ts", "the time for a frame of the panel"),
    page: program("bench/page.ts", "the web page, beside RaftScope"),
    logs: program("bench/logs.ts", "the time until a log has its diagnostics"),
    "logs:first": program("bench/first-finding.ts", "the time to the first finding in a large log"),
    "logs:line": program(
      "bench/log-line.ts",
      "the time until a new line has its tick, beside plain text",
      [],
    ),
    "submit:cost": program(
      "bench/submit-cost.ts",
      "the CPU time of a start, a submit and a crash, by process",
    ),
    "submit:lag": program(
      "bench/submit-lag.ts",
      "how long the panel and the logs lag behind a commit",
    ),
    "logs:large": program("bench/large-logs.ts", "large logs, beside lnav", ["--command"]),
    recording: program("bench/recording-cost.ts", "what recording a Go test costs", ["--command"]),
    bugs: program("bench/bugs.ts", "the seconds until a check shows the first bug of a Go lab"),
    virtual: program("bench/virtual-time.ts", "seeds of a search, beside the plain Go test"),
    router: program("bench/router.ts", "the router between a student's own nodes"),
  },
  trial: {
    branches: program("test/branches.ts", "branches each of N seeds at five moments"),
    compare: program(
      "test/compare/main.ts",
      "shows what a user would see differently than with a commit",
      ["--command"],
    ),
    determinism: program("test/determinism.ts", "runs N seeds twice, and once in another Node"),
    environments: program(
      "test/environments/play.ts",
      "plays random students on an imitated laptop",
    ),
    lines: program("tools/testing/lines.ts", "counts the lines of src and of the main path"),
    paper: program("tools/paper/main.ts", "repeats Figure 16 of the paper"),
    "sabotage:shrink": program(
      "test/sabotage/shrink.ts",
      "shrinks a seed that shows a planted bug",
    ),
    "puzzles:shortest": program("tools/puzzles/shortest.ts", "searches for shorter solutions"),
    "logs:seeds": program("test/logs/seeds.ts", "checks the node files of N correct runs"),
    "logs:dialects": program("test/logs/dialect-seeds.ts", "the same in other programs' logs"),
    "logs:disguises": program("test/logs/disguises.ts", "the same with lost and reworded lines"),
    "logs:appended": program("test/logs/appended.ts", "the same with several runs in one file"),
    "logs:colours": program("test/logs/colours.ts", "compares our colours with VS Code's for logs"),
    "logs:mistakes": program("test/logs/mistakes.ts", "changes one line of N correct folders"),
    "logs:recorded": program(
      "test/logs/recorded/main.ts",
      "holds the prints of Go labs against their recordings",
      ["--command"],
    ),
    "logs:etcd": program("test/logs/real-cluster/main.ts", "checks the logs of a real etcd"),
    "logs:sabotage": program("test/logs/sabotage.ts", "plants bugs that the files must show"),
    "recorder:runs": program(
      "test/features/go-lab/recorder/runs.ts",
      "records a correct Raft in Go N times",
    ),
    "recorder:disguises": program(
      "test/features/go-lab/recorder/disguises.ts",
      "reads it in N disguises",
    ),
    "recorder:planted": program(
      "test/features/go-lab/recorder/planted/main.ts",
      "plants mistakes in finished labs",
    ),
    "recorder:replay": program(
      "test/features/go-lab/recorder/replay-trial.ts",
      "counts the right verdicts after an edit",
    ),
    "recorder:short": program(
      "test/features/go-lab/recorder/short-seeds.ts",
      "plays N seeds of the short test",
    ),
    "recorder:stalls": {
      purpose: "records bugs that stop progress; needs a quiet machine",
      command: ["--test", "test/features/go-lab/recorder/stalls.ts"],
    },
    "own-nodes:runs": program(
      "test/features/own-nodes/own-nodes/runs.ts",
      "runs correct own nodes N times",
    ),
    "own-nodes:disguises": program(
      "test/features/own-nodes/own-nodes/disguises.ts",
      "reads them in N disguises",
    ),
    regexes: program("test/regexes/check-regexes.ts", "checks each new regular expression"),
    vscode: program("test/vscode/run.ts", "runs chosen tests inside VS Code", ["--tests"]),
    windows: program("tools/testing/windows.mjs", "runs chosen test files under Wine"),
    look: program(
      "test/window/pictures.ts",
      "takes pictures of a real VS Code, in four themes and four widths",
      [],
    ),
  },
};

/**
 * @param {string} file
 * @param {string} purpose
 * @param {readonly string[]} [build]
 * @returns {NamedProgram}
 */
function program(file, purpose, build) {
  return { purpose, command: [file], ...(build && { build }) };
}

/** @param {Readonly<Record<string, string>>} purposes of the parts of bench/all.ts */
function parts(purposes) {
  return Object.fromEntries(
    Object.entries(purposes).map(([name, purpose]) => [
      name,
      { purpose, command: ["bench/all.ts", "--only", name] },
    ]),
  );
}
