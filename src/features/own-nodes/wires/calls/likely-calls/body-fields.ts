import { definitionsNamedIn, type Definitions } from "./handlers.ts";

/** A request's body, or one of its fields, as far as the code shows it. */
export interface BodyField {
  kind?: "text" | "number" | "flag" | "list" | undefined;
  /** The code refuses every other text. */
  constant?: string | undefined;
  /** The code stores it or passes it on as it is, so it may have more fields than we see. */
  isUsedWhole?: boolean;
  /** For a list, these are the fields of an item. */
  readonly fields: Map<string, BodyField>;
}

/** How frameworks give a handler its body. */
const bodyExpression =
  /\b(?:req|request)\.(?:body\b|get_json\([^()]*\)|json\b(?:\(\))?)|\bjson\.loads\(|\bJSON\.parse\(/g;

/** Stands for each `bodyExpression`. A server without a framework mostly has this name for it, too. */
const bodyName = "body";

/** `.name`, `?.name`, `["name"]`, or `.get("name")`. */
const member = /^(?:\.get\(["'](\w+)["'][^()]*\)|\[["'](\w+)["']\]|\??\.(\w+))/;

const kindsOfMembers: ReadonlyMap<string, BodyField["kind"]> = new Map([
  ...["length", "map", "forEach", "every", "filter"].map((name) => [name, "list"] as const),
  ...["trim", "split", "strip", "startsWith", "toUpperCase", "toLowerCase", "upper", "lower"].map(
    (name) => [name, "text"] as const,
  ),
]);

const kindsOfTypes: readonly (readonly [BodyField["kind"], RegExp])[] = [
  ["list", /\[\]|\b(?:list|array)\b/i],
  ["text", /\b(?:str|string)\b/],
  ["number", /\b(?:number|u?int\d{0,2}|float\d{0,2})\b/],
  ["flag", /\bbool(?:ean)?\b/],
];

/** A handler may pass the body to a function, which passes it to another. */
const maxCalls = 2;

/** Deeper fields are not followed. */
const maxDepth = 3;

/** Finds the fields that a handler reads from its request. It goes by the text alone, so it may miss some. */
export function bodyReadBy(handler: readonly string[], definitions: Definitions): BodyField {
  const body = emptyField();
  // A route may only name its handler.
  const named = handler.length === 1 ? definitionsNamedIn(handler, definitions) : [];
  for (const lines of [handler, ...named]) {
    const variables = new Map([[bodyName, body]]);
    const declared = declaredBodyIn(lines, definitions);
    if (declared !== undefined) {
      variables.set(declared.variable, body);
      addDeclaredFields(body, declared.type, definitions, maxDepth);
    }
    follow(lines, variables, definitions, maxCalls);
  }
  return body;
}

/** The name and the type of a body that the framework decodes, as in FastAPI and Go. */
function declaredBodyIn(lines: readonly string[], definitions: Definitions) {
  const text = lines.join("\n");
  const [, decoded] = /(?:Decode|JSON|Bind)\(&(\w+)\)/.exec(text) ?? [];
  const declarations = text.matchAll(
    decoded === undefined ? /\bdef \w+\(\s*(\w+): ?(\w+)/g : /\bvar (\w+) (?:\w+\.)?(\w+)/g,
  );
  const [, variable, name = ""] =
    [...declarations].find(([, each]) => decoded === undefined || each === decoded) ?? [];
  if (variable === undefined || name === "Request") return undefined;
  return { variable, type: name === "struct" ? lines : (definitions.get(name)?.[0] ?? []) };
}

/** Adds the fields of a class of Python, or of a struct of Go. */
function addDeclaredFields(
  owner: BodyField,
  type: readonly string[],
  definitions: Definitions,
  depth: number,
): void {
  for (const line of depth === 0 ? [] : type.slice(1)) {
    const [, tagged] = /json:"(\w+)/.exec(line) ?? [];
    const [, name = tagged] = /^(\w+): /.exec(line.trim()) ?? [];
    if (name === undefined) continue;
    const [written = ""] = line.trim().replace(/^\w+/, "").split(/[=`]/);
    const field = fieldOf(owner, name);
    const isMap = /\b(?:dict|map)\b/i.test(written) && !/\blist\b|\[\]/i.test(written);
    field.kind = isMap ? undefined : kindOfType(written);
    const [inner] = definitionsNamedIn([written], definitions);
    if (inner !== undefined) addDeclaredFields(field, inner, definitions, depth - 1);
  }
}

/** Notes each use of the variables, which hold the body or its fields, and of those that are assigned from them. */
function follow(
  lines: readonly string[],
  variables: Map<string, BodyField>,
  definitions: Definitions,
  calls: number,
): void {
  const text = lines
    .join("\n")
    .replaceAll(bodyExpression, `${bodyName} `)
    .replaceAll(/body (?=[.?[])/g, bodyName);
  for (const { 0: name, index } of text.matchAll(/(?<![\w."'])\w+/g)) {
    const variable = variables.get(name);
    if (variable === undefined) continue;
    const before = text.slice(Math.max(0, index - 400), index);
    const { field, after } = readMembers(variable, text.slice(index + name.length, index + 400));
    const target = assignedTarget(before);
    const call = calls > 0 ? parameterFor(before, definitions) : undefined;
    if (target !== undefined) bind(target, field, variables);
    else if (call !== undefined) {
      const parameters = new Map<string, BodyField>();
      bind(call.parameter, field, parameters);
      follow(call.lines.slice(1), parameters, definitions, calls - 1);
    } else noteUse(field, before, after);
  }
}

/** Follows a chain such as `.stroke.points.length` at the start of a text. */
function readMembers(start: BodyField, text: string): { field: BodyField; after: string } {
  let [field, after] = [start, text];
  for (let depth = 0; depth < maxDepth; depth++) {
    const [whole, ...names] = member.exec(after) ?? [];
    const name = names.find(Boolean);
    if (whole === undefined || name === undefined) break;
    after = after.slice(whole.length);
    if (kindsOfMembers.has(name) || after.startsWith("(")) {
      field.kind ??= kindsOfMembers.get(name);
      // The result is no part of the request.
      return { field: emptyField(), after };
    }
    field = fieldOf(field, name);
  }
  return { field, after };
}

/** The variable or the pattern on the left of an assignment whose right side begins here. */
function assignedTarget(before: string): string | undefined {
  const left = before
    .trimEnd()
    .replace(/await$/, "")
    .trimEnd();
  if (!left.endsWith("=")) return undefined;
  const target = left.slice(0, -1).trimEnd();
  if (target.endsWith("}")) return target.slice(target.lastIndexOf("{"));
  const name = target.split(/[^\w.]/).at(-1) ?? "";
  return /^\w+$/.test(name) ? name : undefined;
}

/** The parameter that gets the argument which begins here, if the project defines the function. */
function parameterFor(before: string, definitions: Definitions) {
  const open = before.lastIndexOf("(");
  const earlier = before.slice(open + 1);
  const [lines] = definitions.get(before.slice(0, open).split(/\W/).at(-1) ?? "") ?? [];
  if (open === -1 || /[){]/.test(earlier) || lines === undefined) return undefined;
  const [, list = ""] = /\(([^()]*)\)/.exec(lines.join(" ")) ?? [];
  const parameters = list.replace(/^self, ?/, "").match(/\{[^{}]*\}|\w[^,]*/g) ?? [];
  const parameter = parameters[earlier.split(",").length - 1];
  return parameter === undefined ? undefined : { lines, parameter };
}

/** `target` is a name, perhaps with a type, or a pattern such as `{ term, leaderId: id }`. */
function bind(target: string, field: BodyField, variables: Map<string, BodyField>): void {
  if (!target.startsWith("{")) return void variables.set(target.split(/\W/)[0] ?? "", field);
  for (const part of target.slice(1).split(",")) {
    const [, name, alias] = /^(\w+)(?: ?: ?(\w+))?/.exec(part.trim()) ?? [];
    if (name !== undefined) variables.set(alias ?? name, fieldOf(field, name));
  }
}

function noteUse(field: BodyField, before: string, after: string): void {
  const [, unlike] = /^ ?!==? ?["'](\w+)["']/.exec(after) ?? [];
  if (before.endsWith("typeof ")) field.kind ??= kindOfType(after.slice(0, 16));
  else if (before.endsWith("isinstance(")) field.kind ??= kindOfType(after.split(")")[0] ?? "");
  else if (before.endsWith("isArray(")) field.kind = "list";
  else if (before.endsWith("isFinite(")) field.kind = "number";
  else if (unlike !== undefined) field.constant ??= unlike;
  else if (/^ {0,2}[,)}\n]/.test(after) && !/(?:!|\bnot )$/.test(before)) field.isUsedWhole = true;
}

function kindOfType(text: string): BodyField["kind"] {
  return kindsOfTypes.find(([, pattern]) => pattern.test(text))?.[0];
}

function fieldOf({ fields }: BodyField, name: string): BodyField {
  const field = fields.get(name) ?? emptyField();
  fields.set(name, field);
  return field;
}

function emptyField(): BodyField {
  return { fields: new Map() };
}
