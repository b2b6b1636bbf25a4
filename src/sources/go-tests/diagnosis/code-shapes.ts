import { unreachable } from "../../../raft/index.ts";
import type { Clue } from "../../../rules/index.ts";
import { setsCommitIndex, setsCommandIndex } from "./code-jobs.ts";
import {
  anyMatches,
  goStatementsIn,
  statementsBefore,
  statementsInside,
} from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { GoStatement } from "../lab/student-function.ts";

export type ShapeClue = Extract<Clue, { readonly kind: "shape" }>;

/** The lines that have the shape which a clue names. Most programs have none. */
export function linesShaped({ shape }: ShapeClue, code: StudentCode): readonly GoStatement[] {
  const all = goStatementsIn(code).filter(({ owner }) => owner !== code.make);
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
      return all.filter((each) => addsNoOp.test(each.code));
    case "entriesAdded":
      return all.filter((each) => /\.entries/i.test(each.code.split(growsLog)[1] ?? ""));
    default:
      return unreachable(shape);
  }
}

const addsNoOp = /(?:add|append|start|commit|send)_?no_?op\w{0,20}\(|\.Start\(nil\)/i;
const growsLog = /\.(?:log|logs|entries)=append\(/i;

const asksForEntries = /entries(?:\)(?:[=!]=|>)0|[=!]=nil)/i;

/** Whether a handler treats heartbeats apart before it has looked at PrevLogTerm. */
function splitsBeforeCheck(statement: GoStatement): boolean {
  const { owner, code } = statement;
  if (!asksForEntries.test(code) || !/\.success=[^=]/i.test(owner.code)) return false;
  return !anyMatches(statementsBefore(statement), /prevlogterm/);
}

const clearsVote = /\.voted?_?For=(?:-1|\w{0,12}(?:nil|null|none|nobody))/i;
const comparesTerms = /term(?:\(\))?[<>][^=]/i;
const changesTerm = /(?<!reply)\.\w{0,12}term(?:=[^=]|\+\+|\+=|\([^)])/i;

function clearsVoteInTerm({ owner, code: own, heads }: GoStatement): boolean {
  if (!clearsVote.test(own) || owner.code.includes(".Decode(")) return false;
  if (heads.some(({ code }) => comparesTerms.test(code))) return false;
  const [head] = heads;
  // The handler runs for each heartbeat, even if it copies the term.
  if (head === undefined && owner.name === "AppendEntries") return true;
  // A helper may rely on its callers to compare the terms. But no node becomes leader in a new term.
  if (head === undefined && !/leader|AppendEntries/i.test(owner.name)) return false;
  const block = head === undefined ? owner.statements : statementsInside(head);
  return !block.some(({ code }) => changesTerm.test(code));
}

/** The one applier of a node waits for work. A goroutine that handles a reply has another job. */
const hasOtherJob = /\.Wait\(|killed\(|Sleep\(|\bfor\{|\bselect\b|reply/i;

function startsGoroutineForEntries(start: GoStatement, code: StudentCode): boolean {
  if (start.node.type !== "go_statement") return false;
  const started = [start, ...statementsInside(start)];
  const body = started.map((each) => each.code).join("\n");
  if (hasOtherJob.test(body)) return false;
  if (body.includes("<-") && setsCommandIndex.test(start.owner.code))
    return /apply|msg/i.test(body);
  return code.calledIn(started).some((called) => {
    return setsCommandIndex.test(called.code) && !hasOtherJob.test(called.code);
  });
}

const halves = /\/2\b|\*2\b|\b2\*|majority|quorum/i;

/** If the line sets commitIndex: the condition around it that asks for a majority, itself or through a helper. */
function majorityTestAround(statement: GoStatement, code: StudentCode): GoStatement | undefined {
  if (!setsCommitIndex.test(statement.code)) return undefined;
  return statement.heads.find((head) => {
    const texts = [head, ...code.calledIn([head])].map((each) => each.code);
    return head.node.type === "if_statement" && texts.some((text) => halves.test(text));
  });
}
