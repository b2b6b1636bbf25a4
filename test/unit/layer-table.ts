export interface Layer {
  /** The folder or file under src. A folder inside another one comes after it. */
  readonly folder: string;
  readonly job: string;
  /** The layers that it may import. A name includes the layers inside its folder. */
  readonly imports: readonly string[];
  /** For a layer off the main path: no other files may import it, whatever their layers allow. */
  readonly usedOnlyBy?: readonly string[];
  /** `node` stands for Node's own modules. A folder named `node` may use them in any layer. */
  readonly packages?: readonly string[];
}

const core = ["raft", "trace", "cluster"];

const mainLayers: readonly Layer[] = [
  {
    folder: "platform",
    job: "files, decoding, threads, time slices, sleep, maps and binary search",
    imports: [],
    packages: ["@exodus/bytes"],
  },
  { folder: "raft", job: "the algorithm", imports: [] },
  {
    folder: "trace",
    job: "events, and the cluster that they describe",
    imports: ["raft"],
    packages: ["valibot"],
  },
  { folder: "cluster", job: "what a user can do, as data", imports: ["raft", "trace"] },
  { folder: "driver", job: "one node at work, in any world", imports: core },
  {
    folder: "rules",
    job: "the rule book, and the detectors for a trace",
    imports: [...core, "platform"],
  },
  {
    folder: "rules/linearizability",
    job: "checks what the clients of a program have seen",
    imports: [...core, "rules"],
    usedOnlyBy: ["features"],
  },
  {
    folder: "run",
    job: "one run: its source, findings and outcomes of actions",
    imports: [...core, "platform", "rules", "run/history"],
  },
  { folder: "run/history", job: "any moment of the past", imports: [...core, "platform", "rules"] },
  { folder: "run/node-output", job: "a node's events as lines of text", imports: core },
  {
    folder: "sources/simulator",
    job: "a world made of one seed",
    imports: [...core, "driver", "run"],
  },
  {
    folder: "sources/scenario",
    job: "the language of `scenarios/*.raft`",
    imports: [...core, "rules", "run", "sources/simulator"],
  },
  {
    folder: "sources/live",
    job: "a world made of sockets and files",
    imports: [...core, "driver", "platform", "run"],
    packages: ["node", "ws", "nanoid", "valibot"],
  },
  {
    folder: "sources/file-text",
    job: "places, lines, names and problems of text files",
    imports: [...core, "platform", "rules"],
  },
  {
    folder: "sources/settings",
    job: "a user's JSON with comments, and the line of each mistake",
    imports: ["sources/file-text"],
    packages: ["jsonc-parser", "valibot"],
  },
  {
    folder: "sources/other-logs",
    job: "reads the logs of other programs",
    imports: [...core, "platform", "rules", "sources/file-text"],
  },
  {
    folder: "sources/other-logs/node",
    job: "reads such logs from files, archives and exports",
    imports: [...core, "platform", "sources/file-text", "sources/other-logs"],
    packages: ["@streamparser/json", "csv-parse", "yauzl", "modern-tar"],
    usedOnlyBy: [
      "sources/node-files/disk",
      "hosts/cli",
      "hosts/language-server/other-logs",
      "features",
    ],
  },
  {
    folder: "sources/node-files",
    job: "checks the files of a folder together",
    imports: [
      ...core,
      "platform",
      "rules",
      "run",
      "sources/file-text",
      "sources/other-logs",
      "sources/live",
      "sources/scenario",
      "sources/settings",
    ],
    packages: ["valibot"],
  },
  {
    folder: "sources/node-files/disk",
    job: "finds these files on a disk, and reads them",
    imports: [
      ...core,
      "platform",
      "sources/file-text",
      "sources/other-logs",
      "sources/node-files",
      "sources/live",
      "sources/settings",
    ],
    packages: ["node", "valibot"],
  },
  {
    folder: "sources/saved",
    job: "`.rafttrace` files, and runs packed into HTML",
    imports: [...core, "platform", "rules", "run", "sources/file-text", "sources/scenario"],
    packages: ["valibot"],
  },
  {
    folder: "views/wording",
    job: "times, diagnoses, the Markdown escaper",
    imports: ["raft", "cluster", "platform", "rules"],
  },
  {
    folder: "views/wording/sentences",
    job: "the sentences about a run: events, messages, entries",
    imports: [...core, "run/history", "views/wording"],
  },
  {
    folder: "views/wording/narrator",
    job: "says why a node did something",
    imports: [...core, "views/wording"],
  },
  { folder: "views/frame", job: "connects a page to its host", imports: ["trace"] },
  {
    folder: "views/counterexample",
    job: "draws the steps to a failure of a short test",
    imports: ["views/wording"],
    packages: ["lit"],
  },
  {
    folder: "views/panel",
    job: "the page of the panel",
    imports: [
      ...core,
      "platform",
      "rules",
      "run/history",
      "views/wording",
      "views/frame",
      "views/counterexample",
    ],
    packages: ["lit", "valibot"],
  },
  {
    folder: "views/node-output",
    job: "the page with the nodes' output side by side",
    imports: ["raft", "trace", "run/node-output", "views/wording", "views/frame"],
    packages: ["lit", "valibot"],
  },
  {
    folder: "views/pictures",
    job: "the panel's views as SVG files",
    imports: ["raft", "views/wording", "views/panel"],
  },
  {
    folder: "views/presenter",
    job: "turns a run into updates for the pages",
    imports: [...core, "rules", "run", "views/wording", "views/panel", "views/node-output"],
  },
  {
    folder: "commands",
    job: "what the panel's commands do, in any host",
    imports: [
      ...core,
      "platform",
      "rules",
      "run",
      "sources/simulator",
      "sources/scenario",
      "sources/live",
      "sources/saved",
      "views/wording",
      "views/panel",
      "views/pictures",
      "views/presenter",
    ],
  },
  { folder: "hosts/library", job: "the exports of `raft-lab/core`", imports: [...core, "driver"] },
  {
    folder: "hosts/cli",
    job: "the command `raft-lab`",
    imports: [...core, "platform", "rules", "run", "sources", "views/wording"],
    packages: ["node"],
  },
  {
    folder: "hosts/language-server",
    job: "diagnostics, hover and outline",
    imports: [
      ...core,
      "platform",
      "rules",
      "sources/file-text",
      "sources/other-logs",
      "sources/node-files",
      "sources/live",
      "sources/scenario",
      "views/wording",
    ],
    packages: ["node", "vscode-languageserver", "vscode-languageserver-textdocument"],
  },
  {
    folder: "hosts/vscode",
    job: "the extension",
    imports: [...core, "driver", "platform", "rules", "run", "sources", "views", "commands"],
    packages: ["vscode", "vscode-languageclient"],
  },
  {
    folder: "hosts/web",
    job: "`raft-lab.html`, one web page",
    imports: [...core, "platform", "rules", "run", "sources", "views", "commands"],
    packages: ["lit", "valibot"],
  },
];

