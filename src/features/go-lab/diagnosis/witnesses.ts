import type { NodeId } from "../../../raft/index.ts";
import type { BookRuleId, Clue, Finding } from "../../../rules/index.ts";
import type { EventOf, TraceEvent } from "../../../trace/index.ts";
import { idOf } from "../../message-checks/index.ts";
import { changesVariable, goStatementsIn } from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";
import { normalizeNames } from "../lab/student-function.ts";
import type { RawHandlerReturn, RawWrite } from "../records/insight-records.ts";
import { nodeNumberOf } from "./last-events.ts";
import {
  growthOfLog,
  isLogVariable,
  isWriteByLeader,
  isWriteOf,
  isWriteOfVote,
  termAfterWrite,
  type ExecutedLines,
  type NodeVariableWrite,
} from "./executed-lines.ts";

/** A statement that has provably done what a finding states. The mistake may still be in another one. */
export type Witness =
  | {
      readonly kind: "wrote";
      readonly name: string;
      readonly write: Pick<RawWrite, "sites" | "text">;
      /** The write is wrong where it stands, whichever condition in a caller has led to it. */
      readonly isMisplaced?: boolean;
    }
  | { readonly kind: "returned"; readonly site: number }
  /** `sites` has the statement, and then those that have called its function. */
  | {
      readonly kind:
        | "returned"
        | "applied"
        | "sent"
        | "saved"
        | "builtRequest"
        | "readReply"
        | "readState"
        | "setLog"
        | "reached";
      readonly sites: readonly number[];
    }
  /** `site` is in Make. */
  | { readonly kind: "leftUnset"; readonly name: string; readonly site: number }
  /** The last statement that has run on the way to one that never has. */
  | { readonly kind: "reached"; readonly site: number; readonly unreached: number };

/** A finding about a message that its node has sent. */
interface WitnessContext {
  readonly finding: Finding;
  readonly node: NodeId;
  readonly sent: EventOf<"sent">;
  /** Undefined unless the message is a reply, and we know what its handler did. */
  readonly handling: RawHandlerReturn | undefined;
  /** Whether the handler has surely run no statement that changes the log. */
  readonly isLogUntouched: boolean;
  /** Those of the node, up to the message. */
  readonly writes: readonly NodeVariableWrite[];
}

type FindWitness = (
  context: WitnessContext,
  lines: ExecutedLines,
  code: StudentCode,
) => Witness | undefined;

/** The rules whose facts are the work of one statement. Most others are about something that never happens. */
const witnessRules: Partial<Record<BookRuleId, readonly FindWitness[]>> = {
  "one-vote-per-term": [clearedVote, consent],
  "vote-for-up-to-date-log": [comparedLogs, consent],
  "old-terms-are-refused": [consent],
  "previous-entry-is-checked": [consent],
  "conflict-is-removed": [successWithoutEntries],
  "entries-are-saved": [successWithoutEntries, grownLog],
  "vote-is-saved": [notedVote],
  "late-request-keeps-log": [shortenedLog],
  "follower-commits-what-matches": [followersCommit],
  "quorum-holds-committed": [leadersCommit],
  "only-success-is-counted": [leadersCommit],
  "leader-commits-own-term": [leadersCommit],
  "leader-elected-by-quorum": [takenLead],
  "up-to-date-log-gets-vote": [refusal, comparedLogs],
  "refusal-has-reason": [refusal],
};

export function witnessesOf(
  finding: Finding,
  lines: ExecutedLines,
  code: StudentCode,
): readonly Witness[] {
  const { rule, clues = [] } = finding;
  if (rule === "leader-sends-heartbeats") return givenUpLead(finding, lines);
  const written = clues.flatMap((clue) => namedWrite(clue, finding, lines, code) ?? []);
  // After a restart, a node may act wrongly because it did not save or read something.
  const isAboutDisk = clues[0]?.kind === "save" || clues[0]?.kind === "restart";
  if (written.length > 0 || isAboutDisk || rule === null) return written;
  const context = witnessContextOf(finding, lines, code);
  return witnessRules[rule]?.flatMap((find) => (context && find(context, lines, code)) ?? []) ?? [];
}

/** Undefined if the finding is not about a message of the node that it blames. */
export function witnessContextOf(
  finding: Finding,
  lines: ExecutedLines,
  code: StudentCode,
): WitnessContext | undefined {
  const { at: sent } = finding;
  if (sent.kind !== "sent" || finding.node === undefined) return undefined;
  if (sent.node !== idOf(finding.node)) return undefined;
  const writes = lines.writesOf(sent.node, sent.seq).filter(({ seq }) => seq < sent.seq);
  const handling = lines.handlingOf(sent);
  const isLogUntouched = handling !== undefined && leavesLog(handling, lines, code);
  return { finding, node: sent.node, sent, handling, isLogUntouched, writes };
}

