import type { Node, ParseError } from "jsonc-parser";
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import type { Request } from "../../rules/observed/index.ts";
import type { Meaning, Names } from "./figure-names.ts";
import { jsonMembersOf, jsonTreeOf, type TellMistake } from "./json-tree.ts";

/** What a student says about a solution, where our guesses are wrong. */
export interface Corrections {
  /** By the name of the method, such as `AppendEntries`. */
  readonly methods: ReadonlyMap<string, MethodCorrection>;
  /** The fields of a log entry. */
  readonly entry: Names;
  /** The index that the student's messages give to the first entry of the log. */
  readonly firstIndex?: number | undefined;
  /** The mistakes in the file, as sentences for the user. A file with a mistake corrects nothing. */
  readonly mistakes: readonly string[];
}

export interface MethodCorrection {
  /** `other`: the method is no message of the paper. */
  readonly is?: Request["kind"] | "other" | undefined;
  /** Where a reply is a message of its own: the request that it answers, and whether it always says yes or no. */
  readonly answers?: Request["kind"];
  readonly answer?: boolean;
  readonly request?: Names;
  readonly reply?: Names;
}

export const correctionsName = "raft-conventions.jsonc";

/** How a sentence about a guess names the file. */
export const correctionsPlace = `${correctionsName} beside the tests`;

export const noCorrections: Corrections = { methods: new Map(), entry: {}, mistakes: [] };

/** The words that the file may have. Its schema in media/schemas has the same. */
export const correctable = {
  is: ["RequestVote", "PreVote", "AppendEntries", "InstallSnapshot", "other"],
  request: [
    "term",
    "lastLogIndex",
    "lastLogTerm",
    "prevLogIndex",
    "prevLogTerm",
    "entries",
    "entryTerm",
    "leaderCommit",
    "lastIncludedIndex",
    "lastIncludedTerm",
  ],
  reply: ["term", "voteGranted", "success"],
  entry: ["term", "command", "index"],
} as const;

const mostBytes = 100_000;

/** Reads the file of corrections in the folder with the tests. Most solutions need none. */
export async function findCorrections(folder: string): Promise<Corrections> {
  const path = join(folder, correctionsName);
  const found = await stat(path).catch(() => undefined);
  if (found === undefined) return noCorrections;
  const isSmall = found.isFile() && found.size <= mostBytes;
  const text = isSmall ? await readFile(path, "utf8").catch(() => undefined) : undefined;
  if (text !== undefined) return readCorrections(text);
  const mistake = `${correctionsName} is ignored: it must be a readable file of at most ${mostBytes / 1000} kB.`;
  return { ...noCorrections, mistakes: [mistake] };
}

/** Reads the text of the file, which is JSON with comments. */
export function readCorrections(text: string): Corrections {
  const mistakes: string[] = [];
  const wrong: TellMistake = ({ offset }, sentence) => {
    const line = text.slice(0, offset).split("\n").length;
    mistakes.push(`${correctionsName}:${line}: ${sentence} The file is ignored.`);
  };
  const errors: ParseError[] = [];
  const root = jsonTreeOf(text, errors);
  if (root === undefined || errors.length > 0) {
    const sentence = "This is not valid JSON: look for a missing comma, quote or brace.";
    wrong(errors[0] ?? { offset: 0 }, sentence);
    return { ...noCorrections, mistakes };
  }
  const members = jsonMembersOf(root, wrong, ["methods", "entry", "firstIndex", "$schema"]);
  const corrections = correctionsIn(members.get("methods"), members, wrong);
  return mistakes.length > 0 ? { ...noCorrections, mistakes } : corrections;
}

/**
 * Reads the corrections of the methods, and the keys `entry` and `firstIndex` among `members`. With
 * `hasReplies`, a name may also be that of a reply.
 */
export function correctionsIn(
  named: Node | undefined,
  members: ReadonlyMap<string, Node>,
  wrong: TellMistake,
  hasReplies = false,
): Corrections {
  const methods = new Map<string, MethodCorrection>();
  for (const [name, node] of jsonMembersOf(named, wrong)) {
    methods.set(name, methodIn(node, wrong, hasReplies));
  }
  const entry = namesIn(members.get("entry"), correctable.entry, wrong);
  const first = members.get("firstIndex");
  const firstIndex = [0, 1].find((index) => index === first?.value);
  if (first !== undefined && firstIndex === undefined) wrong(first, `"firstIndex" must be 0 or 1.`);
  return { methods, entry, firstIndex, mistakes: [] };
}

function methodIn(node: Node, wrong: TellMistake, hasReplies: boolean): MethodCorrection {
  const keys = ["is", "request", "reply", ...(hasReplies ? ["answer"] : [])];
  const members = jsonMembersOf(node, wrong, keys);
  const [kind, said] = [members.get("is"), members.get("answer")];
  const is = correctable.is.find((each) => each === kind?.value);
  const answered = hasReplies ? correctable.is.filter((each) => each !== "other") : [];
  const answers = answered.find((each) => `${each}Reply` === kind?.value);
  if (kind !== undefined && (is ?? answers) === undefined) {
    const kinds = [...correctable.is, ...answered.map((each) => `${each}Reply`)];
    wrong(kind, `"is" must be one of ${kinds.join(", ")}.`);
  }
  if (said !== undefined && said.type !== "boolean") wrong(said, `"answer" must be true or false.`);
  return {
    is,
    ...(answers !== undefined && { answers }),
    ...(said !== undefined && { answer: said.value === true }),
    request: namesIn(members.get("request"), correctable.request, wrong),
    reply: namesIn(members.get("reply"), correctable.reply, wrong),
  };
}

function namesIn(node: Node | undefined, meanings: readonly Meaning[], wrong: TellMistake): Names {
  const names: { [M in Meaning]?: string | null } = {};
  for (const [meaning, member] of jsonMembersOf(node, wrong, meanings)) {
    const name: unknown = member.value;
    const known = meanings.find((each) => each === meaning);
    if (typeof name !== "string" && name !== null) {
      wrong(member, `"${meaning}" must be the name of your field in quotes, or null for none.`);
    } else if (known !== undefined) names[known] = name;
  }
  return names;
}
