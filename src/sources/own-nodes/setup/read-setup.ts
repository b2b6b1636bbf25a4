import { getNodeValue, type Node, type ParseError } from "jsonc-parser";
import { isAbsolute, join, resolve } from "node:path";
import { errorText, isAbsence, readRegular } from "../../../platform/node/index.ts";
import {
  correctionsIn,
  jsonTreeOf,
  jsonMembersOf,
  type TellMistake,
} from "../../translation/index.ts";
import { commandLineOf } from "./command-words.ts";
import { nodeSetupsIn } from "./read-nodes.ts";
import { filledTextIn, filledTextsIn, plainTextIn } from "./read-texts.ts";
import {
  setupName,
  wireNames,
  type ClientCallSetup,
  type ClientSetup,
  type Setup,
  type WireName,
} from "./setup.ts";

export type SetupReading =
  | { readonly kind: "read"; readonly setup: Setup }
  | { readonly kind: "mistaken"; readonly mistakes: readonly SetupMistake[] };

export interface SetupMistake {
  /** The line of the file, from 1. A mistake in the flags has none. */
  readonly line?: number | undefined;
  readonly sentence: string;
}

/** The flags of `raft-lab run`. Each one takes the place of its key in the file. */
export interface SetupFlags {
  readonly wire?: WireName | undefined;
  readonly nodes?: number | undefined;
  readonly command?: readonly string[] | undefined;
}

/** The keys that the file may have. Its schema in media/schemas has the same. */
export const setupKeys = {
  top: "$schema version wire command nodes id address environment input folder copy files proto client messages entry firstIndex".split(
    " ",
  ),
  client: ["write", "read"],
  call: ["call", "request", "value", "ok"],
} as const;

const mostBytes = 100_000;

/** Reads `raft-nodes.jsonc` in a folder. Undefined if the folder has no such file. */
export async function loadSetup(
  project: string,
  flags: SetupFlags = {},
): Promise<SetupReading | undefined> {
  try {
    const bytes = await readRegular(join(project, setupName), mostBytes);
    if (bytes !== undefined) return readSetup(bytes.toString(), project, flags);
    return mistaken({ line: 1, sentence: `The file is larger than ${mostBytes / 1000} kB.` });
  } catch (error) {
    if (isAbsence(error)) return undefined;
    return mistaken({ line: 1, sentence: `The file cannot be read: ${errorText(error)}.` });
  }
}

/** The setup of `raft-lab run -- COMMAND…` in a folder without a file. */
export function setupOfFlags(project: string, flags: SetupFlags): SetupReading {
  const reading = readSetup("{}", project, flags);
  if (reading.kind === "read") return reading;
  return mistaken(...reading.mistakes.map(({ sentence }) => ({ sentence })));
}

/** Reads the text of the file, which is JSON with comments. */
export function readSetup(text: string, project: string, flags: SetupFlags = {}): SetupReading {
  const mistakes = new Map<string, SetupMistake>();
  const wrong: TellMistake = ({ offset }, sentence) => {
    const line = offset < 0 ? undefined : text.slice(0, offset).split("\n").length;
    // A key that all nodes share has its mistake once.
    if (mistakes.size < 20) mistakes.set(`${line} ${sentence}`, { line, sentence });
  };
  const errors: ParseError[] = [];
  const root = jsonTreeOf(text, errors);
  if (root === undefined || errors.length > 0) {
    const sentence = "This is not valid JSON: look for a missing comma, quote or brace.";
    wrong(errors[0] ?? { offset: 0 }, sentence);
  } else if (root.type !== "object") wrong(root, "The file must be one object in braces.");
  else if (isOurVersion(root, wrong)) {
    const members = withFlags(jsonMembersOf(root, wrong, setupKeys.top), flags, wrong);
    const setup = setupIn(root, members, resolve(project), wrong);
    if (mistakes.size === 0) return { kind: "read", setup };
  }
  return mistaken(...[...mistakes.values()].toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0)));
}

/** A mistake as one line for the user, with its place. */
export function setupMistakeText({ line, sentence }: SetupMistake): string {
  return line === undefined ? sentence : `${setupName}:${line}: ${sentence}`;
}

/**
 * The commands of a setup, as they are shown before they first run. Equal ones are shown once. The input is
 * part of each, because an interpreter runs what it reads.
 */
