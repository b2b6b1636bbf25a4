/**
 * Shows that the features can be removed. In a copy of the project, this deletes src/features, its tests, and its
 * lines in the entry points. Then it checks the types, builds the extension, and runs the main path in VS Code.
 */
import { execFileSync } from "node:child_process";
import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative, sep } from "node:path";
import { root } from "../tools/setup/npm.mjs";

const linked = ["node_modules", ".vscode-test"];
const notCopied = [".git", "dist", "out", "lab", ...linked];
const featureFolders = ["src/features", "test/features"];
/** They name the entries of the features' pages. */
const buildLists = ["build.ts", "tools/build/web-page.ts"];

const copy = mkdtempSync(join(tmpdir(), "raft-lab-without-features-"));
try {
  cpSync(root, copy, {
    recursive: true,
    filter: (path) => !notCopied.includes(relative(root, path)),
  });
  for (const name of linked) symlinkSync(join(root, name), join(copy, name), "junction");
  const linesBefore = sourceLineCount();

  const deleted = withImporters(
    featureFolders.flatMap(filesIn),
    ["test", "tools", "bench"].flatMap(filesIn),
  );
  for (const path of [...featureFolders, ...deleted])
    rmSync(join(copy, path), { recursive: true, force: true });
  for (const list of ["src/extension.ts", ...filesIn("src/entries"), ...buildLists]) {
    writeFileSync(join(copy, list), withoutFeatureLines(read(list)));
  }

  for (const project of [".", "src/views", "test/panel"]) {
    // The cache of the real project must not be overwritten.
    run(
      "node_modules/typescript/bin/tsc",
      "--project",
      project,
      "--tsBuildInfoFile",
      "out/types.tsbuildinfo",
    );
  }
  run("build.ts", "--tests");
  run(
    "test/vscode/run.ts",
    "--version",
    "newest",
    "--no-skips",
    "test/vscode/suite/main-path.test.ts",
  );

  const elsewhere = [...deleted].filter((path) => !path.includes(`${sep}features${sep}`));
  console.log(
    `${elsewhere.length} files of other tests, tools and benchmarks use a feature, and were deleted too.`,
  );
  console.log(`Without the features, src has ${sourceLineCount()} of its ${linesBefore} lines.`);
} finally {
  rmSync(copy, { recursive: true, force: true });
}

/** Drops the imports of features, and each line that has an imported name or the path of a feature. */
function withoutFeatureLines(text: string): string {
  const imports = /^import (?:type )?\{([^}]*)\} from "[./]*\/features\/.*\n/gm;
  const names = [...text.matchAll(imports)].flatMap(([, list = ""]) => list.match(/\w+/g) ?? []);
  const marks = ["/features/", ...names.filter((name) => name !== "type")];
  const lines = text.replace(imports, "").split("\n");
  return lines.filter((line) => !marks.some((mark) => line.includes(mark))).join("\n");
}

/** The files, and those candidates that import one of them, directly or through other candidates. */
function withImporters(
  files: readonly string[],
  candidates: readonly string[],
): ReadonlySet<string> {
  const imports = candidates.flatMap((importer) =>
    [...read(importer).matchAll(/(?:from |import\()"(\.[^"]+)"/g)].map(([, path = ""]) => ({
      importer,
      target: join(dirname(importer), path),
    })),
  );
  const found = new Set(files);
  for (const file of found) {
    for (const { importer, target } of imports) if (target === file) found.add(importer);
  }
  return found;
}

function filesIn(folder: string): readonly string[] {
  return readdirSync(join(copy, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => /\.(?:ts|[cm]?js|go|py)$/.test(name))
    .map((name) => join(folder, name));
}

function sourceLineCount(): number {
  return filesIn("src").reduce((sum, file) => sum + read(file).split("\n").length - 1, 0);
}

function read(path: string): string {
  return readFileSync(join(copy, path), "utf8");
}

function run(...parameters: readonly string[]): void {
  console.log(`node ${parameters.join(" ")}`);
  execFileSync(process.execPath, parameters, { cwd: copy, stdio: "inherit" });
}
