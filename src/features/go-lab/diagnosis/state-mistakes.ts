import { restartFlawIn } from "../faults/restart-flaws.ts";
import {
  declarationLineOf,
  stuckEntrySymptoms,
  wrongEntrySymptoms,
  type LineInFunction,
  type MistakePattern,
  type Symptom,
} from "./mistake-pattern.ts";
import {
  anyMatches,
  changesVariable,
  goStatementsIn,
  isInGoroutine,
  statementsAfter,
  statementsBefore,
  withCalleeStatements,
} from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";
import { normalizeNames, type GoStatement, type StudentFunction } from "../lab/student-function.ts";

const ofLostVote: readonly Symptom[] = [
  "terms-never-go-back",
  "one-vote-per-term",
  "vote-is-saved",
];
const ofLostLog: readonly Symptom[] = [
  ...wrongEntrySymptoms,
  "entries-are-saved",
  "log-survives-restart",
];
const ofOldEntry: readonly Symptom[] = ["lowIndex", "applyOrder", "applied-in-order"];

/** The finding about a panic names this mistake by itself. */
const ofLostOffset: readonly Symptom[] = [
  ...stuckEntrySymptoms,
  ...ofLostLog,
  "applyOrder",
  "request-describes-own-log",
  "snapshot-reaches-follower",
  "start-returns-index",
];

