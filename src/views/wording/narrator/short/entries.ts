import {
  entryAt,
  ignores,
  lastIndex,
  leaderOf,
  sameEntry,
  slice,
  termAt,
  type LogIndex,
  type Message,
} from "../../../../raft/index.ts";
import type { Say } from "../../index.ts";
import {
  distinctRangeWords,
  entryWords,
  nodeName,
  placedWords,
  rangeWords,
  termedRangeWords,
} from "./phrases.ts";
import { aside, neglect, remark, turningPoint, type Remark, type BoardStep } from "./remark.ts";

type AppendRequest = Extract<Message, { kind: "AppendEntries" }>;

/** Says what a node does with AppendEntries (§5.3). */
export function followerRemarks(
  step: BoardStep,
  request: AppendRequest,
  say: Say,
): readonly Remark[] {
  const { before, after } = step;
  const { term } = request;
  const [node, leader] = [nodeName(before.id), nodeName(request.from)];
  const isOld = term < before.currentTerm;
  if (isOld && !ignores(before, "old-terms-are-refused")) {
    const text = say(
      "{0} rejects the message: it is from term {1}, and {0} is already in term {2}.",
      node,
      term,
      before.currentTerm,
    );
    return [remark(text, "§5.1")];
  }
  if (after.role.kind === "leader") {
    return [
      remark(
        say("{0} ignores the message: it is the leader of term {1}, too.", node, term),
        "§5.2",
      ),
    ];
  }
  const rest = [...logRemarks(step, request, say), ...commitRemarks(step, say)];
  if (isOld) {
    const text = say(
      "{0} follows {1}, the leader of term {2}, although it is already in term {3}.",
      node,
      leader,
      term,
      before.currentTerm,
    );
    return [neglect(text, "old-terms-are-refused", say), ...rest];
  }
  if (before.role.kind === "candidate" && term === before.currentTerm) {
    return [
      remark(say("{0} gives up its election: {1} has won term {2}.", node, leader, term), "§5.2"),
      ...rest,
    ];
  }
  if (rest.length > 0) return rest;
  const text =
    leaderOf(before) === request.from && term === before.currentTerm
      ? say("{0} acknowledges the heartbeat.", node)
      : say("{0} follows {1}, the leader of term {2}.", node, leader, term);
  return [aside(text, "§5.2")];
}

function logRemarks(step: BoardStep, request: AppendRequest, say: Say): readonly Remark[] {
  const { id, log } = step.before;
  const { prevLogIndex, prevLogTerm } = request;
  const [node, leader] = [nodeName(id), nodeName(request.from)];
  const own = termAt(log, prevLogIndex);
  if (own === prevLogTerm) return changeRemarks(step, request, say);
  if (own === undefined) {
    return [
      remark(say("{0} rejects the message: it has no entry {1} yet.", node, prevLogIndex), "§5.3"),
    ];
  }
  const difference = say(
    "its entry {0} is from term {1}, and {2}'s is from term {3}",
    prevLogIndex,
    own,
    leader,
    prevLogTerm,
  );
  if (!ignores(step.before, "previous-entry-matches")) {
    return [remark(say("{0} rejects the message: {1}.", node, difference), "§5.3")];
  }
  const text = say("{0} accepts the message, although {1}.", node, difference);
  return [neglect(text, "previous-entry-matches", say), ...changeRemarks(step, request, say)];
}

function changeRemarks(step: BoardStep, request: AppendRequest, say: Say): readonly Remark[] {
  const { before, after, logs } = step;
  const { prevLogIndex, entries } = request;
  if (entries.length === 0) return [];
  const node = nodeName(before.id);
  const [end, last] = [lastIndex(before.log), prevLogIndex + entries.length];
  const firstNew =
    prevLogIndex +
    1 +
    entries.findIndex(({ term }, at) => termAt(before.log, prevLogIndex + 1 + at) !== term);
  const written = { log: after.log, others: [before.log, ...logs] };
  const appended = (first: LogIndex): readonly Remark[] =>
    first > last
      ? []
      : [
          remark(
            say("{0} appends {1}.", node, distinctRangeWords(written, first, last, say)),
            "§5.3",
          ),
        ];
  const mistaken = mistakenRemarks(step, request, say);
  if (firstNew === prevLogIndex) {
    if (lastIndex(after.log) < end) {
      const text = say(
        "{0} deletes {1}, although nothing conflicts.",
        node,
        rangeWords(last + 1, end, say),
      );
      return [neglect(text, "only-conflicts-truncate", say)];
    }
    if (mistaken.length > 0) return mistaken;
    const held = distinctRangeWords(written, prevLogIndex + 1, last, say);
    return last < end
      ? [
          remark(
            say(
              "{0} already has {1}. Nothing conflicts, so it keeps the rest of its log.",
              node,
              held,
            ),
            "Figure 2",
          ),
        ]
      : [aside(say("{0} already has {1}.", node, held), "§5.3")];
  }
  if (firstNew > end) return [...mistaken, ...appended(firstNew)];
  const [own = 0, theirs = 0] = [
    termAt(before.log, firstNew),
    entries[firstNew - prevLogIndex - 1]?.term,
  ];
  const leader = nodeName(request.from);
  if (termAt(after.log, firstNew) === own) {
    const text = say(
      "{0} keeps its entry {1} from term {2}, although {3}'s is from term {4}.",
      node,
      firstNew,
      own,
      leader,
      theirs,
    );
    return [neglect(text, "conflicts-are-replaced", say), ...appended(end + 1)];
  }
  const text = say(
    "{0} deletes {1}, because {2}'s entry {3} is from term {4}.",
    node,
    termedRangeWords(firstNew, slice(before.log, firstNew), say),
    leader,
    firstNew,
    theirs,
  );
  return [
    turningPoint(text, "§5.3"),
    ...appended(firstNew),
    ...inheritedCommitRemarks(step, firstNew, say),
  ];
}

/** Only two leaders of one term can make different entries with the same index and term. */
function mistakenRemarks(
  { after: { id, log } }: BoardStep,
  { prevLogIndex, entries }: AppendRequest,
  say: Say,
): readonly Remark[] {
  return entries
    .flatMap((entry, at) => {
      const index = prevLogIndex + 1 + at;
      const own = entryAt(log, index);
      if (own?.term !== entry.term || sameEntry(own, entry)) return [];
      const text = say(
        "{0} keeps {1} as entry {2}, and does not store {3}. Index and term are the same, so it takes them for one entry.",
        nodeName(id),
        entryWords(own, index),
        index,
        entryWords(entry, index),
      );
      return [turningPoint(text, "§5.3")];
    })
    .slice(-1);
}

/** The board shows an entry as committed if it has replaced a committed one. */
function inheritedCommitRemarks(
  { before, after }: BoardStep,
  index: LogIndex,
  say: Say,
): readonly Remark[] {
  const entry = entryAt(after.log, index);
  if (entry === undefined || Math.min(before.commitIndex, after.commitIndex) < index) return [];
  const text = say(
    "A commit index never goes back, so {0} now takes {1} for committed.",
    nodeName(after.id),
    placedWords({ index, entry }, say),
  );
  return [turningPoint(text, "")];
}

function commitRemarks({ before, after }: BoardStep, say: Say): readonly Remark[] {
  if (after.commitIndex <= before.commitIndex) return [];
  return [
    aside(say("{0}'s commit index is now {1}.", nodeName(after.id), after.commitIndex), "§5.3"),
  ];
}
