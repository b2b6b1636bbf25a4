import type { Prediction, QuorumShortfall } from "../../../run/history/index.ts";
import { unreachable, type NodeId } from "../../../raft/index.ts";
import { joinWithAnd, type ForecastSentence } from "../index.ts";
import { byMemberOrder, type FormatContext } from "./format-context.ts";

/** What must happen next, as sentences. `at` is the time, if it is already known. */
export function forecastTexts(
  predictions: readonly Prediction[],
  format: FormatContext,
): readonly ForecastSentence[] {
  return predictions.flatMap((each) => textsOf(each, format));
}

function textsOf(prediction: Prediction, format: FormatContext): readonly ForecastSentence[] {
  const { nameOf } = format;
  switch (prediction.kind) {
    case "down":
      return [line("§5.5", `${nameOf(prediction.node)} stays down until it is restarted.`)];
    case "arrives":
      return [unlessOvertaken(arrivalText(prediction, format))];
    case "renewed": {
      const { node, arrival } = prediction;
      const text = `${nameOf(node)} hears from ${nameOf(arrival.from)} and resets its election timer.`;
      return [line("§5.2", text, arrival.at)];
    }
    case "stands": {
      const { node, term, at, asks } = prediction;
      const text = asks
        ? `${nameOf(node)} asks who would vote for it, unless a message reaches it first.`
        : `${nameOf(node)} becomes a candidate in term ${term}, unless a message reaches it first.`;
      return [line(asks ? "dissertation §9.6" : "§5.2", text, at)];
    }
    case "learns":
      return [
        line("§6", `${nameOf(prediction.node)} does not become a candidate while it has no vote.`),
      ];
    case "needsVotes":
      return [line("§5.2", votesText(prediction.node, prediction.missing, format))];
    case "cannotWin": {
      const text = `${nameOf(prediction.node)} cannot win term ${prediction.term} for now: too few of the nodes that it reaches can still vote for it.`;
      return [line("§5.2", text)];
    }
    case "needsCopies":
      return copiesTexts(prediction, format);
    case "needsOwnEntry": {
      const { leader, first, term } = prediction;
      const text = `Entry ${first} is from an earlier term, so the commit index of ${nameOf(leader)} reaches it only with an entry of term ${term}.`;
      return [line("§5.4.2", text)];
    }
    case "cutOff":
      return cutOffTexts(prediction, format);
    case "outdated": {
      const text = `${nameOf(prediction.leader)} stays leader until it learns of a newer term. Another node is in term ${prediction.term}.`;
      return [line("§5.1", text)];
    }
    case "idle":
      return [line("§5.3", "Nothing, until a client sends a request or a node or link fails.")];
    case "needsNodes":
      return [line("§5.1", neededNodesText(prediction.count))];
    case "apart":
      return [line("§5.1", "No new entry can be committed while no node can reach a majority.")];
    case "final":
      return finalTexts(prediction.index, prediction.unaware, format);
    case "replaced": {
      const text = `It will be replaced if ${nameOf(prediction.leader)} commits its own entry ${prediction.index}.`;
      return [line("§5.3", text)];
    }
    default:
      return unreachable(prediction);
  }
}

/** Only the messages in flight are known. One that is sent later may be faster. */
function unlessOvertaken(sentence: ForecastSentence): ForecastSentence {
  return { ...sentence, text: `${sentence.text} A later message could still come first.` };
}

function arrivalText(
  { node, was, arrival }: Extract<Prediction, { readonly kind: "arrives" }>,
  { nameOf }: FormatContext,
): ForecastSentence {
  const [name, from] = [nameOf(node), nameOf(arrival.from)];
  const { at, role, term, commitIndex } = arrival;
  if (role === "leader" && was.role !== "leader") {
    return line("§5.2", `${name} wins term ${term} when ${from}'s vote arrives.`, at);
  }
  if (role === "candidate" && was.role !== "candidate") {
    const text = `${name} becomes a candidate in term ${term} when it hears from ${from}.`;
    return line("§5.2", text, at);
  }
  if (role === "follower" && was.role !== "follower") {
    const text = `${name} becomes a follower in term ${term} when it hears from ${from}.`;
    return line("§5.1", text, at);
  }
  if (term > was.term) {
    return line("§5.1", `${name} moves to term ${term} when it hears from ${from}.`, at);
  }
  const text =
    role === "leader"
      ? `${name} commits up to entry ${commitIndex} when ${from} acknowledges it.`
      : `${name} learns from ${from} that entries up to ${commitIndex} are committed.`;
  return line("§5.3", text, at);
}

