import {
  book,
  type Cause,
  type Diagnosis,
  type Finding,
  type ServiceDiagnosis,
  type SourceLocation,
} from "../../../rules/index.ts";
import {
  findFatalFault,
  formatCauseParts,
  isAboutSafety,
  isOnlySymptom,
  type Coverage,
} from "../../message-checks/index.ts";
import {
  explainMinorityResponse,
  explainWaitingCall,
  explainWrongResponse,
  hasReturned,
  requestHistoryOf,
  servingGroupsText,
  type ReturnLocation,
  type ServiceExplanation,
  type ServiceHistory,
} from "../service/index.ts";
import type { StackSource } from "../faults/stack-source.ts";
import type { StudentCode } from "../lab/student-code.ts";
import { parseGoroutines } from "../output/goroutines.ts";
import { parseServiceComplaint } from "../output/service-complaint.ts";
import type { RequestLedger } from "../records/request-ledger.ts";
import { functionLocation, resolveLineClue } from "./source-locations.ts";

/** What is known about a failed test of a lab on top of Raft. */
export interface ServiceEvidence {
  readonly ledger: RequestLedger;
  readonly findings: readonly Finding[];
  readonly coverage: Coverage;
  readonly raft: StudentCode;
  /** Raft and the service. */
  readonly all: StudentCode;
  readonly stackSource: StackSource;
}

/** Says whose bug it is, and explains the tester's complaint by the requests of the clients. */
export function withServiceDiagnosis(diagnosis: Diagnosis, evidence: ServiceEvidence): Diagnosis {
  const { history } = evidence.ledger;
  const explanation = history && explanationOf(diagnosis.complaint, history);
  const { cause: before, earlier } = diagnosis;
  const isCause = explanation !== undefined && comesFirst(explanation, before, evidence.findings);
  const requests = explanation?.requests ?? lastRequestIn(diagnosis.complaint, history);
  const service: ServiceDiagnosis = {
    raft: isCause
      ? besideService(statusOf(evidence, null), explanation)
      : statusOf(evidence, before),
    ...(explanation && !isCause && { symptom: explanation.fact }),
    requests: history ? requests.map((each) => requestHistoryOf(each, history)) : [],
    notes: [
      ...(history ? [servingGroupsText(requests, history) ?? []].flat() : [tooMany]),
      ...checkedTexts(evidence),
    ],
  };
  if (!isCause) return { ...diagnosis, service };
  const { exit, attempt } = explanation;
  const ofRaft = before === null ? earlier : { ...before, seq: diagnosis.seq };
  const answer = exit?.statement && {
    answer: { statement: exit.statement, place: exitLocation(exit, evidence.all) },
  };
  return {
    ...diagnosis,
    cause: causeOf(explanation, evidence),
    ...(ofRaft && { earlier: ofRaft }),
    seq: attempt?.seq ?? diagnosis.seq,
    lastEvents: explanation.waitsForRaft ? diagnosis.lastEvents : [],
    service: { ...service, ...answer },
  };
}

/** With these, the services get wrong entries or snapshots, so their responses say nothing about their own code. */
const feedingRules: readonly Finding["rule"][] = [
  "applied-in-order",
  "snapshot-matches-index",
  "snapshot-is-newer",
  "save-keeps-snapshot",
  "received-snapshot-is-applied",
];

/** Whether the requests explain the failure better than `other`, the cause that the findings have given. */
function comesFirst(
  explanation: ServiceExplanation,
  other: Cause | null,
  findings: readonly Finding[],
) {
  if (other === null) return true;
  const hasEndedTest = findFatalFault(findings) !== undefined;
  const isFedWrongly = findings.some(
    (each) => isOnlySymptom(each) || feedingRules.includes(each.rule),
  );
  const showsOwnMistake = explanation.cause !== undefined || explanation.isAbandoned === true;
  return showsOwnMistake && !hasEndedTest && !isFedWrongly;
}

const tooMany = "The test had too many calls, so Raft Lab has not followed them to the end.";

function explanationOf(text: string, history: ServiceHistory): ServiceExplanation | undefined {
  const complaint = parseServiceComplaint(text);
  if (complaint?.kind === "minority") return explainMinorityResponse(history, complaint.method);
  if (complaint?.kind === "wait") return explainWaitingCall(history, complaint.isAfterShutdown);
  return complaint && explainWrongResponse(history);
}

/** The tester of rsm checks each response as it comes, so its complaint is about the last one. */
function lastRequestIn(complaint: string, history: ServiceHistory | undefined) {
  if (history === undefined || parseServiceComplaint(complaint)?.kind !== "value") return [];
  const last = history.requests.findLast((each) => hasReturned(each, history));
  return last?.method === "Submit" ? [last] : [];
}