/** Mistakes in saving the state, and in snapshots. */
export const stateMistakes: readonly MistakePattern[] = [
  {
    rule: "log-survives-restart",
    symptoms: [...ofLostVote, ...ofLostLog, "noAgreement"],
    needs: ["restart"],
    text: "is still empty, so a node forgets its term, its vote and its log when it restarts",
    find(code) {
      const all = goStatementsIn(code);
      if (anyMatches(all, /\.decode\(|unmarshal/)) return [];
      const name = anyMatches(all, /\.save\w{0,20}\(/) ? /^readPersist$/ : /^(?:readP|p)ersist$/;
      // The lab's skeleton only returns if there is no saved state.
      const isEmpty = ({ statements }: StudentFunction) =>
        statements.every(({ words }) => /^(?:if\b|return$)/.test(words)) &&
        statements.every(({ calls }) => calls.every((called) => called === "len"));
      return code.declared
        .filter((each) => name.test(each.name) && isEmpty(each))
        .map(declarationLineOf);
    },
  },
  {
    rule: "log-survives-restart",
    symptoms: [...ofLostVote, ...ofLostLog, "noAgreement", "badIndex"],
    needs: ["restart"],
    text: "overwrites what readPersist has restored. Initial values must be set before the saved state is read",
    find(code) {
      const read = readsState(code);
      return (read === undefined ? [] : statementsAfter(read)).filter((each) => {
        // A node that has restored its state may have returned by now.
        if (anyMatches(statementsBefore(each), /^return\b/)) return false;
        const isFirstValue = /^(?:0$|-1$|make\(|\[\]|append\(rf\.log,)/.test(each.value);
        const isSaved = /^rf\.(?:currentterm|votefor|log)$/.test(each.target);
        return isSaved && isFirstValue && each.heads.length === 0;
      });
    },
  },
  {
    rule: "save-keeps-snapshot",
    symptoms: [],
    needs: ["restart", "snapshot"],
    text: "does not read the saved snapshot with ReadSnapshot, so after a restart the next save passes an empty one",
    find: unreadSnapshot,
  },
  {
    rule: "applied-in-order",
    symptoms: ofLostOffset,
    needs: ["restart", "snapshot"],
    text: "overwrites an index that readPersist has restored from the snapshot",
    find: overwrittenIndexes,
  },
  {
    rule: "request-describes-own-log",
    symptoms: [
      ...stuckEntrySymptoms,
      ...wrongEntrySymptoms,
      ...ofOldEntry,
      "badIndex",
      "wrongIndex",
      "wrongCandidacy",
      "start-returns-index",
      "snapshot-reaches-follower",
      "previous-entry-is-checked",
      "vote-for-up-to-date-log",
      "up-to-date-log-gets-vote",
    ],
    needs: ["snapshot"],
    text: "uses a position in the log slice as a log index, but after a snapshot they differ",
    find: withoutOffset,
  },
  {
    rule: "applied-in-order",
    symptoms: [...ofOldEntry, "committed-is-applied", "noAgreement"],
    needs: ["restart", "snapshot"],
    text: "leaves lastApplied at 0 after a restart, but it must begin at the last index of the snapshot",
    mayBeAnywhere: true,
    find(code) {
      // A program that ignores snapshots has all its entries from the first one on.
      if (code.named("Snapshot").some(({ statements }) => statements.length === 0)) return [];
      const starting = withCalleeStatements(code.make?.statements.filter(isInline) ?? [], code);
      if (starting.some(raisesLastApplied) || catchesUp(code)) return [];
      const inMake = starting.filter(({ owner }) => owner === code.make);
      const zero = inMake.filter(({ target }) => target.endsWith("lastapplied"));
      return [...zero, ...inMake.filter(({ words }) => words.includes("readpersist("))];
    },
  },
  {
    rule: "snapshot-is-newer",
    symptoms: ofOldEntry,
    needs: ["snapshot"],
    text: "installs a snapshot without checking that it is newer than what the node has",
    find(code) {
      const isChecked = withCalleeStatements(installers(code), code).some(({ words }) => {
        const compares = /[<>](?!-)/.test(words) && !words.startsWith("for");
        return compares && /include|snap/.test(words) && !/len(?:gth)?\(|lastlog/.test(words);
      });
      return isChecked ? [] : installations(code).filter(({ owner }) => /^[A-Z]/.test(owner.name));
    },
  },
  {
    rule: "entries-are-saved",
    symptoms: [...ofLostLog, "noAgreement"],
    needs: ["restart"],
    text: "changes the log, and nothing seems to save it afterwards",
    find: (code) => unsaved(/^rf\.log$/, code),
  },
  {
    rule: "vote-is-saved",
    symptoms: ofLostVote,
    needs: ["restart"],
    text: "changes the term or the vote, and nothing seems to save it afterwards",
    find: (code) => unsaved(/^rf\.(?:currentterm|votefor)$/, code),
  },
];

function named(pattern: RegExp, code: StudentCode): readonly GoStatement[] {
  return goStatementsIn(code).filter(({ owner }) => pattern.test(owner.name));
}

function readsState({ make }: StudentCode): GoStatement | undefined {
  return make?.statements.findLast(({ words }) => words.includes("readpersist("));
}

/** The location in Make, if each save passes a field as the snapshot, and nothing fills that field at a restart. */
function unreadSnapshot(code: StudentCode): readonly LineInFunction[] {
  const all = goStatementsIn(code);
  const passed = all
    .filter(({ calls }) => calls.includes("Save") || calls.includes("SaveStateAndSnapshot"))
    .map(({ words }) => words.slice(words.lastIndexOf(",") + 1, -1));
  const field = passed.find((each) => /^rf\.\w+$/.test(each));
  if (code.make === undefined || field === undefined || passed.includes("nil")) return [];
  const decoding = all.filter(({ owner }) => owner.code.includes(".Decode("));
  const isRestored =
    anyMatches(all, /\.readsnapshot\(/) ||
    decoding.some(({ target, words }) => target === field || words.includes(`&${field})`));
  return isRestored ? [] : [readsState(code) ?? declarationLineOf(code.make)];
}

function overwrittenIndexes(code: StudentCode): readonly GoStatement[] {
  const flaw = restartFlawIn(code);
  if (flaw?.kind !== "overwritten") return [];
  return goStatementsIn(code).filter(({ owner, line }) => {
    return owner.file === flaw.at.file && line.number === flaw.at.line;
  });
}

function isInline(statement: GoStatement): boolean {
  return !isInGoroutine(statement);
}

function installers(code: StudentCode): readonly GoStatement[] {
  return named(/^(?!send|call)\w{0,20}InstallSnap/i, code);
}

/** The line in which the handler takes over the index of a snapshot. */
function installations(code: StudentCode): readonly GoStatement[] {
  return installers(code)
    .filter(({ target, value }) => {
      return target.startsWith("rf.") && /^(?!rf\.)\w+\.lastincludeindex$/.test(value);
    })
    .slice(0, 1);
}

function raisesLastApplied(statement: GoStatement): boolean {
  const { target, value } = statement;
  const changes = changesVariable(statement, "appl") || target.includes("lastappl");
  return changes && !/^(?:0|-1)$|^make|cond|applych/.test(value) && !statement.words.includes("++");
}

/** Whether other code may move lastApplied to the snapshot, such as the code that applies entries. */
function catchesUp(code: StudentCode): boolean {
  const others = code.functions.filter(({ name }) => !/InstallSnap|^Snapshot$/.test(name));
  const hasSetter = goStatementsIn(code).some((each) => {
    const { owner, target, value } = each;
    if (target !== "rf.lastapplied" || owner.name === "Snapshot") return false;
    const isReturned = statementsBefore(each).some(({ words }) => {
      const [names = "", call = ""] = words.split(":=");
      return names.split(",").includes(value) && /^rf\.\w+\(/.test(call);
    });
    return isReturned || owner.parameters.some(({ name }) => normalizeNames(name) === value);
  });
  return (
    hasSetter ||
    !anyMatches(goStatementsIn(code), /rf\.lastapplied/) ||
    others
      .flatMap(({ statements }) => statements)
      .some(({ words }) => {
        const isMoved =
          /lastapplied[=<](?!=?rf\.commit)|>=?rf\.lastapplied|max\(rf\.lastapplied/.test(words);
        return isMoved && /include|snap|first|base|start|offset|log\[0\]/.test(words);
      })
  );
}

const saves = /persist\w{0,20}\(|\.save\w{0,20}\(/;

function unsaved(field: RegExp, code: StudentCode): readonly GoStatement[] {
  // If nobody calls persist, that is the very mistake.
  if (!code.declared.some((each) => each.code.includes(".Encode("))) return [];
  const node = code.functions.find(({ name }) => name === "GetState")?.type ?? "Raft";
  const savesIn = (lines: readonly GoStatement[]) =>
    anyMatches(withCalleeStatements(lines, code), saves);
  const isSavedAbove = (owner: StudentFunction, depth: number): boolean =>
    code.callsOf(owner).some((call) => {
      const {
        owner: caller,
        node: { type },
      } = call;
      if (type === "go_statement") return false;
      // First values and restored values need no saving.
      if (caller === code.make || caller.code.includes(".Decode(")) return true;
      const isSaved =
        anyMatches(caller.statements, saves) || savesIn(statementsAfter(call).filter(isInline));
      return isSaved || (depth > 0 && isSavedAbove(caller, depth - 1));
    });
  return goStatementsIn(code).filter((each) => {
    const { owner, target, words } = each;
    if (!field.test(target || words.replace(/\+\+$|\+=1$/, ""))) return false;
    // Make has no receiver, and a log of its own type leaves the saving to the node.
    if (owner.type !== node || owner.code.includes(".Decode(")) return false;
    const deferred = owner.statements.some((other) => other.words.startsWith("defer func"));
    const own = owner.statements.filter((other) => deferred || other.words.startsWith("defer"));
    return !savesIn([...own, ...statementsAfter(each)]) && !isSavedAbove(owner, 1);
  });
}

const indexes =
  /\b\w{1,20}\.(?:prevlogindex|lastlogindex|leadercommit)|rf\.(?:commitindex|lastapplied|nextindex\[\w{1,20}\])/g;

/** Whether an index, written `@` here, is a position in the log, or meets its length `#` with no offset. */
function mixesPositions(words: string): boolean {
  const short = words.replaceAll(indexes, "@").replaceAll(/len\(rf\.log\)(?:[+-]1)?/g, "#");
  return [
    /rf\.log\[:?@(?:[+-]1)?:?\]/,
    /(?:if |&&|\|\||min\()(?:@(?:[<>]=?|,)#|#(?:[<>]=?|,)@)[{&|)]/,
    /^(?:@|lastlogindex)[:=]#$/,
  ].some((pattern) => pattern.test(short));
}

/** A program that does this more often counts its indexes from the snapshot on purpose. */
const maxMixed = 4;

function withoutOffset(code: StudentCode): readonly GoStatement[] {
  const trims = withCalleeStatements(named(/^Snapshot$/, code), code).some(
    ({ target }) => target === "rf.log",
  );
  // Some programs keep positions in nextIndex, and shift them at each snapshot.
  const shiftsPositions = withCalleeStatements(named(/^Snapshot$/, code), code).some(
    ({ words, target, value }) => {
      const isLowered = words.includes("]-=") || value.startsWith(`${target}-`);
      return words.startsWith("rf.nextindex[") && isLowered;
    },
  );
  if (shiftsPositions) return [];
  const mixed = goStatementsIn(code).filter(({ owner, heads, words, target, value }) => {
    // The code may have checked that there is no snapshot, or have moved the request's index into the slice.
    if (anyMatches(heads, /(?:include|snap)\w{0,12}(?:==|<=?)(?:0|-1|nil)/)) return false;
    if (anyMatches(owner.statements, /^\w{1,20}\.prevlogindex-=/)) return false;
    const isReturned =
      owner === code.start && target === "index" && /^len\(rf\.log\)(?:-1)?$/.test(value);
    return owner !== code.make && (isReturned || mixesPositions(words));
  });
  return trims && mixed.length <= maxMixed ? mixed : [];
}
