/**
 * `node guard.mjs PROGRAM …` runs a program. When the parent of this process is gone, it ends the
 * program and everything that the program has started.
 *
 * The parent holds the standard input open. It closes when the parent closes it, and also when the
 * parent crashes. The parent must start this process in a new process group, because the whole
 * group is ended.
 */
import { spawn } from "node:child_process";

const [program = "", ...parameters] = process.argv.slice(2);
const child = spawn(program, parameters, { stdio: ["ignore", "inherit", "inherit"] });
child.on("error", (error) => {
  console.error(error.message);
  process.exit(1);
});
child.on("exit", (code) => endGroup(code ?? 1));

process.stdin.resume();
process.stdin.on("close", () => {
  child.kill("SIGTERM");
  setTimeout(() => endGroup(1), 3000);
});

/**
 * Gives the processes that the program started a moment to end by themselves. Then ends the whole
 * group.
 *
 * @param {number} code
 */
function endGroup(code) {
  process.exitCode = code;
  setTimeout(() => process.kill(-process.pid, "SIGKILL"), 600);
}
