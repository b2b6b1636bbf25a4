import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { builtinModules } from "node:module";
import { dirname, join, normalize, sep } from "node:path";
import { test } from "node:test";
import { visibleNamesIn } from "../support/visible-names.ts";
import { callersInLayer, layerTable } from "./layer-table.ts";

const root = join(import.meta.dirname, "../..");
const layers = new Map(layerTable.map((layer) => [layer.folder, layer]));

/** The innermost layer that holds this path under src. */
function layerOf(path: string): string {
  return [...layers.keys()].findLast((folder) => `${path}/`.startsWith(`${folder}/`)) ?? "";
}

function featureOf(path: string): string | undefined {
  return /^features\/([^/]+)\//.exec(path)?.[1];
}

function mayImport(folder: string, other: string): boolean {
  return (layers.get(folder)?.imports ?? []).some((name) => `${other}/`.startsWith(`${name}/`));
}

/**
 * Names that give access to the clock, to randomness or to the outside. Code that is replayed must not
 * use them.
 */
const impure =
  /\b(Date|performance|setTimeout|setInterval|setImmediate|queueMicrotask|crypto|process|console|Promise|async|await)\b|\bMath\.random\b/;
const replayed = [
  "raft",
  "trace",
  "rules",
  "rules/linearizability",
  "cluster",
  "driver",
  "sources/simulator",
  "sources/scenario",
  "run/history",
  "features/go-lab/lab-check",
  "features/go-lab/service",
  "features/message-checks/observed",
  "features/teaching/tour",
];

const src = join(root, "src");
const files = readdirSync(src, { recursive: true, encoding: "utf8" })
  .filter((path) => path.endsWith(".ts") || path.endsWith(".js"))
  .map((path) => path.replaceAll(sep, "/"))
  .map((path) => ({ path, folder: layerOf(path), text: readFileSync(join(src, path), "utf8") }));

type SourceFile = (typeof files)[number];

test("there are files to look at", () => {
  assert(files.length > 10, `only ${files.length} files under src`);
  assert(files.every(({ text }) => text.length > 0));
});

test("every folder under src has its place in the layers, and src has at most fourteen names", () => {
  assert(visibleNamesIn(src).length <= 14);
  for (const { path, folder } of files)
    assert(layers.has(folder), `${path} has no layer in layer-table.ts`);
  for (const folder of layers.keys()) {
    assert(existsSync(join(src, folder)), `the layer ${folder} has no folder`);
  }
});

/** A sentence for each import of another layer that the table forbids, or that goes past an index. */
function wrongImportsIn(file: SourceFile): readonly string[] {
  const { path, folder } = file;
  return importedBy(file).flatMap((resolved) => {
    const other = layerOf(resolved);
    if (other === folder) return [];
    const feature = featureOf(resolved);
    const isOfOtherFeature = feature !== undefined && feature !== (featureOf(path) ?? feature);
    if (isOfOtherFeature && resolved !== `features/${feature}/index.ts`)
      return [`${path} reaches into ${feature} past its index`];
    if (!mayImport(folder, other)) {
      return [`${path} imports ${resolved}: layer-table.ts does not let ${folder} import ${other}`];
    }
    const users = layers.get(other)?.usedOnlyBy;
    if (users?.some((user) => `${path}/`.startsWith(`${user}/`)) === false)
      return [`${path} imports ${resolved}: layer-table.ts keeps ${other} off the main path`];
    // A host, its entries and a feature's part of it have no index: it would load everything at activation.
    if (/^hosts\/|^entries$|\/(?:cli|vscode|web)$/.test(other)) return [];
    // Parts of a folder that need Node or a page are in their own folder, with their own index.
    return resolved.endsWith("/index.ts") ? [] : [`${path} reaches into ${other} past its index`];
  });
}

test("a folder imports only folders below it, through their index", () => {
  assert.deepEqual(files.flatMap(wrongImportsIn), []);
});

test("a planted import of a higher layer is found, and so is one past an index", () => {
  const planted = (target: string) =>
    wrongImportsIn({ path: "trace/planted.ts", folder: "trace", text: `import "../${target}";` });
  assert.deepEqual(planted("raft/index.ts"), []);
  assert.match(planted("run/index.ts").join(), /does not let trace import run/);
  assert.match(planted("raft/node.ts").join(), /reaches into raft past its index/);
});

