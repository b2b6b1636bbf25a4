import type { Coming, Missing } from "../../run/history/index.ts";
import type { Outlook } from "../panel/index.ts";
import { unreachable, type NodeId } from "../../raft/index.ts";
import type { Words } from "./words.ts";

/** What must happen next, as sentences. `at` is the time, if it is already known. */
export function outlookTexts(coming: readonly Coming[], words: Words): readonly Outlook[] {
  return coming.flatMap((each) => textsOf(each, words));
}

function textsOf(coming: Coming, words: Words): readonly Outlook[] {
  const { say, nameOf } = words;
  switch (coming.kind) {
    case "down":
      return [
        line("§5.5", say("{0} is down, and stays so until it is restarted.", nameOf(coming.node))),
      ];
    case "arrives":
      return [arrivalText(coming, words)];
    case "renewed": {
      const { node, arrival } = coming;
      const text = say(
        "{0} hears {1}, and its election timeout begins anew.",
        nameOf(node),
        nameOf(arrival.from),
      );
      return [line("§5.2", text, arrival.at)];
    }
    case "stands": {
      const { node, term, at, asks } = coming;
      const text = asks
        ? say(
            "{0} asks who would vote for it, unless a leader's message arrives before.",
            nameOf(node),
          )
        : say(
            "{0} becomes a candidate in term {1}, unless a leader's message arrives before.",
            nameOf(node),
            term,
          );
      return [line(asks ? "dissertation §9.6" : "§5.2", text, at)];
    }
    case "learns":
      return [
        line("§6", say("{0} never becomes a candidate: it has no vote.", nameOf(coming.node))),
      ];
    case "needsVotes":
      return [line("§5.2", votesText(coming.node, coming.missing, words))];
    case "cannotWin": {
      const text = say(
        "{0} can no longer win term {1}: too few votes are left.",
        nameOf(coming.node),
        coming.term,
      );
      return [line("§5.2", text)];
    }
    case "needsCopies":
      return copiesTexts(coming, words);
    case "needsOwnEntry": {
      const { leader, first, term } = coming;
      const text = say(
        "Entry {0} is of an earlier term: it is committed with the first entry that {1} adds in term {2}.",
        first,
        nameOf(leader),
        term,
      );
      return [line("§5.4.2", text)];
    }
    case "cutOff":
      return cutOffTexts(coming, words);
    case "outdated": {
      const text = say(
        "{0} leads until it hears of term {1}, in which others are already.",
        nameOf(coming.leader),
        coming.term,
      );
      return [line("§5.1", text)];
    }
    case "idle":
      return [
        line("§5.3", say("Nothing, until a client asks for something, or a node or a link fails.")),
      ];
    case "needsNodes":
      return [line("§5.1", nodesText(coming.count, words))];
    case "apart":
      return [
        line(
          "§5.1",
          say("Nothing: no majority can be reached until links between the nodes are mended."),
        ),
      ];
    case "final":
      return finalTexts(coming.index, coming.unaware, words);
    case "replaced": {
      const text = say(
        "It is replaced as soon as {0} has another entry {1} and sends it.",
        nameOf(coming.leader),
        coming.index,
      );
      return [line("§5.3", text)];
    }
    default:
      return unreachable(coming);
  }
}

function arrivalText(
  { node, was, arrival }: Extract<Coming, { readonly kind: "arrives" }>,
  { say, nameOf }: Words,
): Outlook {
  const [name, from] = [nameOf(node), nameOf(arrival.from)];
  const { at, role, term, commitIndex } = arrival;
  if (role === "leader" && was.role !== "leader") {
    return line("§5.2", say("{0} leads term {1}: the vote of {2} arrives.", name, term, from), at);
  }
  if (role === "candidate" && was.role !== "candidate") {
    const text = say("{0} becomes a candidate in term {1}: it hears {2}.", name, term, from);
    return line("§5.2", text, at);
  }
  if (role === "follower" && was.role !== "follower") {
    const text = say("{0} becomes a follower in term {1}: it hears {2}.", name, term, from);
    return line("§5.1", text, at);
  }
  if (term > was.term) {
    return line("§5.1", say("{0} adopts term {1}: it hears {2}.", name, term, from), at);
  }
  const text =
    role === "leader"
      ? say("{0} commits all up to entry {1}: {2} has stored it.", name, commitIndex, from)
      : say("{0} learns from {2} that all up to entry {1} is committed.", name, commitIndex, from);
  return line("§5.3", text, at);
}