function votesText(node: NodeId, { count, of }: QuorumShortfall, format: FormatContext): string {
  const { nameOf } = format;
  const [name, names] = [nameOf(node), listed(of, format)];
  if (count === null) {
    return `${name} wins once majorities of both the old and the new members vote for it.`;
  }
  if (count === of.length) return `${name} wins as soon as it gets a vote from ${names}.`;
  return count === 1
    ? `${name} wins with one more vote, from any of ${names}.`
    : `${name} wins with ${count} more votes, from any of ${names}.`;
}

function copiesTexts(
  { leader, first, index, missing }: Extract<Prediction, { readonly kind: "needsCopies" }>,
  format: FormatContext,
): readonly ForecastSentence[] {
  const copies = line("§5.3", copiesText(index, format.nameOf(leader), missing, format));
  if (first === index) return [copies];
  const text = `The commit index of ${format.nameOf(leader)} then covers the earlier entries too, starting at entry ${first}.`;
  return [copies, line("§5.4.2", text)];
}

/** A copy counts only after the leader has heard of it. */
function copiesText(
  index: number,
  leader: string,
  { count, of }: QuorumShortfall,
  format: FormatContext,
): string {
  const names = listed(of, format);
  if (count === null) {
    return `Entry ${index} is committed as soon as ${leader} learns that majorities of both the old and the new members have stored it.`;
  }
  if (count === of.length) {
    return `Entry ${index} is committed as soon as ${leader} learns that it is stored on ${names}.`;
  }
  return count === 1
    ? `Entry ${index} is committed as soon as ${leader} learns that one of ${names} has stored it.`
    : `Entry ${index} is committed as soon as ${leader} learns that ${count} of ${names} have stored it.`;
}

function cutOffTexts(
  { leader, by, stepsDown }: Extract<Prediction, { readonly kind: "cutOff" }>,
  { nameOf }: FormatContext,
): readonly ForecastSentence[] {
  const name = nameOf(leader);
  const text =
    by === "links"
      ? `${name} cannot commit until a majority answers it again.`
      : `${name} cannot commit until more nodes are up.`;
  const then = !stepsDown
    ? "Without check-quorum, it stays leader until it learns of a newer term."
    : `${name} steps down if it does not hear from a majority within an election timeout.`;
  return [line("§5.3", text), line("dissertation §6.2", then)];
}

function neededNodesText(
  count: Extract<Prediction, { readonly kind: "needsNodes" }>["count"],
): string {
  if (count === null) {
    return "No new entry can be committed until majorities of both the old and the new members are up.";
  }
  const { up, of, needed } = count;
  return needed - up === 1
    ? `No new entry can be committed until one more node is up (${up} of ${of} now; a majority is ${needed}).`
    : `No new entry can be committed until ${needed - up} more nodes are up (${up} of ${of} now; a majority is ${needed}).`;
}

function finalTexts(
  index: number,
  unaware: readonly NodeId[],
  format: FormatContext,
): readonly ForecastSentence[] {
  const stays = line("§5.4.1", `Nothing: entry ${index} is committed, so it is permanent.`);
  if (unaware.length === 0) return [stays];
  const names = listed(unaware, format);
  return [
    stays,
    line(
      "§5.3",
      `Not known yet to ${names}. A new leader learns it by committing its own entry, and a follower from a leader that knows.`,
    ),
  ];
}

function listed(nodes: readonly NodeId[], { nameOf }: FormatContext): string {
  return joinWithAnd(nodes.toSorted(byMemberOrder).map(nameOf));
}

function line(section: string, text: string, at: number | null = null): ForecastSentence {
  return { text, section, at };
}