/** A file that imports one other. Both paths are under src. */
function importing(path: string, target: string): SourceFile {
  const up = "../".repeat(foldersOf(path).length);
  return { path, folder: layerOf(path), text: `import "${up}${target}";` };
}

test("outside the features, only an entry may import one", () => {
  const faults = (path: string) =>
    wrongImportsIn(importing(path, "features/go-lab/index.ts")).join();
  assert.equal(faults("entries/cli/features.ts"), "");
  for (const { folder } of layerTable.filter(
    (layer) => !/^(?:features|entries|extension)/.test(layer.folder),
  ))
    assert.match(faults(`${folder}/planted.ts`), /does not let/);
});

test("a layer off the main path is found in a file that is not listed as its user", () => {
  const faults = (path: string) =>
    wrongImportsIn(importing(path, "rules/linearizability/index.ts")).join();
  assert.equal(faults("features/own-nodes/planted.ts"), "");
  assert.match(faults("run/planted.ts"), /off the main path/);
});

test("a folder off the main path is imported only by the listed files of its layer", () => {
  for (const [folder, listed] of Object.entries(callersInLayer)) {
    const isInside = (path: string) => path.startsWith(`${folder}/`);
    const callers = files.filter((file) => !isInside(file.path) && importedBy(file).some(isInside));
    assert.deepEqual(
      callers.map(({ path }) => path).toSorted(),
      listed.map((path) => `${layerOf(folder)}/${path}`),
    );
  }
});

test("a feature may use another only through the index at its top, and never in a circle", () => {
  const faults = (target: string) =>
    wrongImportsIn(importing("features/go-lab/planted.ts", `features/${target}`)).join();
  assert.equal(faults("message-checks/index.ts"), "");
  assert.match(faults("message-checks/observed/index.ts"), /past its index/);
  assert.match(faults("teaching/index.ts"), /does not let/);
  const back = importing("features/message-checks/planted.ts", "features/go-lab/index.ts");
  assert.deepEqual(
    new Set(circleOfFolders([...files, back])),
    new Set(["features/go-lab", "features/message-checks"]),
  );
});

/** The first circle of imports among these files, as their paths; undefined if there is none. */
function circleIn(
  all: readonly Pick<SourceFile, "path" | "text">[],
): readonly string[] | undefined {
  return firstCircle(new Map(all.map((file) => [file.path, importedBy(file)])));
}

function firstCircle(
  targets: ReadonlyMap<string, readonly string[]>,
): readonly string[] | undefined {
  const done = new Set<string>();
  const follow = (path: string, way: readonly string[]): readonly string[] | undefined => {
    if (way.includes(path)) return [...way.slice(way.indexOf(path)), path];
    if (done.has(path)) return undefined;
    for (const target of targets.get(path) ?? []) {
      const circle = follow(target, [...way, path]);
      if (circle !== undefined) return circle;
    }
    done.add(path);
    return undefined;
  };
  return [...targets.keys()].reduce<readonly string[] | undefined>(
    (found, path) => found ?? follow(path, []),
    undefined,
  );
}

test("files import each other in no circle, not even for a type", () => {
  assert.equal(circleIn(files)?.join(" → "), undefined);
});

test("a planted circle is found, through whichever kind of import it closes", () => {
  const lab = "commands/lab/lab.ts";
  for (const line of [
    'import type { Panel } from "./panel.ts";',
    'export * from "./panel.ts";',
    'type Panel = import("./panel.ts").Panel;',
  ]) {
    const planted = files.map((file) =>
      file.path === lab ? { ...file, text: `${line}\n${file.text}` } : file,
    );
    const circle = circleIn(planted) ?? [];
    assert(circle.includes(lab) && circle.includes("commands/lab/panel.ts"), line);
  }
});

/** The first circle among folders that lie side by side. A folder includes all below it, such as its `view`. */
function circleOfFolders(all: readonly SourceFile[]): readonly string[] | undefined {
  const targets = new Map<string, string[]>();
  for (const file of all) {
    for (const target of importedBy(file)) {
      const [own, others] = [foldersOf(file.path), foldersOf(target)];
      const depth = own.findIndex((folder, at) => folder !== others[at]);
      const [from, to] = [own[depth], others[depth]];
      if (from === undefined || to === undefined) continue;
      targets.set(from, [...(targets.get(from) ?? []), to]);
    }
  }
  return firstCircle(targets);
}

/** `a/b/c.ts` lies in `a` and in `a/b`. */
function foldersOf(path: string): readonly string[] {
  return [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));
}

