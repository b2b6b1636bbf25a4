import { unreachable } from "../../../raft/index.ts";
import type { BookRuleId, Clue, Finding } from "../../../rules/index.ts";
import { idOf } from "../../translation/index.ts";
import { anyMatches, changesVariable, goStatementsIn, withCalled } from "../lab/statements.ts";
import { isHandler, type StudentCode } from "../lab/student-code.ts";
import type { GoStatement, StudentFunction } from "../lab/student-function.ts";
import { closestApproach } from "./closest-approach.ts";
import {
  growthOfLog,
  isOfLeader,
  isWriteOf,
  termAfter,
  type LinesThatRan,
} from "./lines-that-ran.ts";
import { NodeTrail } from "./node-trail.ts";
import { panicOrigins } from "./panic-origins.ts";
import { replyReader, requestBuilder, requestSender } from "./request-witnesses.ts";
import { witnessOfWrite, type Witness } from "./witnesses.ts";

type Found = readonly (Witness | undefined)[];

/**
 * For a finding that is not the work of one statement: the statements that did the jobs which its clues name, or
 * that came closest to them. The most important one comes first.
 */
export function clueWitnesses(
  finding: Finding,
  lines: LinesThatRan,
  code: StudentCode,
): readonly Witness[] {
  const { rule, clues = [], at, method = "", movedFrom } = finding;
  const node = finding.node === undefined ? lines.panickedNode : idOf(finding.node);
  if (node === undefined || rule === null || movedFrom !== undefined || !lines.areKnown) return [];
  const trail = new NodeTrail(node, at, lines, code);
  if (finding.panic !== undefined) return panicOrigins(finding, trail);
  if (finding.node === undefined) return [];
  const found = ofRules[rule]?.(trail, method) ?? clues.flatMap((clue) => ofClue(clue, trail));
  return found.filter((each) => each !== undefined);
}

/** These rules are about the same job in each of their findings. */
const ofRules: Partial<Record<BookRuleId, (trail: NodeTrail, method: string) => Found>> = {
  "timeout-starts-election": (trail) => [closestApproach(trail, calling(/vote/i))],
  "votes-are-asked-at-once": (trail, method) => [requestSender(trail, method)],
  "majority-makes-leader": unusedVotes,
  "messages-are-few": (trail, method) => [requestSender(trail, method)],
  "newer-term-is-adopted": (trail, method) =>
    trail.at.node === trail.node
      ? [handlerEnd(trail, method), lastWriteIn(trail, method)]
      : [requestSender(trail, method)],
  "save-keeps-snapshot": (trail) => [trail.lastSave()],
  "snapshot-is-newer": (trail) => applyingSends(trail),
  "received-snapshot-is-applied": (trail) => applyingSends(trail),
};

function ofClue(clue: Clue, trail: NodeTrail): Found {
  switch (clue.kind) {
    case "handler":
      if (clue.log === "cut") return [lastCut(trail)];
      if (clue.log === "set") return [logSetBy(trail, clue.method)];
      return [handlerEnd(trail, clue.method)];
    case "caller": {
      const [built, sent] = [requestBuilder(trail, clue.method), requestSender(trail, clue.method)];
      return [built ?? sent, ...(clue.variables ?? []).map((each) => trail.lastWrite(each))];
    }
    case "reply":
      return [replyReader(trail, clue.method) ?? requestSender(trail, clue.method)];
    case "commit":
      return [leadersCount(trail), trail.lastWrite("matchIndex")];
    case "apply":
      return trail.at.kind === "sent" ? missingApply(trail) : applyingSends(trail);
    case "save":
      return [saveBeforeCrash(trail)];
    case "trim":
      return lastTrim(trail);
    case "restart": {
      const site = trail.onlySite(({ calls }) => calls.includes("Decode"));
      return [site === undefined ? undefined : { kind: "readState", sites: [site] }];
    }
    case "start":
      return [lastWriteIn(trail, trail.code.start?.name)];
    case "line":
    case "write":
      return [];
    default:
      return unreachable(clue);
  }
}

function calling(method: RegExp): (statement: GoStatement) => boolean {
  return ({ calls, strings }) => calls.includes("Call") && method.test(strings.join());
}

/** Where the handler has ended that sent the reply of the event. Otherwise, its last write on this node. */
function handlerEnd(trail: NodeTrail, method: string): Witness | undefined {
  const site = trail.lines.handlingOf(trail.at)?.lastSite;
  const isOfMethod = site !== undefined && trail.lines.statements[site]?.function === method;
  return isOfMethod ? { kind: "returned", site } : lastWriteIn(trail, method);
}

function lastWriteIn({ writes, lines }: NodeTrail, name: string | undefined): Witness | undefined {
  const isInside = (site: number) => lines.statements[site]?.function === name;
  return witnessOfWrite(writes.findLast(({ sites }) => sites.some(isInside)));
}

function lastCut({ writes }: NodeTrail): Witness | undefined {
  return witnessOfWrite(writes.findLast((each) => growthOfLog(each) < 0));
}

