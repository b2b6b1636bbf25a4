/**
 * `npm start`: opens VS Code with the extension and a folder for the lab.
 *
 * It installs the extension into desktop VS Code, or into the remote window in whose terminal it runs. If it
 * finds neither, it runs a VS Code server for the browser.
 *   --server     the server, even if there is a desktop
 *   --port N     the server's port, if it matters
 *   --check      start the server with a new lab, check that it opens only with its token, check
 *                what a user sees first, and end
 */
import { mkdir, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { bootstrap } from "../setup/bootstrap.mjs";
import { findDesktop } from "./desktop.mjs";
import { askForFirstScreen, labFolder, prepareLab } from "./lab-folder.mjs";
import { root, runQuietly, timed } from "../setup/npm.mjs";
import { unlessUpToDate } from "./source-stamp.mjs";
import { startDesktop } from "./start-desktop.mjs";
import { installExtension, prepareServer, startServer } from "./vscode-server.mjs";

const vsixAdvice = `If you use Cursor, VSCodium, a Flatpak or VS Code Insiders, run npm run package instead.
Then choose "Extensions: Install from VSIX…" in your editor, with the file raft-lab.vsix.`;

const macAdvice =
  process.platform === "darwin"
    ? "If you have VS Code, move it to Applications, and run npm start again.\n"
    : "";

const flags = readFlags();
const desktop = flags.server || flags.check ? undefined : findDesktop();
if (desktop === undefined && process.platform === "win32") {
  console.error(`On Windows, npm start needs desktop VS Code, and did not find it.
Install it from https://code.visualstudio.com, then run npm start again.

${vsixAdvice}`);
  process.exit(1);
}
if (desktop !== undefined) console.log(`Using the editor that "${desktop.program}" starts.`);
else if (!flags.server && !flags.check)
  console.log(
    `No desktop VS Code can open a window here, so Raft Lab will run in your browser.\n${macAdvice}${vsixAdvice}\n`,
  );

await bootstrap().catch(fail);
await (flags.check ? check() : openLab()).catch(fail);

function readFlags() {
  try {
    return parseArgs({
      options: {
        server: { type: "boolean", default: false },
        port: { type: "string", default: "0" },
        check: { type: "boolean", default: false },
      },
    }).values;
  } catch (error) {
    return fail(error, "The options are --server, --port N and --check.");
  }
}

/** @param {unknown} error */
function fail(
  error,
  advice = "If a download has failed, check your network and proxy with npm ping. Then run npm start again.",
) {
  console.error(`\n${error instanceof Error ? error.message : String(error)}\n\n${advice}`);
  return process.exit(1);
}

async function openLab() {
  await prepareLab(labFolder);
  if (desktop === undefined) await openServer(labFolder);
  else process.exitCode = await startDesktop(desktop, { project: root, lab: labFolder, pack });
}

async function pack() {
  await timed("Building and packaging", () =>
    runQuietly(process.execPath, ["tools/build/package.mjs"]),
  );
  return join(root, "raft-lab.vsix");
}

/** @param {string} lab */
async function openServer(lab) {
  await askForFirstScreen(lab);
  const server = await startWithExtension(join(root, ".vscode-test", "start"));
  const { port } = server;
  const tunnel = process.env["SSH_CONNECTION"]
    ? `\nOver SSH, first forward its port from your own computer: ssh -L ${port}:127.0.0.1:${port} HOST\n`
    : "";
  console.log(`
VS Code with Raft Lab runs here. Everybody who has this address can use it:

  ${server.address({ folder: lab })}
${tunnel}
The list in the side bar says what to do. Your work is saved in this folder:

  ${lab}

Ctrl+C ends VS Code. To come back, run ${flags.server ? "npm start -- --server" : "npm start"} again, and open the address that it prints.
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
    const vsix = await pack();
    await prepareServer("newest");
    await timed("Installing the extension", () =>
      installExtension({ version: "newest", dataFolder, vsix }),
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
        await checks.checkTokenRequired(address, another.address());
      } finally {
        await another.stop();
      }
      await checks.checkFirstScreen(address, "first");
      await askForFirstScreen(lab);
      await checks.checkFirstScreen(address, "later");
    } finally {
      await server.stop();
    }
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
