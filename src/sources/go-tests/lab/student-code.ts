import { readdir, readFile } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import { closing, codeOnly, goFunctionsIn, type GoFunction } from "./go-source.ts";

/** A function that the student has written. */
export interface StudentFunction extends Pick<GoFunction, "name" | "self" | "type" | "parameters"> {
  /** The path from the folder of the tests. */
  readonly file: string;
  /** The first line is the one with the name of the function. */
  readonly lines: readonly StudentLine[];
  /** The body, without comments, strings and statements that only print. */
  readonly code: string;
  /** The names of the functions that it calls. */
  readonly calls: ReadonlySet<string>;
}

export interface StudentLine {
  /** Counted from 1. */
  readonly number: number;
  readonly text: string;
  /** The line without comments, strings and statements that only print. */
  readonly code: string;
}

/** The types of the lab's tester, whose files lie among the student's. */
const testerTypes: readonly (string | undefined)[] = ["config", "Persister", "Test", "rfsrv"];

/**
 * Reads the Go files of packages, apart from their tests. A file that cannot be read counts as empty. Their
 * paths begin in the folder `tests`.
 */
export async function readStudentCode(
  folders: readonly string[],
  tests: string,
): Promise<StudentCode> {
  const files = await Promise.all(folders.map((folder) => textsIn(folder, tests)));
  return new StudentCode(new Map(files.flat()));
}

async function textsIn(folder: string, tests: string) {
  const all = await readdir(folder).catch(() => []);
  const names = all.filter((name) => /^[^._].*\.go$/.test(name) && !name.endsWith("_test.go"));
  const files = names.toSorted().map(async (name) => {
    const path = relative(tests, join(folder, name)).replaceAll(sep, "/");
    return [path, await readFile(join(folder, name), "utf8").catch(() => "")] as const;
  });
  return await Promise.all(files);
}

/** The functions of a student's Raft, and which of them calls which. It knows functions by name alone. */
export class StudentCode {
  readonly #texts: ReadonlyMap<string, string>;
  #functions: readonly StudentFunction[] | undefined;

  /** `texts` has the text of each file, by its path. */
  constructor(texts: ReadonlyMap<string, string>) {
    this.#texts = texts;
  }

  get files(): readonly string[] {
    return [...this.#texts.keys()];
  }

  /** All files, without comments and strings. */
  get code(): string {
    return [...this.#texts.values()].map(codeOnly).join("\n");
  }

  /** Most runs have no finding, so the files are parsed only when somebody asks. */
  get functions(): readonly StudentFunction[] {
    this.#functions ??= [...this.#texts].flatMap(([file, text]) => functionsOf(file, text));
    return this.#functions;
  }

  /** The text of a line, also of one outside all functions; empty if there is no such line. */
  textAt(file: string, line: number): string {
    return this.#texts.get(file)?.split("\n")[line - 1]?.trim() ?? "";
  }

  /** The line outside all functions that gives this constant or variable its value. */
  declarationOf(name: string): { readonly file: string; readonly line: number } | undefined {
    for (const [file, text] of this.#texts) {
      if (!text.includes(name)) continue;
      const inside = this.functions
        .filter((each) => each.file === file)
        .flatMap((each) => each.lines);
      const at = codeOnly(text)
        .split("\n")
        .findIndex((line, place) => {
          const declared = /^(?:const |var )?(\w+)/.exec(line.trim())?.[1];
          return (
            declared === name &&
            line.includes("=") &&
            !inside.some(({ number }) => number === place + 1)
          );
        });
      if (at !== -1) return { file, line: at + 1 };
    }
    return undefined;
  }

  calledBy({ calls }: StudentFunction): readonly StudentFunction[] {
    return this.functions.filter(({ name }) => calls.has(name));
  }

  callersOf({ name }: StudentFunction): readonly StudentFunction[] {
    return this.functions.filter((each) => each.name !== name && each.calls.has(name));
  }
}

function functionsOf(file: string, text: string): readonly StudentFunction[] {
  const code = withoutPrints(codeOnly(text));
  const [texts, codes] = [text.split("\n"), code.split("\n")];
  const lineAt = (offset: number): number => code.slice(0, offset).split("\n").length - 1;
  const own = goFunctionsIn(code).filter(({ type }) => !testerTypes.includes(type));
  return own.map(({ name, self, type, parameters, body, end }) => {
    const first = lineAt(code.lastIndexOf("\nfunc", body) + 1);
    const lines = codes.slice(first, lineAt(end) + 1).map((line, at) => {
      return { number: first + at + 1, text: texts[first + at]?.trim() ?? "", code: line };
    });
    const inside = code.slice(body, end);
    const calls = new Set([...inside.matchAll(/\b(\w+)\(/g)].map(([, called = ""]) => called));
    return { file, name, self, type, parameters, lines, code: inside, calls };
  });
}

const printing = /print|debug|trace|^(?:log|logf|logger|dlog|info|infof|warn|warnf|errorf)$/i;

/** A line that prints names the same variables as the line with the mistake, and must not be taken for it. */
function withoutPrints(code: string): string {
  const pieces: string[] = [];
  let done = 0;
  for (const { 0: head, 1: path = "", index } of code.matchAll(/^[ \t]+([\w.]+)\(/gm)) {
    if (index < done || !printing.test(path.slice(path.lastIndexOf(".") + 1))) continue;
    const end = closing(code, index + head.length - 1) + 1;
    pieces.push(code.slice(done, index), code.slice(index, end).replace(/[^\n]/g, " "));
    done = end;
  }
  return pieces.join("") + code.slice(done);
}