/** The variables show only the length of a log, which a new entry in place of an old one does not change. */
function leavesLog(handling: RawHandlerReturn, lines: ExecutedLines, code: StudentCode): boolean {
  const logs = [...lines.variablesOf(idOf(handling.node))]
    .filter(([name, text]) => isLogVariable(name, text))
    .flatMap(([name]) => name.split(".").map(normalizeNames));
  const ran = handling.sites.flatMap((site) => lines.statements[site] ?? []);
  const mayWrite = goStatementsIn(code).some((each) => {
    const hasRun = ran.some(
      ({ file, line }) => file === each.owner.file && each.lines.includes(line),
    );
    const copies = each.calls.includes("append") || each.calls.includes("copy");
    return hasRun && (copies || logs.some((log) => changesVariable(each, log)));
  });
  // A handler that waits may let another goroutine do the work.
  const hasWaited = handling.first !== handling.step;
  return logs.length > 0 && !mayWrite && !hasWaited;
}

/** The write that a clue of the finding names. */
function namedWrite(
  clue: Clue,
  finding: Finding,
  lines: ExecutedLines,
  code: StudentCode,
): Witness | undefined {
  if (clue.kind === "ownVote") return ownVote(clue.sent, lines);
  if (clue.kind === "grant") {
    const context = witnessContextOf({ ...finding, at: clue.sent }, lines, code);
    return context && consent(context);
  }
  if (clue.kind !== "write" || finding.node === undefined) return undefined;
  const { writesAtStart = [], writes = [] } =
    lines.livesOf(idOf(finding.node), clue.seq).at(-1) ?? {};
  const write = [...writesAtStart, ...writes].findLast(({ seq, name, index }) => {
    const mayBeOfItem = clue.item === undefined || index === "" || index === `${clue.item}`;
    return seq === clue.seq && name === clue.name && mayBeOfItem;
  });
  return write && (writesAtStart.includes(write) || isWriteOfVote(write))
    ? misplaced(write)
    : witnessOfWrite(write);
}

function misplaced(write: NodeVariableWrite): Witness {
  return { kind: "wrote", name: write.name, write, isMisplaced: true };
}

/** The last write of a candidate's vote before its crash, if that was its vote for itself or has taken it back. */
function ownVote(request: TraceEvent, lines: ExecutedLines): Witness | undefined {
  if (request.kind !== "sent") return undefined;
  const self = `${nodeNumberOf(request.node)}`;
  const write = lines.writesOf(request.node, request.seq).findLast(isWriteOfVote);
  if (write?.text === self) return misplaced(write);
  const isTakenBack = write?.before === self && termAfterWrite(write) === request.message.term;
  return isTakenBack ? misplaced(write) : undefined;
}

function isGranted({ message }: EventOf<"sent">): boolean | undefined {
  if (message.kind === "RequestVoteReply") return message.voteGranted;
  return message.kind === "AppendEntriesReply" ? message.outcome.success : undefined;
}

/** The write that has made the reply say yes. */
function consent({ sent, handling }: WitnessContext): Witness | undefined {
  if (isGranted(sent) !== true || handling === undefined) return undefined;
  const isFlag = (text: string) => text === "true" || text === "false";
  const flags = (sent.original?.fields ?? []).filter(([, text]) => isFlag(text));
  const named = flags.filter(([name]) => /grant|succ/i.test(name));
  const [flag, other] = named.length > 0 ? named : flags;
  if (flag === undefined || other !== undefined) return undefined;
  const [name, text] = flag;
  const write = handling.reply.find((field) => field.name === name)?.writes.at(-1);
  return write?.text === text ? { kind: "wrote", name, write } : undefined;
}

/** The return of the function that has compared the logs for the handler. Either of the two may be wrong. */
function comparedLogs(
  { handling }: WitnessContext,
  lines: ExecutedLines,
  code: StudentCode,
): Witness | undefined {
  const ran = (handling?.sites ?? []).flatMap((site) => {
    const statement = lines.statements[site];
    return statement
      ? [{ ...statement, site, text: code.textAt(statement.file, statement.line) }]
      : [];
  });
  const results = ran.flatMap(({ kind, site, file, line }): readonly Witness[] => {
    const owner = code.functionAt(file, line);
    if (kind !== "return" || owner === undefined || !/\bbool\)? \{/.test(owner.line.text))
      return [];
    const call = ran.find(({ text }) => text.includes(`${owner.name}(`));
    const getsLastTerm = call !== undefined && /\.Last\w{0,8}Term/.test(call.text + owner.code);
    return getsLastTerm ? [{ kind: "returned", sites: [site, call.site] }] : [];
  });
  return results[0];
}

