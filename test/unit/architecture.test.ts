import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { builtinModules } from "node:module";
import { dirname, join, normalize, sep } from "node:path";
import { test } from "node:test";

interface Layer {
  /** The folders that it may import. */
  readonly folders: readonly string[];
  readonly packages?: readonly string[];
  /**
   * The places that may use Node's modules: a folder or a file, as the start of a path under src.
   */
  readonly node?: readonly string[];
}

/**
 * The folders of src and what each may import, from the bottom up. ARCHITECTURE.md draws the same
 * table.
 */
const layers: Readonly<Record<string, Layer>> = {
  raft: { folders: [] },
  trace: { folders: ["raft"], packages: ["valibot"] },
  checks: { folders: ["raft", "trace"] },
  cluster: { folders: ["raft", "trace"] },
  account: { folders: ["raft", "trace", "cluster"] },
  driver: { folders: ["raft", "trace", "cluster"] },
  simulator: { folders: ["raft", "trace", "cluster", "driver"] },
  scenario: { folders: ["raft", "trace", "checks", "cluster", "simulator"] },
  runtime: {
    folders: ["raft", "trace", "cluster", "driver", "account"],
    packages: ["ws", "nanoid", "valibot"],
    node: ["runtime/"],
  },
  language: {
    folders: ["raft", "trace", "checks", "cluster", "scenario", "recorder"],
    packages: ["vscode-languageserver", "vscode-languageserver-textdocument", "jsonc-parser"],
    node: ["language/server/"],
  },
  exploration: { folders: ["raft", "trace", "checks", "cluster"] },
  recorder: { folders: ["raft", "trace", "checks"], node: ["recorder/"] },
  wording: { folders: ["raft"] },
  runs: {
    folders: ["raft", "trace", "checks", "cluster", "exploration", "runtime"],
    node: ["runs/"],
  },
  marking: {
    folders: ["raft", "cluster", "language", "runs"],
    packages: ["yauzl", "jsonc-parser"],
    node: ["marking/"],
  },
  panel: {
    folders: ["raft", "trace", "checks", "cluster", "wording"],
    packages: ["lit", "valibot"],
  },
  drawing: { folders: ["raft", "wording", "panel"] },
  follow: { folders: ["raft", "account", "wording"], packages: ["lit", "valibot"] },
  marks: { folders: ["raft", "wording"], packages: ["lit", "valibot"] },
  session: {
    folders: [
      "raft",
      "trace",
      "checks",
      "cluster",
      "account",
      "exploration",
      "wording",
      "panel",
      "follow",
    ],
  },
  tour: { folders: ["raft", "trace", "cluster", "driver", "simulator"] },
  report: {
    folders: [
      "raft",
      "trace",
      "checks",
      "cluster",
      "account",
      "exploration",
      "wording",
      "runtime",
      "runs",
      "session",
      "language",
      "drawing",
    ],
    node: ["report/read-source.ts", "report/write-report.ts"],
  },
  cli: {
    folders: [
      "raft",
      "trace",
      "cluster",
      "exploration",
      "runs",
      "recorder",
      "language",
      "marking",
      "report",
    ],
    node: ["cli/"],
  },
  extension: {
    folders: [
      "raft",
      "trace",
      "checks",
      "cluster",
      "driver",
      "simulator",
      "scenario",
      "runtime",
      "exploration",
      "runs",
      "recorder",
      "drawing",
      "wording",
      "panel",
      "account",
      "follow",
      "session",
      "tour",
      "language",
      "marking",
      "marks",
      "report",
    ],
    packages: ["vscode", "vscode-languageclient"],
    node: ["extension/node/"],
  },
};

/**
 * Names that give access to the clock, to chance or to the outside. Code that is replayed must not
 * use them.
 */
const impure =
  /\b(Date|performance|setTimeout|setInterval|setImmediate|queueMicrotask|crypto|process|console|Promise|async|await)\b|\bMath\.random\b/;
const replayed = [
  "raft",
  "trace",
  "checks",
  "cluster",
  "driver",
  "simulator",
  "scenario",
  "exploration",
  "tour",
];

