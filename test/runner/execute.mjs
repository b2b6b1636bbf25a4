import { spawn } from "node:child_process";
import { setPriority } from "node:os";
import { delimiter, dirname } from "node:path";
import { cleanEnvironment, compileCache, root } from "../../tools/npm.mjs";
import { lowPriority, setSessionPriority } from "../../tools/priority.mjs";

/**
 * Runs the command of a stage. A timed stage prints as it goes. A computing stage runs beside it with a
 * low priority, and its output is printed at its end.
 *
 * @param {import("./stages.mjs").Stage} stage
 * @param {string} node the Node that runs the tests
 * @returns {Promise<number | string>} the exit code, or the reason why there is none
 */
export function execute({ name, kind, parameters, environment }, node) {
  const isBeside = kind === "computing";
  const hasSession = isBeside && process.platform === "linux";
  const inherited = cleanEnvironment();
  // The folder of the user's own Node must keep its place on the path, because it may hold another Go.
  const fetched = node.startsWith(root) ? [dirname(node)] : [];
  const PATH = [...fetched, inherited["PATH"]].join(delimiter);
  if (!isBeside) console.log(`\n── ${name}`);
  const child = spawn(node, parameters, {
    cwd: root,
    env: { ...inherited, ...compileCache, ...environment, PATH },
    stdio: isBeside ? ["ignore", "pipe", "pipe"] : ["ignore", "inherit", "inherit"],
    detached: hasSession,
  });
  const { pid } = child;
  if (isBeside && pid !== undefined) setPriority(pid, lowPriority);
  if (hasSession && pid !== undefined) {
    setSessionPriority(pid, lowPriority);
    child.on("exit", passOnSignals(pid));
  }
  let printed = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding("utf8").on("data", (text) => (printed += text));
  }
  return new Promise((resolve) => {
    child.on("error", (error) => resolve(error.message));
    child.on("close", (code, signal) => {
      if (isBeside) console.log(`\n── ${name}\n${printed}── end of ${name}\n`);
      resolve(code ?? String(signal));
    });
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
