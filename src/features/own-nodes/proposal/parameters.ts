import { posix } from "node:path";
import { splitCommandLine } from "../setup/index.ts";
import {
  findDeclaredFlags,
  findEnvironmentVariables,
  findInputPrompts,
  findPositionalArguments,
  type ProgramParameter,
} from "./declared-parameters.ts";
import { isConfiguredByVariables } from "./compose-variables.ts";
import { shellLinesOf } from "./declared-starts.ts";
import type { NodeProgram } from "./node-programs.ts";
import type { ProjectFile } from "./project-files.ts";

export interface ProgramParameters {
  readonly parameters: readonly ProgramParameter[];
  /** The file with the command that the parameters follow, if there is one. */
  readonly file: string | undefined;
  /** The number of arguments in that command. */
  readonly wordCount: number;
  /** Whether the command can be typed as it is, unlike one with `<port>`. */
  readonly hasValues: boolean;
}

/**
 * The parameters of a program, once for each example: those of the example, and then the others that its code
 * declares. Without an example, only the declared ones.
 */
export function parametersOf(
  program: NodeProgram,
  files: readonly ProjectFile[],
): readonly ProgramParameters[] {
  const unshown = [...findInputPrompts(program), ...findEnvironmentVariables(program, files)];
  if (startsWithoutArguments(program, files))
    return [{ parameters: unshown, file: undefined, wordCount: 0, hasValues: true }];
  const flags = program.code.flatMap(({ text }) => findDeclaredFlags(text));
  const declared = [...findPositionalArguments(program), ...flags];
  // A manual beside another file of the same name speaks of that file.
  const namesakes = files.filter(
    (file) =>
      file !== program.main && posix.basename(file.path) === posix.basename(program.main.path),
  );
  const isOfOther = (path: string) =>
    namesakes.some((file) => posix.dirname(file.path) === posix.dirname(path));
  const manuals = [
    ...files.filter(({ kind, path }) => kind === "manual" && !isOfOther(path)),
    program.main,
  ];
  const examples = manuals.flatMap((file) =>
    examplesIn(file, program, flags).map((words) => ({ path: file.path, words })),
  );
  const none = { path: undefined, words: [] };
  return (examples.length > 0 ? examples.slice(0, 200) : [none]).map(({ path, words }) => {
    const shown = parametersOfExample(words, declared);
    const positions = declared.filter(({ kind }) => kind === "position");
    // A program that declares no flag reads the flags of the example by their positions.
    const covered = shown.some(({ kind }) => kind === "position")
      ? positions
      : positions.slice(0, flags.length === 0 ? words.length : 0);
    const others = declared.filter((each) =>
      each.kind === "position"
        ? !covered.includes(each)
        : !shown.some(({ name }) => name === each.name),
    );
    const parameters = [...shown, ...others, ...unshown];
    return { parameters, file: path, wordCount: words.length, hasValues: !words.some(isStandIn) };
  });
}

const readsArguments = /argv|parse_?args|arg_?parse|\b(?:click|typer|fire|absl|commander|yargs)\b/i;

/**
 * Whether the project itself starts the program, and passes it no argument. A sentence of a manual may then
 * still look like an example.
 */
function startsWithoutArguments(
  { main, code, starts }: NodeProgram,
  files: readonly ProjectFile[],
): boolean {
  if (!starts.has(main)) return false;
  if (!code.some(({ text }) => readsArguments.test(text))) return true;
  const { words = [], target } = starts.get(main) ?? {};
  return words.at(-1) === target && isConfiguredByVariables(code, files);
}

