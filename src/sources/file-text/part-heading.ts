import { mayNameNode } from "./log-groups.ts";
import { nodeInName } from "./node-in-path.ts";
import { isPrompt, promptLength } from "./pasted-text.ts";
import {
  expandBraces,
  isFilter,
  mayChangeFiles,
  pathsDeletedBy,
  printCommand,
} from "./shell-command.ts";
import { folderInPrompt, foldersEnteredBy } from "./working-folder.ts";

/** What a prompt or a heading says about the lines that follow it. */
export interface PartHeading {
  /** The files that they are from, in order. Empty if that is unknown. */
  readonly names: readonly string[];
  /** The pattern or the words with which a command chooses what it prints, if `names` is empty. */
  readonly source?: string;
  /** The node that a command without a file names, as `./dump node1` does. */
  readonly node?: string;
  /**
   * How much of a file they show:
   *
   * - `whole`: all lines, as after `cat`.
   * - `start`: the first lines, as after `head`.
   * - `end`: the last lines, as after `tail`.
   * - `unknown`: perhaps all lines, as after a command that we do not know.
   * - `filtered`: any lines in any order, as after `grep` or `diff`.
   */
  readonly coverage: "whole" | "start" | "end" | "unknown" | "filtered";
  /** True if several files may follow with nothing between them, as after `cat *.log`. */
  readonly isJoined: boolean;
  /** Undefined if the line is no command. */
  readonly command?: {
    /** The line without its prompt. */
    readonly text: string;
    readonly mayChangeFiles: boolean;
    readonly deletes: readonly string[];
    readonly hasPrompt: boolean;
    /** The folder that the prompt shows; empty if it shows none. */
    readonly folder: string;
    /** The words that may say where it runs: the prompt's host, and `ssh node2` in `ssh node2 cat raft.log`. */
    readonly computer: readonly string[];
    /** The word among them, or among its arguments, that is named like a node. */
    readonly host: string | undefined;
    /** The folders that it enters with `cd`, before and after it prints a file. */
    readonly entersBefore: readonly string[];
    readonly entersAfter: readonly string[];
  };
}

export const unknownOutput: PartHeading = { names: [], coverage: "unknown", isJoined: true };

