import type { GoFunction, GoParameter } from "./go-source.ts";
import { childByField, codeOf, namedChildren, nodesWithin, type GoNode } from "./go-syntax.ts";

export interface ParsedFunction extends GoFunction {
  readonly node: GoNode;
}

/** The functions and methods of a file that have a body. */
export function functionsDeclaredIn(root: GoNode): readonly ParsedFunction[] {
  return outsideFunctions(root).flatMap((node) => {
    const [name, body] = [childByField(node, "name"), childByField(node, "body")];
    if (name === undefined || body === undefined) return [];
    const [receiver] = parametersIn(childByField(node, "receiver"));
    return {
      node,
      self: receiver?.name,
      type: receiver?.type.replace("*", "").split("[")[0],
      hasPointer: receiver?.type.startsWith("*") === true,
      name: name.text,
      parameters: parametersIn(childByField(node, "parameters")),
      body: body.start,
      end: body.end - 1,
    };
  });
}

/** A parameter without a name is called `_`. */
export function parametersIn(list: GoNode | undefined): readonly GoParameter[] {
  return namedChildren(list).flatMap((declaration) => {
    const dots = declaration.type === "variadic_parameter_declaration" ? "..." : "";
    const type = dots + codeOf(childByField(declaration, "type"));
    const names = namesDeclaredBy(declaration).map(({ text }) => text);
    return (names.length === 0 ? ["_"] : names).map((name) => ({ name, type }));
  });
}

/** The nodes of a file, without those inside its functions. */
export function outsideFunctions(root: GoNode): readonly GoNode[] {
  return nodesWithin(root, (node) => childByField(node, "body")?.type !== "block");
}

/** The `a` and the `b` of `a, b int`, among parameters, fields, variables or constants. */
export function namesDeclaredBy(node: GoNode): readonly GoNode[] {
  return namedChildren(node).filter(({ field }) => field === "name");
}

/** The structs of a file, each with the names of its fields. An embedded field has no name. */
export function structsIn(root: GoNode): readonly { name: string; fields: readonly GoNode[] }[] {
  return outsideFunctions(root).flatMap((node) => {
    const [name, type] = [childByField(node, "name"), childByField(node, "type")];
    if (node.type !== "type_spec" || name === undefined || type?.type !== "struct_type") return [];
    const fields = namedChildren(type).flatMap(namedChildren).flatMap(namesDeclaredBy);
    return { name: name.text, fields };
  });
}

export function packageNameIn({ children }: GoNode): string | undefined {
  return namedChildren(children.find(({ type }) => type === "package_clause"))[0]?.text;
}

/** Whether this is the lab's `Make`. A student may have renamed it, so its parameters tell, too. */
export function isMakeFunction({ type, name, parameters }: GoFunction): boolean {
  const [peers, , , applyCh] = parameters;
  const fits = peers?.type.endsWith(".ClientEnd") === true && applyCh?.type.startsWith("chan");
  return type === undefined && (name === "Make" || (fits === true && /^[A-Z]/.test(name)));
}

/** Whether this is the lab's `Start`, by its name or by its signature. */
export function isStartMethod({ node, type, name, parameters }: ParsedFunction): boolean {
  const types = [...parameters, ...parametersIn(childByField(node, "result"))].map(
    (each) => each.type,
  );
  const fits = /^(?:interface\{\}|any),int,int,bool$/.test(types.join());
  return type !== undefined && (name === "Start" || (fits && /^[A-Z]/.test(name)));
}