export function commandLinesOf({ nodes, input = "" }: Setup): readonly string[] {
  const lines = nodes.map(({ command, environment }) =>
    commandLineOf([...Object.entries(environment).map((pair) => pair.join("=")), ...command]),
  );
  const typed = input === "" ? "" : `, with the input ${JSON.stringify(input)}`;
  return [...new Set(lines)].map((line) => line + typed);
}

function mistaken(...mistakes: readonly SetupMistake[]): SetupReading {
  return { kind: "mistaken", mistakes };
}

function isOurVersion(root: Node, wrong: TellMistake): boolean {
  const version = jsonMembersOf(root, wrong).get("version");
  if (version === undefined || version.value === 1) return true;
  const isNewer = version.type === "number" && Number(version.value) > 1;
  wrong(version, isNewer ? "This file needs a newer Raft Lab." : `"version" must be 1.`);
  return false;
}

/** The keys of the file, as if it had the flags. Those have no place in its text. */
function withFlags(
  written: ReadonlyMap<string, Node>,
  { wire, nodes, command }: SetupFlags,
  wrong: TellMistake,
): ReadonlyMap<string, Node> {
  const nowhere = { offset: -1, length: 0 };
  const word = (value: string): Node => ({ ...nowhere, type: "string", value });
  const members = new Map(written);
  if (wire !== undefined) members.set("wire", word(wire));
  const listed = written.get("nodes");
  if (nodes !== undefined && listed?.type !== "array") {
    members.set("nodes", { ...nowhere, type: "number", value: nodes });
  } else if (nodes !== undefined && listed !== undefined && listed.children?.length !== nodes) {
    wrong(listed, "The file lists its nodes one by one, so --nodes cannot change their number.");
  }
  if (command !== undefined && command.length > 0) {
    members.set("command", { ...nowhere, type: "array", children: command.map(word) });
  }
  return members;
}

function setupIn(
  root: Node,
  members: ReadonlyMap<string, Node>,
  project: string,
  wrong: TellMistake,
): Setup {
  const wire = wireNames.find((name) => name === members.get("wire")?.value);
  if (wire === undefined) {
    wrong(members.get("wire") ?? root, `"wire" must be one of ${wireNames.join(", ")}.`);
  }
  const copy = members.get("copy");
  if (copy !== undefined && copy.type !== "boolean") wrong(copy, `"copy" must be true or false.`);
  const proto = members.get("proto");
  const protos = proto?.type === "array" ? (proto.children ?? []) : proto ? [proto] : [];
  return {
    wire: wire ?? "maelstrom",
    nodes: nodeSetupsIn(root, members, wrong),
    project,
    input: filledTextIn(members.get("input"), `"input"`, wrong),
    folder: filledTextIn(members.get("folder"), `"folder"`, wrong) ?? ".",
    copy: copy?.value === true,
    files: filesIn(members.get("files"), wrong),
    proto: protos.map((node) => resolve(project, plainTextIn(node, `"proto"`, wrong) ?? "")),
    messages: correctionsIn(members.get("messages"), members, wrong, true),
    client: clientIn(members.get("client"), wrong),
  };
}

function filesIn(node: Node | undefined, wrong: TellMistake): Setup["files"] {
  for (const [name, text] of jsonMembersOf(node, wrong)) {
    if (name === "" || isAbsolute(name) || name.split(/[/\\]/).includes("..")) {
      wrong(text, `"${name}" must be the name of a file inside the node's own folder.`);
    }
  }
  return filledTextsIn(node, wrong);
}

function clientIn(node: Node | undefined, wrong: TellMistake): ClientSetup | undefined {
  if (node === undefined) return undefined;
  const members = jsonMembersOf(node, wrong, setupKeys.client);
  const [write, read] = [members.get("write"), members.get("read")];
  if (write !== undefined)
    return { write: callIn(write, wrong), read: read && callIn(read, wrong) };
  wrong(node, `"client" needs "write": the call with which a client writes a value.`);
  return undefined;
}

function callIn(node: Node, wrong: TellMistake): ClientCallSetup {
  if (node.type === "string") return { call: String(node.value) };
  const members = jsonMembersOf(node, wrong, setupKeys.call);
  const text = (key: string) => plainTextIn(members.get(key), `"${key}"`, wrong);
  if (!members.has("call")) wrong(node, `"call" is missing, such as "SetVal" or "PUT /kv/{key}".`);
  const request = members.get("request");
  return {
    call: text("call") ?? "",
    // The parser's objects have no prototype.
    request: request && structuredClone<unknown>(getNodeValue(request)),
    value: text("value"),
    ok: text("ok"),
  };
}
