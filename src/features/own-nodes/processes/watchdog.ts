/**
 * The program of the watchdog: a small process of ours that starts one node and outlives us.
 *
 * The system closes the watchdog's channel when we end, also if we are killed. The watchdog then ends the node
 * with all its children. We crash a node in the same way, by closing the channel. The node inherits the
 * watchdog's stdin, stdout and stderr, so no message passes through the watchdog.
 *
 * Outside Windows the watchdog leads a process group, and ends that group last. `ps` finds the children that
 * have left the group, but only while their parents live. So the node also gets a random mark in its
 * environment. Its children inherit the mark, and on Linux the watchdog ends every process that has it. On
 * Windows, `taskkill` finds the children.
 */
export const watchdogProgram = `
const { execFile, spawn } = require("node:child_process");
const { readdir, readFile, readlink } = require("node:fs/promises");
const mark = require("node:crypto").randomUUID();
const isWindows = process.platform === "win32";
const options = { timeout: 3000, windowsHide: true, maxBuffer: 1e8 };
let node;
let isEnding = false;
const kill = (pid) => { try { process.kill(pid, "SIGKILL"); } catch {} };
const isMarked = (pid) =>
  readFile("/proc/" + pid + "/environ").then((all) => all.includes("RAFT_LAB_PROCESS=" + mark), () => false);
const killMarked = async () => {
  // In a sandbox, /proc may number the processes in another way than we do.
  if (process.platform !== "linux" || (await readlink("/proc/self")) !== String(process.pid)) return;
  const killed = new Set();
  // A process may start another one while we look.
  for (let before = -1; before < killed.size; ) {
    before = killed.size;
    const pids = (await readdir("/proc")).map(Number).filter((pid) => pid > 0 && !killed.has(pid));
    await Promise.all(pids.map(async (pid) => { if (await isMarked(pid)) { kill(pid); killed.add(pid); } }));
  }
};
const exit = () => { if (!isWindows) kill(-process.pid); process.exit(); };
const leave = () => {
  isEnding = true;
  setTimeout(exit, 3000);
  killMarked().then(exit, exit);
};
const report = (news) => { if (!isEnding) process.send(news, leave); };
const killTree = (done) => {
  if (isWindows) return execFile("taskkill", ["/pid", String(node.pid), "/t", "/f"], options, done);
  node.kill("SIGSTOP");
  execFile("ps", ["-A", "-o", "pid=", "-o", "ppid="], options, (error, text) => {
    const pairs = text.trim().split("\\n").map((line) => line.trim().split(/ +/).map(Number));
    const tree = new Set([node.pid]);
    for (const known of tree) for (const [pid, parent] of pairs) if (parent === known) tree.add(pid);
    tree.forEach(kill);
    done();
  });
};
const end = () => {
  if (isEnding) return;
  isEnding = true;
  if (node?.pid === undefined) return leave();
  const ended = new Promise((done) => node.once("exit", done));
  setTimeout(leave, 5000);
  killTree(() => { node.kill("SIGKILL"); ended.then(leave); });
};
for (const name of ["disconnect", "SIGTERM", "SIGINT", "SIGHUP"]) process.on(name, end);
process.on("uncaughtException", leave);
process.once("message", ({ words: [program, ...rest], env, cwd }) => {
  const fail = (error) => report({ failure: String(error.code) });
  try {
    const marked = { ...env, RAFT_LAB_PROCESS: mark };
    node = spawn(program, rest, { env: marked, cwd, stdio: "inherit", windowsHide: true });
    node.on("error", fail).on("exit", (code, signal) => report({ code, signal }));
  } catch (error) {
    fail(error);
  }
});
`;