test("the sub-folders of a folder import each other in no circle", () => {
  assert.equal(circleOfFolders(files)?.join(" → "), undefined);
});

test("a planted circle of three folders is found, although their files make none", () => {
  const planted = [
    { path: "rules/a/view/one.ts", text: 'import type { Two } from "../../b/two.ts";' },
    { path: "rules/b/three.ts", text: 'import { four } from "../c/four.ts";' },
    { path: "rules/c/five.ts", text: 'import { six } from "../a/six.ts";' },
  ].map((file) => ({ ...file, folder: "rules" }));
  assert.equal(circleIn(planted), undefined);
  assert.deepEqual(circleOfFolders(planted), ["rules/a", "rules/b", "rules/c", "rules/a"]);
});

test("a planted circle is found that leads through a script, or through its types", () => {
  for (const through of ["entry.js", "entry.d.ts"]) {
    const circle = circleIn([
      { path: "index.ts", text: 'await import("./entry.js");' },
      { path: through, text: 'export * from "./index.ts";' },
    ]);
    assert.deepEqual(circle, ["index.ts", through, "index.ts"]);
  }
});

test("a part of the extension imports only window and ui of the host, and window only ui", () => {
  const partOf = (path: string) =>
    featureOf(path) ?? /^hosts\/vscode\/([^/]+)\//.exec(path)?.[1] ?? "the top";
  const inExtension = files.filter(({ folder }) => folder.endsWith("/vscode"));
  assert(new Set(inExtension.map(({ path }) => partOf(path))).size > 10);
  for (const file of inExtension.filter(({ path }) => partOf(path) !== "the top")) {
    const part = partOf(file.path);
    const allowed =
      part === "ui" ? ["ui"] : ["ui", "window", part === "program-logs" ? "logs" : part];
    for (const target of importedBy(file).filter((path) => layerOf(path) === "hosts/vscode")) {
      assert(allowed.includes(partOf(target)), `${file.path} imports ${target}`);
    }
  }
});

/** The names that several files export, each with these files. A `.d.ts` only repeats another file. */
function exportedTwice(all: readonly Pick<SourceFile, "path" | "text">[]): readonly string[] {
  const declaration =
    /^export (?:abstract |async )?(?:function\*?|const|let|class|type|interface) (\w+)/gm;
  const renamed = /\bas (\w+)(?=[^{};]*\}(?: from "[^"]+")?;)/g;
  const names = all
    .filter(({ path }) => !path.endsWith(".d.ts"))
    .flatMap(({ path, text }) => {
      const lists = text.match(/^export (?:type )?\{[^;]*;/gm)?.join("\n") ?? "";
      const found = [...text.matchAll(declaration), ...lists.matchAll(renamed)];
      return [...new Set(found.map(([, name = ""]) => name))].map((name) => ({ name, path }));
    });
  return [...Map.groupBy(names, ({ name }) => name)]
    .filter(([, places]) => places.length > 1)
    .map(([name, places]) => `${name}: ${places.map(({ path }) => path).join(", ")}`);
}

test("of the views, only titles, headers and the table of traits ask for the kind of a run", () => {
  const asking = files
    .filter(({ path, text }) => path.startsWith("views/") && /\babout\??\.kind\b/.test(text))
    .map(({ path }) => path.slice(path.lastIndexOf("/") + 1))
    .filter((name) => !name.endsWith("-header.ts"));
  assert.deepEqual(asking.toSorted(), [
    "beat-view.ts",
    "diagnosis-folds.ts",
    "privacy-notice.ts",
    "run-traits.ts",
    "source-info.ts",
    "status-view.ts",
  ]);
});

test("no name is exported by two files", () => {
  assert.deepEqual(exportedTwice(files), []);
});

test("a planted second export of a name is found, also under `as`", () => {
  for (const text of [
    "export interface Run {}",
    'export type { Term as Run } from "./units.ts";',
  ]) {
    const run = files.filter(({ path }) => path === "run/run.ts");
    const found = exportedTwice([{ path: "raft/planted.ts", text }, ...run]);
    assert.deepEqual(found, ["Run: raft/planted.ts, run/run.ts"]);
  }
});

test("only where the layers say so does code touch Node or a package", () => {
  for (const { path, folder, text } of files) {
    const layer = layers.get(folder);
    for (const name of imports(text).filter((each) => !each.startsWith("."))) {
      const isNode = name.startsWith("node:") || builtinModules.includes(name);
      const allowed = isNode
        ? path.includes("/node/") || layer?.packages?.includes("node")
        : layer?.packages?.some((each) => name === each || name.startsWith(`${each}/`));
      assert(allowed, `${path} imports ${name}`);
    }
  }
});

test("code that must replay names no clock, no randomness, no promise and no outside", () => {
  for (const { path, text } of files.filter(({ folder }) => replayed.includes(folder))) {
    // A source brings the replayed code into real time.
    if (path.endsWith("-source.ts")) continue;
    assert.equal(impure.exec(withoutComments(text))?.[0], undefined, path);
  }
});

/** The modules, the functions of `platform` and the parts of VS Code with which this code can touch a file. */
function fileAccessIn(text: string): readonly string[] {
  const modules = imports(text).filter((name) => /^(?:node:)?(?:fs|child_process)\b/.test(name));
  const [, ofPlatform = ""] = /\{([^}]*)\} from "[./]*platform\/node\/index\.ts"/.exec(text) ?? [];
  const functions = ofPlatform
    .split(",")
    .filter((name) => !/^\s*(?:$|type |runInThread|serveJobs)/.test(name));
  return [...modules, ...functions, ...(withoutComments(text).match(/\bworkspace\.fs\b/g) ?? [])];
}

