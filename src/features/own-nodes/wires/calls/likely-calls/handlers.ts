import { nameParts } from "./call-names.ts";
import { pathOf } from "./http-routes.ts";
import type { FileLines } from "./project-lines.ts";

/** The code that serves one route of HTTP. */
export interface Handler {
  readonly verb: string;
  /** With `{key}` and `{value}` for its parameters. */
  readonly path: string;
  readonly lines: readonly string[];
}

/** The functions, methods and types of a project by their names. Several files may define one name. */
export type Definitions = ReadonlyMap<string, readonly (readonly string[])[]>;

const limits = { handlers: 200, lines: 80, namesakes: 4 };

/** A path that is given to a router, or compared with the path of a request. */
const servedPath =
  /(?:\.(?:post|put|route|add_post|add_url_rule|handle|handlefunc)\(|(?:url|path|pathname) ?={2,3} ?|\bcase )["'`](?:(?:POST|PUT) )?(\/[\w/{}<>:.-]+)["'`]/i;

const modifiers = /^(?:(?:export|async|public|private|static|pub) )+/;

/** A definition with a keyword, a method of Go, a function in a constant, and a method of JavaScript. */
const definitionForms = [
  /^(?:def|class|interface|type|function|fn|func) (\w+)/,
  /^func \([^)]+\) (\w+)/,
  /^const (\w+) ?= ?(?:async ?)?(?:\(|function)/,
  /^(\w+) ?\([^;]*\{$/,
];

const keywords = new Set(["if", "for", "while", "switch", "catch", "return"]);

/** Finds the handlers that may take a POST or a PUT. */
export function handlersIn(files: readonly FileLines[]): readonly Handler[] {
  const handlers: Handler[] = [];
  for (const lines of codeOf(files)) {
    for (const [at, line] of lines.entries()) {
      const [, written] = servedPath.exec(line) ?? [];
      const path = written && pathOf(written);
      if (!path || handlers.length >= limits.handlers) continue;
      const words = nameParts(line.replace(written, ""));
      const verb = ["post", "put"].find((each) => words.includes(each));
      if (verb === undefined && words.includes("methods")) continue;
      handlers.push({ verb: (verb ?? "post").toUpperCase(), path, lines: blockAt(lines, at) });
    }
  }
  return handlers;
}

export function findDefinitions(files: readonly FileLines[]): Definitions {
  const definitions = new Map<string, readonly (readonly string[])[]>();
  for (const lines of codeOf(files)) {
    for (const [at, line] of lines.entries()) {
      const bare = line.trim().replace(modifiers, "");
      const name = definitionForms.map((form) => form.exec(bare)?.[1]).find(Boolean);
      if (name === undefined || keywords.has(name)) continue;
      const known = definitions.get(name) ?? [];
      if (known.length < limits.namesakes) definitions.set(name, [...known, blockAt(lines, at)]);
    }
  }
  return definitions;
}

/** The definitions that these lines name, one after the other. */
export function definitionsNamedIn(
  lines: readonly string[],
  definitions: Definitions,
): readonly (readonly string[])[] {
  const names = new Set(lines.flatMap((line) => line.split(/\W/)));
  return [...names].flatMap((name) => definitions.get(name) ?? []);
}

/** The lines of each file of code, without the empty ones and the comments. */
function codeOf(files: readonly FileLines[]): readonly (readonly string[])[] {
  return files
    .filter(({ isManual }) => !isManual)
    .map(({ lines }) => lines.filter((line) => !/^(?:$|#|\/\/|\/?\*)/.test(line.trim())));
}

/** A line with the lines that are indented below it. A decorator also has its function. */
function blockAt(lines: readonly string[], at: number): readonly string[] {
  const some = lines.slice(at, at + limits.lines);
  const head = some.findIndex((line) => !line.trimStart().startsWith("@"));
  const depth = depthOf(some[0] ?? "");
  const end = some.findIndex(
    (line, offset) => offset > head && depthOf(line) <= depth && !line.trimStart().startsWith(")"),
  );
  return end === -1 ? some : some.slice(0, end);
}

function depthOf(line: string): number {
  return line.length - line.trimStart().length;
}