const src = join(import.meta.dirname, "../../src");
const files = readdirSync(src, { recursive: true, encoding: "utf8" })
  .filter((path) => path.endsWith(".ts"))
  .map((path) => {
    const [folder = ""] = path.split(sep);
    return { path: path.replaceAll(sep, "/"), folder, text: readFileSync(join(src, path), "utf8") };
  });

test("there are files to look at", () => {
  assert(files.length > 10, `only ${files.length} files under src`);
  assert(files.every(({ text }) => text.length > 0));
});

test("every folder under src has its place in the layers", () => {
  for (const { path, folder } of files) assert(folder in layers, `${path} has no layer`);
  for (const folder of Object.keys(layers)) {
    assert(existsSync(join(src, folder)), `the layer ${folder} has no folder`);
  }
});

test("a folder imports only folders below it, through their index", () => {
  for (const { path, folder, text } of files) {
    for (const target of imports(text).filter((name) => name.startsWith("."))) {
      const resolved = normalize(join(dirname(path), target)).replaceAll(sep, "/");
      const [other = ""] = resolved.split("/");
      if (other === folder) continue;
      assert(
        layers[folder]?.folders.includes(other),
        `${path} imports ${resolved}: ${folder} does not stand above ${other}`,
      );
      // Parts of a folder that need Node or a page are in their own folder, with their own index.
      const indexes = [`${other}/index.ts`, "language/server/index.ts", "panel/view/index.ts"];
      assert(indexes.includes(resolved), `${path} reaches into ${other} past its index`);
    }
  }
});

test("files import each other in no circle, not even for a type; the extension's bundles may", () => {
  const known = new Map(files.map((file) => [file.path, file]));
  const done = new Set<string>();
  const follow = (path: string, way: readonly string[]): void => {
    const circle = way.slice(way.indexOf(path));
    assert(!way.includes(path), `a circle: ${[...circle, path].join(" → ")}`);
    const file = known.get(path);
    // A type import loads nothing, so it may name code that is loaded later.
    if (file === undefined || file.folder === "extension" || done.has(path)) return;
    for (const target of imports(file.text).filter((name) => name.startsWith("."))) {
      follow(normalize(join(dirname(path), target)).replaceAll(sep, "/"), [...way, path]);
    }
    done.add(path);
  };
  for (const { path } of files) follow(path, []);
  assert(done.size > 100);
});

test("only where the layers say so does code touch Node or a package", () => {
  for (const { path, folder, text } of files) {
    const layer = layers[folder];
    for (const name of imports(text).filter((each) => !each.startsWith("."))) {
      const isNode = name.startsWith("node:") || builtinModules.includes(name);
      const allowed = isNode
        ? layer?.node?.some((start) => path.startsWith(start))
        : layer?.packages?.some((each) => name === each || name.startsWith(`${each}/`));
      assert(allowed, `${path} imports ${name}`);
    }
  }
});

test("code that must replay names no clock, no chance, no promise and no outside", () => {
  for (const { path, text } of files.filter(({ folder }) => replayed.includes(folder))) {
    assert.equal(impure.exec(withoutComments(text))?.[0], undefined, path);
  }
});

test("only the runtime and the extension's Node side read or write files, and never while waiting", () => {
  for (const { path, text } of files) {
    // The Language Server Protocol has a word that ends like that, too.
    const found = /\b(?!textDocumentSync\b)\w+Sync\b/.exec(withoutComments(text));
    assert.equal(found?.[0], undefined, path);
  }
});

test("a live cluster follows every rule: only simulations can be told to ignore one", () => {
  assert(files.some(({ folder, text }) => folder === "simulator" && text.includes("ignoring")));
  for (const { path, text } of files.filter(({ folder }) => folder === "runtime")) {
    assert(!withoutComments(text).includes("ignoring"), path);
  }
});

function withoutComments(text: string): string {
  return text.replace(/"(?:[^"\\\n]|\\.)*"|\/\*[\s\S]*?\*\/|\/\/.*/g, (found) =>
    found.startsWith('"') ? '""' : "",
  );
}

function imports(text: string): string[] {
  const statement =
    /^(?:import|export)\b[^;'"]*?from\s+"([^"]+)"|^import\s+"([^"]+)"|\bimport\(\s*"([^"]+)"\s*\)/gm;
  return [...text.matchAll(statement)].map(
    ([, from, bare, dynamic]) => from ?? bare ?? dynamic ?? "",
  );
}
