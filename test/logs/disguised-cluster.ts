/** Draws the logs of a cluster, and the names, folders, titles, prompts and commands under which a user hands them to us. */
import { RandomGenerator } from "../../src/sources/simulator/index.ts";

export interface DisguisedCluster {
  readonly files: Readonly<Record<string, string>>;
  /** True if one node has another command at an index and term that another node has, too. */
  readonly hasConflict: boolean;
  /** True if the names or a deletion say that the odd log is of another run. */
  readonly isApart: boolean;
}

export function disguisedCluster(seed: number): DisguisedCluster {
  const random = new RandomGenerator(seed);
  const hasConflict = random.below(3) > 0;
  const { logs, odd } = drawLogs(random, hasConflict);
  const isApart = hasConflict && random.below(6) === 0;
  const paths = drawPaths(random, logs.length);
  if (random.below(2) === 0) {
    const named = isApart ? withRunNames(random, paths, odd) : paths;
    const files = Object.fromEntries(named.map((path, node) => [path, logs[node] ?? ""]));
    return { files, hasConflict, isApart };
  }
  const text = drawPaste(random, logs, paths, isApart ? odd : undefined);
  return { files: { [pick(random, "terminal.log", "copy.txt")]: text }, hasConflict, isApart };
}

function pick<Value>(random: RandomGenerator, ...values: readonly [Value, ...Value[]]): Value {
  return random.pick(values) ?? values[0];
}

/** The last log is the odd one. The logs may lag, but each has the entry of the conflict. */
function drawLogs(random: RandomGenerator, hasConflict: boolean) {
  const [nodes, length] = [2 + random.below(3), 1 + random.below(5)];
  const [odd, changed, hasIndexes] = [nodes - 1, random.below(length), random.below(2) === 0];
  const commandOf = pick<(value: number) => unknown>(
    random,
    (value) => ({ x: value }),
    (value) => `x=${value}`,
    (value) => ({ key: "config", value }),
  );
  let term = 1;
  const terms = Array.from({ length }, () => (term += random.below(2)));
  const logs = Array.from({ length: nodes }, (_, node) =>
    terms
      .slice(0, changed + 1 + random.below(length - changed))
      .map((each, at) => {
        const command = commandOf(hasConflict && node === odd && at === changed ? 99 : at);
        return `${JSON.stringify({ ...(hasIndexes && { index: at + 1 }), term: each, command })}\n`;
      })
      .join(""),
  );
  return { logs, odd };
}

const words = [
  "leader",
  "follower",
  "oak",
  "elm",
  "alice",
  "mine",
  "lab",
  "test",
  "east",
  "second",
];

/** In a layout, # is the number of a node, and @ any word. */
function drawPaths(random: RandomGenerator, count: number): readonly string[] {
  const layouts = [
    "node#.log n#.jsonl raft-#.log raft_200#.log 800#.txt server-127.0.0.1-700#.log 127.0.0.1_800#.log",
    "@.log @_log.jsonl cluster_@.log lab4-@.log node#-173641234#.log host1-800#.log node1-#.log",
    "node#/raft.log data#/raft.log data#/log#.json data/node#/log/entries.log @/raft.log @/@.log @/node#.log @/data/@.log",
  ].flatMap((line) => line.split(" "));
  const [layout = "", first] = [random.pick(layouts), random.below(words.length)];
  const paths = Array.from({ length: count }, (_, node) =>
    layout
      .replaceAll("#", `${node + 1}`)
      .replaceAll("@", words[(first + node) % words.length] ?? ""),
  );
  // One node may have a name of another kind.
  const renamed = (paths[count - 1] ?? "").replace(/[^/]+$/, "other.log");
  return random.below(4) === 0 && !renamed.includes("/") ? paths.with(count - 1, renamed) : paths;
}

function withRunNames(random: RandomGenerator, paths: readonly string[], odd: number) {
  const [first, second] = pick(random, ["run1", "run2"], ["task_a", "task_b"], ["new", "old"]);
  return paths.map((path, node) => `${node === odd ? second : first}/${path}`);
}

/** Each shows the working folder in its own way, or not at all. */
const prompts: readonly ((folder: string) => string)[] = [
  () => "$ ",
  (folder) => `(raft) me@laptop:~/${folder}$ `,
  (folder) => `me@Mac ${folder.split("/").at(-1)} % `,
  (folder) => `[me@vm1 ${folder.split("/").at(-1)}]$ `,
  (folder) => `➜  ${folder.split("/").at(-1)} git:(main) ✗ `,
  (folder) => `me@PC MINGW64 ~/${folder} (main)\n$ `,
  (folder) => `PS C:\\Users\\me\\${folder.replaceAll("/", "\\")}> `,
];

/** None of them deletes a printed file. */
const otherCommands = [
  "ls -l",
  "make clean",
  "./restart-cluster.sh",
  "docker compose down -v",
  "frobnicate --all",
  "kill 4711",
  "rm tmp/*.log",
  "rm -r build",
  "rm *.tmp",
];

/** All files are deleted before the log of the node `afterDeletion` is printed. */
function drawPaste(
  random: RandomGenerator,
  logs: readonly string[],
  paths: readonly string[],
  afterDeletion: number | undefined,
): string {
  const promptIn = random.pick(prompts) ?? (() => "");
  const prompt = promptIn("Lab 4");
  const byTitle = (title: string) => (path: string) => `${title.replace("@", path)}\n`;
  const byFolder = (path: string, log: string) => {
    const [folder, file] = [path.split("/").slice(0, -1).join("/"), path.split("/").at(-1)];
    const [inside, back] = [promptIn(`Lab 4/${folder}`), folder.replaceAll(/[^/]+/g, "..")];
    if (folder === "") return `${prompt}cat ./${file}\n${log}`;
    return `${prompt}cd ${folder}\n${inside}cat ${file}\n${log}${inside}cd ${back}\n`;
  };
  const ofFiles: readonly ((path: string, log: string, node: number) => string)[] = [
    (path, log) => `${prompt}cat ${path}\n${log}`,
    (path, log) => `${prompt}jq -c . ${path}\n${log}`,
    byFolder,
  ];
  const ofOthers: typeof ofFiles = [
    (path, log) => byTitle("# @")(path) + log,
    (_, log, node) => `The log of node ${node + 1}:\n${log}`,
    (_, log, node) => `${prompt}curl -s localhost:800${node}/log\n${log}`,
    (_, log, node) => `${prompt}ssh ${words[node]} cat raft.log\n${log}`,
    (_, log, node) => `${prompt}./dump --who=${words[node]}\n${log}`,
  ];
  const ways = afterDeletion === undefined ? [...ofFiles, ...ofOthers] : ofFiles;
  const usual = random.pick(ways);
  const printOf = (node: number) =>
    (random.below(4) === 0 ? random.pick(ways) : usual)?.(
      paths[node] ?? "",
      logs[node] ?? "",
      node,
    );
  return logs
    .map((_, node) => {
      const isAgain = node !== afterDeletion && node > 0 && random.below(4) === 0;
      const before = [
        isAgain ? printOf(random.below(node)) : "",
        random.below(3) === 0 ? `${prompt}${random.pick(otherCommands)}\n` : "",
        node === afterDeletion ? `${prompt}rm -r *\n` : "",
      ];
      return `${before.join("")}${printOf(node)}`;
    })
    .join("");
}
