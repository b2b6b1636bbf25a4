import assert from "node:assert/strict";
import { exec, execFile } from "node:child_process";
import {
  access,
  cp,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  realpath,
  rm,
  symlink,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, sep } from "node:path";
import { after, before, suite, test } from "node:test";
import { promisify } from "node:util";
import { SubmissionReadBudget } from "../../../src/features/teaching/marking/reading/submission-file.ts";
import { openZip } from "../../../src/features/teaching/marking/reading/zip-files.ts";
import { cleanEnvironment, npmCommand } from "../../../tools/setup/npm.mjs";

// Builds the package that users install in a copy of the project, so that no other build is disturbed.

const root = join(import.meta.dirname, "../../..");
const run = promisify(execFile);
const vsce = join("node_modules", "@vscode", "vsce", "vsce");
const bundles = [
  "extension",
  "features",
  "log-language",
  "logs",
  "worker",
  "language-client",
  "language-server",
];
const pages = ["panel", "node-output", "marks", "report", "checklist", "lab-answer", "practice"];
/** The files that VS Code or the extension's code loads. The manifest names the others. */
const loaded = [
  "package.json",
  "package.nls.json",
  "readme.md",
  "changelog.md",
  "LICENSE.txt",
  ...bundles.map((name) => `dist/${name}.cjs`),
  ...pages.flatMap((name) => [`dist/${name}.js`, `dist/${name}.css`]),
  "dist/codicon.css",
  "dist/codicon.ttf",
  "dist/notices.txt",
  "dist/raft-lab.html",
  "media/sample/raft.py",
  "media/sample/raft-nodes.jsonc",
];

let home: string;
let project: string;

before(async () => {
  home = await mkdtemp(join(tmpdir(), "raft-lab-shipped-"));
  project = join(home, "project");
  await cp(root, project, { recursive: true, filter: (path) => isSource(path.slice(root.length)) });
  await symlink(join(root, "node_modules"), join(project, "node_modules"), "junction");
});

after(() => rm(home, { recursive: true, force: true }));

