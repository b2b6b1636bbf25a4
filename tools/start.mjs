/**
 * `npm start`: opens VS Code with the extension and a folder for the lab.
 *
 * It opens desktop VS Code if it finds one, otherwise a VS Code server for the browser.
 *   --server     the server, even if there is a desktop
 *   --port N     the server's port, if it matters
 *   --check      start the server with a new lab, check that it opens only with its token, check
 *                what a user sees first, and end
 */
import { mkdir, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { bootstrap } from "./bootstrap.mjs";
import { findDesktop, openDesktop } from "./desktop.mjs";
import { askForFirstScreen, labFolder, prepareLab } from "./lab-folder.mjs";
import { root, runQuietly, timed } from "./npm.mjs";
import { unlessUpToDate } from "./source-stamp.mjs";
import { installExtension, prepareServer, startServer } from "./vscode-server.mjs";

const { values: flags } = parseArgs({
  options: {
    server: { type: "boolean", default: false },
    port: { type: "string", default: "0" },
    check: { type: "boolean", default: false },
  },
});

const desktop = flags.server || flags.check ? undefined : findDesktop();
if (desktop === undefined && process.platform === "win32") {
  console.error(
    "On Windows, Raft Lab needs the desktop VS Code, and there is none.\n" +
      "Install it from https://code.visualstudio.com, then run npm start again.",
  );
  process.exit(1);
}

const node = await bootstrap();
if (flags.check) await check();
else {
  await prepareLab(labFolder);
  if (desktop === undefined) await openServer(labFolder);
  else await openInDesktop(desktop, labFolder);
}

/**
 * @param {string} program
 * @param {string} lab
 */
async function openInDesktop(program, lab) {
  // Every other build of the extension removes dist/, and the stamp with it.
  await unlessUpToDate(root, join(root, "dist", "sources.stamp"), () =>
    timed("Building", () => runQuietly(node, ["build.ts"])),
  );
  console.log("Opening VS Code with the extension and the folder lab/.");
  const parameters = ["--new-window", `--extensionDevelopmentPath=${root}`, lab];
  process.exitCode = await openDesktop(program, parameters);
}

/** @param {string} lab */
async function openServer(lab) {
  await askForFirstScreen(lab);
  const server = await startWithExtension(join(root, ".vscode-test", "start"));
  console.log(`
VS Code with Raft Lab runs here. Everybody who has this address can use it:

  ${server.address({ folder: lab })}

The lab is the folder lab/; the list in the side bar says what to do. Ctrl+C ends VS Code.
`);
  process.on("SIGINT", () => void server.stop());
  process.on("SIGTERM", () => void server.stop());
  await server.ended;
}

/** @param {string} dataFolder where it keeps settings and extensions */
async function startWithExtension(dataFolder) {
  const extensions = join(dataFolder, "extensions");
  const stamp = join(extensions, "sources.stamp");
  await mkdir(extensions, { recursive: true });
  // The user may have removed the extension in VS Code.
  const list = await readFile(join(extensions, "extensions.json"), "utf8").catch(() => "");
  if (!list.includes('"raft-lab.raft-lab"')) await rm(stamp, { force: true });
  await unlessUpToDate(root, stamp, async () => {
    await timed("Building and packaging", () => runQuietly(node, ["tools/package.mjs"]));
    await prepareServer("newest");
    await timed("Installing the extension", () =>
      installExtension({ version: "newest", dataFolder, vsix: join(root, "raft-lab.vsix") }),
    );
  });
  return startServer({
    version: "newest",
    dataFolder,
    port: Number(flags.port),
  });
}

async function check() {
  // Loaded only now, because it needs packages that the bootstrap installs.
  const checks = await import("./check-start.mjs");
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-start-"));
  try {
    const lab = join(folder, "lab");
    await prepareLab(lab);
    const dataFolder = join(folder, "data");
    const server = await startWithExtension(dataFolder);
    try {
      const address = server.address({ folder: lab });
      const another = await startServer({
        version: "newest",
        dataFolder: join(folder, "another"),
      });
      try {
        await checks.checkDoor(address, another.address());
      } finally {
        await another.stop();
      }
      await checks.checkSight(address, "first");
      await askForFirstScreen(lab);
      await checks.checkSight(address, "later");
    } finally {
      await server.stop();
    }
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
