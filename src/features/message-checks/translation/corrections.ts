import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import * as v from "valibot";
import { notUtf8, strictTextOfBytes } from "../../../platform/index.ts";
import type { Request } from "../observed/index.ts";
import {
  parseSettings,
  type Setting,
  type SettingMistake,
} from "../../../sources/settings/index.ts";
import type { GivenFieldNames } from "./field-lookup.ts";
import type { FieldMeaning } from "./vocabulary.ts";

/** What a student says about a solution, where our guesses are wrong. */
export interface Corrections {
  /** By the name of the method, such as `AppendEntries`. */
  readonly methods: ReadonlyMap<string, MethodCorrection>;
  /** The fields of a log entry. */
  readonly entry: GivenFieldNames;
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
  readonly request?: GivenFieldNames;
  readonly reply?: GivenFieldNames;
}

export const correctionsFileName = "raft-conventions.jsonc";

/** How a sentence about a guess names the file. */
export const correctionsLocationText = `${correctionsFileName} beside the tests`;

/** The sentence that tells the user how to make a guess about a method certain, or to correct it. */
export function correctionAdviceFor(method: string, correction: MethodCorrection): string {
  return `Confirm or correct it in ${correctionFileAndLine(method, correction)}.`;
}

/** The file, and the line that has this correction. */
export function correctionFileAndLine(method: string, correction: MethodCorrection): string {
  return `${correctionsLocationText}: "methods": ${JSON.stringify({ [method]: correction })}`;
}

export const noCorrections: Corrections = { methods: new Map(), entry: {}, mistakes: [] };

/** The words that the file may have. Its schema in media/schemas has the same. */
export const correctionKeywords = {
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
  reply: ["term", "voteGranted", "success", "refusal"],
  entry: ["term", "command", "index"],
} as const;

const maxBytes = 100_000;

/** Reads the file of corrections in the folder with the tests. Most solutions need none. */
export async function findCorrections(folder: string): Promise<Corrections> {
  const path = join(folder, correctionsFileName);
  const found = await stat(path).catch(() => undefined);
  if (found === undefined) return noCorrections;
  const isSmall = found.isFile() && found.size <= maxBytes;
  const bytes = isSmall ? await readFile(path).catch(() => undefined) : undefined;
  const text = bytes && strictTextOfBytes(bytes);
  if (text !== undefined) return readCorrections(text);
  const why = bytes ? notUtf8 : `must be a readable file of at most ${maxBytes / 1000} kB`;
  const mistake = `${correctionsFileName} is ignored: it ${why}.`;
  return { ...noCorrections, mistakes: [mistake] };
}

/** Reads the text of the file, which is JSON with comments. */
export function readCorrections(text: string): Corrections {
  const { root, syntaxError, mistakes } = parseSettings(text);
  if (syntaxError !== undefined) return ignoredFor([syntaxError]);
  const top = root.object(["methods", "entry", "firstIndex", "$schema"]);
  const corrections = correctionsIn(top("methods"), top);
  return mistakes.length > 0 ? ignoredFor(mistakes) : corrections;
}

function ignoredFor(found: readonly SettingMistake[]): Corrections {
  const mistakes = found.map(
    ({ line, sentence }) => `${correctionsFileName}:${line}: ${sentence} The file is ignored.`,
  );
  return { ...noCorrections, mistakes };
}

/** Reads the corrections of the methods and of an entry. With `hasReplies`, a name may also be that of a reply. */
export function correctionsIn(
  methods: Setting,
  top: (key: "entry" | "firstIndex") => Setting,
  hasReplies = false,
): Corrections {
  return {
    methods: new Map(
      Array.from(methods.record(), ([name, each]) => [name, methodIn(each, hasReplies)]),
    ),
    entry: namesIn(top("entry"), correctionKeywords.entry),
    firstIndex: top("firstIndex").read(v.picklist([0, 1]), "0 or 1"),
    mistakes: [],
  };
}

function methodIn(setting: Setting, hasReplies: boolean): MethodCorrection {
  const method = setting.object(["is", "request", "reply", ...(hasReplies ? ["answer"] : [])]);
  const answered = hasReplies ? correctionKeywords.is.filter((each) => each !== "other") : [];
  const kinds = [...correctionKeywords.is, ...answered.map((each) => `${each}Reply`)];
  const kind = method("is").read(v.picklist(kinds), `one of ${kinds.join(", ")}`);
  const answers = answered.find((each) => `${each}Reply` === kind);
  const answer = hasReplies ? method("answer").read(v.boolean(), "true or false") : undefined;
  return {
    is: correctionKeywords.is.find((each) => each === kind),
    ...(answers !== undefined && { answers }),
    ...(answer !== undefined && { answer }),
    request: namesIn(method("request"), correctionKeywords.request),
    reply: namesIn(method("reply"), correctionKeywords.reply),
  };
}

function namesIn(setting: Setting, meanings: readonly FieldMeaning[]): GivenFieldNames {
  const fields = setting.object(meanings);
  const names: { [M in FieldMeaning]?: string | null } = {};
  for (const meaning of meanings) {
    const expected = "the name of your field in quotes, or null for none";
    const name = fields(meaning).read(v.nullable(v.string()), expected);
    if (name !== undefined) names[meaning] = name;
  }
  return names;
}
