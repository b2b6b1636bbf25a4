/** Finds and opens the VS Code on a user's desktop. */
import { spawn, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { cleanEnvironment, pathFolders } from "./npm.mjs";

/**
 * Finds the program that opens desktop VS Code.
 *
 * On Windows `code` is a script, which Node refuses to start without a shell. So there it is the
 * application beside the script. If the script is not on the path, the application is looked for
 * where the installer puts it.
 *
 * On a Mac, `code` is on the path only if the user has put it there, so Applications is searched, too.
 *
 * Answers undefined for root, because desktop VS Code refuses to start as root. It does the same in
 * a terminal of a remote window, where `code` is another program that opens nothing here.
 *
 * @param {Pick<NodeJS.Process, "platform" | "env" | "getuid">} [system]
 * @returns {string | undefined}
 */
export function findDesktop({ platform, env, getuid } = process) {
  if (env["VSCODE_IPC_HOOK_CLI"] !== undefined || getuid?.() === 0) return undefined;
  if (platform !== "win32") {
    if (spawnSync("code", ["--version"], { env }).status === 0) return "code";
    if (platform !== "darwin") return undefined;
    return [env["HOME"] ?? "/", "/"]
      .map((home) =>
        join(home, "Applications/Visual Studio Code.app/Contents/Resources/app/bin/code"),
      )
      .find((path) => existsSync(path));
  }
  const onPath = pathFolders(env).filter((folder) => existsSync(join(folder, "code.cmd")));
  const { LOCALAPPDATA: own, ProgramFiles: everybody } = env;
  const installed = [
    ...(own === undefined ? [] : [join(own, "Programs", "Microsoft VS Code")]),
    ...(everybody === undefined ? [] : [join(everybody, "Microsoft VS Code")]),
  ];
  return [...onPath.map((folder) => join(folder, "..")), ...installed]
    .map((folder) => join(folder, "Code.exe"))
    .find((path) => existsSync(path));
}

/**
 * Opens a window. `code` ends as soon as the window is about to open. On Windows the application
 * itself runs, and ends only with its last window, so we do not wait for it.
 *
 * @param {string} program
 * @param {readonly string[]} parameters
 * @returns {Promise<number>} an exit code
 */
export function openDesktop(program, parameters) {
  const application = program.endsWith(".exe");
  return new Promise((resolve, reject) => {
    const child = spawn(program, parameters, {
      env: cleanEnvironment(),
      detached: application,
      stdio: application ? "ignore" : "inherit",
    });
    child.on("error", reject);
    child.on("close", (code) => resolve(code ?? 1));
    if (!application) return;
    child.on("spawn", () => resolve(0));
    child.unref();
  });
}
