import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { listFolder } from "../../../platform/node/index.ts";
import type { Clue, SourcePlace } from "../../../rules/index.ts";
import { holdsPackages } from "../setup/index.ts";
import { Mentions } from "./mentions.ts";
import { hintsOfName, isNamedAfter } from "./message-kind.ts";
import { wordsOfIdentifier } from "./payload.ts";
import { sourceFunctionsIn, type SourceFunction } from "./source-functions.ts";

const limits = { folders: 200, files: 200, fileBytes: 200_000, depth: 8 };
const sourceFile = /\.(?:py|go|js|mjs|cjs|ts|rb|java|kt|scala|rs|c|cc|cpp|cs|ex|swift)$/;
const notOwn =
  /^\.|^tests?(?:$|[_.])|[_.](?:test|spec)\.|_pb2|[._]pb\.|^(?:dist|build|__pycache__)$/i;

/** Reads the source files of a project, in any language. Never rejects: without them a finding has no place. */
export async function readProjectCode(
  project: string,
  command: readonly string[] = [],
): Promise<ProjectCode> {
  const functions: SourceFunction[] = [];
  const mentions = new Mentions();
  const folders = [""];
  const isStarted = (file: string) => command.some((word) => word.endsWith(file));
  let files = 0;
  for (const folder of folders) {
    const members = await listFolder(join(project, folder)).catch(() => []);
    for (const member of members.filter(({ name }) => !notOwn.test(name))) {
      const file = folder === "" ? member.name : `${folder}/${member.name}`;
      const path = join(project, file);
      if (member.isDirectory()) {
        const hasRoom = folders.length < limits.folders && file.split("/").length < limits.depth;
        if (hasRoom && !(await holdsPackages(path))) folders.push(file);
      }
      const mayBeScript = !member.name.includes(".");
      if (!member.isFile() || !(mayBeScript || sourceFile.test(file)) || files++ >= limits.files)
        continue;
      const text = await smallText(path);
      const isCode = !mayBeScript || text.startsWith("#!");
      if (!isCode) continue;
      const defined = sourceFunctionsIn(file, text);
      mentions.add(text, defined);
      if (!isBesideNode(file, text, isStarted(file))) functions.push(...defined);
    }
  }
  // A project may keep several versions of its node. The one that is started comes first.
  const rankOf = ({ file }: SourceFunction) => Number(isStarted(file));
  const ranked = functions.toSorted((one, other) => rankOf(other) - rankOf(one));
  return new ProjectCode(
    ranked.filter((each) => mentions.mayBeCalled(each)),
    ranked.filter((each) => !mentions.mayBeCalled(each)),
  );
}

