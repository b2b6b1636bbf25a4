import type { Checkout } from "./checkout.ts";
import { declarationsOf } from "./declarations.ts";
import { stringsIn, type Part } from "./part.ts";

/** The commands, the function that reads their argument, and arguments to call it with. */
const argumentCalls: readonly (readonly [string, string, readonly unknown[]])[] = [
  ["raftLab.startCluster", "startArgument", [{ size: 3, startAnew: true }, undefined]],
  ["raftLab.submitEntry", "submitArgument", ["x=1", { text: "x=1", node: "n1" }]],
  ["raftLab.readValue", "readArgument", ["x", { name: "x", node: "n1" }, { name: null }]],
  [
    "raftLab.crashNode restartNode transferLeadership takeSnapshot openNodeAccount openReplicatedLog",
    "nodeArgument",
    ["n1", "node1", "127.0.0.1:8000", { node: "n1" }, { id: "n1" }],
  ],
  ["raftLab.setSpeed", "speedArgument", [2, { speed: 0.5 }]],
  ["raftLab.addNode", "standingArgument", ["voter", "learner", { as: "learner" }]],
  [
    "raftLab.removeNode",
    "isConfirmedArgument",
    [{ node: "n1", isConfirmed: true }, { node: "n1" }],
  ],
  ["raftLab.copyEntry", "entryArgument", [1, { index: 2 }]],
  [
    "raftLab.checkLogs playScenario",
    "uriArgument",
    ["file:///a/b", { scheme: "file", path: "/a b/c" }],
  ],
  [
    "raftLab.startSimulation",
    "simulationArgument",
    [{ size: 5, seed: 7, speed: 2, timing: "paper", isUnreliable: true, without: ["a-rule"] }, {}],
  ],
  ["raftLab.goOnFromHere", "goOnArgument", [{ event: 12, seed: 3 }]],
  [
    "raftLab.addBookmark removeBookmark goToBookmark",
    "bookmarkArgument",
    ["a note", 12, { seq: 12, text: "a note" }],
  ],
  ["raftLab.runUntil", "conditionArgument", [{ until: "commit", term: 2, index: 3, node: "n1" }]],
  [
    "raftLab.saveRun openRun exportPicture markClass",
    "fileArgument",
    ["/a/b", { uri: "file:///a/b" }, { scheme: "file", path: "/a b/c" }],
  ],
  [
    "raftLab.writeReport",
    "reportArgument",
    [{ out: "/a/r.md", from: "/a/lab", title: "T", name: "N", replaces: true }, { out: "/a/r.md" }],
  ],
  ["raftLab.partition", "groupsArgument", [{ groups: [["n1", "n2"], ["n3"]] }]],
  ["raftLab.partition", "sideArgument", [{ nodes: ["n1"] }]],
  ["raftLab.cutLink healLink", "linkArgument", [{ from: "n1", to: "n2", isOneWay: true }]],
  [
    "raftLab.disturbNetwork",
    "troubleArgument",
    [{ delay: 5 }, { delay: { min: 1, max: 9 }, loss: 0.5 }],
  ],
  ["raftLab.dropMessage duplicateMessage holdMessage", "messageArgument", [4, { message: 4 }]],
  ["raftLab.holdMessage", "millisArgument", [{ message: 4, millis: 50 }]],
];

/** These commands read their arguments in files that need VS Code. So only the names are compared. */
const argumentFiles = {
  "raftLab.recordTest test": "test-choice.ts",
  "raftLab.recordTest way": "way-choice.ts",
  "raftLab.recordTest repeat": "repeat-choice.ts",
  "raftLab.goToCode": "go-to-code.ts",
  "raftLab.exportPicture": "export-picture.ts",
};

