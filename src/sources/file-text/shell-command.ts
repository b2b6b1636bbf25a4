// A conflict across a command that is unknown here is a warning, so a name that is missing hides nothing.

/** A command that prints files. Its arguments follow the match. */
export const printCommand = /(?:^|[ >$'"])(cat|type|get-content|gc|more|less|head|tail) /i;

/** False if the logs that are printed before and after this command are surely of the same run. */
export function mayChangeFiles(line: string): boolean {
  const bare = withoutStrings(line).replaceAll(/\d?> ?(?:&\d|\/dev\/null|\$null|nul\b)/gi, "");
  const writes = />| -(?:delete|exec)\b/.test(bare) || (/\bsed /.test(bare) && bare.includes("-i"));
  return writes || !bare.split(/[;|&]/).every(onlyReads);
}

/** True if the command may drop, change or reorder the lines of a file, or prints lines that are in no file. */
export function isFilter(line: string): boolean {
  const bare = withoutStrings(line);
  return bare.includes("<<") || filters.test(bare);
}

/** Other words may come first, which say where the command runs. */
const filters =
  /(?:^|[ |;&])(?:[ef]?grep|rg|findstr|select-string|sls|sort|uniq|tac|shuf|s?diff|comm|cmp|fc|compare-object|awk|sed|cut|paste|echo|printf|git show)(?:\.exe)?(?: |$)/i;

const readers =
  /^(?:cd|bat|nl|jq|ls|ll|la|dir|gci|get-childitem|tree|find|pwd|get-location|wc|measure-object|select-object|stat|file|du|df|\w{3,6}sum|get-filehash|date|get-date|uptime|whoami|id|hostname|uname|which|history|clear|cls|ps|get-process|pgrep|jobs|lsof|netstat|ss|sleep|write-host|for|done|git (?:status|log|branch|diff|show|grep))(?: |$)/i;

function onlyReads(text: string): boolean {
  const command = `${text.trim().replace(/^(?:sudo|do|time) /, "")} `;
  // After other words, as in `ssh node1 cat raft.log`, a name is a command only if a file follows. `HEAD` is none.
  const prints = (names: RegExp) => {
    const { index = -1, 0: name = "" } = names.exec(command) ?? {};
    const isOfFile = name === name.toLowerCase() && /\.\w/.test(command.slice(index));
    return index === 0 || (index > 0 && isOfFile);
  };
  return /^[ #]/.test(command) || readers.test(command) || [printCommand, filters].some(prints);
}

function withoutStrings(line: string): string {
  return line.replaceAll(/"[^"]*"|'[^']*'/g, (text) =>
    /^.(?:cat|tail|head) /.test(text) ? text.slice(1, -1) : "_",
  );
}

/** The paths and patterns that a line deletes. */
export function pathsDeletedBy(line: string): readonly string[] {
  return line.split(/[;|&]/).flatMap((command) => {
    const [name = "", ...words] = command
      .trim()
      .replace(/^sudo /, "")
      .split(/[ ,]+/);
    if (!/^(?:rm|rmdir|rd|del|erase|unlink|remove-item)$/i.test(name)) return [];
    return words
      .filter((word) => !/^(?:-|\/[a-z]$)/i.test(word))
      .map((word) => word.replaceAll(/["']/g, ""));
  });
}

/** True if a deleted path is this file or one of its folders. Both paths are resolved. */
export function isDeletedWith(pattern: string, file: string): boolean {
  const steps = file.split("/");
  return pattern.split("/").every((step, at) => matchesWildcards(step, steps[at]));
}

function matchesWildcards(pattern: string, name: string | undefined): boolean {
  const [first = "", ...pieces] = pattern.split(/[*?]/);
  const last = pieces.pop();
  if (last === undefined || !name?.startsWith(first)) return pattern === name;
  let end = first.length;
  for (const piece of pieces) {
    if (!name.includes(piece, end)) return false;
    end = name.indexOf(piece, end) + piece.length;
  }
  return name.slice(end).endsWith(last);
}

const maxExpandedWords = 100;

/** Writes out `n{1,2}.log` and `n{1..2}.log`, as the shell does. */
export function expandBraces(line: string): string {
  if (!line.includes("{")) return line;
  const expand = (word: string) => {
    const [whole, list] = /\{([\w.,-]{3,100})\}/.exec(word) ?? [];
    if (whole === undefined || list === undefined) return word;
    const [, from, to] = /^(\d{1,5})\.\.(\d{1,5})$/.exec(list)?.map(Number) ?? [];
    const length = Math.min(maxExpandedWords, (to ?? 0) - (from ?? 1) + 1);
    const items =
      length > 1 ? Array.from({ length }, (_, at) => `${(from ?? 0) + at}`) : list.split(",");
    if (items.length < 2) return word;
    return items.map((item) => word.replace(whole, item)).join(" ");
  };
  return line.split(" ").map(expand).join(" ");
}
