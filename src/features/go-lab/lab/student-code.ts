import { relative, sep } from "node:path";
import {
  functionsDeclaredIn,
  isMakeFunction,
  isStartMethod,
  structsIn,
} from "./go-declarations.ts";
import { parseFolders } from "./go-package.ts";
import { childByField, goTokensIn, nodesWithin, type GoFiles, type GoNode } from "./go-syntax.ts";
import { studentFunctionOf, type GoStatement, type StudentFunction } from "./student-function.ts";

/**
 * Reads the Go files of packages. A file that cannot be read counts as empty. Their
 * paths begin in the folder `tests`.
 */
export async function readStudentCode(
  folders: readonly string[],
  tests: string,
): Promise<StudentCode> {
  const files = await parseFolders(folders);
  const pathOf = (path: string) => relative(tests, path).replaceAll(sep, "/");
  return new StudentCode(new Map(files.map(([path, syntax]) => [pathOf(path), syntax])));
}

/** The functions of a student's Raft, and which of them calls which. It knows functions by name alone. */
export class StudentCode {
  readonly #files: GoFiles;
  /** The trees of all files, even of the tests. A test may be the only caller of a function. */
  readonly #withTests: readonly GoNode[];
  #declared: readonly StudentFunction[] | undefined;
  #used: readonly StudentFunction[] | undefined;

  constructor(files: GoFiles) {
    this.#files = new Map([...files].filter(([path]) => !path.endsWith("_test.go")));
    this.#withTests = [...files.values()].map(({ root }) => root);
  }

  get files(): readonly string[] {
    return [...this.#files.keys()];
  }

  /** The tree of each file. */
  get roots(): readonly GoNode[] {
    return [...this.#files.values()].map(({ root }) => root);
  }

  /** All functions. Most runs have no finding, so their statements are read only when somebody asks. */
  get declared(): readonly StudentFunction[] {
    return (this.#declared ??= functionsOf(this.#files));
  }

  /** The functions that can run. Nobody calls the others, so they cannot have caused a failure. */
  get functions(): readonly StudentFunction[] {
    return (this.#used ??= usedAmong(this.declared, this.#withTests));
  }

  get make(): StudentFunction | undefined {
    return this.named("Make")[0] ?? this.functions.find(isMakeFunction);
  }

  get start(): StudentFunction | undefined {
    return this.functions.find(isStartMethod);
  }

  named(name: string): readonly StudentFunction[] {
    return this.functions.filter((each) => each.name === name);
  }

  functionAt(file: string, line: number): StudentFunction | undefined {
    return this.declared.find((each) => {
      return each.file === file && each.node.line <= line && line <= each.node.lastLine;
    });
  }

  /** The text of a line, also of one outside all functions; empty if there is no such line. */
  textAt(file: string, line: number): string {
    return this.#files.get(file)?.text.split("\n")[line - 1]?.trim() ?? "";
  }

  calledIn(statements: readonly GoStatement[]): readonly StudentFunction[] {
    const names = new Set(statements.flatMap(({ calls }) => calls));
    return this.functions.filter(({ name }) => names.has(name));
  }

  /** The statements of other functions that call this one. */
  callsOf({ name }: StudentFunction): readonly GoStatement[] {
    return this.functions
      .filter((each) => each.name !== name)
      .flatMap(({ statements }) => statements.filter(({ calls }) => calls.includes(name)));
  }

  callersOf(called: StudentFunction): readonly StudentFunction[] {
    return [...new Set(this.callsOf(called).map(({ owner }) => owner))];
  }
}

/** The types of the lab's tester, whose files lie among the student's. */
const testerTypes: readonly (string | undefined)[] = ["config", "Persister", "Test", "rfsrv"];

function functionsOf(files: GoFiles): readonly StudentFunction[] {
  const all = [...files.values()].flatMap(({ root }) => structsIn(root));
  const structs = new Map(all.map(({ name, fields }) => [name, fields.map(({ text }) => text)]));
  return [...files].flatMap(([file, { root, text }]) => {
    const around = { file, texts: text.split("\n"), structs };
    const own = functionsDeclaredIn(root).filter(({ type }) => !testerTypes.includes(type));
    return own.map((each) => studentFunctionOf(each, around));
  });
}

/** The service or Go's library calls the functions with these names. */
const calledFromOutside =
  /^(?:GetState|Kill|(?:CondInstall)?Snapshot|init|String|Error|Len|Less|Swap|Gob(?:En|De)code)$/;

function usedAmong(
  functions: readonly StudentFunction[],
  roots: readonly GoNode[],
): readonly StudentFunction[] {
  // Without Make, we do not know where the program begins.
  if (!functions.some(isMakeFunction)) return functions;
  const own = new Set(functions.map(({ node }) => node));
  const outside = roots.flatMap((root) => nodesWithin(root, (node) => !own.has(node)));
  const ofOthers = new Set(outside.filter(isUseOfName).map(({ text }) => text));
  const isEntry = (each: StudentFunction) =>
    isMakeFunction(each) || isStartMethod(each) || isHandler(each) || ofOthers.has(each.name);
  const used = new Set(
    functions.filter((each) => isEntry(each) || calledFromOutside.test(each.name)),
  );
  for (const { node } of used) {
    // A function may also be passed on as a value, so any use of its name counts.
    const names = new Set(goTokensIn(childByField(node, "body")).map(({ text }) => text));
    for (const each of functions) if (names.has(each.name)) used.add(each);
  }
  return functions.filter((each) => used.has(each));
}

function isUseOfName({ type, field }: GoNode): boolean {
  return type.endsWith("identifier") && field !== "name";
}

/** Whether the lab's network can call it: it is exported, and takes a request and a pointer to the reply. */
export function isHandler({
  type,
  name,
  parameters,
}: Pick<StudentFunction, "name" | "type"> & {
  readonly parameters: readonly { readonly type: string }[];
}): boolean {
  const takesReply = parameters.length === 2 && parameters[1]?.type.startsWith("*") === true;
  return type !== undefined && /^[A-Z]/.test(name) && takesReply;
}
