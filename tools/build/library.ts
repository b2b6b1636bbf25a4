import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, posix } from "node:path";
import { build } from "esbuild";
import { root, runQuietly } from "../setup/npm.mjs";

/** The entry of the library, under src and without its extension. */
const entry = "hosts/library/index";
const out = join(root, "dist/core");

/**
 * Builds `raft-lab/core` into dist/core: one module, and its declarations under types/. Neither needs
 * another package.
 */
export async function buildLibrary(): Promise<void> {
  await rm(out, { recursive: true, force: true });
  await build({
    absWorkingDir: root,
    entryPoints: [`src/${entry}.ts`],
    outfile: join(out, "index.js"),
    bundle: true,
    format: "esm",
    // Fails on an import of Node's modules: the core runs in any JavaScript.
    platform: "neutral",
    target: "es2024",
    logLevel: "warning",
  });
  const emitted = await mkdtemp(join(tmpdir(), "raft-lab-types-"));
  try {
    await emitDeclarations(emitted);
    for (const [path, text] of await neededDeclarations(emitted)) {
      const file = join(out, "types", `${path}.d.ts`);
      await mkdir(dirname(file), { recursive: true });
      await writeFile(file, text);
    }
  } finally {
    await rm(emitted, { recursive: true, force: true });
  }
}

async function emitDeclarations(folder: string): Promise<void> {
  await runQuietly(process.execPath, [
    join(root, "node_modules/typescript/bin/tsc"),
    "--project",
    "tools/build/tsconfig.library.json",
    "--outDir",
    folder,
  ]);
}

/** tsc writes each import and each export from another file in one line. */
const statement = /^(import|export) (?:type )?\{([^}]*)\} from "([^"]+)";\n/gm;
const anyModule = /(?:^(?:import|export) [^\n]*from |\bimport\()"([^"]+)"/gm;

/**
 * The declarations that the entry needs, by their paths. An index keeps only the exports that are asked for.
 * Otherwise the index of trace would bring in the schemas, whose types need valibot.
 */
async function neededDeclarations(emitted: string): Promise<ReadonlyMap<string, string>> {
  const textOf = (path: string) => readFile(join(emitted, `${path}.d.ts`), "utf8");
  /** The statements that stay in each file. */
  const kept = new Map<string, Set<string>>();

  async function follow(path: string, asked: readonly string[]): Promise<void> {
    const statements = kept.get(path) ?? new Set();
    kept.set(path, statements);
    for (const [line, keyword, list = "", from = ""] of (await textOf(path)).matchAll(statement)) {
      const names = list.split(",").flatMap((item) => /^\s*(?:type )?(\w+)/.exec(item)?.[1] ?? []);
      const isNeeded =
        path === entry || keyword === "import" || names.some((name) => asked.includes(name));
      if (!isNeeded || statements.has(line) || !from.startsWith(".")) continue;
      statements.add(line);
      await follow(targetOf(from, path), names);
    }
  }

  await follow(entry, []);
  const needed = new Map<string, string>();
  for (const [path, statements] of kept) {
    const text = (await textOf(path)).replace(statement, (line, keyword) =>
      keyword === "import" || statements.has(line) ? line : "",
    );
    for (const [, from = ""] of text.matchAll(anyModule)) {
      if (kept.has(targetOf(from, path))) continue;
      throw new Error(`the types of src/${path}.ts need ${from}, which the library does not ship`);
    }
    // A program may not allow imports of .ts files.
    needed.set(
      path,
      text.replace(anyModule, (found) => found.replace(/\.ts"$/, '.js"')),
    );
  }
  return needed;
}

function targetOf(specifier: string, importer: string): string {
  return posix.join(posix.dirname(importer), specifier).replace(/\.ts$/, "");
}
