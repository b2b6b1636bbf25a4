import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { constants, setPriority } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { lowPriority } from "./priority.mjs";

/** The folder of the project. */
export const root = dirname(dirname(import.meta.dirname));

/** Most Node processes of the tests load the same files. With these variables they compile each only once. */
export const compileCache = { NODE_COMPILE_CACHE: join(root, "node_modules", ".cache", "node") };

/**
 * Settings that a user may have made for every npm. All other variables that a parent npm hands
 * down are about the parent itself.
 */
const handedOn =
  /^npm_config_(?:@.*|\/\/.*|registry|cafile|ca|strict_ssl|proxy|https_proxy|noproxy|cache|offline|prefer_offline|fetch_.*|userconfig|globalconfig)$/i;

/**
 * The environment for a program that we start, without the variables that `npm run` or VS Code set
 * for their own processes.
 *
 * With them, an npm started inside `npm test` would work on the parent's folder and settings.
 *
 * @returns {NodeJS.ProcessEnv}
 */
export function cleanEnvironment() {
  const kept = Object.entries(process.env).filter(([name]) => {
    if (/^npm_/i.test(name)) return handedOn.test(name);
    if (name.toUpperCase() === "PATH") return false;
    return name !== "INIT_CWD" && name !== "NODE_ENV" && !/^(?:VSCODE_|ELECTRON_)/.test(name);
  });
  const modules = join(root, "node_modules");
  const path = pathFolders(process.env).filter((folder) => !folder.startsWith(modules));
  return { ...Object.fromEntries(kept), PATH: path.join(delimiter) };
}

/**
 * Runs a program and waits for its end. Shows its output only if it fails.
 *
 * @param {string} command
 * @param {readonly string[]} parameters
 * @param {{ cwd?: string, env?: NodeJS.ProcessEnv, isLow?: boolean }} [options] `isLow` gives it a low priority
 * @returns {Promise<string>} what it printed on its standard output
 */
export function runQuietly(
  command,
  parameters,
  { cwd = root, env = cleanEnvironment(), isLow = false } = {},
) {
  return new Promise((resolve, reject) => {
    const child = spawn(command, parameters, { cwd, env, stdio: ["ignore", "pipe", "pipe"] });
    if (isLow && child.pid !== undefined) setPriority(child.pid, lowPriority);
    let printed = "";
    let both = "";
    child.stdout.on("data", (chunk) => {
      printed += chunk;
      both += chunk;
    });
    child.stderr.on("data", (chunk) => (both += chunk));
    child.on("error", reject);
    child.on("close", (code, signal) => {
      if (code === 0) return resolve(printed);
      const ending = code === null ? `was ended by ${signal}` : `ended with ${code}`;
      return reject(new Error(`${command} ${parameters.join(" ")} ${ending}\n${both.trim()}`));
    });
  });
}

/**
 * Runs a program in our terminal and with our environment, and waits for its end.
 *
 * @param {string} command
 * @param {readonly string[]} parameters
 * @returns {Promise<number>} its exit code, or a shell's code for the signal that has ended it
 */
export function runInTerminal(command, parameters) {
  const child = spawn(command, parameters, { stdio: "inherit" });
  // The terminal sends Ctrl+C to the program, too. We stay until the program has cleaned up.
  process.on("SIGINT", () => {});
  process.on("SIGTERM", () => child.kill("SIGTERM"));
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("exit", (code, signal) =>
      resolve(code ?? 128 + constants.signals[signal ?? "SIGTERM"]),
    );
  });
}

/**
 * @param {readonly string[]} parameters
 * @param {string} [cwd]
 */
export function npm(parameters, cwd = root) {
  const [program, ...first] = npmCommand();
  const quiet = ["--no-audit", "--no-fund", "--loglevel=error"];
  return runQuietly(program, [...first, ...parameters, ...quiet], { cwd });
}

/**
 * The program that starts npm, and its first parameters. On Windows `npm` is a script, which Node
 * refuses to start without a shell, so Node runs the JavaScript behind it.
 *
 * @param {{ platform: NodeJS.Platform, env: NodeJS.ProcessEnv }} [system]
 * @returns {readonly [string, ...string[]]}
 */
export function npmCommand({ platform, env } = process) {
  if (platform !== "win32") return ["npm"];
  const script = join("node_modules", "npm", "bin", "npm-cli.js");
  const beside = pathFolders(env).map((folder) => join(folder, script));
  // `npm run` sets npm_execpath to its own path, but other package managers set it to theirs.
  const found = [env["npm_execpath"] ?? "", ...beside].find(
    (path) => path.endsWith("npm-cli.js") && existsSync(path),
  );
  if (found === undefined) throw new Error("npm is not on the path; it comes with Node");
  return [env["npm_node_execpath"] ?? process.execPath, found];
}

/**
 * The folders on the path. Windows spells the variable `Path`.
 *
 * @param {NodeJS.ProcessEnv} env
 */
export function pathFolders(env) {
  const [, path = ""] = Object.entries(env).find(([name]) => name.toUpperCase() === "PATH") ?? [];
  return path.split(delimiter).filter((folder) => folder !== "");
}

/** Packages may take minutes, and a silent terminal looks stuck. */
const stillMillis = 15_000;

/**
 * Does some work and prints how long it took. Meanwhile it says now and then that it is still at it.
 *
 * @template Result
 * @param {string} what
 * @param {() => Promise<Result>} work
 */
export async function timed(what, work) {
  const start = performance.now();
  const seconds = () => (performance.now() - start) / 1000;
  console.log(`${what} …`);
  const still = setInterval(() => {
    console.log(`${what}: ${seconds().toFixed(0)} s so far …`);
  }, stillMillis);
  try {
    const result = await work();
    console.log(`${what}: ${seconds().toFixed(1)} s`);
    return result;
  } finally {
    clearInterval(still);
  }
}
