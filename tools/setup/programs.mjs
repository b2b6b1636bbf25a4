/** The programs that the slow tests and the pictures need beside Node. Nothing here installs one. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { pathFolders } from "./npm.mjs";
import { debianPython } from "./python.mjs";

/**
 * @typedef {object} Program
 * @property {string} title
 * @property {() => boolean} isThere
 * @property {readonly string[]} debian its packages
 * @property {string} [mac] the command that installs it there; without one, our tests do not use it there
 * @property {string} [windows] the same
 */

const grpcModules = "grpc, grpc_tools.protoc, google.protobuf.message_factory";

/** @satisfies {Readonly<Record<string, Program>>} */
export const programs = {
  chromium: {
    title: "Chromium (RAFT_LAB_CHROMIUM may name one)",
    isThere: () => findChromium() !== undefined,
    // The shell has no tabs and toolbars, which the full browser loads for each page. Neither brings a
    // font whose letters have one width.
    debian: ["chromium-headless-shell", "fonts-dejavu-core"],
    mac: "brew install --cask google-chrome",
    windows: "winget install Google.Chrome",
  },
  go: {
    title: "Go",
    isThere: () => succeeds("go", "version"),
    debian: ["golang-go"],
    mac: "brew install go",
    windows: "winget install GoLang.Go",
  },
  delve: {
    title: "Delve",
    isThere: () => succeeds("dlv", "version"),
    debian: ["delve"],
    mac: "brew install delve",
    windows: "go install github.com/go-delve/delve/cmd/dlv@latest",
  },
  python: {
    title: "Python",
    isThere: () => succeeds("python3", "--version"),
    debian: ["python3"],
    mac: "xcode-select --install",
    windows: "winget install Python.Python.3.13",
  },
  grpc: {
    title: `gRPC for ${debianPython}`,
    isThere: () => succeeds(debianPython, "-c", `import ${grpcModules}`),
    debian: ["python3-grpcio", "python3-grpc-tools", "python3-protobuf"],
    mac: `${debianPython} -m pip install --user grpcio grpcio-tools`,
  },
  patchelf: {
    title: "A C compiler with patchelf, on Linux",
    isThere: () => process.platform === "linux" && ["cc", "patchelf"].every(isOnPath),
    debian: ["gcc", "libc6-dev", "patchelf"],
  },
  wine: {
    title: "Wine on Linux for x64",
    isThere: () =>
      process.platform === "linux" && process.arch === "x64" && succeeds("wine", "--version"),
    debian: process.arch === "x64" ? ["wine", "wine64"] : [],
  },
  engines: {
    title: "Firefox, WebKit or Chromium with its driver (geckodriver comes from conda-forge)",
    isThere: () =>
      ["xvfb-run", "firefox", "geckodriver", "WebKitWebDriver", "chromedriver"].every(isOnPath),
    debian: ["xvfb", "xauth", "firefox-esr", "webkit2gtk-driver", "chromium-driver"],
  },
  ffmpeg: {
    title: "ffmpeg",
    isThere: () => succeeds("ffmpeg", "-version"),
    debian: ["ffmpeg"],
    mac: "brew install ffmpeg",
  },
};

/** @typedef {keyof typeof programs} ProgramName */

/**
 * Says that a program is missing, with the command that installs it.
 *
 * @param {ProgramName} name
 * @param {NodeJS.Platform} [platform]
 */
export function missingSentence(name, platform = process.platform) {
  /** @type {Program} */
  const { title, debian, mac, windows } = programs[name];
  const onLinux = debian.length > 0 ? `sudo apt-get install ${debian.join(" ")}` : undefined;
  const command = platform === "darwin" ? mac : platform === "win32" ? windows : onLinux;
  if (command === undefined) return `${title} is missing, and cannot be had on this system.`;
  return `${title} is missing. Install it${platform === "linux" ? " (on Debian)" : ""}: ${command}`;
}

/**
 * @param {ProgramName} name
 * @returns {string | undefined} undefined if the program is there
 */
export function whyMissing(name) {
  return programs[name].isThere() ? undefined : missingSentence(name);
}

/**
 * @returns {string | undefined} the path of the browser that shows VS Code and our pages in tests
 * @throws if RAFT_LAB_CHROMIUM names a file that does not exist
 */
export function findChromium() {
  const { RAFT_LAB_CHROMIUM: given = "", PATH = "", ProgramFiles = "" } = process.env;
  if (given !== "") {
    if (existsSync(given)) return given;
    throw new Error(`RAFT_LAB_CHROMIUM names ${given}, which does not exist`);
  }
  const names = [
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
  ];
  const folders = ["/usr/bin", ...PATH.split(delimiter)].filter((path) => path.startsWith("/"));
  return [
    ...folders.flatMap((folder) => names.map((name) => join(folder, name))),
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    ...(ProgramFiles === "" ? [] : [join(ProgramFiles, "Google/Chrome/Application/chrome.exe")]),
  ].find((path) => existsSync(path));
}

/**
 * @param {string} program
 * @param {readonly string[]} words
 */
function succeeds(program, ...words) {
  return spawnSync(program, words).status === 0;
}

/** @param {string} program */
function isOnPath(program) {
  return pathFolders(process.env).some((folder) => existsSync(join(folder, program)));
}
