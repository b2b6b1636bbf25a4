import { argumentFields } from "../../../commands/index.ts";

// Reads the arguments of the commands that start a live cluster or name a file. They can be anything. An
// argument that Raft Lab does not understand counts as missing.

/** The argument of Start Raft Cluster. If `size` is null, the user is asked. */
export interface StartArgument {
  readonly size: number | null;
  /** The size if there is no cluster to continue. If there is one, the user is asked as usual. */
  readonly sizeIfNew?: number;
  readonly startAnew: boolean;
  /** Start Over…: asks for a size, and replaces the running cluster with a new one. */
  readonly isAgain?: true;
}

export function startArgument(raw: unknown): StartArgument {
  const { size, sizeIfNew, startAnew, isAgain } = argumentFields(raw);
  return {
    size: typeof size === "number" ? size : null,
    ...(typeof sizeIfNew === "number" && { sizeIfNew }),
    startAnew: startAnew === true,
    ...(isAgain === true && { isAgain }),
  };
}

/** Reads `{ all, folder }` of Open Replicated Log. Returns null if neither is given, or if one node is meant. */
export function logsArgument(
  raw: unknown,
): { readonly folder: string | null; readonly all: boolean } | null {
  const { all, folder, node } = argumentFields(raw);
  const path = typeof folder === "string" ? folder : null;
  const isMeant = all === true || (path !== null && node === undefined);
  return isMeant ? { folder: path, all: all === true } : null;
}

/** A link above a replicated log. */
export interface LinkedFile {
  /** The URI of a node's file. */
  readonly file: string;
  /** If the Node Output view shows what the file holds, it opens in place of the file. */
  readonly preferView: boolean;
  readonly preserveFocus: boolean;
}

export function linkedFileArgument(raw: unknown): LinkedFile | null {
  const fields = argumentFields(raw);
  const file = uriArgument(fields["file"]);
  const preferView = fields["preferView"] === true;
  const preserveFocus = fields["preserveFocus"] === true;
  return file === null ? null : { file, preferView, preserveFocus };
}

/** Reads a URI: a text, or the object that VS Code passes for the file on which a menu was opened. */
export function uriArgument(raw: unknown): string | null {
  if (typeof raw === "string") return raw;
  const { scheme, authority, path } = argumentFields(raw);
  if (typeof scheme !== "string" || typeof path !== "string") return null;
  const host = typeof authority === "string" ? authority : "";
  return `${scheme}://${host}${path.split("/").map(encodeURIComponent).join("/")}`;
}

/** Reads the URI of a file, alone or as `{ uri }`. */
export function fileArgument(raw: unknown): string | null {
  return uriArgument(raw) ?? uriArgument(argumentFields(raw)["uri"]);
}

/** The argument of Write Report. A part that is missing is null. */
export interface ReportArgument {
  readonly out: string;
  readonly from: string | null;
  readonly title: string | null;
  readonly name: string | null;
  readonly replaces: boolean;
}

/** Reads `{ out, from, title, name, replaces }`. Returns null if `out` is missing. */
export function reportArgument(raw: unknown): ReportArgument | null {
  const { out, from, title, name, replaces } = argumentFields(raw);
  const file = uriArgument(out);
  if (file === null) return null;
  return {
    out: file,
    from: uriArgument(from),
    title: typeof title === "string" ? title : null,
    name: typeof name === "string" ? name : null,
    replaces: replaces === true,
  };
}