/** Whether a word of an example only names what belongs there, as `<port>` and `PORT` do. */
function isStandIn(word: string): boolean {
  return /[<[$]|\{\w|^[A-Z][A-Z_-]{1,40}\d?(?:\.\.\.)?$/.test(word);
}

const runner = /(?:^|[/\\"'])(?:python[\d.]{0,5}(?:exe)?|py|node|ruby|run|tsx|ts-node|-u|-m)$/;

/** The arguments of each command in a file that starts the program. */
function examplesIn(
  file: ProjectFile,
  { main }: NodeProgram,
  flags: readonly ProgramParameter[],
): readonly (readonly string[])[] {
  const { base, name, dir } = posix.parse(main.path);
  const isProgram = (word: string) =>
    word.endsWith(`${posix.basename(dir)}.${name}`) ||
    (main.kind === "go" && [dir, "."].includes(posix.normalize(word))) ||
    (posix.basename(word) === base && `/${main.path}`.endsWith(`/${posix.normalize(word)}`));
  const isDeclared = (word: string) =>
    flags.some((flag) => bare(flag.name) === bare(word.split("=")[0] ?? ""));
  const examples: (readonly string[])[] = [];
  for (const line of shellLinesOf(file)) {
    if (!line.includes(name) && !/\.\/|go run|usage:/i.test(line)) continue;
    for (const command of line.split(/`| [#&|>(]| \/\/| 2>|; /)) {
      const joined = command.replaceAll(/<[\w .,:-]{1,40}>/g, (found) =>
        found.replaceAll(" ", "_"),
      );
      // A line of usage is in a string of the code.
      const afterUsage = joined.split(/usage: ?/i)[1] ?? "";
      const [, usage] =
        /^(?:python\S{0,5} |node |go run )?\S{1,80} ([^"'\\]{1,300})/.exec(afterUsage) ?? [];
      if (usage !== undefined && file === main) {
        examples.push(wordsOfUsage(usage, main.text));
        continue;
      }
      const words =
        splitCommandLine(joined) ??
        joined
          .replaceAll(/["']/g, " ")
          .trim()
          .split(/\s{1,80}/);
      const at = words.findIndex((word, index) => {
        if (isProgram(word)) return word.startsWith("./") || runner.test(words[index - 1] ?? "");
        // A built program has any name. Its flags show which one it is.
        const used = words.slice(index + 1).filter((each) => each.startsWith("-"));
        return word.startsWith("./") && used.length > 1 && used.every(isDeclared);
      });
      if (at >= 0 && at + 1 < words.length) examples.push(words.slice(at + 1));
    }
  }
  return examples.slice(0, 50);
}

/**
 * In a line of usage, a plain word such as `port` names what belongs there. It is meant as it stands only if the
 * line is an example with real ports, or if the code compares something with it, as with a subcommand.
 */
function wordsOfUsage(usage: string, code: string): readonly string[] {
  const words = splitCommandLine(usage) ?? [];
  if (/\d{4}/.test(usage)) return words;
  const isCompared = (word: string) =>
    ["== ", "!= ", "case "].some(
      (test) => code.includes(`${test}"${word}"`) || code.includes(`${test}'${word}'`),
    );
  return words.map((word) =>
    /^[a-z][\w:,-]{0,60}$/.test(word) && !isCompared(word) ? `<${word}>` : word,
  );
}

function bare(flag: string): string {
  return flag.replace(/^--?/, "");
}

function parametersOfExample(
  words: readonly string[],
  declared: readonly ProgramParameter[],
): readonly ProgramParameter[] {
  const positions = declared.filter(({ kind }) => kind === "position");
  const found: ProgramParameter[] = [];
  let position = 0;
  for (let at = 0; at < words.length;) {
    const word = words[at++] ?? "";
    const isFlag = /^--?[a-z]/i.test(word);
    const [name = "", ...joined] = isFlag ? word.split("=") : [];
    const known = isFlag
      ? declared.find((each) => bare(each.name) === bare(name))
      : positions[position++];
    const values = isFlag ? (joined.length > 0 ? [joined.join("=")] : []) : [word];
    // A first position that takes all words is the node itself, and then the others.
    const isMany = known?.isMany === true && (isFlag || position > 1);
    const takesMore = () => isMany || values.length === 0;
    while (takesMore() && at < words.length && !words[at]?.startsWith("-"))
      values.push(words[at++] ?? "");
    const standIn = values.find(isStandIn);
    found.push({
      kind: isFlag ? "flag" : "position",
      name: isFlag
        ? (known?.name ?? name)
        : ((/[a-z]{2}/i.test(standIn ?? "") ? standIn : known?.name) ?? ""),
      values: standIn === undefined ? values : (known?.values ?? []),
      code: known?.code ?? "",
      isNeeded: true,
      isJoined: joined.length > 0 && !isMany,
      isMany: isMany || standIn?.includes("...") === true,
    });
  }
  return found;
}
