import { posix } from "node:path";
import { goRecorderImports, readGoRecorder } from "./go-recorder.ts";
import {
  blankCommentsAndStrings,
  findClosingBracket,
  goFunctionsIn,
  Insertions,
} from "../lab/go-source.ts";
import { addRequestCalls } from "./request-calls.ts";
import { addServiceCalls } from "./service-calls.ts";
import { addServiceCode } from "./service-code.ts";

/** A file of the lab with the recorder in it. Every line keeps its line number. */
export interface PatchedFile {
  /** Undefined if the file has no code to which the recorder can be added. */
  readonly text: string | undefined;
  /** Says what the recording lacks because the file has no code for it, in one sentence for each thing. */
  readonly missing: readonly string[];
}

/**
 * The methods with which the tester changes the network. The text says what the recording lacks if
 * labrpc.go does not have the method; null if the recording lacks nothing then.
 */
const controls: Readonly<Record<string, string | null>> = {
  MakeEnd: null,
  Connect: "Messages are not recorded",
  Enable: "Links that the tester cuts are not recorded",
  AddServer: "Starts of nodes are not recorded",
  DeleteServer: "Crashes are not recorded",
  DeleteEnd: null,
  Reliable: null,
  LongReordering: null,
  LongDelays: null,
};

/**
 * Adds the recorder to labrpc.go. Every message passes through this file, and the tester uses it to crash
 * and disconnect nodes.
 */