function statusOf(evidence: ServiceEvidence, cause: Cause | null): ServiceDiagnosis["raft"] {
  const { findings, raft } = evidence;
  const isInService = (locations: readonly SourceLocation[] = []) =>
    locations.length > 0 && locations.every(({ file }) => !raft.files.includes(file));
  const ofRaft = findings.filter(({ places }) => !isInService(places));
  if (ofRaft.some(({ certainty }) => certainty === "proved")) return "broken";
  if (cause !== null && !isInService(cause.places)) return "suspect";
  return ofRaft.length > 0 || uncheckedIn(evidence.coverage).length > 0 ? "partlyJudged" : "held";
}

function besideService(raft: ServiceDiagnosis["raft"], { waitsForRaft }: ServiceExplanation) {
  if (waitsForRaft) return "suspect";
  return raft === "broken" ? "brokenToo" : raft;
}

function uncheckedIn({ unjudged }: Coverage) {
  return unjudged.filter(({ rules }) => rules.some((rule) => isAboutSafety({ rule })));
}

function checkedTexts({ ledger, coverage }: ServiceEvidence): readonly string[] {
  const groups = [...ledger.groups.values()];
  const count = (name: string, names: string, of: (group: (typeof groups)[number]) => number) => {
    const sum = groups.reduce((total, group) => total + of(group), 0);
    return `${sum} ${sum === 1 ? name : names}`;
  };
  const checked = [
    count(
      "leadership",
      "leaderships",
      ({ turns }) => turns.filter(({ isLeader }) => isLeader).length,
    ),
    count("applied entry", "applied entries", ({ committed }) => committed.size),
    `${ledger.restarts} ${ledger.restarts === 1 ? "restart" : "restarts"}`,
    groups.some(({ snapshots }) => snapshots.size > 0) ? "its snapshots" : "no snapshot",
  ];
  const gaps = uncheckedIn(coverage).slice(0, 1);
  return [
    `Raft was checked on ${new Intl.ListFormat("en-GB").format(checked)}, for safety but not for speed.`,
    ...gaps.map(({ text }) => `Some rules could not be checked. ${text}`),
  ];
}

function causeOf(explanation: ServiceExplanation, evidence: ServiceEvidence): Cause {
  const { rule, perhaps = [], attempt, requests, waitsForRaft = false } = explanation;
  const possibleCauses = perhaps.map((text) => ({ text, clues: [] }));
  const time = attempt?.reply?.time ?? attempt?.time ?? requests[0]?.time ?? 0;
  return {
    check: rule,
    ...formatCauseParts({ ...explanation, possibleCauses }),
    isHint: waitsForRaft,
    section: book[rule].section,
    method: null,
    node: attempt?.seq === undefined || explanation.isOfClerk ? null : attempt.node,
    seconds: time / 1000,
    repeats: 0,
    places: locationsOf(explanation, evidence),
  };
}

/** The code by which we know a service's function for each job. */
const jobMarks = { apply: /\.Command\b/, snapshot: /\bNewEncoder\(/ };

function locationsOf({ job, exit, goroutine }: ServiceExplanation, evidence: ServiceEvidence) {
  const { all, raft, ledger, stackSource } = evidence;
  // The server in rsm belongs to the tester, and a controller is another service.
  const own = all.declared
    .filter(
      ({ file }) =>
        !raft.files.includes(file) && !/rsm\/server\.go$|shardctrler|shardmaster/.test(file),
    )
    .toSorted((one, other) => Number(one.file.includes("/")) - Number(other.file.includes("/")));
  const doer = job && own.find(({ code }) => jobMarks[job].test(code));
  const { frames = [] } =
    (goroutine && parseGoroutines(ledger.stacks).find(({ id }) => id === goroutine)) || {};
  const [wait] = stackSource.own(frames).filter((frame) => !stackSource.isWrapper(frame));
  // The line that has passed a wrong value on is innocent if the value was made elsewhere.
  if (doer) return [functionLocation(doer)];
  return [
    ...(exit ? [exitLocation(exit, all)] : []),
    ...(wait ? [resolveLineClue({ kind: "line", ...wait }, all)] : []),
  ];
}

/** A function without a `return` ends at its brace, which says nothing. */
function exitLocation({ file, line }: ReturnLocation, code: StudentCode): SourceLocation {
  const location = resolveLineClue({ kind: "line", file, line }, code);
  const owner = code.functionAt(location.file, line);
  if (/\breturn\b/.test(location.code) || owner === undefined)
    return { ...location, did: { kind: "returned" } };
  return functionLocation(owner);
}