/** The statement with which the handler has ended. */
function refusal({ sent, handling }: WitnessContext): Witness | undefined {
  if (isGranted(sent) !== false || handling === undefined) return undefined;
  return { kind: "returned", site: handling.lastSite };
}

/** The return with which the handler has said success, before it came to the entries. */
function successWithoutEntries({ handling, isLogUntouched }: WitnessContext): Witness | undefined {
  if (handling === undefined || !isLogUntouched) return undefined;
  return { kind: "returned", site: handling.lastSite };
}

/** The write with which the handler has noted the vote that it grants. */
function notedVote(context: WitnessContext): Witness | undefined {
  const write = writesOfHandler(context).findLast(isWriteOfVote);
  return write?.text === `${nodeNumberOf(context.sent.message.to)}`
    ? witnessOfWrite(write)
    : undefined;
}

/** The write that has taken back the first of two votes in one term. */
function clearedVote(
  context: WitnessContext,
  lines: ExecutedLines,
  code: StudentCode,
): Witness | undefined {
  const { finding, node, writes, handling } = context;
  const first = finding.because.find((event) => event.kind === "sent" && event.node === node);
  const write = writes.find((each) => {
    return first !== undefined && each.seq > first.seq && isWriteOfVote(each) && each.text === "-1";
  });
  if (write === undefined) return undefined;
  if (handling?.step !== write.step) return misplaced(write);
  // The handler may have decided before it cleared the vote. The write matters only if the vote is compared after it.
  const later = handling.sites
    .slice(handling.sites.indexOf(write.sites[0] ?? -1) + 1)
    .flatMap((site) => lines.statements[site] ?? []);
  const isCompared = goStatementsIn(code).some(({ owner, lines: own, code: text }) => {
    const compares =
      text.includes(write.name) && ["==", "!=", "<", ">"].some((sign) => text.includes(sign));
    return compares && later.some(({ file, line }) => file === owner.file && own.includes(line));
  });
  return isCompared ? misplaced(write) : undefined;
}

function shortenedLog(context: WitnessContext): Witness | undefined {
  return witnessOfWrite(writesOfHandler(context).find((write) => growthOfLog(write) < 0));
}

function grownLog(context: WitnessContext): Witness | undefined {
  return witnessOfWrite(writesOfHandler(context).findLast((write) => growthOfLog(write) > 0));
}

function followersCommit(context: WitnessContext): Witness | undefined {
  const write = writesOfHandler(context).findLast((each) => isWriteOf("commitIndex", each));
  return witnessOfWrite(write);
}

/** The write that has given commitIndex the value which the request carries. */
function leadersCommit({ sent, writes }: WitnessContext): Witness | undefined {
  const carried = sent.original?.fields.find(([name]) => /commit/i.test(name))?.[1];
  const write = writes.findLast((each) => each.text === carried && isWriteOf("commitIndex", each));
  // A new leader passes on the value that it has learnt as a follower.
  return write !== undefined && isWriteByLeader(write) !== false
    ? witnessOfWrite(write)
    : undefined;
}

/** The write that has made the node the leader of the request's term. */
function takenLead({ sent, writes }: WitnessContext): Witness | undefined {
  const write = writes.findLast(
    (each) => isWriteOf("role", each) && isWriteByLeader(each) === true,
  );
  const term = write && termAfterWrite(write);
  return term === sent.message.term ? witnessOfWrite(write) : undefined;
}

/** The write with which a silent leader has stepped down, although its term has stayed the same. */
function givenUpLead({ node, at }: Finding, lines: ExecutedLines): readonly Witness[] {
  const writes = node === undefined ? [] : lines.writesOf(idOf(node), at.seq);
  const [won, lost] = writes
    .filter((each) => each.seq < at.seq && isWriteOf("role", each))
    .slice(-2);
  if (won === undefined || lost === undefined) return [];
  const hasSteppedDown = isWriteByLeader(won) === true && isWriteByLeader(lost) === false;
  const isSameTerm =
    termAfterWrite(won) !== undefined && termAfterWrite(won) === termAfterWrite(lost);
  return hasSteppedDown && isSameTerm ? [{ kind: "wrote", name: lost.name, write: lost }] : [];
}

function writesOfHandler({ handling, writes }: WitnessContext): readonly NodeVariableWrite[] {
  return writes.filter(({ step }) => step === handling?.first || step === handling?.step);
}

export function witnessOfWrite(write: NodeVariableWrite | undefined): Witness | undefined {
  return write && { kind: "wrote", name: write.name, write };
}