const asksForVotes = /request[-_ ]?vote|vote[-_ ]?req/i;
const ownMain = /__main__|\b(?:func|fn|void|int) main ?\(/;
const startsOthers = /\bsubprocess\b|child_process|os\/exec/;

/** Whether a file is only a client or a launcher. It may send a node's messages, too, but holds no election. */
function isBesideNode(file: string, text: string, isStarted: boolean): boolean {
  if (asksForVotes.test(text)) return false;
  if (isStarted) return startsOthers.test(text);
  return ownMain.test(text) || /client|launch/i.test(file);
}

async function smallText(path: string): Promise<string> {
  const size = (await stat(path).catch(() => undefined))?.size ?? Infinity;
  return size > limits.fileBytes ? "" : readFile(path, "utf8").catch(() => "");
}

const handles = /handle|\bon\b|recv|receiv|process|serve/;
const tests = /==|case|when/;
const sends = /send|broadcast|\bcall|start|issue|\bask/;
const jobs: Partial<Record<Clue["kind"], RegExp>> = {
  commit: /^(?:\w{1,12} )?(?:advance|update|check|try|maybe).{0,20}commit|^commit/,
  restart: /\b(?:load|restore|recover|read persist)/,
  save: /\b(?:persist|save)/,
};

/** The likeliest name comes first. */
const readHandlers = [
  /^(?:handle|on|serve|client) (?:client )?(?:read|get)$/,
  /^(?:handle|on|serve|process) client(?: request)?$/,
];

/** Guesses where a finding's clues lead in a student's source. It knows no language, only names of functions. */
export class ProjectCode {
  readonly #functions: readonly SourceFunction[];
  readonly #unmentioned: readonly SourceFunction[];

  /**
   * `unmentioned` has the functions that no line of the project calls. They are probably dead code, so a finding
   * is placed in one only if it has the name of the message: an RPC library may call it by that name.
   */
  constructor(functions: readonly SourceFunction[], unmentioned: readonly SourceFunction[] = []) {
    this.#functions = functions;
    this.#unmentioned = unmentioned;
  }

  /** Whether the program seems to handle Maelstrom's cas. */
  get hasCas(): boolean {
    const marks = [...quotesOf("cas"), "cas_ok", "CasOk"];
    const isMarked = (line: string) => marks.some((mark) => line.includes(mark));
    return this.#functions.some(({ head, lines }) => isMarked(head) || lines.some(isMarked));
  }

  /** The function that gets the reads of clients. */
  get placesOfReads(): readonly SourcePlace[] {
    const named = readHandlers.map((shape) =>
      this.#functions.find(({ words }) => shape.test(words)),
    );
    const found = this.#listedFor(quotesOf("read")) ?? named.find((each) => each !== undefined);
    return found === undefined ? [] : [placeOf(found)];
  }

  /** `replies` has the names of the replies to each request. */
  placesOf(
    clues: readonly Clue[],
    replies: ReadonlyMap<string, ReadonlySet<string>>,
  ): readonly SourcePlace[] {
    const found = clues.flatMap((clue) => {
      if (clue.kind === "handler") return [this.#handlerOf(clue.method)];
      if (clue.kind !== "caller" && clue.kind !== "reply") {
        return [this.#functions.find(({ words }) => jobs[clue.kind]?.test(words))];
      }
      const names = [...(replies.get(clue.method) ?? [])].filter(
        (name) => !isNamedAfter(name, clue.method),
      );
      const handlers = clue.kind === "caller" ? [] : names.map((name) => this.#handlerOf(name));
      return handlers.some(Boolean) ? handlers : [this.#senderOf(clue.method)];
    });
    return [...new Set(found)]
      .filter((each) => each !== undefined)
      .slice(0, 3)
      .map(placeOf);
  }

  #handlerOf(message: string): SourceFunction | undefined {
    const own = squeezed(lastPartOf(message));
    const { isReply, subject } = hintsOfName(message);
    const quoted = quotesOf(message);
    const served = this.#unmentioned.filter(({ name }) => squeezed(name) === own);
    const named = bestOf([...this.#functions, ...served], (each) => {
      const name = squeezed(each.name);
      const hints = hintsOfName(each.name);
      const isHandler = handles.test(each.words);
      if (!isHandler && sends.test(each.words)) return 0;
      const isSame = hints.isReply === isReply;
      if (isSame && name.includes(own)) return isHandler ? 6 : name === own ? 5 : 2;
      // A route or a decorator names the message above the function.
      if (quoted.some((text) => each.head.includes(text))) return 5;
      return isSame && isHandler && subject !== undefined && hints.subject === subject ? 4 : 0;
    });
    return this.#listedFor(quoted) ?? named ?? this.#branchFor(quoted);
  }

  /** The function that a table of handlers has for this type of message. */
  #listedFor(quoted: readonly string[]): SourceFunction | undefined {
    for (const { file, lines } of this.#functions) {
      const rows = lines.filter((line) => quoted.some((text) => line.startsWith(`${text}:`)));
      const names = rows.map((row) => /[ .](\w{1,60}),?$/.exec(row)?.[1]);
      const listed = this.#functions.find(
        (each) => each.file === file && names.includes(each.name),
      );
      if (listed !== undefined) return listed;
    }
    return undefined;
  }

  /** The function that is called where the program tests for this type of message, or else that test. */
  #branchFor(quoted: readonly string[]): SourceFunction | undefined {
    const isBranch = (line: string) =>
      tests.test(line) && quoted.some((text) => line.includes(text));
    const owner = this.#functions.find(({ lines }) => lines.some(isBranch));
    if (owner === undefined) return undefined;
    const at = owner.lines.findIndex(isBranch);
    const branch = owner.lines.slice(at, at + 2).join(" ");
    const called = this.#functions.find(({ file, name }) => {
      return file === owner.file && !sends.test(name) && branch.includes(`${name}(`);
    });
    return called ?? { ...owner, line: owner.line + at, lines: owner.lines.slice(at) };
  }

  #senderOf(message: string): SourceFunction | undefined {
    const part = lastPartOf(message);
    const marks = [...quotesOf(message), `.${part}(`];
    const handler = this.#handlerOf(message);
    const isUse = (line: string) => !tests.test(line) && marks.some((text) => line.includes(text));
    return bestOf(this.#functions, (each) => {
      const isUsed = each.name !== handler?.name && each.lines.slice(1).some(isUse);
      if (!isUsed)
        return sends.test(each.words) && squeezed(each.name).includes(squeezed(part)) ? 1 : 0;
      return sends.test(each.words) || /elect|heart|replic/.test(each.words) ? 3 : 2;
    });
  }
}

function bestOf(
  functions: readonly SourceFunction[],
  scoreOf: (each: SourceFunction) => number,
): SourceFunction | undefined {
  let [best, most]: [SourceFunction | undefined, number] = [undefined, 0];
  for (const each of functions) {
    const score = scoreOf(each);
    if (score > most) [best, most] = [each, score];
  }
  return best;
}

function placeOf({ file, line, name, lines, outsideFrom }: SourceFunction): SourcePlace {
  const around = line < outsideFrom ? name : "";
  return { file, line, precision: "probable", function: around, code: lines[0]?.trim() ?? "" };
}

function lastPartOf(message: string): string {
  return message.split(/[/. ]/).findLast((part) => part !== "") ?? message;
}

function squeezed(name: string): string {
  return wordsOfIdentifier(name).join("") || name;
}

/** How the name of a message ends a text in the source. */
function quotesOf(message: string): readonly string[] {
  const part = lastPartOf(message);
  return ['"', "'", "`"].flatMap((quote) => [`${quote}${part}${quote}`, `/${part}${quote}`]);
}
