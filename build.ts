/**
 * `node build.ts` builds the extension. With `--tests` it also builds the tests that run inside VS
 * Code. With `--command` it builds only the command `raft-lab`, with the web page that it writes.
 * `--library` adds `raft-lab/core`. `--watch` builds the extension again after each change, for a debugger.
 *
 * Each bundle of the extension is one file in dist/. Where one bundle imports the entry of another
 * with `import()`, the other one is loaded at run time. So heavy parts cost nothing until they are
 * needed.
 */
import { chmod, cp, mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { basename, dirname, join, resolve, sep } from "node:path";
import { gzipSync } from "node:zlib";
import { build, type BuildOptions, type Metafile, type Plugin } from "esbuild";
import { extensionPage } from "./tools/build/extension-page.mjs";
import { repositoryUrl } from "./tools/build/repository-url.mjs";
import { labFolder, prepareLab } from "./tools/start/lab-folder.mjs";
import { iconFont } from "./tools/build/icon-font.ts";
import { buildLibrary } from "./tools/build/library.ts";
import { noticesFor, packagesOf } from "./tools/build/notices.mjs";
import { watchBuilds } from "./tools/build/watch-builds.ts";
import { bundledReportStyles, reportStylesModule } from "./tools/build/report-styles.ts";
import { browserTargets, onlyTemplatesOfLit, webPage } from "./tools/build/web-page.ts";

const root = import.meta.dirname;

/**
 * The bundles that run in the extension host or in their own process: the name of each, and its
 * entry.
 */
const bundles: Readonly<Record<string, string>> = {
  extension: "src/extension.ts",
  features: "src/entries/vscode/features.ts",
  "log-language": "src/hosts/vscode/logs/log-language.ts",
  logs: "src/entries/vscode/logs-entry.ts",
  worker: "src/entries/vscode/worker.ts",
  "language-client": "src/hosts/vscode/logs/node/language-client-entry.ts",
  "language-server": "src/entries/language-server/server.ts",
  "raft-lab": "src/entries/cli/main.ts",
};

/** Turns the dynamic import of another bundle's entry into a load of that bundle. */
const loadOtherBundles: Plugin = {
  name: "load-other-bundles",
  setup(setup) {
    setup.onResolve({ filter: /\.ts$/ }, ({ kind, path, resolveDir }) => {
      if (kind !== "dynamic-import") return undefined;
      const target = resolve(resolveDir, path);
      const other = Object.entries(bundles).find(([, entry]) => resolve(root, entry) === target);
      return other === undefined ? undefined : { path: `./${other[0]}.cjs`, external: true };
    });
  },
};

/**
 * Puts our files of Go, Python and CSS, and the parser for Go, into each bundle that reads them, so that a bundle
 * stays one file.
 */
const holdForeignCode: Plugin = {
  name: "hold-foreign-code",
  setup(setup) {
    setup.onLoad({ filter: /[/\\]lab[/\\]go-file\.ts$/ }, async ({ path }) => {
      const folder = join(dirname(path), "../virtual/go");
      const texts: Record<string, string> = {};
      for (const name of (await readdir(folder, { recursive: true })).toSorted()) {
        if (!name.endsWith(".go")) continue;
        texts[name.replaceAll(sep, "/")] = await readFile(join(folder, name), "utf8");
      }
      const contents = `const texts = ${JSON.stringify(texts)};
        export const readBundledGoFile = async (name) => texts[name];`;
      const watchFiles = Object.keys(texts).map((name) => join(folder, name));
      return { ...(await inPlaceOf(path, contents)), watchFiles };
    });
    setup.onLoad({ filter: /[/\\]raftos[/\\]shim-text\.ts$/ }, async ({ path }) => {
      const shim = join(dirname(path), "sitecustomize.py");
      const text = await readFile(shim, "utf8");
      const contents = `export const shimText = async () => ${JSON.stringify(text)};`;
      return { ...(await inPlaceOf(path, contents)), watchFiles: [shim] };
    });
    setup.onLoad({ filter: reportStylesModule }, async ({ path }) => {
      const { contents, watchFiles } = await bundledReportStyles(path);
      return { ...(await inPlaceOf(path, contents)), watchFiles };
    });
    setup.onLoad({ filter: /[/\\]lab[/\\]parser-wasm\.ts$/ }, ({ path }) => {
      const contents = `import runtime from "web-tree-sitter/web-tree-sitter.wasm";
        import grammar from "tree-sitter-go/tree-sitter-go.wasm";
        import { promisify } from "node:util";
        import { gunzip } from "node:zlib";
        const unpack = promisify(gunzip);
        export const loadParserWasm = async () =>
          ({ runtime: await unpack(runtime), grammar: await unpack(grammar) });`;
      return inPlaceOf(path, contents);
    });
    // The bundle holds the bytes in base64, which the VSIX compresses badly.
    setup.onLoad({ filter: /\.wasm$/ }, async ({ path }) => {
      return { contents: gzipSync(await readFile(path)), loader: "binary" };
    });
    // The entry for `import` needs import.meta, which our bundles do not have.
    setup.onResolve({ filter: /^web-tree-sitter$/ }, () => {
      return { path: join(root, "node_modules/web-tree-sitter/web-tree-sitter.cjs") };
    });
  },
};

/** The source map keeps the module's own text: the check of the releases compares it with the file. */
async function inPlaceOf(path: string, code: string): Promise<{ contents: string }> {
  const sourcesContent = [await readFile(path, "utf8")];
  const map = { version: 3, sources: [basename(path)], sourcesContent, mappings: "AAAA" };
  const encoded = Buffer.from(JSON.stringify(map)).toString("base64");
  return { contents: `${code}\n//# sourceMappingURL=data:application/json;base64,${encoded}` };
}

const inExtensionHost: BuildOptions = {
  plugins: [holdForeignCode],
  absWorkingDir: root,
  bundle: true,
  format: "cjs",
  platform: "node",
  // The extension host of VS Code 1.105 is Node 22.
  target: "node22",
  // Turns import() into require(), because only require() knows the vscode module.
  supported: { "dynamic-import": false },
  // The main entry of jsonc-parser loads its own parts in a way that no bundler can follow.
  alias: { "jsonc-parser": "./node_modules/jsonc-parser/lib/esm/main.js" },
  logLevel: "warning",
  // A module that finds files through `import.meta` must be replaced by one that embeds them.
  logOverride: { "empty-import-meta": "error" },
};

const icons = "node_modules/@vscode/codicons";

async function buildExtension(): Promise<void> {
  await rm(join(root, "dist"), { recursive: true, force: true });
  const bundled = await buildBundles(bundles);
  const { metafile: pages } = await build({ ...pageOptions(), minify: true, metafile: true });
  await writeUsedIcons();
  await writeNotices([...inputsOf(bundled), ...inputsOf(pages), `${icons}/package.json`]);
  await writeExtensionPage();
  await buildWebPage();
  await printSizes();
}

/** Nothing is minified, so a debugger shows the names of variables. The web page is built only once. */
async function watchExtension(): Promise<void> {
  // F5 opens this folder.
  await prepareLab(labFolder);
  await rm(join(root, "dist"), { recursive: true, force: true });
  await copyIcons();
  // A mistake in the sources must not end the watch before it has begun.
  await buildWebPage().catch(() => console.error("dist/raft-lab.html could not be built."));
  await watchBuilds([bundleOptions(bundles), pageOptions()], console.log);
}

/** The extension's bundles stay: npm builds the command when it links it, while VS Code may be using them. */
async function buildCommand(): Promise<void> {
  await writeNotices(inputsOf(await buildBundles({ "raft-lab": "src/entries/cli/main.ts" })));
  await buildWebPage();
  await printSizes();
}

/** vsce packs this file as the extension's README. */
async function writeExtensionPage(): Promise<void> {
  const repository = await repositoryUrl(root);
  const page = await readFile(join(root, "docs/extension.md"), "utf8");
  await writeFile(join(root, "dist/extension.md"), extensionPage(page, repository));
}

/** `raft-lab page` and Export as Web Page copy this file. It holds its own notices. */
async function buildWebPage(): Promise<void> {
  await writeFile(join(root, "dist/raft-lab.html"), await webPage());
}

function bundleOptions(entryPoints: Readonly<Record<string, string>>): BuildOptions {
  return {
    ...inExtensionHost,
    entryPoints: { ...entryPoints },
    outdir: "dist",
    outExtension: { ".js": ".cjs" },
    // bufferutil and utf-8-validate are native modules, and ws works without them.
    external: ["vscode", "bufferutil", "utf-8-validate"],
    plugins: [holdForeignCode, loadOtherBundles],
    sourcemap: true,
  };
}

async function buildBundles(entryPoints: Readonly<Record<string, string>>): Promise<Metafile> {
  const { metafile } = await build({ ...bundleOptions(entryPoints), minify: true, metafile: true });
  // Makes the command executable. npm does this when it installs the command, but we also run it in
  // dist/.
  await chmod(join(root, "dist/raft-lab.cjs"), 0o755);
  return metafile;
}

/** The files of which at least a part is in a bundle. */
function inputsOf({ outputs }: Metafile): readonly string[] {
  return Object.values(outputs).flatMap(({ inputs }) => Object.keys(inputs));
}

async function writeNotices(files: readonly string[]): Promise<void> {
  const packages = packagesOf(files);
  if (packages.length === 0) return;
  await writeFile(join(root, "dist/notices.txt"), await noticesFor(packages));
}

async function printSizes(): Promise<void> {
  for (const name of (await readdir(join(root, "dist"))).filter((each) => !each.endsWith(".map"))) {
    const { size } = await stat(join(root, "dist", name));
    console.log(`dist/${name}  ${(size / 1024).toFixed(1)} KB`);
  }
}

/** A script and a style sheet for each webview. */
function pageOptions(): BuildOptions {
  return {
    absWorkingDir: root,
    bundle: true,
    format: "esm",
    platform: "browser",
    // VS Code also runs in a browser, and its own Chromium is newer than ours.
    target: browserTargets,
    entryPoints: [
      { in: "src/views/panel/main.ts", out: "panel" },
      { in: "media/panel.css", out: "panel" },
      { in: "src/views/node-output/main.ts", out: "node-output" },
      { in: "media/node-output.css", out: "node-output" },
      { in: "src/features/teaching/pages/marks/main.ts", out: "marks" },
      { in: "media/marks.css", out: "marks" },
      { in: "src/features/teaching/pages/report/main.ts", out: "report" },
      { in: "media/report.css", out: "report" },
      { in: "src/features/teaching/pages/checklist/main.ts", out: "checklist" },
      { in: "media/checklist.css", out: "checklist" },
      { in: "src/features/go-lab/pages/lab-result/main.ts", out: "lab-answer" },
      { in: "media/lab-answer.css", out: "lab-answer" },
      { in: "src/features/teaching/pages/practice/main.ts", out: "practice" },
      { in: "media/practice.css", out: "practice" },
    ],
    alias: onlyTemplatesOfLit,
    outdir: "dist",
    sourcemap: true,
    logLevel: "warning",
  };
}

/** A page also gets names of icons from the extension host, and from package.json. */
async function writeUsedIcons(): Promise<void> {
  const scripts = (await readdir(join(root, "dist"))).filter((name) => /\.c?js$/.test(name));
  const paths = ["package.json", ...scripts.map((name) => join("dist", name))];
  const texts = await Promise.all(paths.map((path) => readFile(join(root, path), "utf8")));
  const { styles, font } = await iconFont(texts.join("\n"));
  await writeFile(join(root, "dist/codicon.css"), styles);
  await writeFile(join(root, "dist/codicon.ttf"), font);
}

async function copyIcons(): Promise<void> {
  for (const file of ["codicon.css", "codicon.ttf"]) {
    await cp(join(root, icons, "dist", file), join(root, "dist", file));
  }
}

/** Bundles index.ts and these test files. When the tests run, index.ts finds the other files beside it. */
async function buildTests(tests: readonly string[], to: string): Promise<void> {
  if (tests.length === 0) throw new Error(`there are no tests for ${to}`);
  await rm(join(root, to), { recursive: true, force: true });
  await build({
    ...inExtensionHost,
    entryPoints: ["test/vscode/index.ts", ...tests].map((path) => ({
      in: path,
      out: basename(path, ".ts"),
    })),
    outdir: to,
    outExtension: { ".js": ".cjs" },
    external: ["vscode", "mocha"],
    sourcemap: "inline",
  });
  console.log(`${to}/  ${tests.length} test ${tests.length === 1 ? "file" : "files"}`);
}

if (process.argv.includes("--watch")) await watchExtension();
else if (process.argv.includes("--command")) await buildCommand();
else await buildExtension();
if (process.argv.includes("--library")) await buildLibrary();
if (process.argv.includes("--tests")) {
  const { testsAt } = await import("./test/runner/test-files.mjs");
  const ofPackage = testsAt("vscode/suite-vsix");
  const ofSources = testsAt("vscode").filter((file) => !ofPackage.includes(file));
  await buildTests(ofSources, "out/test/vscode");
  await buildTests(ofPackage, "out/test/tester");
  const manifest = "test/vscode/tester/package.json";
  await mkdir(join(root, "out/test/tester"), { recursive: true });
  await cp(join(root, manifest), join(root, "out/test/tester", basename(manifest)));
}
