import { ofStuckEntry, ofWrongEntry, type Mistake } from "./mistake.ts";
import {
  anyMatches,
  changesVariable,
  conditionsOf,
  statementsAfter,
  statementsBefore,
  goStatementsIn,
  statementsInside,
  statementsOf,
  withCalled,
  type GoStatement,
} from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";

/** The index of the node's last entry at this moment. */
const endOfLog = /^(?:len\(rf\.log\)-1|[\w.]{0,30}last(?:log)?index\w{0,6}\(&?[\w.]{0,20}\))$/;
const checksPrevious = /[=!]=\w{1,20}\.prevlogterm|\.prevlogterm[=!]=|,\w{1,20}\.prevlogterm\)/;

/** Mistakes in sending, storing, committing and applying entries. */
export const replicationMistakes: readonly Mistake[] = [
  {
    rule: "request-describes-own-log",
    symptoms: [
      // If a majority has accepted the entries, the requests have described them well enough.
      ...ofStuckEntry.filter((symptom) => symptom !== "majority-commits"),
      ...ofWrongEntry,
      "badIndex",
      "noLeader",
      "wrongCandidacy",
      "election-safety",
      "terms-never-go-back",
      "leader-elected-by-quorum",
      "vote-for-up-to-date-log",
      "previous-entry-is-checked",
    ],
    text: "builds a request without a term or an index that its handler reads, so Go sends 0 there",
    find: (code) => goStatementsIn(code).filter((each) => omitsField(each, requestFields, code)),
  },
  {
    rule: "request-describes-own-log",
    symptoms: ["majority-commits"],
    text: "builds a request without LeaderCommit, so Go sends 0 there",
    find: (code) => goStatementsIn(code).filter((each) => omitsField(each, /^leadercommit/, code)),
  },
  {
    rule: "log-is-what-was-accepted",
    symptoms: [...ofStuckEntry, ...ofWrongEntry, "request-describes-own-log", "badIndex"],
    text: "makes a slice with a length and then appends to it, so the slice begins with empty entries",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        if (!/^make\(\[\]\w{0,20}(?:entry|log),(?![01]\))[^,]+$/.test(each.value)) return false;
        const next = statementsAfter(each).find(({ words }) => words.includes(each.target));
        return next?.target === each.target && next.value.startsWith(`append(${each.target},`);
      }),
  },
  {
    rule: "started-entry-is-sent",
    symptoms: [...ofStuckEntry, "highIndex", "log-is-what-was-accepted"],
    text: "copies into a slice of length 0, which copies nothing",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        const into = /^copy\(([\w.]+),/.exec(each.words)?.[1];
        if (into === undefined) return false;
        const made = statementsBefore(each).findLast(({ words }) => words.includes(into));
        const isEmpty = /^make\(\[\]\w+,0[,)]|^\[\]\w+\{\}$/.test(made?.value ?? "");
        return made?.target === into ? isEmpty : made?.words.startsWith(`var ${into}[]`) === true;
      }),
  },
  {
    rule: "follower-commits-what-matches",
    symptoms: [...ofWrongEntry, "previous-entry-is-checked", "highIndex"],
    text: "raises commitIndex before it has checked PrevLogTerm. A heartbeat needs this check, too",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        const raises =
          changesVariable(each, "rf.commitindex") || /^rf\.\w{0,9}commit\w{0,9}\(/.test(each.words);
        if (!raises) return false;
        if (!anyMatches([each, ...conditionsOf(each)], /\.leadercommit/)) return false;
        // A request that begins inside the snapshot, or at the start of the log, needs no check.
        if (anyMatches(conditionsOf(each), /prevlogindex/)) return false;
        const checks = statementsOf(each.owner).filter(({ words }) => checksPrevious.test(words));
        const isSkipped = (check: GoStatement) =>
          check.line.number > each.line.number ||
          conditionsOf(check).some((head) => isOnlyForEntries(head, each));
        return checks.length > 0 && checks.every(isSkipped);
      }),
  },
  {
    rule: "previous-entry-is-checked",
    symptoms: [
      ...ofWrongEntry,
      "badIndex",
      "old-terms-are-refused",
      "follower-commits-what-matches",
    ],
    text: "refuses the request here, but does not return, so it goes on as if it had accepted it",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        if (!each.target.endsWith(".success") || each.value !== "false") return false;
        const [head, ...outer] = conditionsOf(each);
        if (head === undefined || outer.length > 0 || !head.words.startsWith("if")) return false;
        const inside = statementsInside(head);
        const [closer, ...rest] = statementsAfter(head).slice(inside.length);
        const accepts = rest.find(
          ({ target, value }) => target === each.target && value === "true",
        );
        return (
          !anyMatches(inside, /^(?:return|goto)\b/) &&
          closer?.words === "}" &&
          accepts !== undefined &&
          conditionsOf(accepts).length === 0
        );
      }),
  },
  {
    rule: "quorum-holds-committed",
    symptoms: [...ofWrongEntry, "highIndex", "started-entry-is-sent", "only-success-is-counted"],
    needs: ["success"],
    text: "takes the follower's progress from the log or from nextIndex as they are when the reply arrives. They may have changed since: it must use PrevLogIndex and the entries of the request",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        const isOfNow =
          /^rf\.(?:next|match)index\[[\w.]+\]\+=len\(/.test(each.words) ||
          (/^rf\.(?:next|match)index\[(?!rf\.me)/.test(each.target) &&
            (each.value === "len(rf.log)" || endOfLog.test(each.value.replace(/\+1$/, ""))));
        const [head] = conditionsOf(each);
        return isOfNow && /^[^!]*\.success(?:==true)?\{/.test(head?.words ?? "");
      }),
  },
  {
    rule: "majority-commits",
    symptoms: ["noAgreement"],
    text: "counts the nodes that hold an entry, but seems to leave out the leader itself",
    find: (code) => goStatementsIn(code).filter((each) => omitsLeader(each, code)),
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
        return send !== -1 && anyMatches(before.slice(send), /\.lock\(\)/);
      }),
  },
  {
    rule: "follower-commits-what-matches",
    symptoms: ["highIndex"],
    text: "sets commitIndex to LeaderCommit even if its log is shorter. It must take the minimum of LeaderCommit and the last new entry",
    find: (code) =>
      goStatementsIn(code).filter(({ owner, target, value }) => {
        if (target !== "rf.commitindex" || !/^\w+\.leadercommit\w*$/.test(value)) return false;
        return !statementsOf(owner).some(({ words, target: other, value: another }) => {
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
        return conditionsOf(each)[0]?.words.startsWith("for") === true;
      }),
  },
  {
    rule: "late-request-keeps-log",
    symptoms: [...ofWrongEntry, "highIndex"],
    text: "cuts the log after PrevLogIndex even if no entry conflicts, so a late request removes newer entries",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        const cuts = /^(?:append\()?rf\.log\[0?:[\w.(]{1,40}prevlogindex[^\]]{0,40}\+1/;
        if (each.target !== "rf.log" || !cuts.test(each.value)) return false;
        return conditionsOf(each).every(({ words }) =>
          /^if len\(\w+\.entries\)(?:>|!=)0\{/.test(words),
        );
      }),
  },
];

/** Whether the block runs only for requests with entries, and the statement also for others. */
function isOnlyForEntries(head: GoStatement, statement: GoStatement): boolean {
  const hasEntries = /^if len\(\w+\.entries\)(?:>|!=)0\{|^if \w+\.entries!=nil\{/.test(head.words);
  return hasEntries && !conditionsOf(statement).includes(head);
}

const requestFields = /^(?:term|leaderterm|(?:prev|last)log(?:index|term)|leadercommit\w*)$/;

/** Whether the line begins a literal of a request, with names, that lacks one of these fields. */
function omitsField(head: GoStatement, fields: RegExp, code: StudentCode): boolean {
  const type = /\b(\w+)\{/.exec(head.line.code)?.[1];
  if (type === undefined || !/args|req/i.test(type)) return false;
  const handler = code.functions.find(({ name, parameters }) => {
    const isHandler = /^[A-Z]/.test(name) && parameters.length === 2;
    return isHandler && parameters[0]?.type.replace("*", "") === type;
  });
  if (handler === undefined) return false;
  const inside = statementsInside(head);
  // The line that closes the literal may have a field, too.
  const lines = inside.length === 0 ? [] : statementsAfter(head).slice(0, inside.length + 1);
  const literal = [head, ...lines].map(({ words }) => words).join("\n");
  if (!/\w:(?!=)/.test(literal)) return false;
  const request = handler.parameters[0]?.name.toLowerCase();
  const read = statementsOf(handler)
    .flatMap(({ words }) => [...words.matchAll(/\b(\w+)\.(\w+)/g)])
    .flatMap(([, from, field = ""]) => (from === request && fields.test(field) ? [field] : []));
  const owners = [head.owner, ...code.callersOf(head.owner)];
  const around = withCalled(owners.flatMap(statementsOf), code).filter(({ words }) => {
    return !/^(?:rf|reply)\./.test(words);
  });
  const named = new Set([...literal.matchAll(/\b(\w+):/g)].map(([, field]) => field));
  return read.some((field) => {
    // It is enough that the heartbeats carry the commit index.
    const mayWait = field.startsWith("leadercommit") && named.has("entries");
    if (mayWait && goStatementsIn(code).some(({ target }) => target.endsWith(field))) return false;
    return !named.has(field) && !around.some((each) => changesVariable(each, `.${field}`));
  });
}

/** Whether the line starts a count of matchIndex at 0, although the loop does not count the leader. */
function omitsLeader(start: GoStatement, code: StudentCode): boolean {
  const { target: count, value } = start;
  if (value !== "0" || count.includes(".")) return false;
  const later = statementsAfter(start);
  const steps = later.filter(({ words }) => words === `${count}++` || words === `${count}+=1`);
  const [step] = steps;
  const needsMajority = later.some(({ words }) =>
    [`${count}>len(rf.peers)/2`, `${count}*2>len(rf.peers)`].some((test) => words.includes(test)),
  );
  if (step === undefined || steps.length > 1 || !needsMajority) return false;
  const heads = conditionsOf(step);
  if (!anyMatches(heads, /matchindex/)) return false;
  if (anyMatches(heads, /!=rf\.me\b/)) return true;
  // The value that a new leader gives to its own matchIndex does not follow its log.
  const isOwnSet = code.functions.map(statementsOf).some((lines) => {
    return (
      anyMatches(lines, /matchindex\[rf\.me\]/) && !anyMatches(lines, /matchindex\[\w{1,20}\]=0/)
    );
  });
  return !isOwnSet && !anyMatches(later, /==rf\.me\|\||\|\|\w{1,20}==rf\.me/);
}
