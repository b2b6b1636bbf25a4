import * as v from "valibot";
import { wholeNumberSchema, type Setting } from "../../../sources/settings/index.ts";
import { findShellSyntaxMistake, splitCommandLine } from "./command-words.ts";
import { fillText, placeholderMistakeIn, placeholdersIn } from "./placeholders.ts";
import { readPlainText, readTemplateText, readTemplateTexts } from "./read-texts.ts";
import { defaultOwnNodeCount, maxOwnNodes, type NodeAddress, type NodeSetup } from "./setup.ts";

/** The keys that one node may have. At the top of the file, they count for all nodes. */
export const nodeKeys = ["id", "address", "command", "environment"] as const;

type NodeKey = (typeof nodeKeys)[number];
type Top = (key: NodeKey | "nodes" | "wire") => Setting;
/** The settings that one node has of its own. */
type Own = (key: NodeKey) => Setting | undefined;

/** Reads each node from its own keys and from those at the top of the file. */
export function nodeSetupsIn(top: Top): readonly NodeSetup[] {
  const taken = new Set<string>();
  const claim = (what: string, setting: Setting) => {
    if (taken.has(what)) setting.refuse(`Two nodes have the ${what}. Each node needs its own.`);
    taken.add(what);
  };
  return listIn(top).map((own, index) => {
    const node = (key: NodeKey) => {
      const setting = own(key);
      return setting?.isGiven === true ? setting : top(key);
    };
    const address = addressIn(node("address"), index);
    const id = idIn(node("id"), index, address);
    if (address !== undefined) claim(`port ${address.port}`, node("address"));
    if (id !== undefined) claim(`id "${id}"`, node("id"));
    const environment = {
      ...readTemplateTexts(top("environment")),
      ...readTemplateTexts(node("environment")),
    };
    return { id, address, command: commandIn(node("command")) ?? [], environment };
  });
}

function listIn(top: Top): readonly Own[] {
  const nodes = top("nodes");
  const listed = nodes.items ?? [];
  if (listed.length >= 1 && listed.length <= maxOwnNodes) return listed.map(ownIn);
  const expected = `a number from 1 to ${maxOwnNodes}, or a list of as many`;
  const count = nodes.isGiven
    ? nodes.read(wholeNumberSchema(1, maxOwnNodes), expected)
    : defaultOwnNodeCount(top("wire").ifFits(v.string()));
  return Array.from({ length: count ?? 1 }, () => () => undefined);
}

/** A listed node is an object, or only its address. */
function ownIn(item: Setting): Own {
  return item.isObject ? item.object(nodeKeys) : (key) => (key === "address" ? item : undefined);
}

function addressIn(setting: Setting, index: number): NodeAddress | undefined {
  const text = earlyTextIn(setting, "address", { index });
  const address = text === undefined ? undefined : nodeAddressIn(text);
  return typeof address === "string" ? setting.refuse(address) : address;
}

function idIn(setting: Setting, index: number, address?: NodeAddress): string | undefined {
  const id = earlyTextIn(setting, "id", { index, ...address });
  if (id === undefined || /^[\w.:@[\]-]{1,40}$/.test(id)) return id;
  return setting.refuse(`An id has 1 to 40 letters, digits or symbols such as "-", and no space.`);
}

/** A text that is filled in before the wire has chosen anything. */
function earlyTextIn(
  setting: Setting,
  key: string,
  known: { readonly index: number } & Partial<NodeAddress>,
): string | undefined {
  const text = readTemplateText(setting, `"${key}"`);
  if (text === undefined) return undefined;
  const allowed = ["index", "number", ...("port" in known ? ["host", "port", "address"] : [])];
  const other = placeholdersIn(text).find((name) => !allowed.includes(name));
  if (other !== undefined) {
    return setting.refuse(`{${other}} is not known yet in "${key}". Use {index} or {number}.`);
  }
  const own = { id: "", host: "", port: 0, port2: 0, ...known };
  return fillText(text, { own, all: [], folder: "", project: "" });
}

function commandIn(command: Setting): readonly string[] | undefined {
  if (!command.isGiven) {
    return command.refuse(
      `"command" is missing. It starts one node, as in "python3 node.py {index}".`,
    );
  }
  const words =
    command.items?.map((word) => readPlainText(word, "Each word of the command") ?? "") ??
    splitCommandLine(readPlainText(command) ?? "");
  if (words === undefined)
    return command.refuse("A quote or a brace in the command is not closed.");
  const mistake =
    (words[0] ?? "") === ""
      ? "The command must begin with the name of a program."
      : (blankIn(words) ??
        findShellSyntaxMistake(words) ??
        words.map(placeholderMistakeIn).find(Boolean));
  return mistake === undefined ? words : command.refuse(mistake);
}

/** A proposal writes `?` for an argument whose value it has not found. */
function blankIn(words: readonly string[]): string | undefined {
  if (words[0] === "?")
    return "The command is still a ?. Replace it with the command that starts one node.";
  const at = words.indexOf("?");
  if (at === -1) return undefined;
  return `The command still has a ? after ${words[at - 1]}. Replace it with the argument that your program expects there: a value, or a placeholder such as {id}, {port} or {peers}.`;
}

/** The ways in which programs spell this computer. */
const ownHost = /^(?:localhost|127\.\d{1,3}\.\d{1,3}\.\d{1,3}|0\.0\.0\.0|\[::1?\])$/;

/** Reads `host:port`, a URL or a port alone. Returns a sentence if that is no address on this computer. */
function nodeAddressIn(text: string): NodeAddress | string {
  const [, host = "127.0.0.1", digits] =
    /^(?:http:\/\/)?(?:(\[[\da-f:]{2,40}\]|[\w.-]{1,100})?:)?(\d{1,5})\/?$/.exec(text) ?? [];
  const port = Number(digits);
  if (!(port >= 1 && port <= 65_535)) {
    return `"${text}" is not an address. Write a host and a port, as in "localhost:8000".`;
  }
  return ownHost.test(host)
    ? { host, port }
    : `All nodes run on this computer, so write localhost or 127.0.0.1 in place of ${host}.`;
}
