import { unreachable } from "../../../raft/index.ts";
import type { BookRuleId, Clue, Finding } from "../../../rules/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { idOf } from "../../message-checks/index.ts";
import {
  anyMatches,
  changesVariable,
  goStatementsIn,
  withCalleeStatements,
} from "../lab/statements.ts";
import { isHandler, type StudentCode } from "../lab/student-code.ts";
import type { GoStatement, StudentFunction } from "../lab/student-function.ts";
import { findDivergingBranch } from "./find-diverging-branch.ts";
import {
  growthOfLog,
  isWriteByLeader,
  isWriteOf,
  termAfterWrite,
  type ExecutedLines,
} from "./executed-lines.ts";
import { NodeExecutionHistory } from "./node-execution-history.ts";
import { panicOrigins } from "./panic-origins.ts";
import {
  findReplyCheckWitness,
  findRequestBuildWitness,
  findRequestSendWitness,
} from "./request-witnesses.ts";
import { witnessOfWrite, type Witness } from "./witnesses.ts";

type Found = readonly (Witness | undefined)[];

/**
 * For a finding that is not the work of one statement: the statements that did the jobs which its clues name, or
 * that came closest to them. The most important one comes first.
 */
export function clueWitnesses(
  finding: Finding,
  lines: ExecutedLines,
  code: StudentCode,
): readonly Witness[] {
  const { rule, clues = [], at, method = "", movedFrom } = finding;
  const node = finding.node === undefined ? lines.panickedNode : idOf(finding.node);
  if (node === undefined || rule === null || movedFrom !== undefined || !lines.areKnown) return [];
  const history = new NodeExecutionHistory(node, at, lines, code);
  if (finding.panic !== undefined) return panicOrigins(finding, history);
  if (finding.node === undefined) return [];
  if (finding.parts?.reason === "appended-again") {
    const grown = witnessOfWrite(history.writes.findLast((each) => growthOfLog(each) > 0));
    if (grown !== undefined) return [grown];
  }
  const found = ofRules[rule]?.(history, method) ?? clues.flatMap((clue) => ofClue(clue, history));
  return found.filter((each) => each !== undefined);
}

/** These rules are about the same job in each of their findings. */
const ofRules: Partial<
  Record<BookRuleId, (history: NodeExecutionHistory, method: string) => Found>
> = {
  "timeout-starts-election": (history) => [findDivergingBranch(history, calling(/vote/i))],
  "votes-are-asked-at-once": (history, method) => [findRequestSendWitness(history, method)],
  "majority-makes-leader": unusedVotes,
  "messages-are-few": (history, method) => [findRequestSendWitness(history, method)],
  "newer-term-is-adopted": (history, method) =>
    history.at.node === history.node
      ? [handlerEnd(history, method), lastWriteIn(history, method)]
      : [findRequestSendWitness(history, method)],
  "save-keeps-snapshot": (history) => [history.lastSave()],
  "snapshot-is-newer": (history) => applyingSends(history),
  "received-snapshot-is-applied": (history) => applyingSends(history),
};

function ofClue(clue: Clue, history: NodeExecutionHistory): Found {
  switch (clue.kind) {
    case "handler":
      if (clue.log === "cut") return [lastCut(history)];
      if (clue.log === "set") return [logSetBy(history, clue.method)];
      return [handlerEnd(history, clue.method)];
    case "caller": {
      const [built, sent] = [
        findRequestBuildWitness(history, clue.method),
        findRequestSendWitness(history, clue.method),
      ];
      return [built ?? sent, ...(clue.variables ?? []).map((each) => history.lastWrite(each))];
    }
    case "reply":
      return [
        findReplyCheckWitness(history, clue.method) ?? findRequestSendWitness(history, clue.method),
      ];
    case "commit":
      return [leadersCount(history), history.lastWrite("matchIndex")];
    case "apply":
      return history.at.kind === "sent" ? missingApply(history) : applyingSends(history);
    case "save":
      return [saveBeforeCrash(history)];
    case "trim":
      return lastTrim(history);
    case "restart": {
      const site = history.onlySite(({ calls }) => calls.includes("Decode"));
      return [site === undefined ? undefined : { kind: "readState", sites: [site] }];
    }
    case "start":
      return [lastWriteIn(history, history.code.start?.name)];
    case "call":
      return [sendOf(clue.sent, history)];
    case "grant":
    case "ownVote":
    case "line":
    case "write":
      return [];
    default:
      return unreachable(clue);
  }
}

function sendOf(request: TraceEvent, { lines, code }: NodeExecutionHistory): Witness | undefined {
  if (request.kind !== "sent" || request.original === undefined) return undefined;
  const history = new NodeExecutionHistory(request.node, request, lines, code);
  return findRequestSendWitness(history, request.original.method);
}

function calling(method: RegExp): (statement: GoStatement) => boolean {
  return ({ calls, strings }) => calls.includes("Call") && method.test(strings.join());
}

/** Where the handler has ended that sent the reply of the event. Otherwise, its last write on this node. */
function handlerEnd(history: NodeExecutionHistory, method: string): Witness | undefined {
  const site = history.lines.handlingOf(history.at)?.lastSite;
  const isOfMethod = site !== undefined && history.lines.statements[site]?.function === method;
  return isOfMethod ? { kind: "returned", site } : lastWriteIn(history, method);
}

