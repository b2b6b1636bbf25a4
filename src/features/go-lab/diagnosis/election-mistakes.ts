import { mentionsMethod } from "./handlers.ts";
import {
  declarationLineOf,
  noLeaderSymptoms,
  stuckEntrySymptoms,
  wrongEntrySymptoms,
  type MistakePattern,
} from "./mistake-pattern.ts";
import {
  anyMatches,
  goStatementsIn,
  isInBlockOf,
  restOfBlock,
  statementsAfter,
  statementsBefore,
  statementsInside,
  withCalleeStatements,
} from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { GoStatement } from "../lab/student-function.ts";

const comparesLastTerm =
  /\.lastlogterm(?:[<>]|[=!]=)|(?:[<>]=?|[=!]=)(?!rf\.)\w{1,20}\.lastlogterm/;
const comparesLastIndex = /\.lastlogindex[<>]|[<>]=?\w{1,20}\.lastlogindex/;

const isOwnTerm = /^rf\.(?:current|cur)?term$/;
const stepsDown = /follow|state|role|status|leader\b|<-/;

/** Mistakes in terms, votes and elections. */
export const electionMistakes: readonly MistakePattern[] = [
  {
    rule: "newer-term-is-adopted",
    symptoms: [
      ...noLeaderSymptoms,
      "refusal-has-reason",
      "heartbeat-resets-timer",
      "leaderChanges",
    ],
    text: "is empty, so it answers every call with zeros",
    find: (code) =>
      code.functions
        .filter(({ name, statements }) => {
          return /^(?:RequestVote|AppendEntries)$/.test(name) && statements.length === 0;
        })
        .filter(({ name }) => goStatementsIn(code).some((each) => mentionsMethod(each, name)))
        .map(declarationLineOf),
  },
  {
    rule: "majority-commits",
    symptoms: ["noAgreement", "leader-sends-heartbeats", "leaderChanges"],
    text: "waits for the replies of all followers, but the call to a node that is cut off returns only after seconds",
    find: (code) =>
      waitsAfter(/appendentr/i, code).filter(({ owner }) => !/vote/i.test(owner.code)),
  },
  {
    rule: "up-to-date-log-gets-vote",
    symptoms: [
      ...noLeaderSymptoms,
      ...wrongEntrySymptoms,
      "vote-for-up-to-date-log",
      "refusal-has-reason",
    ],
    text: "compares the lengths of the logs even if their last terms differ. The length may count only if the last terms are equal",
    find: (code) =>
      goStatementsIn(code).filter((each) => {
        if (!comparesLastIndex.test(each.words)) return false;
        const parts = each.owner.statements.flatMap(({ words }) => words.split(/&&|\|\|/));
        const [only = "", ...others] = parts.filter((part) => comparesLastTerm.test(part));
        return /[<>]/.test(only) && others.length === 0 && each.words.includes(only);
      }),
  },
  {
    rule: "refusal-has-reason",
    symptoms: ["noLeader"],
    text: "adopts a newer term, but keeps the vote of the old term",
    find: (code) =>
      adoptionsWithout(/vote\w{0,4}[=,(]/, code).filter((each) => {
        const isCleared =
          anyMatches(statementsBefore(each), /votefor=[^=]/) ||
          anyMatches(statementsAfter(each), /votefor=(?!=|\w{1,20}\.)/);
        // A node that notes the term of its vote need not clear the vote.
        const isDated = anyMatches(each.owner.statements, /rf\.\w{0,12}vote\w{0,6}term/);
        return /vote/i.test(each.owner.name) && !isCleared && !isDated;
      }),
  },
  {
    rule: "leader-elected-by-quorum",
    symptoms: ["election-safety", "newer-term-is-adopted", "leaderChanges"],
    text: "adopts a newer term, but does not become a follower",
    find: (code) =>
      adoptionsWithout(stepsDown, code).filter((each) => {
        // Code that only a follower runs has no role to change.
        if (anyMatches(each.heads, /(?:==|case )[\w.]{0,20}follower/)) return false;
        // A node that hears from a leader may become a follower further down, in any term.
        return /vote/i.test(each.owner.name) || !anyMatches(statementsAfter(each), stepsDown);
      }),
  },
  {
    rule: "vote-for-up-to-date-log",
    symptoms: [
      ...noLeaderSymptoms,
      ...wrongEntrySymptoms,
      "wrongCandidacy",
      "up-to-date-log-gets-vote",
      "refusal-has-reason",
    ],
    text: "seems to use the wrong variable: LastLogIndex and LastLogTerm describe the last entry of the log",
    find: (code) =>
      goStatementsIn(code).filter(
        (each) => confusesVariables(each) && each.words.includes("lastlog"),
      ),
  },
  {
    rule: "request-describes-own-log",
    symptoms: [
      ...stuckEntrySymptoms,
      ...wrongEntrySymptoms,
      "badIndex",
      "previous-entry-is-checked",
    ],
    text: "seems to use the wrong variable: the term of an entry is neither its index nor currentTerm",
    find: (code) =>
      goStatementsIn(code).filter(
        (each) => confusesVariables(each) && !each.words.includes("lastlog"),
      ),
  },
];

/** The lines that wait for a WaitGroup after the function has made these calls. */
function waitsAfter(method: RegExp, code: StudentCode): readonly GoStatement[] {
  return goStatementsIn(code).filter((each) => {
    const group = /^([\w.]+)\.wait\(\)$/.exec(each.words)?.[1];
    if (group === undefined) return false;
    if (holdsUpNobody(each, code)) return false;
    const before = statementsBefore(each);
    const sending = withCalleeStatements(before, code);
    // A call with a time limit returns soon.
    if (anyMatches(sending, /^case<-.{0,60}(?:time|done\(\))/)) return false;
    return (
      before.some(({ words }) => words.startsWith(`${group}.add(`)) &&
      sending.some(({ calls, strings }) => calls.includes("Call") && method.test(strings.join()))
    );
  });
}

/** Whether the wait is the last work of a goroutine that was started for this one round. */
function holdsUpNobody(wait: GoStatement, code: StudentCode): boolean {
  const [head] = wait.heads;
  if (head?.node.type === "go_statement") {
    return !anyMatches(withCalleeStatements(restOfBlock(wait), code), /commit/);
  }
  const calls = code.callsOf(wait.owner);
  const isLast = head === undefined && statementsAfter(wait).length === 0;
  return isLast && calls.length > 0 && calls.every(({ node }) => node.type === "go_statement");
}

/** The lines that take over a newer term, unless the code that runs with them matches the pattern. */
function adoptionsWithout(pattern: RegExp, code: StudentCode): readonly GoStatement[] {
  return goStatementsIn(code).filter((each) => {
    if (!isOwnTerm.test(each.target) || !/^\w+\.term$/.test(each.value)) {
      return false;
    }
    const [head] = each.heads;
    if (head === undefined || !/term[<>](?!=)/.test(head.words)) return false;
    const always = each.owner.statements
      .filter((other) => isInBlockOf(other, each))
      .filter(({ words }) => !/^(?:if|else)\b/.test(words));
    return !anyMatches(withCalleeStatements([...statementsInside(head), ...always], code), pattern);
  });
}

const wrongPairs: readonly (readonly [RegExp, RegExp])[] = [
  [/^(?!rf\.)(?:\w+\.)?(?:last|prev)logterm$/, /^rf\.currentterm$/],
  [/^(?:args\.|req\.)?lastlogindex$/, /^rf\.commitindex$/],
  [/^[\w.]+(?:log|current|include|\.)term$/, /^[\w.]+(?:log|commit|include)index(?:\(\))?$/],
  [/^[\w.]+(?:log|commit|include)index$/, /^[\w.]+(?:log|current|include)term(?:\(\))?$/],
];

function confusesVariables(statement: GoStatement): boolean {
  const pairs = pairsIn(statement);
  return pairs.some(([one = "", other = ""]) => {
    if (!wrongPairs.some(([left, right]) => left.test(one) && right.test(other))) return false;
    // If the function also sets or compares the variable in another way, this is a default or a further check.
    const all = statement.owner.statements.flatMap(pairsIn);
    const isField = statement.node.parent?.type === "literal_value";
    return isField || !all.some((pair) => pair[0] === one && pair[1] !== other);
  });
}

/** The two sides of an assignment, and of each comparison in both orders. */
function pairsIn({ words, target, value }: GoStatement): readonly (readonly string[])[] {
  const comparisons = words
    .replace(/^(?:else )?if ?|\{$/g, "")
    .split(/&&|\|\|/)
    .map((part) => part.replace(/^\(/, "").split(/[<>]=?|[=!]=/))
    .filter((sides) => sides.length === 2)
    .flatMap((sides) => [sides, sides.toReversed()])
    // A local variable with such a name is about the node's own log.
    .filter(([side = ""]) => side.includes("."));
  return [[target, value], ...comparisons];
}