function votesText(node: NodeId, { count, of }: Missing, words: Words): string {
  const { say, nameOf } = words;
  const [name, names] = [nameOf(node), listed(of, words)];
  if (count === null) {
    return say(
      "{0} leads once a majority of the old members and one of the new vote for it.",
      name,
    );
  }
  if (count === of.length)
    return say("{0} leads as soon as it has the votes of {1}, too.", name, names);
  return count === 1
    ? say("{0} leads as soon as one more of {1} votes for it.", name, names)
    : say("{0} leads as soon as {1} more of {2} vote for it.", name, count, names);
}

function copiesTexts(
  { leader, first, index, missing }: Extract<Coming, { readonly kind: "needsCopies" }>,
  words: Words,
): readonly Outlook[] {
  const copies = line("§5.3", copiesText(index, words.nameOf(leader), missing, words));
  if (first === index) return [copies];
  const text = words.say("This also commits the earlier entries, from {0} on.", first);
  return [copies, line("§5.4.2", text)];
}

/** A copy counts only after the leader has heard of it. */
function copiesText(index: number, leader: string, { count, of }: Missing, words: Words): string {
  const { say } = words;
  const names = listed(of, words);
  if (count === null) {
    return say(
      "Entry {0} is committed as soon as {1} knows it to be stored by a majority of the old members and one of the new.",
      index,
      leader,
    );
  }
  if (count === of.length) {
    return say(
      "Entry {0} is committed as soon as {1} knows that {2} stored it, too.",
      index,
      leader,
      names,
    );
  }
  return count === 1
    ? say(
        "Entry {0} is committed as soon as {1} knows that one more of {2} stored it.",
        index,
        leader,
        names,
      )
    : say(
        "Entry {0} is committed as soon as {1} knows that {2} more of {3} stored it.",
        index,
        leader,
        count,
        names,
      );
}

function cutOffTexts(
  { leader, by, stepsDown }: Extract<Coming, { readonly kind: "cutOff" }>,
  { say, nameOf }: Words,
): readonly Outlook[] {
  const name = nameOf(leader);
  const text =
    by === "links"
      ? say("{0} commits nothing until the links to a majority are mended.", name)
      : say("{0} commits nothing until more nodes are up.", name);
  if (!stepsDown) return [line("§5.3", text)];
  const then = say("{0} steps down once it has heard no majority for an election timeout.", name);
  return [line("§5.3", text), line("dissertation §6.2", then)];
}

function nodesText(
  count: Extract<Coming, { readonly kind: "needsNodes" }>["count"],
  { say }: Words,
): string {
  if (count === null) {
    return say("Nothing, until a majority of the old members and one of the new are up.");
  }
  const { up, of, needed } = count;
  return needed - up === 1
    ? say(
        "Nothing, until one more node is up: {0} of {1} are, and a majority is {2}.",
        up,
        of,
        needed,
      )
    : say(
        "Nothing, until {3} more nodes are up: {0} of {1} are, and a majority is {2}.",
        up,
        of,
        needed,
        needed - up,
      );
}

function finalTexts(index: number, unaware: readonly NodeId[], words: Words): readonly Outlook[] {
  const { say } = words;
  const stays = line("§5.4.1", say("Nothing: entry {0} is committed, and stays.", index));
  if (unaware.length === 0) return [stays];
  const names = listed(unaware, words);
  return [stays, line("§5.3", say("The leader's next messages tell {0} about the commit.", names))];
}

function listed(nodes: readonly NodeId[], { nameOf }: Words): string {
  return nodes.map((node) => nameOf(node)).join(", ");
}

function line(section: string, text: string, at: number | null = null): Outlook {
  return { text, section, at };
}