/** The layers whose job includes files. The core, the rules, the simulator and the views have none. */
const withFiles = [
  "platform",
  "sources/live",
  "sources/other-logs/node",
  "sources/node-files/disk",
  "sources/saved",
  "features/go-lab",
  "features/go-lab/cli",
  "features/go-lab/vscode",
  "features/message-checks/translation",
  "features/own-nodes",
  "features/own-nodes/vscode",
  "features/program-logs",
  "features/program-logs/cli",
  "features/program-logs/vscode",
  "features/teaching/cli",
  "features/teaching/vscode",
  "features/teaching/answers",
  "features/teaching/checklist",
  "features/teaching/marking",
  "features/teaching/report",
  "entries",
  "hosts/cli",
  "hosts/language-server",
  "hosts/vscode",
];

test("only the layers whose job it is can read or write files", () => {
  const folders = files
    .filter(({ text }) => fileAccessIn(text).length > 0)
    .map(({ folder }) => folder);
  assert.deepEqual(new Set(folders), new Set(withFiles));
});

test("no code waits for a file or a process synchronously", () => {
  for (const { path, text } of files) {
    // The Language Server Protocol has a word that ends like that, too.
    const found = /\b(?!textDocumentSync\b)\w+Sync\b/.exec(withoutComments(text));
    assert.equal(found?.[0], undefined, path);
  }
});

test("a live cluster follows every rule: only simulations can be told to ignore one", () => {
  assert(
    files.some(({ folder, text }) => folder === "sources/simulator" && text.includes("ignoring")),
  );
  for (const { path, text } of files.filter(({ folder }) => folder === "sources/live")) {
    assert(!withoutComments(text).includes("ignoring"), path);
  }
});

test("only one file asks a listing for the types of files, which are wrong in OneDrive", () => {
  const asking = /\bwithFileTypes\b|\bopendir|\breaddir\([^;]*\brecursive\b/;
  assert.deepEqual(
    files.filter(({ text }) => asking.test(withoutComments(text))).map(({ path }) => path),
    ["platform/node/list-folder.ts"],
  );
});

function withoutComments(text: string): string {
  return text.replace(/"(?:[^"\\\n]|\\.)*"|\/\*[\s\S]*?\*\/|\/\/.*/g, (found) =>
    found.startsWith('"') ? '""' : "",
  );
}

/** The paths under src of the files that a file imports. A script brings the file with its types along. */
function importedBy({ path, text }: Pick<SourceFile, "path" | "text">): readonly string[] {
  return imports(text)
    .filter((name) => name.startsWith("."))
    .map((name) => normalize(join(dirname(path), name)).replaceAll(sep, "/"))
    .flatMap((target) =>
      target.endsWith(".js") ? [target, `${target.slice(0, -".js".length)}.d.ts`] : [target],
    );
}

function imports(text: string): string[] {
  const statement =
    /^(?:import|export)\b[^;'"]*?from\s+"([^"]+)"|^import\s+"([^"]+)"|\bimport\(\s*"([^"]+)"\s*\)/gm;
  return [...text.matchAll(statement)].map(
    ([, from, bare, dynamic]) => from ?? bare ?? dynamic ?? "",
  );
}
