import { invariant, type NodeId, type Term } from "../../../raft/index.ts";
import type { BoardSpot, Film } from "../pages/practice/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { explainLogInvariant, type LogFlaw } from "./log-flaws.ts";
import { commonPrefixLength, type GeneratedLog } from "./reachable-states.ts";
import { FilmRecorder } from "./film-recorder.ts";

/**
 * Starts from three logs that can occur, in which the node has all entries before the flaw. The leader of
 * the flaw's term then sends its entries, and the node refuses them.
 */
export function* refusalFilm(nodes: readonly GeneratedLog[], flaw: LogFlaw): Generator<void, Film> {
  const { node, index, term, witness } = flaw;
  const others = nodes.filter((each) => each !== node);
  const leader = others.find((each) => each === witness) ?? others[0];
  const voter = others.find((each) => each !== leader);
  invariant(leader !== undefined && voter !== undefined, "there are three nodes");
  const kept = node.log.slice(0, index - 1);
  const base = witness.log.slice(
    0,
    witness.log.findIndex((each) => each >= term),
  );
  const start = nodes.map(({ id, log }) => {
    if (id === node.id) return { id, log: kept, currentTerm: Math.max(term - 1, ...kept) };
    // The voter keeps only what both others have, so that it could have elected all their leaders.
    const shared = base.slice(
      0,
      Math.min(commonPrefixLength(base, log), commonPrefixLength(base, kept)),
    );
    return { id, log: id === leader.id ? base : shared, currentTerm: term - 1 };
  });
  const recorder = new FilmRecorder(start);
  yield;
  const setup = { recorder, flaw, leader: leader.id, voter: voter.id };
  if (flaw.rule === "falling") showStaleLeader(setup, Math.max(...kept));
  else showMismatch(setup);
  const text = `${nodeName(node.id)} cannot get the log of the question in this way.`;
  return recorder.film("A node refuses the step that these logs need", [
    { text, section: "" },
    explainLogInvariant(flaw.rule),
  ]);
}

interface RefusalSetup {
  readonly recorder: FilmRecorder;
  readonly flaw: LogFlaw;
  readonly leader: NodeId;
  readonly voter: NodeId;
}

function showStaleLeader(setup: RefusalSetup, newerTerm: Term): void {
  const { recorder, flaw, leader, voter } = setup;
  recorder.elect(leader, flaw.term, [voter]);
  recorder.fill(leader, flaw.index);
  // The node has entries of a newer term, so the voter has helped to elect that term's leader. It times
  // out once more, because a vote for itself in that very term would contradict this.
  recorder.raiseTerm(voter, newerTerm + 1);
  recorder.play(`crash ${voter}`, `restart ${voter}`, "lose all to all");
  showStart(setup);
  const text = `${nodeName(flaw.node.id)} is in term ${newerTerm}, so it rejects a request from term ${flaw.term}.`;
  showRefusal(setup, { text, section: "§5.1" });
}

function showMismatch(setup: RefusalSetup): void {
  const { recorder, flaw, leader, voter } = setup;
  const { node, term, witness } = flaw;
  const first = witness.log.indexOf(term) + 1;
  showStart(setup);
  recorder.showElection(leader, term, [voter]);
  const text = `The request needs an entry of term ${witness.log[first - 2] ?? 0} at index ${first - 1}, just before the new one. ${nodeName(node.id)} has no such entry.`;
  showRefusal(setup, { text, section: "§5.3" });
  recorder.play(`talk ${leader} ${node.id}`, "lose all to all");
  recorder.show(
    `${nodeName(leader)} goes back, and sends earlier entries too. ${nodeName(node.id)} now has an entry of term ${term}, but only after the same entries as the leader.`,
    [],
    [{ kind: "entry", node: node.id, index: first }],
  );
}

function showStart({ recorder, flaw: { node, index, term } }: RefusalSetup): void {
  const text = `This run begins earlier, with logs that can occur. To get its log of the question, ${nodeName(node.id)} needs an entry of term ${term} at index ${index}.`;
  recorder.showStart(text, [{ kind: "node", node: node.id }]);
}

function showRefusal({ recorder, flaw, leader, voter }: RefusalSetup, why: CitedSentence): void {
  const { id } = flaw.node;
  const underWay = (): readonly BoardSpot[] =>
    recorder.board.messages.map(({ key }) => ({ kind: "message", key }));
  recorder.play(`wake ${leader}`, `lose ${leader} to ${voter}`);
  recorder.show(
    `${nodeName(leader)}, the leader of term ${flaw.term}, sends AppendEntries to ${nodeName(id)}.`,
    [],
    underWay(),
  );
  recorder.play(`deliver ${leader} to ${id}`);
  recorder.show(`${nodeName(id)} refuses, and its log stays as it is.`, [why], underWay());
}