/** No write is recorded if a log is as long as before, but the statements of the handler are. */
function logSetBy(trail: NodeTrail, method: string): Witness | undefined {
  const { lines, code, node, at } = trail;
  const setters = goStatementsIn(code)
    .filter((each) => changesVariable(each, "rf.log"))
    .map((each) => trail.siteOf(each));
  const site = (lines.livesOf(node, at.seq).at(-1)?.handlings ?? [])
    .filter(({ lastSite, seq }) => seq <= at.seq && lines.statements[lastSite]?.function === method)
    .flatMap(({ sites }) => sites)
    .findLast((each) => setters.includes(each));
  return site === undefined ? undefined : { kind: "setLog", sites: [site] };
}

/** A candidate with a majority has either not taken the lead, or has sent nothing as the leader. */
function unusedVotes(trail: NodeTrail, method: string): Found {
  const { lines, node, at } = trail;
  const lead = lines.writesOf(node, at.seq).find((each) => {
    const isOfTerm = at.kind === "sent" && termAfter(each) === at.message.term;
    return isOfTerm && isOfLeader(each) === true && isWriteOf("role", each);
  });
  if (lead !== undefined) {
    // Entries and heartbeats may have calls of their own.
    const sends = calling(/append/i);
    const hasSent = (each: GoStatement) => sends(each) && trail.ranSiteOf(each) !== undefined;
    const isUnused = (each: GoStatement) => sends(each) && !each.owner.statements.some(hasSent);
    return [closestApproach(trail, isUnused), witnessOfWrite(lead)];
  }
  const takesLead = ({ target, value }: GoStatement) =>
    target.startsWith("rf.") &&
    value.includes("leader") &&
    !target.includes("leader") &&
    !value.includes(".");
  const turn = closestApproach(trail, takesLead);
  return [turn, replyReader(trail, method) ?? requestSender(trail, method)];
}

/** Where the leader's count of matchIndex has ended, or what it has committed last. */
function leadersCount(trail: NodeTrail): Witness | undefined {
  const { code } = trail;
  const raises = (statement: GoStatement) => changesVariable(statement, "commit");
  const counts = ({ statements }: StudentFunction) =>
    anyMatches(withCalled(statements, code), /match\w{0,3}ind/);
  const isSetter = (called: StudentFunction) => called.statements.some(raises) && !counts(called);
  const commits = (statement: GoStatement) => {
    const { owner } = statement;
    const isOfOtherJob = owner === code.make || isHandler(owner);
    return (
      !isOfOtherJob &&
      (raises(statement) || code.calledIn([statement]).some(isSetter)) &&
      counts(owner)
    );
  };
  const own = trail.writes.findLast((each) => {
    return isWriteOf("commitIndex", each) && isOfLeader(each) !== false;
  });
  return closestApproach(trail, commits) ?? witnessOfWrite(own);
}

/** Either the loop that applies is wrong, or the code that has raised commitIndex does not wake it. */
function missingApply(trail: NodeTrail): Found {
  const applies = (statement: GoStatement) =>
    statement.words.includes("<-") &&
    statement.owner.code.includes("Command") &&
    trail.lines.statements[trail.siteOf(statement) ?? -1]?.kind === "apply";
  // The last send may still be blocked, so it is only said to be reached.
  const send = trail.acts.findLast(({ act }) => act === "applied");
  return [
    closestApproach(trail, applies) ?? (send && { kind: "reached", sites: send.sites }),
    trail.lastWrite("commitIndex"),
  ];
}

function applyingSends(trail: NodeTrail): Found {
  const { lines, at } = trail;
  const sends = lines.sendsOf(at);
  if (sends.length > 0) return sends.map(({ sites }) => ({ kind: "applied", sites }));
  // A send in a `select` is not recorded, so it is known only if there is no other one.
  const sites = lines.statements.flatMap(({ kind }, site) => {
    return kind === "apply" && lines.hasRun(site) ? [site] : [];
  });
  return sites.length === 1 ? [{ kind: "applied", sites }] : [];
}

function saveBeforeCrash({ lines, node, at }: NodeTrail): Witness | undefined {
  const earlier = lines.livesOf(node, at.seq).slice(0, -1);
  const save = earlier.flatMap(({ acts }) => acts).findLast(({ act }) => act === "saved");
  return save && { kind: "saved", sites: save.sites };
}

/** The save that came with the node's last cut of its log, in any life; the cut itself if none did. */
function lastTrim({ lines, node, at }: NodeTrail): Found {
  const lives = lines.livesOf(node, at.seq);
  const cut = lives
    .flatMap(({ writes }) => writes)
    .findLast((each) => each.seq <= at.seq && growthOfLog(each) < 0);
  const save = lives
    .flatMap(({ acts }) => acts)
    .findLast(({ act, step }) => act === "saved" && step === cut?.step);
  return [save && { kind: "saved", sites: save.sites }, witnessOfWrite(cut)];
}