export async function patchNetwork(text: string): Promise<PatchedFile> {
  const code = blankCommentsAndStrings(text);
  const all = goFunctionsIn(code);
  const process = all.find(
    ({ type, parameters }) =>
      type === "Network" && parameters.length === 1 && parameters[0]?.type === "reqMsg",
  );
  const request = process?.parameters[0]?.name;
  if (process?.self === undefined || request === undefined) {
    const why = "labrpc.go has no method of Network that takes a reqMsg";
    return { text: undefined, missing: [`Nothing is recorded: ${why}.`] };
  }
  const missing: string[] = [];
  const insertions = new Insertions(text);
  insertions.add(process.body + 1, ` raftlabCall(${process.self}, ${request});`);
  const body = code.slice(process.body, process.end);
  const reply = `${request}.replyCh <- `;
  for (let at = body.indexOf(reply); at !== -1; at = body.indexOf(reply, at + 1)) {
    const begin = process.body + at + reply.length;
    insertions.add(begin, `raftlabReply(${request}, `);
    insertions.add(endOfValue(code, begin), ")");
  }
  if (!body.includes(reply))
    missing.push("Lost replies are not recorded: labrpc.go does not send replies to replyCh.");
  const dispatch = /\b\w+\.dispatch\(/.exec(body);
  if (dispatch === null) {
    missing.push(
      "Replies are not recorded: labrpc.go handles requests without a call of dispatch.",
    );
  } else {
    const begin = process.body + dispatch.index;
    insertions.add(begin, `raftlabHandle(${request}, func() replyMsg { return `);
    insertions.add(findClosingBracket(code, begin + dispatch[0].length - 1) + 1, " })");
  }
  for (const [name, lost] of Object.entries(controls)) {
    const control = all.find((each) => each.type === "Network" && each.name === name);
    if (control?.self !== undefined) {
      const values = control.parameters.map((each) => `, ${each.name}`).join("");
      insertions.add(control.body + 1, ` raftlabControl(${control.self}, "${name}"${values});`);
    } else if (lost !== null) missing.push(`${lost}: labrpc.go has no function ${name}.`);
  }
  insertions.addImports(code, goRecorderImports);
  const recorder = await readGoRecorder("recorder", "services", "groups", "watchdog", "failures");
  return { text: `${insertions.toString()}\n${recorder}`, missing };
}

/** The end of the expression that begins at `begin`. It ends with its line or its statement. */
function endOfValue(code: string, begin: number): number {
  let end = begin;
  while (end < code.length && !"\n;}".includes(code.charAt(end))) {
    end = "([{".includes(code.charAt(end)) ? findClosingBracket(code, end) + 1 : end + 1;
  }
  return end;
}

/** Adds the recorder to persister.go, which receives the state that each node saves. */
export function patchPersister(text: string, module: string): PatchedFile {
  const code = blankCommentsAndStrings(text);
  const insertions = new Insertions(text);
  for (const { type, name, self, parameters, body, end } of goFunctionsIn(code)) {
    const [state] = parameters;
    if (type !== "Persister" || !name.startsWith("Save")) continue;
    if (self === undefined || state?.type !== "[]byte") continue;
    const snapshot = name === "SaveSnapshot" ? state : parameters[1];
    if (snapshot !== state) {
      insertions.add(body + 1, ` raftlab.RaftLabSave(${self}, ${state.name});`);
    }
    if (snapshot?.type === "[]byte") {
      const call = `raftlab.RaftLabSaveSnapshot(${self}, ${snapshot.name})`;
      // Some students change the persister, so that it keeps the old snapshot if it gets an empty one.
      const mayKeep = /\bif\b/.test(code.slice(body, end));
      insertions.add(
        body + 1,
        mayKeep ? ` if len(${snapshot.name}) > 0 { ${call} };` : ` ${call};`,
      );
    }
  }
  return withRecorder(insertions, code, module);
}

/** Adds the recorder to a file of the student's Raft. `field` holds the persister of a node. */
export function patchRaft(text: string, module: string, field: string): PatchedFile {
  const code = blankCommentsAndStrings(text);
  const insertions = new Insertions(text);
  addServiceCalls(insertions, code, field);
  return withRecorder(insertions, code, module);
}

/**
 * Adds the recorder to the tester's files. They set up tests, make nodes, and receive what the nodes
 * apply.
 */
export function patchHarness(text: string, module: string): PatchedFile {
  const code = blankCommentsAndStrings(text);
  const insertions = new Insertions(text);
  addNodes(insertions, code, text);
  addTests(insertions, code);
  for (const { self, parameters, body, end } of goFunctionsIn(code)) {
    const channel =
      parameters.find(({ type }) => /^(?:<-[ ]?)?chan .*ApplyMsg$/.test(type))?.name ??
      channelMadeIn(code.slice(body, end));
    if (channel === undefined) continue;
    const loop = /\bfor[ \t]+(\w+)[ \t]*:=[ \t]*range[ \t]+(\w+)[ \t]*\{/g;
    for (const found of code.slice(body, end).matchAll(loop)) {
      if (found[2] !== channel) continue;
      const node = parameters.find(({ type }) => type === "int")?.name ?? `${self}.me`;
      const at = body + found.index + found[0].length;
      insertions.add(at, ` raftlab.RaftLabApply(${node}, ${found[1]}, ${channel});`);
    }
  }
  return withRecorder(insertions, code, module);
}

/**
 * Adds the recorder to a file of a lab on top of Raft, or of the Raft below it. There, the student's service
 * makes the nodes, so we learn of them in `Make` itself. `field` is as in `patchRaft`, and undefined for a
 * file that is not of Raft. `isTested` is true for the package of the tests.
 */
export function patchService(
  text: string,
  module: string,
  field: string | undefined,
  isTested = false,
): PatchedFile {
  const code = blankCommentsAndStrings(text);
  const insertions = new Insertions(text);
  addTests(insertions, code);
  for (const { type, name, parameters, body } of goFunctionsIn(code)) {
    const [ends, me, persister] = parameters;
    if (type !== undefined || name !== "Make" || !persister?.type.endsWith("Persister")) continue;
    const values = `${ends?.name}, ${me?.name}, ${persister.name}`;
    insertions.add(body + 1, ` raftlab.RaftLabMember(${values});`);
  }
  if (field !== undefined) addServiceCalls(insertions, code, field, true);
  if (!/^package raft\b/m.test(code)) {
    addServiceCode(insertions, code);
    addRequestCalls(insertions, code, isTested);
  }
  return withRecorder(insertions, code, module);
}

function addTests(insertions: Insertions, code: string): void {
  for (const { name, parameters, body } of goFunctionsIn(code)) {
    const tester = parameters.find(({ type }) => type === "*testing.T");
    if (tester !== undefined && !name.startsWith("Test")) {
      insertions.add(body + 1, ` raftlab.RaftLabTest(${tester.name});`);
    }
  }
}

/** Until 2020, one function of the tester makes a node and its channel, and also reads the channel. */
function channelMadeIn(body: string): string | undefined {
  if (!/\bMake\(/.test(body)) return undefined;
  return /\b(\w+) := make\(chan ApplyMsg\b/.exec(body)?.[1];
}

/** Adds a call before each `rf := Make(ends, i, persister, applyCh)` that is a statement of its own. */
function addNodes(insertions: Insertions, code: string, text: string): void {
  for (const found of code.matchAll(/\bMake\(/g)) {
    const open = found.index + found[0].length - 1;
    const values = text.slice(open + 1, findClosingBracket(code, open)).split(",");
    const line = code.lastIndexOf("\n", found.index) + 1;
    const isStatement = /^\s*[\w.[\]]+\s*:?=\s*(?:raft\.)?$/.test(code.slice(line, found.index));
    if (values.length !== 4 || !isStatement) continue;
    insertions.add(line, `raftlab.RaftLabNode(${values.slice(0, 3).join(",")}); `);
  }
}

function withRecorder(insertions: Insertions, code: string, module: string): PatchedFile {
  if (insertions.count === 0) return { text: undefined, missing: [] };
  insertions.addImports(code, { raftlab: posix.join(module, "labrpc") });
  return { text: insertions.toString(), missing: [] };
}
