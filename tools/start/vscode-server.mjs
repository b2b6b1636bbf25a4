/**
 * Runs VS Code without a desktop: the server part of VS Code from the npm package code-server, and
 * a browser as its window. Everything comes from the npm registry and nothing is compiled.
 */
import { spawn } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { copyFile, mkdir, readdir, readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { cachedFolder, deleteArchive, unpack } from "../setup/downloads.mjs";
import { installedNode, installNode } from "../setup/node-package.mjs";
import { cleanEnvironment, npm, runQuietly } from "../setup/npm.mjs";

/**
 * The versions of VS Code that we run in: the newest, and the oldest that the extension supports.
 *
 * `node`: each runs on the major version of Node that its desktop has.
 */
const releases = {
  // 4.151.0 pins its packages only for pnpm, and `fetchServer` installs with npm.
  newest: {
    codeServer: "4.139.1",
    integrity:
      "sha512-fUYvJVdz4ZoVJfakGiGWXFMpF8K1ObsrpGvX17ZxNpKOzdNHs7lANT670JTr4ZhA8DnWqyvvmFG/d3HV9Yy6ew==",
    node: "24.18.1",
  },
  oldest: {
    codeServer: "4.105.1",
    integrity:
      "sha512-uYQwGkhOMR1/1vkuvj8oR6A03yBcWvxemR4hZdMnBLyZKreZFx4oGhUSVq9lXedXb4kc0jwtYfoeee1J0Q09bw==",
    node: "22.24.0",
  },
};

/** @typedef {keyof typeof releases} VersionName */

/** @type {readonly VersionName[]} */
export const versions = ["newest", "oldest"];

/**
 * @param {string} name
 * @returns {VersionName}
 */
export function versionNamed(name) {
  const version = versions.find((known) => known === name);
  if (version === undefined) {
    throw new Error(`VS Code ${name} is not known here; there are ${versions.join(" and ")}`);
  }
  return version;
}

/** Native modules of the server, which are not compiled here, and the files that replace them. */
const standIns = {
  "@vscode/spdlog": "spdlog.cjs",
  "@vscode/native-watchdog": "native-watchdog.cjs",
  // The same module has this name in VS Code 1.105.
  "native-watchdog": "native-watchdog.cjs",
};

/**
 * Settings that switch off questions. In tests nobody can answer them, and in a lab they only
 * disturb.
 */
export const quietSettings = {
  "security.workspace.trust.enabled": false,
  "chat.disableAIFeatures": true,
  "extensions.autoCheckUpdates": false,
  "extensions.autoUpdate": false,
  "extensions.ignoreRecommendations": true,
  // The lab is a folder in the repository of Raft Lab, and that repository is not the student's.
  "git.openRepositoryInParentFolders": "never",
  // Otherwise VS Code offers to open the nodes in a browser, as it does with a web application.
  "remote.autoForwardPorts": false,
  "telemetry.telemetryLevel": "off",
  "workbench.secondarySideBar.defaultVisibility": "hidden",
  "workbench.startupEditor": "none",
  "workbench.tips.enabled": false,
};

/**
 * The built-in extensions that tests need. The others would cost each window seconds of CPU time.
 * VS Code 1.105 does not know the variable that leaves them out, so it has them all.
 */
const forTests =
  /^(?:go|html|javascript|json|log|markdown|python|theme-(?:defaults|seti|modern-icons))(?:-basics|-language-features)?$/;

/**
 * Fetches a server and its Node, if they are not there yet.
 *
 * @param {VersionName} version
 * @returns {Promise<{ node: string, main: string }>}
 */
export async function prepareServer(version) {
  const { codeServer, integrity, node } = releases[version];
  const release = { name: "code-server", version: codeServer, integrity };
  const server = await cachedFolder(
    `code-server-${codeServer}`,
    `Fetching a VS Code server (${version})`,
    (folder) => fetchServer(release, folder),
  );
  return {
    node: await prepareNode(node),
    main: join(server, "lib", "vscode", "out", "server-main.js"),
  };
}

/**
 * @param {import("../setup/downloads.mjs").Release} release
 * @param {string} folder
 */
async function fetchServer(release, folder) {
  await unpack(release, folder);
  const vscode = join(folder, "lib", "vscode");
  for (const each of [vscode, join(vscode, "extensions")]) {
    // npm 12 no longer reads npm-shrinkwrap.json.
    const lock = join(each, "npm-shrinkwrap.json");
    if (!existsSync(lock))
      throw new Error(
        `code-server ${release.version} has no ${lock}, so its packages are not pinned.`,
      );
    await rename(lock, join(each, "package-lock.json"));
    await useReleasedWatcher(each);
    await npm(["install", "--omit=dev", "--ignore-scripts"], each);
  }
  for (const [native, standIn] of Object.entries(standIns)) {
    const home = join(vscode, "node_modules", native);
    if (!existsSync(home)) continue;
    await copyFile(join(import.meta.dirname, "../stand-ins", standIn), join(home, "index.js"));
  }
  await deleteArchive(release);
}

/**
 * The oldest server names a commit on GitHub for its file watcher, which would need a compiler. This takes the
 * registry's release of the same version, which comes compiled.
 *
 * @param {string} folder with a package.json and its lock
 */
async function useReleasedWatcher(folder) {
  const name = "@parcel/watcher";
  const [manifestFile, lockFile] = [
    join(folder, "package.json"),
    join(folder, "package-lock.json"),
  ];
  const lock = JSON.parse(await readFile(lockFile, "utf8"));
  const locked = lock.packages[`node_modules/${name}`];
  if (locked?.resolved?.startsWith("git+") !== true) return;
  const manifest = JSON.parse(await readFile(manifestFile, "utf8"));
  for (const wanted of [manifest.dependencies, manifest.devDependencies]) {
    if (wanted?.[name] !== undefined) wanted[name] = locked.version;
  }
  delete lock.packages[`node_modules/${name}`];
  await writeFile(manifestFile, JSON.stringify(manifest));
  await writeFile(lockFile, JSON.stringify(lock));
}

/**
 * @param {string} version
 * @returns {Promise<string>} the path of that Node
 */
async function prepareNode(version) {
  const fill = async (/** @type {string} */ folder) => void (await installNode(version, folder));
  return installedNode(await cachedFolder(`node-${version}`, `Fetching Node ${version}`, fill));
}

/**
 * Installs a packaged extension for the server that will run with this data folder.
 *
 * @param {{ version: VersionName, dataFolder: string, vsix: string }} options
 */
export async function installExtension({ version, dataFolder, vsix }) {
  const { node, main } = await prepareServer(version);
  const parameters = ["--accept-server-license-terms", "--server-data-dir", dataFolder];
  await runQuietly(node, [main, ...parameters, "--install-extension", vsix, "--force"]);
}

/**
 * @typedef {object} RunningServer
 * @property {number} port
 * @property {string} token
 * @property {(query?: Record<string, string>) => string} address the address of the page, with the token in it
 * @property {() => Promise<void>} killExtensionHosts
 * @property {() => Promise<void>} stop
 * @property {Promise<void>} ended
 */

/**
 * Starts a server on the loopback address. VS Code offers a shell, so the server lets in only users
 * who know its token, which is random for each data folder. The server ends with this process, even
 * if this process crashes.
 *
 * @param {object} options
 * @param {VersionName} options.version
 * @param {string} options.dataFolder where it keeps settings, extensions and logs
 * @param {number} [options.port] a free one if not given
 * @param {boolean} [options.development] whether a page may name an extension under development
 * @param {boolean} [options.isForTests] whether to leave out the built-in extensions that tests do not need
 * @param {string} [options.node] runs the server in place of its own Node
 * @param {NodeJS.ProcessEnv} [options.environment] more environment variables for the extensions
 * @returns {Promise<RunningServer>}
 */
export async function startServer(options) {
  const { version, dataFolder, port = 0, development = false, environment = {} } = options;
  const server = await prepareServer(version);
  const { main } = server;
  const { node = server.node, isForTests = development } = options;
  await writeSettings(dataFolder);
  // The token is in a file, because everyone on the machine may read the parameters of a process.
  const tokenFile = join(dataFolder, "connection-token");
  const token = await tokenIn(tokenFile);

  const parameters = ["--host", "127.0.0.1", "--port", String(port)];
  parameters.push("--connection-token-file", tokenFile, "--accept-server-license-terms");
  parameters.push("--server-data-dir", dataFolder, "--telemetry-level", "off");
  const path = pathFor(dataFolder);
  parameters.push("--server-base-path", path);
  // Only with this flag can a page load an extension under development.
  if (development) parameters.push("--enable-smoke-test-driver");
  const guard = join(import.meta.dirname, "guard.mjs");
  const savings = isForTests && {
    VSCODE_SKIP_BUILTIN_EXTENSIONS: await notForTests(main),
    // Otherwise each extension host and each thread compiles megabytes of the same code. A benchmark must pay that.
    ...("RAFT_LAB_TESTS" in process.env && { NODE_COMPILE_CACHE: join(dataFolder, "compiled") }),
  };
  const child = spawn(process.execPath, [guard, node, main, ...parameters], {
    detached: true,
    // Without a gallery of extensions, the server connects to nothing outside this machine.
    env: { ...cleanEnvironment(), EXTENSIONS_GALLERY: "{}", ...savings, ...environment },
    stdio: ["pipe", "pipe", "pipe"],
  });
  /** @type {Promise<void>} */
  const ended = new Promise((resolve) => child.on("close", () => resolve()));
  const stop = () => {
    child.stdin.end();
    return ended;
  };
  const killExtensionHosts = extensionHostKiller(child);
  try {
    const found = await portOf(child);
    const page = `http://127.0.0.1:${found}${path}/`;
    const address = (query = {}) =>
      `${page}?${new URLSearchParams({ tkn: token, ...query }).toString()}`;
    return { port: found, token, address, killExtensionHosts, stop, ended };
  } catch (error) {
    await stop();
    throw error;
  }
}

/**
 * Follows the server's output, and returns a function that kills its extension hosts and waits for their end.
 *
 * @param {import("node:child_process").ChildProcessWithoutNullStreams} child
 */
function extensionHostKiller(child) {
  /** @type {Set<number>} */
  const running = new Set();
  const lines = createInterface(child.stdout).on("line", (line) => {
    const [, id, launched] = /<(\d{1,10})> (Launched )?Extension Host Process/.exec(line) ?? [];
    if (launched === undefined) running.delete(Number(id));
    else running.add(Number(id));
  });
  return async () => {
    for (const id of running) {
      try {
        process.kill(id, "SIGKILL");
      } catch {
        // It has just ended by itself.
        running.delete(id);
      }
    }
    const signal = AbortSignal.timeout(60_000);
    while (running.size > 0) await once(lines, "line", { signal });
  };
}

/**
 * The ids of the built-in extensions that tests do not need, with commas between them.
 *
 * @param {string} main the program of the server
 */
async function notForTests(main) {
  const home = join(main, "..", "..", "extensions");
  const manifests = (await readdir(home))
    .filter((folder) => !forTests.test(folder))
    .map((folder) => join(home, folder, "package.json"))
    .filter((file) => existsSync(file));
  const ids = manifests.map(async (file) => {
    const { publisher, name } = JSON.parse(await readFile(file, "utf8"));
    return `${publisher}.${name}`;
  });
  return (await Promise.all(ids)).join(",");
}

/**
 * The path of a server's page, which differs for each data folder. A browser sends the cookies of
 * 127.0.0.1 to every port, but only to the path that they came from. If two servers had the same
 * path, the token of the second would replace that of the first and lock out its window.
 *
 * @param {string} dataFolder
 */
function pathFor(dataFolder) {
  return `/${createHash("sha256").update(dataFolder).digest("hex").slice(0, 12)}`;
}

/**
 * Reads the token of a data folder, or makes one if there is none. The token stays the same, so
 * that a window that is still open can be loaded again from the next server.
 *
 * @param {string} file
 */
async function tokenIn(file) {
  const known = existsSync(file) ? await readFile(file, "utf8") : "";
  if (/^[\w-]{43}$/.test(known)) return known;
  const token = randomBytes(32).toString("base64url");
  await writeFile(file, token, { mode: 0o600 });
  return token;
}

/** @param {string} dataFolder */
async function writeSettings(dataFolder) {
  const settings = join(dataFolder, "data", "User", "settings.json");
  if (existsSync(settings)) return;
  await mkdir(join(settings, ".."), { recursive: true });
  await writeFile(settings, `${JSON.stringify(quietSettings, undefined, 2)}\n`);
}

/**
 * Waits until the server prints its port. The rest of its output is shown only if it fails.
 *
 * @param {import("node:child_process").ChildProcessWithoutNullStreams} child
 * @returns {Promise<number>}
 */
function portOf(child) {
  return new Promise((resolve, reject) => {
    /** @type {string[]} */
    const printed = [];
    /** @param {string} line */
    const read = (line) => {
      printed.push(line);
      if (printed.length > 100) printed.shift();
      const [, port] = /^Extension host agent listening on (\d+)/.exec(line) ?? [];
      if (port !== undefined) resolve(Number(port));
    };
    createInterface(child.stdout).on("line", read);
    createInterface(child.stderr).on("line", read);
    const fail = (/** @type {string} */ why) =>
      reject(new Error(`the VS Code server ${why}\n${printed.join("\n")}`));
    setTimeout(() => fail("did not start within a minute"), 60_000).unref();
    child.on("close", () => fail("ended before it listened"));
    child.on("error", (error) => fail(`could not be started: ${error.message}`));
  });
}
