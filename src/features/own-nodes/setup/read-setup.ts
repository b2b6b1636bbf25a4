import { isAbsolute, join, resolve } from "node:path";
import * as v from "valibot";
import { notUtf8, strictTextOfBytes } from "../../../platform/index.ts";
import { errorText, isNotFoundError, readRegular } from "../../../platform/node/index.ts";
import { parseSettings, type Setting } from "../../../sources/settings/index.ts";
import { correctionsIn } from "../../message-checks/index.ts";
import { formatCommandLine } from "./command-words.ts";
import { nodeSetupsIn } from "./read-nodes.ts";
import { chosenTaskIn } from "./read-tasks.ts";
import { readPlainText, readTemplateText, readTemplateTexts } from "./read-texts.ts";
import {
  setupName,
  wireNames,
  type ClientCallSetup,
  type ClientSetup,
  type Setup,
  type WireName,
} from "./setup.ts";

export type SetupParseResult =
  | { readonly kind: "read"; readonly setup: Setup }
  | {
      readonly kind: "mistaken";
      readonly mistakes: readonly SetupMistake[];
      readonly isEmpty?: true;
    };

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
  /** Chooses one of the file's `tasks`. */
  readonly task?: number | undefined;
}

/** The keys that the file may have. Its schema in media/schemas has the same. */
export const setupKeys = {
  top: "$schema version wire command nodes id address environment input folder tasks copy files proto client messages entry firstIndex".split(
    " ",
  ),
  client: ["write", "read"],
  call: ["call", "request", "value", "ok"],
} as const;

const maxBytes = 100_000;

/** Reads `raft-nodes.jsonc` in a folder. Undefined if the folder has no such file. */
export async function loadSetup(
  project: string,
  flags: SetupFlags = {},
): Promise<SetupParseResult | undefined> {
  try {
    const bytes = await readRegular(join(project, setupName), maxBytes);
    if (bytes === undefined)
      return mistaken({ line: 1, sentence: `The file is larger than ${maxBytes / 1000} kB.` });
    const text = strictTextOfBytes(bytes);
    if (text === undefined) return mistaken({ line: 1, sentence: `The file ${notUtf8}.` });
    if (text.trim() !== "") return readSetup(text, project, flags);
    const mistakes = [{ line: 1, sentence: "The file is empty. Delete it to get a proposal." }];
    return { kind: "mistaken", mistakes, isEmpty: true };
  } catch (error) {
    if (isNotFoundError(error)) return undefined;
    return mistaken({ line: 1, sentence: `The file cannot be read: ${errorText(error)}.` });
  }
}

/** The setup of `raft-lab run -- COMMAND…` in a folder without a file. */
export function setupOfFlags(project: string, flags: SetupFlags): SetupParseResult {
  const result = readSetup("{}", project, flags);
  if (result.kind === "read") return result;
  return mistaken(...result.mistakes.map(({ sentence }) => ({ sentence })));
}

/** Reads the text of the file, which is JSON with comments. */
export function readSetup(text: string, project: string, flags: SetupFlags = {}): SetupParseResult {
  const { root, syntaxError, mistakes } = parseSettings(text);
  if (syntaxError !== undefined) return mistaken(syntaxError);
  if (!root.isObject) root.refuse("The file must be one object in braces.");
  else checkVersion(root.member("version"));
  if (mistakes.length > 0) return mistaken(...mistakes);
  const task = chosenTaskIn(root.member("tasks"), flags.task);
  if (mistakes.length > 0) return mistaken(...mistakes);
  const shared = root.object(setupKeys.top);
  const written = (key: string) => task?.settings.find((each) => each.key === key) ?? shared(key);
  const ofFlags = parseSettings(flagsText(flags, written("nodes")));
  const top = (key: string) =>
    ofFlags.root.members.find((each) => each.key === key) ?? written(key);
  const setup = { ...setupIn(top, resolve(project)), ...(task && { tasks: task.tasks }) };
  const all = [
    ...ofFlags.mistakes.map(({ sentence }) => ({ sentence })),
    ...mistakes.toSorted((one, other) => one.line - other.line),
  ];
  // A key that all nodes share has its mistake once.
  const once = new Map(all.map((mistake) => [setupMistakeText(mistake), mistake]));
  return once.size === 0 ? { kind: "read", setup } : mistaken(...[...once.values()].slice(0, 20));
}

