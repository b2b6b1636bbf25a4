import { nodeInName } from "./node-in-path.ts";

// A copy of a terminal has one working folder. A prompt sets it, and `cd` changes it. A path has slashes, and is relative
// to the folder in which the copy begins, unless a prompt or a command shows more.

/** The arguments of the `cd` commands in a line. */
export function foldersEnteredBy(line: string): readonly string[] {
  return line.split(/;|&&/).flatMap((command) => {
    const match = /^(?:cd(?: \/d)?|chdir|set-location)(?: (.{1,200}))?$/i.exec(command.trim());
    return match === null ? [] : (match[1] ?? "~").replaceAll(/["']/g, "");
  });
}

/** The folder that a prompt shows: a whole path, or only its last name. Empty if it shows none. */
export function folderInPrompt(prompt: string): string {
  const bare = prompt
    .replace(/^\([\w.-]{1,40}\) ?/, "")
    .replace(/ (?:git:)?\([\w./-]{1,100}\)(?:>| ✗| \$)?$/, "");
  const path = /(?:^|[ :])((?:[~/]|[A-Z]:\\)[^$%#>❯➜λ\]]{0,200})/.exec(bare);
  const name = /^(?:\[?[\w.-]{1,40}@[\w.-]{1,80}|➜) {1,2}([^$%#>\]]{1,200})/.exec(bare);
  const ofMac = /^[\w.-]{1,80}:([^ $]{1,100}) [\w.-]{1,40}\$$/.exec(bare);
  // A lone word may also be the name of the computer or of the shell. It helps only if it names a node.
  const lone = /^\[?([\w.-]{1,80})\]? ?[$%❯]$/.exec(bare);
  const ofNode = nodeInName.test(lone?.[1] ?? "") ? lone : null;
  return (path ?? name ?? ofMac ?? ofNode)?.[1]?.trim() ?? "";
}

/** The working folder at a prompt that shows `shown`. */
export function folderAtPrompt(folder: string, shown: string): string {
  return shown === "" || `/${folder}`.endsWith(`/${shown}`) ? folder : resolvePath("", shown);
}

const maxDepth = 20;

export function resolvePath(folder: string, path: string): string {
  const isAbsolute = /^(?:[~$%\\/-]|[a-z]:)/i.test(path);
  const steps: string[] = [];
  for (const step of `${isAbsolute ? "" : folder}/${path}`.split(/[\\/]/)) {
    if (step === ".." && (steps.at(-1) ?? "..") !== "..") steps.pop();
    else if (step !== "" && step !== ".") steps.push(step);
  }
  return steps.slice(-maxDepth).join("/");
}

/** Returns a function that names each of these files from the folder that holds them all. */
export function withoutCommonFolder(paths: readonly string[]): (path: string) => string {
  let common = paths[0] ?? "";
  do common = common.slice(0, common.slice(0, -1).lastIndexOf("/") + 1);
  while (!paths.every((path) => path.startsWith(common)));
  return (path) => path.slice(common.length);
}