/** Reads a prompt, an ellipsis, or a heading that names a file. Each begins a new part. */
export function readPartHeading(text: string): PartHeading | undefined {
  const print = printCommand.exec(text);
  if (isPrompt(text)) return headingOfCommand(text, promptLength(text));
  // A file without a last newline leaves the next prompt in the middle of any line.
  if (print !== null && nodeFileEnding.test(text)) return headingOfCommand(text, print.index);
  if (/^[[(]?(?:\.\.\.|…)/.test(text)) return { names: [], coverage: "end", isJoined: false };
  const words = wordsOf(text);
  const name = words.find((word) => nodeFileEnding.test(word));
  // A sentence may mention a file, too.
  if (name === undefined || words.length > maxHeadingWords || /^[{"]/.test(text)) return undefined;
  // `tail` writes this heading.
  return {
    names: [name],
    coverage: text.startsWith("==> ") ? "end" : "whole",
    isJoined: false,
  };
}

const nodeFileEnding = /\.(?:log|txt|jsonl?|ndjson|wal|dat|storage|state_machine)$/i;
const maxHeadingWords = 3;

function headingOfCommand(text: string, start: number): PartHeading {
  // A shell may show a second prompt on the right: `❯ cat n1.log        base  10:42:01`.
  const [typed = ""] = text
    .slice(start)
    .trim()
    .split(/ {3}| #/);
  const line = expandBraces(typed);
  const prompt = text.slice(0, start);
  const printStart = printCommand.exec(line)?.index ?? line.length;
  const prints = line.split(/;|&&|\|\|/).filter((each) => printCommand.test(each));
  const [print = ""] = prints;
  const computer = [
    /@([\w.-]{1,80})/.exec(prompt)?.[1] ?? "",
    ...filesIn(print.slice(0, print.search(printCommand))),
  ];
  const command = {
    text: typed,
    mayChangeFiles: mayChangeFiles(line),
    // Between two changes of the folder, it is not known where they lie.
    deletes: foldersEnteredBy(line).length > 1 ? [] : pathsDeletedBy(line),
    // PowerShell shows `>>` before each further line of one input.
    hasPrompt: start > 0 && prompt !== ">>",
    folder: folderInPrompt(prompt),
    computer,
    host: hostIn(print === "" ? [...computer, ...filesIn(line)] : computer),
    entersBefore: foldersEnteredBy(line.slice(0, printStart)),
    entersAfter: foldersEnteredBy(line.slice(printStart)),
  };
  const coverage = (prints.length > 0 ? prints : [line]).some(isFilter)
    ? "filtered"
    : coverageOf(prints[0]);
  // An unknown command that names one file may print it, as `jq . n1.log` does.
  const files = prints.length > 0 ? prints.flatMap(printedBy) : filesIn(line).filter(isNodeFile);
  const isNamed = !line.includes("<<") && !files.some((file) => /[*?[{$]/.test(file));
  const [file] = files;
  if (file === undefined || files.length > 1 || !isNamed) {
    const isInOrder = isNamed && prints.length > 0 && coverage !== "filtered";
    const ofAll = coverage === "whole" || coverage === "start" ? "unknown" : coverage;
    const [node, ...others] = new Set(filesIn(line).flatMap((word) => nodeIn(word) ?? []));
    const isOfNode = isNamed && file === undefined && node !== undefined && others.length === 0;
    const names = isInOrder ? files : [];
    // Options and filters do not change what is printed.
    const words = command.deletes.length > 0 ? [] : filesIn(line.split("|")[0] ?? "");
    const source = (prints.length > 0 && files.length === 1 ? files : words).join(" ");
    return { names, source, ...(isOfNode && { node }), coverage: ofAll, isJoined: true, command };
  }
  return { names: [file], coverage, isJoined: false, command };
}

function hostIn(words: readonly string[]): string | undefined {
  const names = words.flatMap((word) => /^(?:\w{1,40}@)?([\w.-]{1,80})$/.exec(word)?.[1] ?? []);
  const hosts = names.filter((name) => !isNodeFile(name));
  return hosts.findLast((name) => nodeInName.test(name)) ?? hosts.findLast(mayNameNode);
}

function coverageOf(print: string | undefined): PartHeading["coverage"] {
  if (print === undefined) return "unknown";
  if (/(?:^|[ '"|])tail\b|-(?:tail|last)\b/i.test(print)) return "end";
  if (print.includes("|")) return "unknown";
  return /(?:^|[ '"])head |-(?:head|first|totalcount)\b/i.test(print) ? "start" : "whole";
}

/** The value of an option is no file, as in `Get-Content n1.log -Encoding UTF8`. */
function printedBy(print: string): readonly string[] {
  const [pipelineStart = ""] = print.slice(print.search(printCommand)).split(/[|&>]/);
  const words = filesIn(pipelineStart.replace(printCommand, ""));
  return words.some(isNodeFile) ? words.filter((word) => /[.*]/.test(word)) : words;
}

function nodeIn(text: string): string | undefined {
  return nodeInName.exec(text)?.[0];
}

/** In `jq .log n1.json`, the first word is no file. */
function isNodeFile(word: string): boolean {
  return word.search(nodeFileEnding) > 0;
}

/** The arguments that may be files, without their quotes and escapes. PowerShell puts commas between them. */
function filesIn(text: string): readonly string[] {
  return (text.match(/"[^"]*"|'[^']*'|(?:\\ |[^\s,<])+/g) ?? [])
    .filter((word) => !/^(?:[-+]|\d+$)/.test(word))
    .map((word) => word.replaceAll(/["']|\\(?= )/g, "").replace(/^\.[\\/]/, ""));
}

/** The name that a title such as `The log of node 2:` gives to its part. */
export function nameInTitle(title: string): string {
  const words = wordsOf(title);
  return nodeIn(words.join(" ")) ?? words.map(nodeIn).find(Boolean) ?? words.join(" ");
}

/** The words and paths of a line, without its decoration and without remarks in parentheses. */
function wordsOf(text: string): readonly string[] {
  return text.replaceAll(/\([^()]{0,80}\)/g, "").match(/[\p{L}\d][\p{L}\d_./\\-]*/gu) ?? [];
}
