import { stuckEntrySymptoms, wrongEntrySymptoms, type MistakePattern } from "./mistake-pattern.ts";
import {
  anyMatches,
  changesVariable,
  goStatementsIn,
  isInBlockOf,
  statementsAfter,
  statementsBefore,
  statementsInside,
  withCalleeStatements,
} from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { GoStatement } from "../lab/student-function.ts";

/** The index of the node's last entry at this moment. */
const endOfLog = /^(?:len\(rf\.log\)-1|[\w.]{0,30}last(?:log)?index\w{0,6}\(&?[\w.]{0,20}\))$/;
const checksPrevious = /[=!]=\w{1,20}\.prevlogterm|\.prevlogterm[=!]=|,\w{1,20}\.prevlogterm\)/;

/** Mistakes in sending, storing, committing and applying entries. */
export const replicationMistakes: readonly MistakePattern[] = [
  {
    rule: "started-entry-is-sent",
    symptoms: [...stuckEntrySymptoms, "highIndex", "log-is-what-was-accepted"],
    text: "copies into a slice of length 0, which copies nothing",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        const into = /^copy\(([\w.]+),/.exec(each.words)?.[1];
        if (into === undefined) return false;
        const made = statementsBefore(each).findLast(({ words }) => words.includes(into));
        // A slice that is empty only in one branch may have a length in the other.
        if (made === undefined || !isInBlockOf(made, each)) return false;
        const isEmpty = /^make\(\[\]\w+,0[,)]|^\[\]\w+\{\}$/.test(made.value);
        return made.target === into ? isEmpty : made.words.startsWith(`var ${into}[]`);
      }),
  },
  {
    rule: "follower-commits-what-matches",
    symptoms: [...wrongEntrySymptoms, "previous-entry-is-checked", "highIndex"],
    text: "raises commitIndex before it has checked PrevLogTerm. A heartbeat needs this check, too",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        const raises =
          changesVariable(each, "rf.commitindex") || /^rf\.\w{0,9}commit\w{0,9}\(/.test(each.words);
        if (!raises) return false;
        if (!anyMatches([each, ...each.heads], /\.leadercommit/)) return false;
        // A request that begins inside the snapshot, or at the start of the log, needs no check.
        if (anyMatches(each.heads, /prevlogindex/)) return false;
        // An entry of the leader's own term shows that the logs match up to it.
        if (anyMatches(each.heads, /\]\.term==|\)==\w{1,20}\.(?:current)?term\b/)) return false;
        const checks = each.owner.statements.filter((other) => {
          return anyMatches(withCalleeStatements([other], code), checksPrevious);
        });
        const isSkipped = (check: GoStatement) =>
          statementsAfter(each).includes(check) ||
          check.heads.some((head) => isOnlyForEntries(head, each));
        return checks.length > 0 && checks.every(isSkipped);
      }),
  },
  {
    rule: "previous-entry-is-checked",
    symptoms: [
      ...wrongEntrySymptoms,
      "badIndex",
      "old-terms-are-refused",
      "follower-commits-what-matches",
    ],
    text: "refuses a request, but does not return, so it continues as if it had accepted it",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        if (!each.target.endsWith(".success") || each.value !== "false") return false;
        const [head, ...outer] = each.heads;
        if (head === undefined || outer.length > 0 || !head.words.startsWith("if")) return false;
        const inside = statementsInside(head);
        const rest = statementsAfter(head).slice(inside.length);
        const accepts = rest.find(
          ({ target, value }) => target === each.target && value === "true",
        );
        // Later code may return because of the reply, or of a flag that is set here.
        const isNoted =
          inside.some(({ target }) => /^\w+$/.test(target)) ||
          anyMatches(rest, /^if.{0,60}\.success/);
        return (
          !anyMatches(inside, /^(?:return|goto|panic)\b/) &&
          !isNoted &&
          rest[0]?.words.startsWith("else") === false &&
          accepts?.heads.length === 0
        );
      }),
  },
  {
    rule: "quorum-holds-committed",
    symptoms: [
      ...wrongEntrySymptoms,
      "highIndex",
      "started-entry-is-sent",
      "only-success-is-counted",
    ],
    needs: ["success"],
    text: "takes the follower's progress from the log or from nextIndex as they are when the reply arrives. They may have changed since: it must use PrevLogIndex and the entries of the request",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        const [head] = each.heads;
        if (!/^[^!]*\.success(?:==true)?\{/.test(head?.words ?? "")) return false;
        if (/^rf\.(?:next|match)index\[[\w.]+\]\+=len\(/.test(each.words)) {
          const isUnchanged = /nextindex\[\w{1,20}\](?:-1)?[=!]=|[=!]=rf\.nextindex/;
          return !anyMatches(statementsBefore(each), isUnchanged) && !isOneAtATime(each, code);
        }
        return (
          /^rf\.(?:next|match)index\[(?!rf\.me)/.test(each.target) &&
          (each.value === "len(rf.log)" || endOfLog.test(each.value.replace(/\+1$/, "")))
        );
      }),
  },
  {
    rule: "applied-in-order",
    symptoms: ["applyOrder", "committed-is-applied", "noAgreement"],
    text: "reads commitIndex again after it has released the lock, so it skips the entries that were committed meanwhile",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        if (each.target !== "rf.lastapplied" || !/rf\.commitindex\)?$/.test(each.value)) {
          return false;
        }
        const before = statementsBefore(each);
        const send = before.findLastIndex(({ words }) => /apply\w{0,12}<-/.test(words));
        const lock = before.findLastIndex(({ words }) => words.includes(".lock()"));
        // The code may also take the next entries up to commitIndex, under the same lock.
        return send !== -1 && lock > send && !anyMatches(before.slice(lock), /rf\.commitindex/);
      }),
  },
  {
    rule: "follower-commits-what-matches",
    symptoms: ["highIndex"],
    text: "sets commitIndex to LeaderCommit even if its log is shorter. It must take the minimum of LeaderCommit and the last new entry",
    find: (code) =>
      goStatementsIn(code).filter(({ owner, target, value }) => {
        if (target !== "rf.commitindex" || !/^\w+\.leadercommit\w*$/.test(value)) return false;
        // The leader may send no more than the follower has.
        if (anyMatches(goStatementsIn(code), /leadercommit\w{0,5}[:=]{1,2}min\(/)) return false;
        return !owner.statements.some(({ words, target: other, value: another }) => {
          const isCapped = other === target && another !== value;
          return isCapped || (words.includes("commit") && /len\(|last(?!appl)|min\(/.test(words));
        });
      }),
  },
  {
    rule: "request-describes-own-log",
    symptoms: ["badIndex"],
    text: "starts nextIndex at the last entry of the log. It must start one after it",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        if (!each.target.startsWith("rf.nextindex[") || !endOfLog.test(each.value)) return false;
        // In some programs, nextIndex is the entry before the next one.
        const isShifted = anyMatches(
          goStatementsIn(code),
          /prevlogindex[:=]{1,2}rf\.nextindex\[\w{1,20}\]$/,
        );
        return !isShifted && /^for .{0,60}(?:range|;)/.test(each.heads[0]?.words ?? "");
      }),
  },
  {
    rule: "late-request-keeps-log",
    symptoms: [...wrongEntrySymptoms, "highIndex"],
    text: "cuts the log after PrevLogIndex even if no entry conflicts, so a late request removes newer entries",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        const cuts = /^(?:append\()?rf\.log\[0?:[\w.(]{1,40}prevlogindex[^\]]{0,40}\+1/;
        if (each.target !== "rf.log" || !cuts.test(each.value)) return false;
        // An earlier return may have dealt with the requests that bring nothing new.
        const newEntriesCheckPattern = /entry\.term\b|\.entries\[|prevlogindex\+len\(/;
        const tests = withCalleeStatements(statementsBefore(each), code).filter(({ words }) =>
          words.endsWith("{"),
        );
        if (anyMatches(tests, newEntriesCheckPattern)) return false;
        return each.heads.every(({ words }) => /^if len\(\w+\.entries\)(?:>|!=)0\{/.test(words));
      }),
  },
];

/** Whether the block runs only for requests with entries, and the statement also for others. */
function isOnlyForEntries(head: GoStatement, statement: GoStatement): boolean {
  const hasEntries = /^if len\(\w+\.entries\)(?:>|!=)0\{|^if \w+\.entries!=nil\{/.test(head.words);
  return hasEntries && !statement.heads.includes(head);
}

/** Whether one loop sends a request, handles its reply, and only then sends the next. */
function isOneAtATime(statement: GoStatement, code: StudentCode, depth = 2): boolean {
  const lasting = /^for(?:\{|.{0,20}killed\(|.{0,20}leader)/;
  const loop = statement.heads.find(({ words }) => lasting.test(words));
  const inner = [statement, ...statement.heads].filter(
    (each) => !loop || each.heads.includes(loop),
  );
  if (inner.some(({ node }) => node.type === "go_statement")) return false;
  if (loop !== undefined) return true;
  const calls = depth === 0 ? [] : code.callsOf(statement.owner);
  return calls.length > 0 && calls.every((call) => isOneAtATime(call, code, depth - 1));
}
