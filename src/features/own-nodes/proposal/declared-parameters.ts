import { findComposeVariables } from "./compose-variables.ts";
import type { NodeProgram } from "./node-programs.ts";
import { shortLinesOf, type ProjectFile } from "./project-files.ts";

/** One thing that a program is told when it starts. */
export interface ProgramParameter {
  readonly kind: "flag" | "position" | "variable" | "question";
  /** The flag with its dashes, the variable, the question, or what the code calls the argument. */
  readonly name: string;
  /** Its value in an example, or else its default. A flag that takes several words has several. */
  readonly values: readonly string[];
  /** The code that declares it, with its help. */
  readonly code: string;
  /** The example has it, or the program does not start without it. */
  readonly isNeeded: boolean;
  /** It takes several words. */
  readonly isMany?: boolean;
  /** The example writes it as one word, as in `--id=1`. Some programs accept nothing else. */
  readonly isJoined?: boolean;
}

/** The flags of argparse, click, commander and Go, and the named positions of argparse. */
export function findDeclaredFlags(text: string): readonly ProgramParameter[] {
  const declaration =
    /\b(?:add_argument|option|requiredOption|flag\.(?:String|Int|Uint)(?:64)?(?:Var)?)\(\s{0,40}(?:&[\w.]{1,60}, )?(?:["']-\w["'], ?)?["']([\w-]{1,40})/g;
  const found = [...text.matchAll(declaration)].slice(0, 50);
  return found.map(({ 0: start, 1: name = "", index }, at) => {
    const rest = text.slice(
      index + start.length,
      Math.min(found[at + 1]?.index ?? Infinity, index + 400),
    );
    const [code = ""] = rest.split(/\)\n/);
    const isGo = start.startsWith("flag.");
    const [, value] =
      (isGo
        ? /^", "?([^",]{1,200}(?:,[^" ]{1,200})?)/
        : /default ?= ?["']?([^"'\s)]{0,200}[^"'\s),])/
      ).exec(code) ?? [];
    const kind = isGo || name.startsWith("-") ? "flag" : "position";
    return {
      kind,
      name: isGo ? `-${name}` : name,
      values: value === undefined || /^(?:None|\[\])$/.test(value) ? [] : [value],
      code,
      isNeeded: kind === "position" || /required ?= ?True|^required/.test(start + code),
      isMany: /nargs ?= ?["'][*+]/.test(code),
    };
  });
}

/** The arguments that the code takes by their position, each named by the code before it. */
export function findPositionalArguments({ main }: NodeProgram): readonly ProgramParameter[] {
  const first = { py: 1, go: 1, rs: 1, cpp: 1, js: 2, ts: 2, rb: 0, java: 0 }[main.kind];
  const positions = new Map<number, ProgramParameter>();
  for (const line of shortLinesOf(main.text)) {
    const [, name = ""] = /\b(\w{1,40})(?:, (?:_|err))? :?= /.exec(line) ?? [];
    for (const [, digit, many] of line.matchAll(/\b(?:argv|args)(?:\[|\.slice\()(\d)(:\]|\))?/gi)) {
      const at = Number(digit) - first;
      if (at < 0 || positions.has(at) || /^arg[sv]$/.test(name)) continue;
      // They may be unpacked, as in `me, *others = sys.argv[1:]` and `const [id] = process.argv.slice(2)`.
      const [left = ""] = line.split(" = ");
      const isUnpacked = many !== undefined && left !== line && /,|(?:^|\s)[[(]/.test(left);
      const unpacked = isUnpacked ? left.split(",").filter((each) => /\w/.test(each)) : [];
      const position = { kind: "position", values: [], code: line, isNeeded: true } as const;
      positions.set(at, { ...position, name, isMany: many !== undefined });
      for (const [offset, each] of unpacked.entries()) {
        const [own = ""] = each.match(/\w{1,40}/g)?.slice(-1) ?? [];
        const isMany = each.includes("*") || each.includes("...");
        positions.set(at + offset, { ...position, name: own, isMany });
      }
    }
  }
  return [...positions].toSorted(([a], [b]) => a - b).map(([, parameter]) => parameter);
}

/** The variables of the environment that the code reads, with a value from Docker Compose, a manual or the code. */
export function findEnvironmentVariables(
  { code }: NodeProgram,
  files: readonly ProjectFile[],
): readonly ProgramParameter[] {
  const readPattern =
    /(?:environ(?:\.get\(|\[)|[gG]et_?[eE]nv\w{0,10}\(|env::var\(|ENV\[|process\.env[.[])["']?([A-Z][A-Z\d_]{1,40})(?:["'], ?["']?([^"'\s)]{1,200}))?/g;
  const shown = files
    .filter(({ kind }) => kind === "manual")
    .flatMap(({ text }) => [
      ...text.matchAll(/\b([A-Z][A-Z\d_]{1,40})(?:=|: )["']?([^"'\s$<]{1,300})/g),
    ]);
  const variables = new Map<string, ProgramParameter>();
  for (const [name, value] of findComposeVariables(code, files))
    variables.set(name, { kind: "variable", name, values: [value], code: "", isNeeded: false });
  for (const { text } of code) {
    for (const { 1: name = "", 2: preset, index } of text.matchAll(readPattern)) {
      if (variables.has(name) || variables.size >= 30) continue;
      const value = shown.find(([, set]) => set === name)?.[2] ?? preset;
      const values = value === undefined ? [] : [value];
      variables.set(name, {
        kind: "variable",
        name,
        values,
        code: text.slice(index, index + 300),
        isNeeded: false,
      });
    }
  }
  const all = [...variables.values()];
  return code.some(({ text }) => skipsOwnName.test(text)) ? withoutOwnAddress(all) : all;
}

/** As in `!url.includes(nodeId)` and `NODE_ID not in url`. */
const skipsOwnName = /!\w+\.includes\([\w.]*id\)|id not in /i;

/**
 * Removes from each list the address whose host is the node's id. Our addresses have no such names, so a node
 * that looks for its own would take itself for a peer, and count its vote twice.
 */
function withoutOwnAddress(variables: readonly ProgramParameter[]): readonly ProgramParameter[] {
  const ids = variables.flatMap(({ values }) => values);
  const isOther = (address: string) => !ids.some((id) => `/${address}`.includes(`/${id}:`));
  const othersIn = (list: string) => list.split(",").filter(isOther).join(",");
  return variables.map((variable) => ({
    ...variable,
    values: variable.values.map((value) => (value.includes(",") ? othersIn(value) : value)),
  }));
}

/** What a program in Python asks with `input` about the node. Other questions may come from a menu, later. */
export function findInputPrompts({ main }: NodeProgram): readonly ProgramParameter[] {
  return shortLinesOf(main.text).flatMap((code): readonly ProgramParameter[] => {
    const [, name] = /^ {0,8}(\w{1,40}) ?= ?(?:int\()?input\(/.exec(code) ?? [];
    return name === undefined
      ? []
      : [{ kind: "question", name, values: [], code, isNeeded: false }];
  });
}
