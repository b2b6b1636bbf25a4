import type { Node } from "jsonc-parser";
import { jsonMembersOf, type TellMistake } from "../../translation/index.ts";
import { shellMistakeIn, wordsOfCommand } from "./command-words.ts";
import { nodeAddressIn } from "./node-address.ts";
import { fillText, placeholderMistakeIn, placeholdersIn } from "./placeholders.ts";
import { filledTextIn, filledTextsIn, plainTextIn } from "./read-texts.ts";
import { mostOwnNodes, usualNodeCount, type NodeAddress, type NodeSetup } from "./setup.ts";

/** The keys that one node may have. At the top of the file, they count for all nodes. */
export const nodeKeys = ["id", "address", "command", "environment"] as const;

type Members = ReadonlyMap<string, Node>;

/** Reads each node from its own keys and from those at the top of the file. */
export function nodeSetupsIn(root: Node, top: Members, wrong: TellMistake): readonly NodeSetup[] {
  const taken = new Set<string>();
  const claim = (what: string, place: Node) => {
    if (taken.has(what)) wrong(place, `Two nodes have the ${what}. Each node needs its own.`);
    taken.add(what);
  };
  return listIn(top, wrong).map((own, index) => {
    const [idNode, addressNode, command] = ["id", "address", "command"].map(
      (key) => own.get(key) ?? top.get(key),
    );
    const address = addressNode && addressIn(addressNode, index, wrong);
    const id = idNode && idIn(idNode, index, address, wrong);
    if (addressNode && address) claim(`port ${address.port}`, addressNode);
    if (idNode && id !== undefined) claim(`id "${id}"`, idNode);
    if (command === undefined) {
      wrong(root, `"command" is missing. It starts one node, as in "python3 node.py {index}".`);
    }
    const environment = {
      ...filledTextsIn(top.get("environment"), wrong),
      ...filledTextsIn(own.get("environment"), wrong),
    };
    return { id, address, command: command ? commandIn(command, wrong) : [], environment };
  });
}

function listIn(top: Members, wrong: TellMistake): readonly Members[] {
  const node = top.get("nodes");
  const listed = node?.type === "array" ? (node.children ?? []) : undefined;
  const count: unknown =
    listed?.length ?? (node === undefined ? usualNodeCount(top.get("wire")?.value) : node.value);
  if (typeof count !== "number" || !Number.isInteger(count) || count < 1 || count > mostOwnNodes) {
    if (node)
      wrong(node, `"nodes" must be a number from 1 to ${mostOwnNodes}, or a list of as many.`);
    return [new Map()];
  }
  if (listed === undefined) return Array.from({ length: count }, () => new Map());
  return listed.map((each) =>
    each.type === "object" ? jsonMembersOf(each, wrong, nodeKeys) : new Map([["address", each]]),
  );
}

function addressIn(node: Node, index: number, wrong: TellMistake): NodeAddress | undefined {
  const text = earlyTextIn(node, "address", { index }, wrong);
  const address = text === undefined ? undefined : nodeAddressIn(text);
  if (typeof address !== "string") return address;
  wrong(node, address);
  return undefined;
}

function idIn(
  node: Node,
  index: number,
  address: NodeAddress | undefined,
  wrong: TellMistake,
): string | undefined {
  const id = earlyTextIn(node, "id", { index, ...address }, wrong);
  if (id === undefined || /^[\w.:@[\]-]{1,40}$/.test(id)) return id;
  wrong(node, `An id has 1 to 40 letters, digits or signs such as "-", and no space.`);
  return undefined;
}

/** A text that is filled in before the wire has chosen anything. */
function earlyTextIn(
  node: Node,
  key: string,
  known: { readonly index: number } & Partial<NodeAddress>,
  wrong: TellMistake,
): string | undefined {
  const text = filledTextIn(node, `"${key}"`, wrong);
  if (text === undefined) return undefined;
  const allowed = ["index", "number", ...("port" in known ? ["host", "port", "address"] : [])];
  const other = placeholdersIn(text).find((name) => !allowed.includes(name));
  if (other !== undefined) {
    wrong(node, `{${other}} is not known yet in "${key}". Use {index} or {number}.`);
    return undefined;
  }
  const own = { id: "", host: "", port: 0, port2: 0, ...known };
  return fillText(text, { own, all: [], folder: "", project: "" });
}

function commandIn(node: Node, wrong: TellMistake): readonly string[] {
  const words =
    node.type === "array"
      ? (node.children ?? []).map(
          (word) => plainTextIn(word, "Each word of the command", wrong) ?? "",
        )
      : wordsOfCommand(plainTextIn(node, `"command"`, wrong) ?? "");
  if (words === undefined) {
    wrong(node, "A quote or a brace in the command is not closed.");
    return [];
  }
  const mistake =
    (words[0] ?? "") === ""
      ? "The command must begin with the name of a program."
      : (blankIn(words) ?? shellMistakeIn(words) ?? words.map(placeholderMistakeIn).find(Boolean));
  if (mistake !== undefined) wrong(node, mistake);
  return words;
}

/** A proposal writes `?` for an argument whose value it has not found. */
function blankIn(words: readonly string[]): string | undefined {
  const at = words.indexOf("?", 1);
  if (at === -1) return undefined;
  return `The command still has a ? after ${words[at - 1]}. Replace it with the argument that your program expects there: a value, or a placeholder such as {id}, {port} or {peers}.`;
}
