/** Finds the VS Code on a user's desktop, installs the extension there, and opens a window. */
import { spawn, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { cleanEnvironment, pathFolders, runQuietly } from "./npm.mjs";

/**
 * How to run the command line of desktop VS Code.
 *
 * @typedef {object} Desktop
 * @property {string} program
 * @property {readonly string[]} first the parameters before ours
 * @property {NodeJS.ProcessEnv} env more environment variables
 */

/**
 * Finds the command line of desktop VS Code.
 *
 * On a Mac, `code` is on the path only if the user has put it there, so Applications is searched, too.
 * In WSL, `code` is a script of the VS Code on Windows. It installs into WSL, and opens a window for WSL.
 *
 * @param {Pick<NodeJS.Process, "platform" | "env" | "getuid">} [system]
 * @returns {Desktop | undefined} undefined if there is none, or if it could not open a window for this user
 */
export function findDesktop({ platform, env, getuid } = process) {
  // Desktop VS Code refuses to start as root. In a terminal of a remote window, `code` is another program.
  if (env["VSCODE_IPC_HOOK_CLI"] !== undefined || getuid?.() === 0) return undefined;
  if (platform === "win32") return findOnWindows(env);
  if (!hasDisplay(platform, env)) return undefined;
  const inApplications = (platform === "darwin" ? [env["HOME"] ?? "/", "/"] : []).map((home) =>
    join(home, "Applications/Visual Studio Code.app/Contents/Resources/app/bin/code"),
  );
  const isOnPath = spawnSync("code", ["--version"], { env }).status === 0;
  const program = isOnPath ? "code" : inApplications.find((path) => existsSync(path));
  return program === undefined ? undefined : { program, first: [], env: {} };
}

/**
 * Over SSH, `code` may be installed, but its window would not reach the user.
 *
 * @param {NodeJS.Platform} platform
 * @param {NodeJS.ProcessEnv} env
 */
function hasDisplay(platform, env) {
  if (platform === "darwin") return !env["SSH_CONNECTION"];
  return ["DISPLAY", "WAYLAND_DISPLAY", "WSL_DISTRO_NAME"].some((name) => env[name]);
}

/**
 * On Windows `code` is a script, which Node refuses to start without a shell, and Code.exe alone only opens
 * windows. So we do what the script does: run Code.exe as Node, with cli.js. In newer versions, cli.js is in a
 * folder that changes with each update. The script names the current one.
 *
 * @param {NodeJS.ProcessEnv} env
 * @returns {Desktop | undefined}
 */
function findOnWindows(env) {
  const { LOCALAPPDATA: own, ProgramFiles: everybody } = env;
  const installed = [
    ...(own === undefined ? [] : [join(own, "Programs", "Microsoft VS Code", "bin")]),
    ...(everybody === undefined ? [] : [join(everybody, "Microsoft VS Code", "bin")]),
  ];
  for (const bin of [...pathFolders(env), ...installed]) {
    const [script, program] = [join(bin, "code.cmd"), join(bin, "..", "Code.exe")];
    if (!existsSync(script) || !existsSync(program)) continue;
    const [, cli] = /"%~dp0([^"]*cli\.js)"/.exec(readFileSync(script, "utf8")) ?? [];
    if (cli === undefined) continue;
    return { program, first: [join(bin, ...cli.split("\\"))], env: { ELECTRON_RUN_AS_NODE: "1" } };
  }
  return undefined;
}

/**
 * @param {Desktop} desktop
 * @param {string} extension its id and version, as in `raft-lab.raft-lab@1.0.0`
 */
export async function isInstalledIn(desktop, extension) {
  const list = await runCode(desktop, ["--list-extensions", "--show-versions"]);
  return list.split(/\s+/).includes(extension);
}

/**
 * @param {Desktop} desktop
 * @param {string} extension its id and version
 * @param {string} vsix
 */
export async function installIn(desktop, extension, vsix) {
  const printed = await runCode(desktop, ["--install-extension", vsix, "--force"]);
  // WSL's `code` exits with 0 even if the installation fails.
  if (!(await isInstalledIn(desktop, extension))) {
    throw new Error(`VS Code does not list ${extension}.\n${printed}`.trim());
  }
}

/**
 * Opens a folder in an ordinary window, which VS Code lists under Open Recent. The command line ends as soon as
 * the window is about to open.
 *
 * @param {Desktop} desktop
 * @param {string} folder
 * @returns {Promise<number>} an exit code
 */
export function openIn({ program, first, env }, folder) {
  return new Promise((resolve, reject) => {
    // If the application inherited a pipe, we would wait until its last window closes.
    const child = spawn(program, [...first, "--new-window", folder], {
      env: { ...cleanEnvironment(), ...env },
      stdio: "inherit",
    });
    child.on("error", reject);
    child.on("exit", (code) => resolve(code ?? 1));
  });
}

/**
 * @param {Desktop} desktop
 * @param {readonly string[]} parameters
 */
function runCode({ program, first, env }, parameters) {
  return runQuietly(program, [...first, ...parameters], { env: { ...cleanEnvironment(), ...env } });
}