function lastWriteIn(
  { writes, lines }: NodeExecutionHistory,
  name: string | undefined,
): Witness | undefined {
  const isInside = (site: number) => lines.statements[site]?.function === name;
  return witnessOfWrite(writes.findLast(({ sites }) => sites.some(isInside)));
}

function lastCut({ writes }: NodeExecutionHistory): Witness | undefined {
  return witnessOfWrite(writes.findLast((each) => growthOfLog(each) < 0));
}

/** No write is recorded if a log is as long as before, but the statements of the handler are. */
function logSetBy(history: NodeExecutionHistory, method: string): Witness | undefined {
  const { lines, code, node, at } = history;
  const setters = goStatementsIn(code)
    .filter((each) => changesVariable(each, "rf.log"))
    .map((each) => history.siteOf(each));
  const site = (lines.livesOf(node, at.seq).at(-1)?.handlings ?? [])
    .filter(({ lastSite, seq }) => seq <= at.seq && lines.statements[lastSite]?.function === method)
    .flatMap(({ sites }) => sites)
    .findLast((each) => setters.includes(each));
  return site === undefined ? undefined : { kind: "setLog", sites: [site] };
}

/** A candidate with a majority has either not taken the lead, or has sent nothing as the leader. */
function unusedVotes(history: NodeExecutionHistory, method: string): Found {
  const { lines, node, at } = history;
  const lead = lines.writesOf(node, at.seq).find((each) => {
    const isOfTerm = at.kind === "sent" && termAfterWrite(each) === at.message.term;
    return isOfTerm && isWriteByLeader(each) === true && isWriteOf("role", each);
  });
  if (lead !== undefined) {
    // Entries and heartbeats may have calls of their own.
    const sends = calling(/append/i);
    const hasSent = (each: GoStatement) => sends(each) && history.ranSiteOf(each) !== undefined;
    const isUnused = (each: GoStatement) => sends(each) && !each.owner.statements.some(hasSent);
    return [findDivergingBranch(history, isUnused), witnessOfWrite(lead)];
  }
  const takesLead = ({ target, value }: GoStatement) =>
    target.startsWith("rf.") &&
    value.includes("leader") &&
    !target.includes("leader") &&
    !value.includes(".");
  const turn = findDivergingBranch(history, takesLead);
  return [turn, findReplyCheckWitness(history, method) ?? findRequestSendWitness(history, method)];
}

/** Where the leader's count of matchIndex has ended, or what it has committed last. */
function leadersCount(history: NodeExecutionHistory): Witness | undefined {
  const { code } = history;
  const raises = (statement: GoStatement) => changesVariable(statement, "commit");
  const counts = ({ statements }: StudentFunction) =>
    anyMatches(withCalleeStatements(statements, code), /match\w{0,3}ind/);
  const isSetter = (called: StudentFunction) => called.statements.some(raises) && !counts(called);
  const commits = (statement: GoStatement) => {
    const { owner } = statement;
    const isOfOtherJob = owner === code.make || owner === code.start || isHandler(owner);
    return (
      !isOfOtherJob &&
      (raises(statement) || code.calledIn([statement]).some(isSetter)) &&
      counts(owner)
    );
  };
  const own = history.writes.findLast((each) => {
    return isWriteOf("commitIndex", each) && isWriteByLeader(each) !== false;
  });
  return findDivergingBranch(history, commits) ?? witnessOfWrite(own);
}

/** Either the loop that applies is wrong, or the code that has raised commitIndex does not wake it. */
function missingApply(history: NodeExecutionHistory): Found {
  const applies = (statement: GoStatement) =>
    statement.words.includes("<-") &&
    statement.owner.code.includes("Command") &&
    history.lines.statements[history.siteOf(statement) ?? -1]?.kind === "apply";
  // The last send may still be blocked, so it is only said to be reached.
  const send = history.acts.findLast(({ act }) => act === "applied");
  return [
    findDivergingBranch(history, applies) ?? (send && { kind: "reached", sites: send.sites }),
    history.lastWrite("commitIndex"),
  ];
}

function applyingSends(history: NodeExecutionHistory): Found {
  const { lines, at } = history;
  const sends = lines.sendsOf(at);
  if (sends.length > 0) return sends.map(({ sites }) => ({ kind: "applied", sites }));
  // A send in a `select` is not recorded, so it is known only if there is no other one.
  const sites = lines.statements.flatMap(({ kind }, site) => {
    return kind === "apply" && lines.hasRun(site) ? [site] : [];
  });
  return sites.length === 1 ? [{ kind: "applied", sites }] : [];
}

function saveBeforeCrash({ lines, node, at }: NodeExecutionHistory): Witness | undefined {
  const earlier = lines.livesOf(node, at.seq).slice(0, -1);
  const save = earlier.flatMap(({ acts }) => acts).findLast(({ act }) => act === "saved");
  return save && { kind: "saved", sites: save.sites };
}

/** The save that came with the node's last cut of its log, in any life; the cut itself if none did. */
function lastTrim({ lines, node, at }: NodeExecutionHistory): Found {
  const lives = lines.livesOf(node, at.seq);
  const cut = lives
    .flatMap(({ writes }) => writes)
    .findLast((each) => each.seq <= at.seq && growthOfLog(each) < 0);
  const save = lives
    .flatMap(({ acts }) => acts)
    .findLast(({ act, step }) => act === "saved" && step === cut?.step);
  return [save && { kind: "saved", sites: save.sites }, witnessOfWrite(cut)];
}