test("vsce builds the extension, and packs exactly the files that it uses, without a warning", async () => {
  const file = join(project, "package.json");
  const text = await readFile(file, "utf8");
  await writeFile(file, JSON.stringify({ ...Object(JSON.parse(text)), repository: undefined }));
  await run("git", ["init"], { cwd: project });
  await run("git", ["remote", "add", "origin", "git@github.com:course/lab.git"], { cwd: project });
  await writeFile(join(project, "scenarios/.DS_Store"), "");
  const packed = await run(process.execPath, ["tools/build/package.mjs"], { cwd: project });
  assert.match(packed.stdout, /Packaged: raft-lab\.vsix/);
  assert.doesNotMatch(packed.stdout + packed.stderr, /warning/i);
  assert.match(
    await readFile(join(project, "dist/extension.md"), "utf8"),
    /\]\(https:\/\/github\.com\/course\/lab\/raw\/HEAD\/media\/readme\/lab\.gif\)/,
  );

  const zip = await openZip(
    await readFile(join(project, "raft-lab.vsix")),
    "",
    new SubmissionReadBudget(),
  );
  const files = zip.files.flatMap(({ path }) => /^extension\/(.*)/.exec(path)?.[1] ?? []);
  zip.close();
  const { icon, contributes } = JSON.parse(text);
  const named = JSON.stringify([icon, contributes]).match(/\b(?:media|syntaxes)\/[^"]+/g) ?? [];
  const scenarios = (await readdir(join(root, "scenarios"), { recursive: true }))
    .filter((name) => name.endsWith(".raft"))
    .map((name) => `scenarios/${name.replaceAll(sep, "/")}`);
  assert.deepEqual(files.toSorted(), [...new Set([...loaded, ...named, ...scenarios])].toSorted());
  // VS Code also runs in Safari, where a drag would select text without this prefix.
  assert.match(await readFile(join(project, "dist/panel.css"), "utf8"), /-webkit-user-select:none/);
});

test("the manual's lines give the command as they are typed, and leave the extension built", async () => {
  const page = await readFile(join(root, "docs/install.md"), "utf8");
  const [, lines = ""] = /^## Use the command line$[^]*?^```sh\n([^]*?)\n```$/m.exec(page) ?? [];
  const prefix = join(home, "global");
  const env = {
    ...cleanEnvironment(),
    npm_config_offline: "true",
    npm_config_cache: join(home, "cache"),
    npm_config_prefix: prefix,
  };
  await mkdir(join(prefix, "lib"), { recursive: true });
  const type = (line: string, cwd: string) => promisify(exec)(line, { cwd, env });
  await rm(join(project, "dist"), { recursive: true, force: true });
  assert.match((await type(lines.replaceAll("\n", " && "), project)).stdout, /^Usage: raft-lab /m);

  await type("npm link", project);
  const linked = join(prefix, process.platform === "win32" ? "" : "bin", "raft-lab");
  assert.match((await type(`"${linked}" --help`, home)).stdout, /^Usage: raft-lab /);
  await access(join(project, "dist/extension.cjs"));
});

suite("the package that npm packs, installed where no other package is", () => {
  let archive: string;
  let user: string;
  /** Runs a module in the user's folder, and returns what it prints as JSON. */
  const printedBy = async (module: string): Promise<unknown> => {
    const parameters = ["--no-experimental-strip-types", "--input-type=module", "--eval", module];
    return JSON.parse((await run(process.execPath, parameters, { cwd: user })).stdout);
  };

  before(async () => {
    const [npm, ...first] = npmCommand();
    const packed = await run(npm, [...first, "pack", "--json", "--pack-destination", home], {
      cwd: project,
    });
    archive = /raft-lab-[\d.]+\.tgz/.exec(packed.stdout)?.[0] ?? "";
    user = await mkdtemp(join(home, "user-"));
    await writeFile(join(user, "package.json"), '{ "type": "module" }');
    const install = ["install", "--offline", "--no-audit", "--no-fund", join(home, archive)];
    await run(npm, [...first, ...install], { cwd: user });
  });

  test("it holds only the command and the library", async () => {
    const listed = await run("tar", ["-tzf", archive], { cwd: home });
    const files = listed.stdout.trim().split("\n");
    const declaration = /^package\/dist\/core\/types\/.*\.d\.ts$/;
    assert.deepEqual(files.filter((name) => !declaration.test(name)).toSorted(), [
      "package/LICENSE",
      "package/README.md",
      "package/dist/core/index.js",
      "package/dist/notices.txt",
      "package/dist/raft-lab.cjs",
      "package/dist/raft-lab.html",
      "package/package.json",
    ]);
  });

  test("the command works", async () => {
    await writeFile(join(user, "127.0.0.1_8000.log"), '{"term": 1, "command": {"x": 1}}\n');
    const command = join(user, "node_modules/raft-lab/dist/raft-lab.cjs");
    const checked = await run(process.execPath, [command, "check", user]);
    assert.match(checked.stdout, /1 file in 1 folder: 0 errors/);
    await run(process.execPath, [command, "page", "--out", "page.html"], { cwd: user });
    assert.match(await readFile(join(user, "page.html"), "utf8"), /<title>Raft Lab<\/title>/);
  });

  test("a program finds package.json by its path in the package", async () => {
    const paths = ["raft-lab/package.json"];
    const found = await printedBy(`
      import { createRequire } from "node:module";
      const { resolve } = createRequire(import.meta.url);
      console.log(JSON.stringify(${JSON.stringify(paths)}.map((path) => resolve(path))));
    `);
    const modules = await realpath(join(user, "node_modules"));
    assert.deepEqual(
      found,
      paths.map((path) => join(modules, path)),
    );
  });

  test("the programs of docs/embedding.md compile against the library's types, and run", async () => {
    const page = await readFile(join(root, "docs/embedding.md"), "utf8");
    const [withNode, withDriver] = [...page.matchAll(/^```ts\n([^]*?)^```$/gm)].map(
      ([, text]) => text,
    );
    assert(withNode !== undefined && withDriver !== undefined);
    // If the declarations lost a type, it would be `any`, and every program would compile.
    const wrong = `
      import type { Effect, World } from "raft-lab/core";
      // @ts-expect-error
      export const effect: Effect = { kind: "dance" };
      // @ts-expect-error
      export const record = (world: World) => world.record({ kind: "danced" });
    `;
    const programs = { "node.ts": withNode, "driver.ts": withDriver, "wrong.ts": wrong };
    for (const [name, text] of Object.entries(programs)) await writeFile(join(user, name), text);
    const tsc = join(root, "node_modules/typescript/bin/tsc");
    const options = ["--strict", "--module", "nodenext", "--target", "es2022", "--lib", "es2022"];
    await run(process.execPath, [tsc, ...options, ...Object.keys(programs)], { cwd: user });

    const args = ["one", "two", "three"];
    for (const program of ["./node.js", "./driver.js"]) {
      const lists = await printedBy(`
        import { run } from "${program}";
        console.log(JSON.stringify(run(${JSON.stringify(args)})));
      `);
      assert.deepEqual(lists, [args, args, args], program);
    }
  });

  test("docs/embedding.md names every value that the library exports", async () => {
    const page = await readFile(join(root, "docs/embedding.md"), "utf8");
    const names = await printedBy(`
      console.log(JSON.stringify(Object.keys(await import("raft-lab/core"))));
    `);
    assert(Array.isArray(names) && names.includes("RaftNode"));
    assert.deepEqual(
      names.filter((name) => !page.includes(`\`${name}\``)),
      [],
    );
  });

  test("the command and the library stay out of the extension, though they are built", async () => {
    await access(join(project, "dist/core/index.js"));
    await access(join(project, "dist/raft-lab.cjs"));
    const list = await run(process.execPath, [vsce, "ls", "--no-dependencies"], { cwd: project });
    assert.match(list.stdout, /^dist\/raft-lab\.html$/m);
    const built = await readdir(join(project, "dist"));
    for (const name of built.filter((each) => each.endsWith(".cjs") && each !== "raft-lab.cjs"))
      assert.ok(list.stdout.includes(`dist/${name}`), `${name} is not in the package`);
    assert.doesNotMatch(list.stdout, /^dist\/(?:core\/|raft-lab\.cjs)/m);
  });
});

/**
 * True for every file except those that are built or installed. `path` begins with the separator of the
 * system.
 */
function isSource(path: string): boolean {
  return !/^[\\/](?:\.git|\.vscode-test|node_modules|dist|out|lab)(?:[\\/]|$)/.test(path);
}
