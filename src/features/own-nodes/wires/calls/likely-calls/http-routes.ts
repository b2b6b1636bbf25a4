import { nameParts } from "./call-names.ts";
import type { FileLines } from "./project-lines.ts";
import { fieldRoleOf } from "./request-shapes.ts";

/** A path that the project serves or calls, with all that its mentions say about it. */
export interface HttpRoute {
  /** With `{key}` and `{value}` for its parameters. */
  readonly path: string;
  /** Empty if no mention names a method. */
  readonly verbs: Set<string>;
  /** The names near its mentions that may be fields of a request. */
  readonly fields: Set<string>;
  readonly encodings: Set<RequestEncoding>;
  isInCode: boolean;
}

export type RequestEncoding = "json" | "query" | "form";

const limits = { routes: 200, mentions: 1000, handlerLines: 30 };

/** A path after a quote, a placeholder, a port, a host or a method. */
const mentionedPath =
  /(?:["'`}]|%[sdv]|:\d{2,5}|localhost|(?:GET|PUT|POST) )(\/[\w/{}<>:$%.-]{1,100})(\?\w{1,20}=)?/;
const verbName = /(?:\b|_|Method)(get|put|post|delete|patch)(?:\b|Mapping)/gi;
const definition =
  /^\s{0,40}(?:async )?(?:def|class|type|function|func(?: \([^)]{1,60}\))?) (\w{1,60})/;

const signs: readonly (readonly [RequestEncoding, RegExp])[] = [
  ["json", /json|req\.body|BaseModel/i],
  ["query", /\.args\b|\.query\b|Query\(|parse_qs|params=|[?&]key=|key: str[,)]/],
  ["form", /\.form\b|FormValue|Form\(|urlencoded|parse_qs/],
];

/** Finds the routes of any framework: in the server, in the project's own client, and in the README. */
export function httpRoutesIn(files: readonly FileLines[]): readonly HttpRoute[] {
  const routes = new Map<string, HttpRoute>();
  const bodies = definitionsIn(files);
  let mentions = 0;
  for (const { lines, isManual } of files) {
    /** The method of Python's `do_POST`, in which the paths are compared. */
    let served: string | undefined;
    for (const [at, line] of lines.entries()) {
      if (definition.test(line)) served = /def do_([A-Z]{3,6})/.exec(line)?.[1];
      const [, written, query] = mentionedPath.exec(line) ?? [];
      const path = written && pathOf(written);
      if (!path || routes.size >= limits.routes || ++mentions > limits.mentions) continue;
      const route = routes.get(path) ?? emptyRoute(path);
      routes.set(path, route);
      route.isInCode ||= !isManual;
      for (const verb of verbsIn(line.replace(written, ""), served)) route.verbs.add(verb);
      if (query !== undefined) route.encodings.add("query");
      const own = linesFrom(lines, at, isManual ? 4 : limits.handlerLines, mentionedPath);
      // The handler or the model of its request may be defined elsewhere.
      const named = own.slice(0, 2).flatMap((each) => each.split(/\W/));
      const elsewhere = named.filter((name) => /[A-Z_]/.test(name)).map((name) => bodies.get(name));
      learnFrom([...own, ...elsewhere.flatMap((body) => body ?? [])], route);
    }
  }
  return [...routes.values()];
}

function emptyRoute(path: string): HttpRoute {
  return { path, verbs: new Set(), fields: new Set(), encodings: new Set(), isInCode: false };
}

/** Undefined if it is a file, or has a parameter that is neither the key nor the value. */
export function pathOf(written: string): string | undefined {
  const parts = written.split("/").slice(1);
  const placeholders = ["{key}", "{value}"];
  const filled = parts.map((part, at) => {
    // Code that cuts the key from the path names only its beginning.
    const isOpenEnd = part === "" && at > 0 && at === parts.length - 1;
    if (!isOpenEnd && !/^[{<:$%]/.test(part)) return /^[\w-]{1,40}$/.test(part) ? part : undefined;
    const isOther = /node|peer|server|port|term|index/i.test(part) || namesAddress(part);
    return isOther ? undefined : placeholders.shift();
  });
  return filled.includes(undefined) ? undefined : `/${filled.join("/")}`;
}

/** A node might connect to such a parameter, and a long number is a valid address of another computer. */
function namesAddress(parameter: string): boolean {
  const endings = ["addr", "address", "host", "hostname", "ip", "url", "uri", "endpoint"];
  return nameParts(parameter).some((word) => endings.some((ending) => word.endsWith(ending)));
}

function verbsIn(line: string, served: string | undefined): readonly string[] {
  // In a handler for one method, a word such as "put" belongs to the command.
  if (served !== undefined) return [served];
  const named = Array.from(line.matchAll(verbName), ([, verb = ""]) => verb.toUpperCase());
  if (named.length > 0) return named;
  return line.includes("curl") && line.includes("-d") ? ["POST"] : [];
}

function learnFrom(lines: readonly string[], { fields, encodings }: HttpRoute): void {
  for (const line of lines) {
    const names = fieldNamesIn(line);
    const unpacked = /= ?req\.(?:body|query)/.test(line) ? line.split(/\W/) : [];
    // A reply has fields such as `message`, too.
    const isReply = /^\s{0,40}return\b|Content-Type/.test(line) && !/curl|request/.test(line);
    for (const name of isReply ? [] : [...names, ...unpacked])
      if (fieldRoleOf(name)) fields.add(name);
    for (const [encoding, sign] of signs) if (!isReply && sign.test(line)) encodings.add(encoding);
  }
}

/** The words that stand as the name of a field does: in quotes, after `request.`, in a query, or with a type. */
function fieldNamesIn(line: string): readonly string[] {
  const parts = line.split(/\b/);
  return parts.filter((_, at) => {
    const [owner = "", before = "", after = "", type = ""] = [-2, -1, 1, 2].map(
      (step) => parts[at + step],
    );
    const isQuoted = /["']$/.test(before) && /^["']/.test(after);
    const isMember =
      before === "." && ["req", "request", "body", "query", "payload"].includes(owner);
    const isInQuery = /[?&]$/.test(before) && after.startsWith("=");
    const isTyped = after.trim() === ":" && ["str", "int", "Any"].includes(type);
    return isQuoted || isMember || isInQuery || isTyped;
  });
}

/** The first lines of each function and class. */
function definitionsIn(files: readonly FileLines[]): ReadonlyMap<string, readonly string[]> {
  const bodies = new Map<string, readonly string[]>();
  for (const { lines } of files.filter(({ isManual }) => !isManual)) {
    for (const [at, line] of lines.entries()) {
      const name = definition.exec(line)?.[1];
      if (name !== undefined && !bodies.has(name))
        bodies.set(name, linesFrom(lines, at, limits.handlerLines, definition));
    }
  }
  return bodies;
}

/** At most `count` lines, which end before the next one that matches `next`. */
function linesFrom(lines: readonly string[], at: number, count: number, next: RegExp) {
  const some = lines.slice(at, at + count);
  const end = some.findIndex((line, offset) => offset > 0 && next.test(line));
  return end === -1 ? some : some.slice(0, end);
}
