/**
 * Runs the tests that need a real VS Code: `npm run trial -- vscode --version newest`.
 *
 *   FILE…                        only these test files, such as test/vscode/suite/panel.test.ts
 *   --version newest|oldest|all   in which VS Code; all by default
 *   --vsix                       instead, the tests of the packaged extension, in the newest
 *   --grep PATTERN               only tests whose titles match
 *   --themes                     also takes pictures in every theme, for people to look at
 *   --no-skips                   a skipped test is a failure
 *
 * If RAFT_LAB_VSCODE names the executable of a desktop VS Code, the tests run in that one. If it is `download`,
 * they run in the newest stable one. On a desktop no test can click, or read the screen.
 */
import { chmod, mkdir, mkdtemp, readFile, realpath, rm } from "node:fs/promises";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { runTests } from "@vscode/test-electron";
import { versionNamed, versions } from "../../tools/start/vscode-server.mjs";

const root = join(import.meta.dirname, "..", "..");

const { values: flags, positionals: files } = parseArgs({
  allowPositionals: true,
  options: {
    version: { type: "string", default: "all" },
    vsix: { type: "boolean", default: false },
    grep: { type: "string" },
    themes: { type: "boolean", default: false },
    "no-skips": { type: "boolean", default: false },
  },
});
const { grep } = flags;
const missing = files.find((file) => !existsSync(file));
if (missing !== undefined) throw new Error(`There is no test file ${missing}.`);

interface Run {
  /** Names the results: out/results/NAME.json. */
  readonly name: string;
  readonly version: string;
  readonly extension: string;
  readonly tests: string;
  readonly environment: Readonly<Record<string, string>>;
}

const vsixRun: Run = {
  name: "vsix",
  version: "newest",
  extension: join(root, "out/test/tester"),
  tests: join(root, "out/test/tester/index.cjs"),
  environment: { RAFT_LAB_VSIX: join(root, "raft-lab.vsix") },
};

function developmentRun(version: string): Run {
  return {
    name: version,
    version,
    extension: root,
    tests: join(root, "out/test/vscode/index.cjs"),
    environment: {},
  };
}

const desktop = process.env["RAFT_LAB_VSCODE"];
const wanted = flags.version === "all" ? versions : [versionNamed(flags.version)];
// A desktop VS Code has only one version, so it runs the tests once.
const chosen = desktop === undefined ? wanted : wanted.filter((version) => version === "newest");
if (chosen.length < wanted.length)
  console.log(`Not in the oldest version: ${desktop} is what is to be tested.`);
for (const run of flags.vsix ? [vsixRun] : chosen.map(developmentRun)) {
  if (!(await passes(run))) process.exitCode = 1;
}

/** Runs the tests in one VS Code, with a new home folder and a new workspace. */
async function passes({ name, version, extension, tests, environment }: Run): Promise<boolean> {
  console.log(`\nVS Code ${name}`);
  const start = performance.now();
  const results = join(root, "out/results", `${name}.json`);
  await mkdir(join(results, ".."), { recursive: true });
  await rm(results, { force: true });
  // On Windows, VS Code gets no file events in a folder with a short name such as RUNNER~1.
  const home = await realpath(await mkdtemp(join(tmpdir(), "raft-lab-test-")));
  const workspace = join(home, "workspace");
  await mkdir(workspace);
  const launcher = join(import.meta.dirname, "launcher.mjs");
  await chmod(launcher, 0o755);

  let ended = true;
  try {
    await runTests({
      ...(desktop !== "download" && { vscodeExecutablePath: desktop ?? launcher }),
      extensionDevelopmentPath: extension,
      extensionTestsPath: tests,
      launchArgs: [
        workspace,
        `--user-data-dir=${home}/user`,
        `--extensions-dir=${home}/extensions`,
      ],
      extensionTestsEnv: {
        ...environment,
        RAFT_LAB_VSCODE_VERSION: version,
        RAFT_LAB_RESULTS: results,
        RAFT_LAB_FILES: files.map((file) => `${basename(file, ".ts")}.cjs`).join(),
        // The launcher imports TypeScript, so it must find this Node first.
        ...(desktop === undefined && {
          PATH: [dirname(process.execPath), process.env["PATH"]].join(delimiter),
        }),
        ...handedOn("RAFT_LAB_ACTIVATION"),
        RAFT_LAB_PICTURES: join(root, "out/pictures", name),
        ...(grep === undefined ? {} : { RAFT_LAB_GREP: grep }),
        ...(flags.themes ? { RAFT_LAB_THEMES: "all" } : {}),
      },
    });
  } catch (error) {
    ended = false;
    console.error(error instanceof Error ? error.message : error);
  } finally {
    await rm(home, { recursive: true, force: true, maxRetries: 10 });
  }
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  if (!existsSync(results)) {
    console.log(`VS Code ${name}: the tests did not come to an end (${seconds} s)`);
    return false;
  }
  const { passed, failed, skipped } = JSON.parse(await readFile(results, "utf8"));
  const counts = `${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped`;
  console.log(`VS Code ${name}: ${counts} (${seconds} s)`);
  if (flags["no-skips"] && skipped.length > 0) return false;
  return ended && failed.length === 0 && passed.length > 0;
}

/** Passes one of our environment variables on to the tests, if it is set. */
function handedOn(name: string): Readonly<Record<string, string>> {
  const value = process.env[name];
  return value === undefined ? {} : { [name]: value };
}