/** What users and other extensions rely on in VS Code. */
export const extensionParts: Readonly<Record<string, Part>> = {
  extension(checkout) {
    const { publisher, name, activationEvents, extensionKind, engines } = manifestOf(checkout);
    return { id: `${publisher}.${name}`, activationEvents, extensionKind, engines };
  },
  commands: contributed(({ commands }) => byKey(commands, "command", () => "command")),
  async commandArguments(checkout) {
    const results: Record<string, unknown> = {};
    for (const [commands, name, calls] of argumentCalls) {
      const read = await checkout.load(name);
      if (typeof read !== "function") throw new Error(`${name} is no function`);
      for (const call of calls) {
        results[`${commands} ${JSON.stringify(call) ?? "without"}`] = read(call) ?? null;
      }
    }
    return results;
  },
  argumentNames: (checkout) =>
    Object.fromEntries(
      Object.entries(argumentFiles).map(([command, file]) => [
        command,
        fieldsReadIn(checkout.sourceNamed(file)),
      ]),
    ),
  api: (checkout) => declarationsOf(checkout.sourceOf("RaftLabApi")),
  apiEvents: (checkout) => declarationsOf(checkout.sourceOf("TraceEvent")),
  settings: contributed(({ configuration }) =>
    Object.fromEntries(
      Object.entries(configuration.properties).map(([key, setting]) => {
        const { type, default: usual, scope, enum: values, minimum, pattern } = setting;
        return [key, { type, default: usual, scope, values, minimum, pattern }];
      }),
    ),
  ),
  views: contributed(({ viewsContainers, views, walkthroughs }) => ({
    containers: idsOf(viewsContainers.activitybar),
    views: idsOf(Object.values(views).flat()),
    walkthroughs: byKey(walkthroughs, "id", ({ steps }) => idsOf(steps)),
  })),
  names: async (checkout) => ({
    contextKeys: [await checkout.load("contextKeys"), await checkout.load("progressKeys")].flat(),
    viewItems: await checkout.load("nodeStates"),
    webviews: [await checkout.load("panelView")],
  }),
  keys: contributed(({ keybindings }) =>
    Object.fromEntries(keybindings.map(({ key, command }) => [`${key} ${command}`, "key"])),
  ),
  editors: contributed(({ customEditors }) =>
    byKey(customEditors, "viewType", ({ selector }) => selector),
  ),
  languages: contributed(({ languages }) =>
    byKey(languages, "id", ({ extensions, filenamePatterns, aliases }) => ({
      extensions,
      filenamePatterns,
      aliases,
    })),
  ),
  grammars: contributed(({ grammars }) => byKey(grammars, "scopeName", ({ language }) => language)),
  themes: contributed(({ colors, semanticTokenTypes, semanticTokenModifiers }) => ({
    colors: idsOf(colors),
    tokenTypes: idsOf(semanticTokenTypes),
    tokenModifiers: idsOf(semanticTokenModifiers),
  })),
  scripts: (checkout) =>
    Object.fromEntries(Object.keys(manifestOf(checkout).scripts).map((name) => [name, "script"])),
  schemas: (checkout) =>
    byKey(manifestOf(checkout).contributes.jsonValidation, "fileMatch", ({ url }) =>
      JSON.parse(checkout.read(url)),
    ),
  /** The names under which the extension keeps runs in its storage. A later version must look there. */
  keptRuns: (checkout) => stringsIn(checkout.sourceOf("keptRuns"), /joinPath\(.*"([\w.]+)"\)/g),
};

type Items<Name extends string, Value = string> = readonly Readonly<Record<Name, Value>>[];

interface Manifest {
  readonly publisher: string;
  readonly name: string;
  readonly activationEvents: unknown;
  readonly extensionKind: unknown;
  readonly engines: unknown;
  readonly scripts: object;
  readonly contributes: {
    readonly commands: Items<"command">;
    readonly configuration: { readonly properties: Record<string, Record<string, unknown>> };
    readonly viewsContainers: { readonly activitybar: Items<"id"> };
    readonly views: Record<string, Items<"id">>;
    readonly walkthroughs: readonly { readonly id: string; readonly steps: Items<"id"> }[];
    readonly keybindings: Items<"key" | "command">;
    readonly customEditors: Items<"viewType" | "selector", unknown>;
    readonly languages: Items<"id" | "extensions" | "filenamePatterns" | "aliases", unknown>;
    readonly grammars: Items<"scopeName" | "language">;
    readonly colors: Items<"id">;
    readonly semanticTokenTypes: Items<"id">;
    readonly semanticTokenModifiers: Items<"id">;
    readonly jsonValidation: Items<"fileMatch" | "url">;
  };
}

function manifestOf(checkout: Checkout): Manifest {
  return JSON.parse(checkout.read("package.json"));
}

function contributed(part: (contributes: Manifest["contributes"]) => unknown): Part {
  return (checkout) => part(manifestOf(checkout).contributes);
}

function byKey<Item>(
  list: readonly Item[],
  key: keyof Item,
  value: (item: Item) => unknown,
): object {
  return Object.fromEntries(list.map((item) => [item[key], value(item)]));
}

function idsOf(list: Items<"id">): readonly string[] {
  return list.map(({ id }) => id);
}

/** The names of the fields that a source file takes from `fieldsOf`. */
function fieldsReadIn(source: string): readonly string[] {
  const listed = stringsIn(source, /const \{([^{}]*)\} = fieldsOf\(/g)
    .flatMap((list) => list.split(","))
    .map((field) => field.replace(/:.*/s, "").trim());
  return [...listed, ...stringsIn(source, /fieldsOf\(\w+\)\["(\w+)"\]/g)].toSorted();
}