const forCli = [...core, "platform", "rules", "run", "sources", "views/wording", "hosts/cli"];
const forWindow = [...core, "platform", "rules", "run", "sources", "views", "commands"];

const featureLayers: readonly Layer[] = [
  {
    folder: "features/message-checks",
    job: "what go-lab and own-nodes share",
    imports: ["features/message-checks"],
  },
  {
    folder: "features/message-checks/observed",
    job: "detectors for the messages of a student's Raft",
    imports: [...core, "platform", "rules"],
  },
  {
    folder: "features/message-checks/translation",
    job: "reads the messages of a student's Raft, in any language",
    imports: [...core, "platform", "rules", "sources/settings", "features/message-checks/observed"],
    packages: ["node", "valibot"],
  },
  {
    folder: "features/message-checks/wording",
    job: "findings, and what was checked, in words",
    imports: ["rules", "sources/file-text", "views/wording", "features/message-checks/observed"],
  },

  {
    folder: "features/go-lab",
    job: "records the tests of a student's Raft in Go",
    imports: [
      "raft",
      "trace",
      "platform",
      "rules",
      "run",
      "features/go-lab/lab-check",
      "features/go-lab/service",
      "features/message-checks",
    ],
    packages: ["node", "web-tree-sitter", "valibot"],
  },
  {
    folder: "features/go-lab/lab-check",
    job: "makes one result of many runs",
    imports: [...core, "platform", "rules", "features/message-checks"],
  },
  {
    folder: "features/go-lab/service",
    job: "checks a service on top of Raft",
    imports: [...core, "platform", "rules", "features/message-checks"],
  },
  {
    folder: "features/go-lab/wording",
    job: "results in words",
    imports: [
      "raft",
      "cluster",
      "platform",
      "rules",
      "views/wording",
      "features/go-lab/lab-check",
      "features/message-checks",
    ],
  },
  {
    folder: "features/go-lab/pages/lab-result",
    job: "the page with the result of Check My Lab",
    imports: ["views/wording", "views/frame", "views/counterexample", "features/go-lab/wording"],
    packages: ["lit", "valibot"],
  },
  {
    folder: "features/go-lab/cli",
    job: "its subcommands",
    imports: [...forCli, "features/go-lab", "features/message-checks"],
    packages: ["node"],
  },
  {
    folder: "features/go-lab/vscode",
    job: "its part of the extension",
    imports: [...forWindow, "hosts/vscode", "features/go-lab", "features/message-checks"],
    packages: ["vscode"],
  },

  {
    folder: "features/own-nodes",
    job: "starts the nodes of a student, and routes their messages",
    imports: [
      ...core,
      "platform",
      "rules",
      "run",
      "sources/file-text",
      "features/message-checks",
      "sources/simulator",
      "sources/settings",
    ],
    packages: ["node", "valibot", "htmlparser2", "protobufjs", "yaml"],
  },
  {
    folder: "features/own-nodes/wording",
    job: "the summary of a run in words",
    imports: ["raft", "cluster", "platform", "rules", "views/wording", "features/message-checks"],
  },
  {
    folder: "features/own-nodes/cli",
    job: "its subcommands",
    imports: [...forCli, "features/own-nodes", "features/message-checks"],
    packages: ["node"],
  },
  {
    folder: "features/own-nodes/vscode",
    job: "its part of the extension",
    imports: [...forWindow, "hosts/vscode", "features/own-nodes", "features/message-checks"],
    packages: ["vscode"],
  },

  {
    folder: "features/program-logs",
    job: "plays the logs of other programs, and learns their line forms",
    imports: [
      ...core,
      "platform",
      "rules",
      "run",
      "sources/file-text",
      "sources/other-logs",
      "sources/node-files",
      "sources/settings",
      "features/go-lab",
    ],
  },
  {
    folder: "features/program-logs/cli",
    job: "its subcommands",
    imports: [...forCli, "features/program-logs"],
    packages: ["node"],
  },
  {
    folder: "features/program-logs/vscode",
    job: "its part of the extension",
    imports: [...forWindow, "hosts/vscode", "features/program-logs"],
    packages: ["vscode"],
  },

  {
    folder: "features/teaching",
    job: "its guide and its exports",
    imports: ["features/teaching/marking"],
  },
  {
    folder: "features/teaching/pages/marks",
    job: "the page with the marks of a class",
    imports: ["raft", "views/wording", "views/frame"],
    packages: ["lit", "valibot"],
  },
  {
    folder: "features/teaching/pages/report",
    job: "the page of the report's editor",
    imports: ["raft", "views/wording", "views/frame"],
    packages: ["lit", "valibot"],
  },
  {
    folder: "features/teaching/pages/checklist",
    job: "the page of the lab's list in the side bar",
    imports: ["views/frame"],
    packages: ["lit", "valibot"],
  },
  {
    folder: "features/teaching/pages/practice",
    job: "the page of puzzles and questions",
    imports: ["raft", "views/wording", "views/panel", "views/frame"],
    packages: ["lit", "valibot"],
  },
  {
    folder: "features/teaching/tour",
    job: "the guided tour",
    imports: [...core, "run", "sources/simulator", "sources/scenario", "views/wording"],
  },
  {
    folder: "features/teaching/board",
    job: "a game as boards, moves and films, in words",
    imports: [...core, "sources/scenario", "views", "features/teaching/pages"],
  },
  {
    folder: "features/teaching/puzzles",
    job: "our puzzles, an attempt at one, and its films",
    imports: [
      ...core,
      "platform",
      "sources/scenario",
      "views",
      "features/teaching/pages",
      "features/teaching/board",
    ],
  },
  {
    folder: "features/teaching/questions",
    job: "questions made from a seed",
    imports: [
      ...core,
      "sources/simulator",
      "sources/scenario",
      "views",
      "features/teaching/pages",
      "features/teaching/board",
    ],
  },
  {
    folder: "features/teaching/answers",
    job: "a student's moves and answers, and what they reach",
    imports: [
      ...core,
      "platform",
      "sources/scenario",
      "views",
      "features/teaching/pages",
      "features/teaching/board",
      "features/teaching/puzzles",
      "features/teaching/questions",
      "sources/settings",
    ],
    packages: ["valibot"],
  },
  {
    folder: "features/teaching/practice",
    job: "the course, what is done, and the screens of its exercises",
    imports: [
      ...core,
      "platform",
      "views",
      "features/teaching/pages",
      "features/teaching/questions",
      "features/teaching/puzzles",
      "features/teaching/answers",
      "sources/settings",
    ],
    packages: ["valibot"],
  },
  {
    folder: "features/teaching/report",
    job: "the lab report",
    imports: [
      ...core,
      "platform",
      "rules",
      "run",
      "sources/live",
      "sources/file-text",
      "sources/other-logs",
      "sources/node-files",
      "sources/saved",
      "views",
      "features/teaching/pages",
      "features/teaching/answers",
      "features/teaching/puzzles",
      "features/teaching/questions",
    ],
    packages: ["entities", "htmlparser2"],
  },
  {
    folder: "features/teaching/marking",
    job: "marks the submissions of a class",
    imports: [
      ...core,
      "platform",
      "run/history",
      "rules",
      "sources/file-text",
      "sources/other-logs",
      "sources/node-files",
      "sources/saved",
      "views/wording",
      "features/teaching/answers",
      "features/teaching/puzzles",
      "features/teaching/questions",
      "features/teaching/report",
      "sources/settings",
    ],
    packages: ["valibot"],
  },
  {
    folder: "features/teaching/checklist",
    job: "the lab as a list: how far a student is, and the next move",
    imports: [
      ...core,
      "platform",
      "rules",
      "run/history",
      "sources/file-text",
      "sources/other-logs",
      "sources/node-files",
      "sources/saved",
      "sources/live",
      "views",
      "features/teaching/pages",
      "features/teaching/answers",
      "features/teaching/marking",
      "features/teaching/report",
    ],
  },
  {
    folder: "features/teaching/commands",
    job: "the commands of the tour, the practice and the list, in any host",
    imports: [
      ...core,
      "run",
      "views/wording",
      "views/panel",
      "views/presenter",
      "commands",
      "features/teaching/checklist",
      "features/teaching/pages/practice",
      "features/teaching/tour",
      "features/teaching/puzzles",
      "features/teaching/questions",
      "features/teaching/answers",
      "features/teaching/practice",
    ],
  },
  {
    folder: "features/teaching/cli",
    job: "its subcommands",
    imports: [...forCli, "features/teaching"],
    packages: ["node"],
  },
  {
    folder: "features/teaching/vscode",
    job: "its part of the extension",
    imports: [...forWindow, "hosts/vscode", "features/teaching", "features/own-nodes"],
    packages: ["vscode"],
  },
  {
    folder: "features/teaching/web",
    job: "its part of the web page",
    imports: [...forWindow, "hosts/web", "features/teaching"],
    packages: ["lit", "valibot"],
  },
];

