import { spawn } from "node:child_process";
import { setPriority } from "node:os";
import { createInterface } from "node:readline";
import { cleanEnvironment, compileCache, root } from "../../tools/setup/npm.mjs";
import { lowPriority, setSessionPriority } from "../../tools/setup/priority.mjs";

/**
 * Runs one process of a stage. A computing stage has a low priority. Its output is printed at its end, as is that
 * of a stage with several processes, so that the lines do not mix.
 *
 * @param {import("./stages.mjs").Stage} stage
 * @returns {Promise<number | string>} the exit code, or the reason why there is none
 */
export function execute({ name, kind, parameters, files = [], processes = 1, environment }) {
  const isLow = kind === "computing";
  const isBuffered = isLow || processes > 1;
  const hasSession = isLow && process.platform === "linux";
  if (!isBuffered) console.log(`\n── ${name}`);
  const child = spawn(process.execPath, [...parameters, ...files], {
    cwd: root,
    env: { ...cleanEnvironment(), ...compileCache, ...environment },
    stdio: isBuffered ? ["ignore", "pipe", "pipe"] : ["ignore", "inherit", "inherit"],
    detached: hasSession,
  });
  const { pid } = child;
  if (isLow && pid !== undefined) setPriority(pid, lowPriority);
  if (hasSession && pid !== undefined) {
    setSessionPriority(pid, lowPriority);
    child.on("exit", passOnSignals(pid));
  }
  let printed = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding("utf8").on("data", (text) => (printed += text));
  }
  if (child.stdout !== null) announceFirstFailure(name, child.stdout);
  return new Promise((resolve) => {
    child.on("error", (error) => resolve(error.message));
    child.on("close", (code, signal) => {
      if (isBuffered) console.log(`\n── ${name}\n${printed}── end of ${name}\n`);
      resolve(code ?? String(signal));
    });
  });
}

/**
 * A test that has timed out may keep its process alive. So its name must not wait for the end of the stage.
 *
 * @param {string} name of the stage
 * @param {import("node:stream").Readable} input
 */
function announceFirstFailure(name, input) {
  const lines = createInterface({ input }).on("line", (line) => {
    if (!line.trimStart().startsWith("✖")) return;
    console.log(`${name}: ${line.trim()}`);
    lines.removeAllListeners("line");
  });
}

/**
 * Ctrl+C does not reach another session, so this process passes such signals on before it ends.
 *
 * @param {number} leader the process that leads the session
 * @returns {() => void} stops passing them on
 */
function passOnSignals(leader) {
  const signals = /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"]);
  const stop = () => signals.forEach((signal) => process.off(signal, passOn));
  /** @param {NodeJS.Signals} signal */
  function passOn(signal) {
    stop();
    process.kill(-leader, signal);
    process.kill(process.pid, signal);
  }
  for (const signal of signals) process.on(signal, passOn);
  return stop;
}
