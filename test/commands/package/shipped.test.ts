import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cp, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { promisify } from "node:util";
import { npmCommand } from "../../../tools/npm.mjs";

// Builds the package that users install in a copy of the project, so that no other build is disturbed.

const root = join(import.meta.dirname, "../../..");
const run = promisify(execFile);
const vsce = join("node_modules", "@vscode", "vsce", "vsce");
const shipped = [
  "dist/panel.js",
  "dist/panel.css",
  "dist/follow.js",
  "dist/follow.css",
  "dist/marks.css",
  "dist/codicon.css",
  "dist/codicon.ttf",
  "media/icon.svg",
  "dist/extension.cjs",
  "dist/notices.txt",
];
const left = /^(?:src|test|tools|media\/readme)\/|\.map$/;

let home: string;
let project: string;

before(async () => {
  home = await mkdtemp(join(tmpdir(), "raft-lab-shipped-"));
  project = join(home, "project");
  await cp(root, project, { recursive: true, filter: (path) => isSource(path.slice(root.length)) });
  await symlink(join(root, "node_modules"), join(project, "node_modules"), "junction");
});

after(() => rm(home, { recursive: true, force: true }));

test("the extension is packed without a flag that hides a fault once it says where its source is", async () => {
  const file = join(project, "package.json");
  const text = await readFile(file, "utf8");
  const repository = { type: "git", url: "https://git.example/raft-lab.git" };
  await writeFile(file, JSON.stringify({ ...Object(JSON.parse(text)), repository }));
  const packed = await run(process.execPath, ["tools/package.mjs"], { cwd: project });
  assert.match(packed.stdout, /Packaged: raft-lab\.vsix/);
  assert.doesNotMatch(packed.stdout + packed.stderr, /warning/i);

  const list = await run(process.execPath, [vsce, "ls", "--no-dependencies"], { cwd: project });
  const files = list.stdout.trim().split("\n");
  assert.deepEqual(
    shipped.filter((name) => !files.includes(name)),
    [],
  );
  assert.deepEqual(
    files.filter((name) => left.test(name)),
    [],
  );
});

test("npm packs the command alone, and it works where no other package is", async () => {
  const [npm, ...first] = npmCommand();
  const packed = await run(npm, [...first, "pack", "--json", "--pack-destination", home], {
    cwd: project,
  });
  const archive = /raft-lab-[\d.]+\.tgz/.exec(packed.stdout)?.[0] ?? "";
  const listed = await run("tar", ["-tzf", archive], { cwd: home });
  assert.deepEqual(listed.stdout.trim().split("\n").toSorted(), [
    "package/LICENSE",
    "package/README.md",
    "package/dist/notices.txt",
    "package/dist/raft-lab.cjs",
    "package/package.json",
  ]);

  const user = await mkdtemp(join(home, "user-"));
  await writeFile(join(user, "package.json"), "{}");
  const install = ["install", "--offline", "--no-audit", "--no-fund", join(home, archive)];
  await run(npm, [...first, ...install], { cwd: user });
  await writeFile(join(user, "127.0.0.1_8000.log"), '{"term": 1, "command": {"x": 1}}\n');
  const command = join(user, "node_modules/raft-lab/dist/raft-lab.cjs");
  const checked = await run(process.execPath, [command, "check", user]);
  assert.match(checked.stdout, /1 file in 1 folder: 0 errors/);
});

/**
 * True for every file except those that are built or installed. `path` begins with the separator of the
 * system.
 */
function isSource(path: string): boolean {
  return !/^[\\/](?:\.git|\.vscode-test|node_modules|dist|out|lab)(?:[\\/]|$)/.test(path);
}