const entryLayers: readonly Layer[] = [
  {
    folder: "entries",
    job: "the entry points, which join each host with its features",
    imports: [...forWindow, "hosts", "features"],
    packages: ["node", "vscode", "vscode-languageserver"],
  },
  {
    folder: "extension.ts",
    job: "activates the extension",
    imports: ["trace", "commands", "hosts/vscode", "features", "entries"],
    packages: ["vscode"],
  },
];

/** Who may import whom, from the bottom up. architecture.test.ts fails when the code breaks this table. */
export const layerTable = [...mainLayers, ...featureLayers, ...entryLayers];

/** The folders under src that a reader of the main path may skip. ARCHITECTURE.md lists them, too. */
export const offMainPath = [
  "features",
  "hosts/cli",
  "hosts/language-server/other-logs",
  "hosts/library",
  "hosts/web",
  "rules/linearizability",
  "sources/node-files/pastes",
  "sources/other-logs",
  "sources/saved",
  "sources/scenario",
  "sources/simulator",
  "views/counterexample",
  "views/panel/lessons",
  "views/panel/programs",
  "views/presenter/panel/lessons",
  "views/presenter/panel/programs",
  "views/wording/programs",
];

/** Some of these lie inside a layer of the main path. Of that layer, only these files may import them. */
export const callersInLayer: Readonly<Record<string, readonly string[]>> = {
  "hosts/language-server/other-logs": ["problem-reporter.ts", "serve.ts", "watched-lab.ts"],
  "views/panel/lessons": ["main.ts"],
  "views/panel/programs": ["inspector/view/node.ts", "toolbar/view/status-view.ts"],
  "views/presenter/panel/lessons": ["index.ts", "panel/panel-session.ts"],
  "views/presenter/panel/programs": [
    "panel/event-list.ts",
    "panel/panel-session.ts",
    "panel/selection-detail.ts",
  ],
  "views/wording/programs": ["index.ts"],
};
