import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { builtinModules } from "node:module";
import { dirname, join, normalize, sep } from "node:path";
import { test } from "node:test";

interface Layer {
  /** The layers that it may import. A name includes the layers inside its folder. */
  readonly imports: readonly string[];
  /** `node` stands for Node's own modules. */
  readonly packages: readonly string[];
}

const root = join(import.meta.dirname, "../..");
const listIn = (cell: string) => cell.match(/[^\s,]+/g) ?? [];

/** The layers stand once, in the table of ARCHITECTURE.md, from the bottom up. */
const layers: ReadonlyMap<string, Layer> = new Map(
  [
    ...readFileSync(join(root, "ARCHITECTURE.md"), "utf8").matchAll(
      /^\| `([a-z/-]+)` +\|(.*)\|$/gm,
    ),
  ].map(([, folder = "", cells = ""]) => {
    const [, named = "", packages = ""] = cells.split("|");
    const above = listIn(named).flatMap((name) =>
      name === "core" ? ["raft", "trace", "cluster"] : [name],
    );
    return [folder, { imports: above, packages: listIn(packages) }];
  }),
);

/** The innermost layer that holds this path under src. */
function layerOf(path: string): string {
  return [...layers.keys()].findLast((folder) => path.startsWith(`${folder}/`)) ?? "";
}

function mayImport(folder: string, other: string): boolean {
  return (layers.get(folder)?.imports ?? []).some((name) => `${other}/`.startsWith(`${name}/`));
}

/**
 * Names that give access to the clock, to chance or to the outside. Code that is replayed must not
 * use them.
 */
const impure =
  /\b(Date|performance|setTimeout|setInterval|setImmediate|queueMicrotask|crypto|process|console|Promise|async|await)\b|\bMath\.random\b/;
const replayed = [
  "raft",
  "trace",
  "rules",
  "cluster",
  "driver",
  "sources/simulator",
  "sources/scenario",
  "run/history",
  "teaching/tour",
];

const src = join(root, "src");
const files = readdirSync(src, { recursive: true, encoding: "utf8" })
  .filter((path) => path.endsWith(".ts"))
  .map((path) => path.replaceAll(sep, "/"))
  .map((path) => ({ path, folder: layerOf(path), text: readFileSync(join(src, path), "utf8") }));

test("there are files to look at", () => {
  assert(files.length > 10, `only ${files.length} files under src`);
  assert(files.every(({ text }) => text.length > 0));
});

test("every folder under src has its place in the layers", () => {
  for (const { path, folder } of files) assert(layers.has(folder), `${path} has no layer`);
  for (const folder of layers.keys()) {
    assert(existsSync(join(src, folder)), `the layer ${folder} has no folder`);
  }
});

test("a folder imports only folders below it, through their index", () => {
  for (const { path, folder, text } of files) {
    for (const target of imports(text).filter((name) => name.startsWith("."))) {
      const resolved = normalize(join(dirname(path), target)).replaceAll(sep, "/");
      const other = layerOf(resolved);
      if (other === folder) continue;
      assert(
        mayImport(folder, other),
        `${path} imports ${resolved}: ${folder} does not stand above ${other}`,
      );
      // Parts of a folder that need Node or a page are in their own folder, with their own index.
      assert(resolved.endsWith("/index.ts"), `${path} reaches into ${other} past its index`);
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
    if (file === undefined || file.folder === "hosts/vscode" || done.has(path)) return;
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
    const layer = layers.get(folder);
    for (const name of imports(text).filter((each) => !each.startsWith("."))) {
      const isNode = name.startsWith("node:") || builtinModules.includes(name);
      const allowed = isNode
        ? path.includes("/node/") || layer?.packages.includes("node")
        : layer?.packages.some((each) => name === each || name.startsWith(`${each}/`));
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
  assert(
    files.some(({ folder, text }) => folder === "sources/simulator" && text.includes("ignoring")),
  );
  for (const { path, text } of files.filter(({ folder }) => folder === "sources/live")) {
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