/** A mistake as one line for the user, with its location. */
export function setupMistakeText({ line, sentence }: SetupMistake): string {
  return line === undefined ? sentence : `${setupName}:${line}: ${sentence}`;
}

/**
 * The commands of a setup, as they are shown before they first run. Equal ones are shown once. The input is
 * part of each, because an interpreter runs what it reads.
 */
export function commandLinesOf({ nodes, input = "" }: Setup): readonly string[] {
  const lines = nodes.map(({ command, environment }) =>
    formatCommandLine([...Object.entries(environment).map((pair) => pair.join("=")), ...command]),
  );
  const typed = input === "" ? "" : `, with the input ${JSON.stringify(input)}`;
  return [...new Set(lines)].map((line) => line + typed);
}

function mistaken(...mistakes: readonly SetupMistake[]): SetupParseResult {
  return { kind: "mistaken", mistakes: mistakes.map(({ line, sentence }) => ({ line, sentence })) };
}

function checkVersion(version: Setting): void {
  const isNewer = (version.ifFits(v.number()) ?? 0) > 1;
  if (isNewer) version.refuse("This file needs a newer Raft Lab.");
  else version.read(v.literal(1), "1");
}

/** The flags as the text of a second file, so that they are checked as the keys are. */
function flagsText({ wire, nodes, command = [] }: SetupFlags, written: Setting): string {
  const listed = written.items;
  if (nodes !== undefined && listed !== undefined && listed.length !== nodes) {
    written.refuse("The file lists its nodes one by one, so --nodes cannot change their number.");
  }
  return JSON.stringify({
    wire,
    nodes: listed === undefined ? nodes : undefined,
    command: command.length > 0 ? command : undefined,
  });
}

function setupIn(top: (key: string) => Setting, project: string): Setup {
  const wire = top("wire").ifFits(v.picklist(wireNames));
  if (wire === undefined) top("wire").refuse(`"wire" must be one of ${wireNames.join(", ")}.`);
  const proto = top("proto");
  const protos = proto.items ?? (proto.isGiven ? [proto] : []);
  return {
    wire: wire ?? "maelstrom",
    nodes: nodeSetupsIn(top),
    project,
    input: readTemplateText(top("input")),
    folder: readTemplateText(top("folder")) ?? ".",
    copy: top("copy").read(v.boolean(), "true or false") ?? false,
    files: filesIn(top("files")),
    proto: protos.map((each) => resolve(project, readPlainText(each) ?? "")),
    messages: correctionsIn(top("messages"), top, true),
    client: clientIn(top("client")),
  };
}

function filesIn(files: Setting): Setup["files"] {
  for (const file of files.members) {
    const name = file.key;
    if (name === "" || isAbsolute(name) || name.split(/[/\\]/).includes("..")) {
      file.refuse(`"${name}" must be the name of a file inside the node's own folder.`);
    }
  }
  return readTemplateTexts(files);
}

function clientIn(setting: Setting): ClientSetup | undefined {
  if (!setting.isGiven) return undefined;
  const client = setting.object(setupKeys.client);
  const [write, read] = [client("write"), client("read")];
  if (write.isGiven) return { write: callIn(write), read: read.isGiven ? callIn(read) : undefined };
  return setting.refuse(`"client" needs "write": the call with which a client writes a value.`);
}

function callIn(setting: Setting): ClientCallSetup {
  const name = setting.ifFits(v.string());
  if (name !== undefined) return { call: name };
  const call = setting.object(setupKeys.call);
  if (!call("call").isGiven)
    setting.refuse(`"call" is missing, such as "SetVal" or "PUT /kv/{key}".`);
  return {
    call: readPlainText(call("call")) ?? "",
    // The clone's objects have a prototype.
    request: structuredClone(call("request").value),
    value: readPlainText(call("value")),
    ok: readPlainText(call("ok")),
  };
}
