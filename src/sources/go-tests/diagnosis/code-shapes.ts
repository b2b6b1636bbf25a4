import { unreachable } from "../../../raft/index.ts";
import type { Clue } from "../../../rules/index.ts";
import { blockOf, headsAround } from "../lab/code-blocks.ts";
import { setsCommitIndex, setsCommandIndex } from "./code-jobs.ts";
import { plainCode } from "../lab/statements.ts";
import type { StudentCode, StudentFunction, StudentLine } from "../lab/student-code.ts";

export type ShapeClue = Extract<Clue, { readonly kind: "shape" }>;

export interface OwnedLine {
  readonly owner: StudentFunction;
  readonly line: StudentLine;
}

/** The lines that have the shape which a clue names. Most programs have none. */
export function linesShaped({ shape }: ShapeClue, code: StudentCode): readonly OwnedLine[] {
  const all = code.functions
    .filter(({ name }) => name !== "Make")
    .flatMap((owner) => owner.lines.map((line) => ({ owner, line })));
  switch (shape) {
    case "voteClearedInTerm":
      return all.filter(clearsVoteInTerm);
    case "goroutineForEntries":
      return all.filter((each) => startsGoroutineForEntries(each, code));
    case "majorityTest":
      return all.flatMap((each) => majorityTestAround(each, code) ?? []);
    case "heartbeatBeforeCheck":
      return all.filter(splitsBeforeCheck);
    case "noOpAdded":
      return all.filter(({ line }) => addsNoOp.test(line.code) && !line.code.startsWith("func"));
    case "entriesAdded":
      return all.filter(({ line }) => /\.entries/i.test(line.code.split(growsLog)[1] ?? ""));
    default:
      return unreachable(shape);
  }
}

const addsNoOp = /(?:add|append|start|commit|send)_?no_?op\w{0,20}\(|\.Start\(nil\)/i;
const growsLog = /\.(?:log|logs|entries) ?= ?append\(/i;

const asksForEntries = /entries(?:\) ?(?:[=!]=|>) ?0| ?[=!]= ?nil)/i;

/** Whether a handler treats heartbeats apart before it has looked at PrevLogTerm. */
function splitsBeforeCheck({ owner, line }: OwnedLine): boolean {
  if (!asksForEntries.test(line.code) || !/\.success ?=[^=]/i.test(owner.code)) return false;
  return !owner.lines.some(({ number, code }) => {
    return number < line.number && plainCode(code).includes("prevlogterm");
  });
}

const clearsVote = /\.voted?_?For ?= ?(?:-1|\w{0,12}(?:nil|null|none|nobody))/i;
const comparesTerms = /term(?:\(\))? ?[<>][^=]/i;
const changesTerm = /(?<!reply)\.\w{0,12}term ?(?:=[^=]|\+\+|\+=|\([^)])/i;

function clearsVoteInTerm({ owner, line }: OwnedLine): boolean {
  if (!clearsVote.test(line.code) || owner.code.includes(".Decode(")) return false;
  const heads = headsAround(owner, line);
  const [head] = heads;
  if (head === undefined || heads.some(({ code }) => comparesTerms.test(code))) return false;
  // The handler runs for each heartbeat, even if it copies the term.
  if (heads.length === 1 && owner.name === "AppendEntries") return true;
  // A helper may rely on its callers to compare the terms. But no node becomes leader in a new term.
  if (heads.length === 1 && !/leader|AppendEntries/i.test(owner.name)) return false;
  return !blockOf(owner, head).some(({ code }) => changesTerm.test(code));
}

/** The one applier of a node waits for work. A goroutine that handles a reply has another job. */
const hasOtherJob = /\.Wait\(|killed\(|Sleep\(|\bfor \{|\bselect\b|reply/i;

function startsGoroutineForEntries({ owner, line }: OwnedLine, code: StudentCode): boolean {
  if (!/\bgo \w/.test(line.code)) return false;
  const body = [line, ...blockOf(owner, line)].map((each) => each.code).join("\n");
  if (hasOtherJob.test(body)) return false;
  if (body.includes("<-") && setsCommandIndex.test(owner.code)) return /apply|msg/i.test(body);
  return calledIn(body, owner, code).some((called) => {
    return setsCommandIndex.test(called.code) && !hasOtherJob.test(called.code);
  });
}

const halves = /\/ ?2\b|\* ?2\b|\b2 ?\*|majority|quorum/i;

/** If the line sets commitIndex: the condition around it that asks for a majority, itself or through a helper. */
function majorityTestAround({ owner, line }: OwnedLine, code: StudentCode): OwnedLine | undefined {
  if (!setsCommitIndex.test(line.code)) return undefined;
  const test = headsAround(owner, line).find((head) => {
    const texts = [head, ...calledIn(head.code, owner, code)].map((each) => each.code);
    return /\bif\b/.test(head.code) && texts.some((text) => halves.test(text));
  });
  return test && { owner, line: test };
}

function calledIn(text: string, owner: StudentFunction, code: StudentCode) {
  return code.calledBy(owner).filter(({ name }) => text.includes(`${name}(`));
}
