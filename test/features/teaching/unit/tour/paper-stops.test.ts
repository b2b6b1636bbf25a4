import assert from "node:assert/strict";
import { test } from "node:test";
import { Checker, checks } from "../../../../../src/rules/checks/index.ts";
import { ballotsOf, History, type Moment } from "../../../../../src/run/history/index.ts";
import { slice, termAt } from "../../../../../src/raft/index.ts";
import { paperTourBeats } from "../../../../../src/features/teaching/tour/paper-beats.ts";
import {
  paperTourStops,
  type TourStop,
} from "../../../../../src/features/teaching/tour/paper-stops.ts";
import {
  recordTour,
  tourStopIds,
  type RecordedTour,
  type TourStopId,
} from "../../../../../src/features/teaching/tour/record-paper-tour.ts";

function recorded(): RecordedTour {
  const steps = recordTour();
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

const tour = recorded();
const { seqs, participants, members, events } = tour;
const history = new History();
for (const event of events) history.take(event);

const stops = paperTourStops(tour, (id) => id);

function at(id: TourStopId): Moment {
  return history.moment(seqs[id]);
}

function stop(id: TourStopId): TourStop {
  const found = stops.find((each) => each.id === id);
  assert(found, id);
  return found;
}

function node(id: TourStopId, name: string) {
  const found = at(id).view.nodes.get(name);
  assert(found, name);
  return found;
}

function running(id: TourStopId) {
  return [...at(id).view.nodes.values()].filter(({ life }) => life.kind === "running");
}

/** Checks that a text of the stop has these words. */
function says(id: TourStopId, words: string): void {
  const { title, text } = stop(id);
  assert([title, ...text].join("\n").includes(words), `${id} does not say "${words}"`);
}

/** The messages of one kind that are in flight at a stop. */
function flying(id: TourStopId, kind: string) {
  return [...at(id).inFlight.values()].map(({ message }) => message).filter((m) => m.kind === kind);
}

/** How many logs have an entry at this index. */
function copies(id: TourStopId, index: number): number {
  return [...at(id).view.nodes.values()].filter(({ log }) => log.length >= index).length;
}

test("the lesson in the paper's words is the same every time", () => {
  assert.deepEqual(recorded(), tour);
});

test("the lesson keeps every rule of Raft", () => {
  const checker = new Checker(checks, (finding) => assert.fail(finding.text));
  for (const event of events) checker.take(event);
});

test("there are 10 to 14 stops, one after another, and the last one alone is the end", () => {
  assert(stops.length >= 10 && stops.length <= 14);
  assert.deepEqual(
    stops.map(({ id }) => id),
    tourStopIds,
  );
  stops.forEach(({ seq }, i) => assert(seq > (stops[i - 1]?.seq ?? 0)));
  assert.equal(
    stops.findIndex(({ id }) => id === "end"),
    stops.length - 1,
  );
  assert(stop("end").seq < events.length, "time goes on after the end");
});

test("every stop has something to read and names a section, but for the end", () => {
  for (const { id, title, watch, text, section } of stops) {
    assert(title.length > 0 && title.length <= 60, title);
    assert(watch.length > 0 && watch.length <= 70, watch);
    assert(text.length > 0);
    for (const paragraph of text) {
      assert(paragraph.split(" ").length <= 48, `too long to read in passing: ${paragraph}`);
    }
    if (id === "end") assert.equal(section, "");
    else assert.match(section, /^§\d\.\d(\.\d)?$/);
  }
});

test("time between two stops is neither none nor too long to watch", () => {
  const times = stops.map(({ seq }) => history.timeAt(seq));
  times.slice(1).forEach((time, i) => {
    const span = time - (times[i] ?? 0);
    assert(span >= 150 && span <= 5000, `${span} ms after ${stops[i]?.id}`);
  });
});

test("at the start all are followers of term 0 with empty logs and timeouts of their own", () => {
  const deadlines = new Set([...at("start").states.values()].map((s) => s.electionDeadline));
  assert.equal(deadlines.size, members.length);
  for (const { role, currentTerm, log } of running("start")) {
    assert.deepEqual([role, currentTerm, log.length], ["follower", 0, 0]);
  }
  says("start", `${members.length} nodes`);
});

test("the candidate alone stands; its request has arrived at one node, which votes for it", () => {
  assert.equal(node("candidate", participants.first).role, "candidate");
  assert.equal(node("candidate", participants.first).currentTerm, participants.firstTerm);
  const voters = running("candidate").filter(({ votedFor }) => votedFor === participants.first);
  assert.deepEqual(
    voters.map(({ id }) => id).toSorted(),
    [participants.first, participants.firstAsked].toSorted(),
  );
  assert.equal(flying("candidate", "RequestVote").length, members.length - 2);
  says("candidate", `starts term ${participants.firstTerm}`);
  says("candidate", `reached ${participants.firstAsked}, which votes for ${participants.first}`);
});

test("at the stop that says so, the candidate has 2 of the 3 votes it needs", () => {
  const ballots = ballotsOf(at("votes"), participants.first);
  const granted = [...(ballots ?? [])].filter(([, ballot]) => ballot === "granted");
  assert.deepEqual(
    granted.map(([id]) => id).toSorted(),
    [participants.first, participants.firstVoter].toSorted(),
  );
  says("votes", `${participants.first} has 2 of the 3 votes it needs`);
  says("votes", `vote from ${participants.firstVoter}`);
  says("votes", "a majority of all 5 nodes");
});

test("the leader leads as soon as it has 3 of 5 votes, while others are on their way", () => {
  assert.equal(node("leader", participants.first).role, "leader");
  const heard = history
    .events(0, seqs.leader)
    .filter(({ kind, node: by }) => kind === "received" && by === participants.first);
  assert.equal(heard.length, 2);
  assert.equal(flying("leader", "RequestVoteReply").length > 0, true);
  says("leader", `${participants.first} is the leader of term ${participants.firstTerm}`);
  says("leader", `${participants.first} has 3 of 5 votes`);
});

test("heartbeats fly from the leader, and all know it", () => {
  const beats = flying("heartbeats", "AppendEntries").filter(
    (message) => message.kind === "AppendEntries" && message.entries.length === 0,
  );
  assert(beats.length > 0 && beats.every(({ from }) => from === participants.first));
  for (const { leaderId } of running("heartbeats")) assert.equal(leaderId, participants.first);
  says("heartbeats", `heartbeats from ${participants.first}`);
});

test("the first entry has 2 copies and is committed nowhere at the stop that says so", () => {
  assert.equal(copies("copies", participants.entry), 2);
  assert.equal(node("copies", participants.firstCopy).log.length, participants.entry);
  for (const { commitIndex } of running("copies")) assert(commitIndex < participants.entry);
  const [entry] = slice(node("copies", participants.first).log, participants.entry);
  assert(entry?.kind === "command" && entry.command === '{"x": 1}');
  says("copies", `as entry ${participants.entry}`);
  says("copies", `${participants.firstCopy} has received it, so 2 of 5 nodes have it`);
});

test("it is committed when the leader knows of 3 copies; all have it and only the leader knows", () => {
  const state = at("committed").states.get(participants.first);
  assert(state?.role.kind === "leader");
  const others = state.role.progress.filter(({ matchIndex }) => matchIndex >= participants.entry);
  assert.equal(others.length + 1, 3);
  assert(state.savedIndex >= participants.entry);
  assert.equal(copies("committed", participants.entry), members.length);
  for (const { id, commitIndex } of running("committed")) {
    assert.equal(commitIndex >= participants.entry, id === participants.first, id);
    assert.equal(history.stateMachine(id, at("committed")).size > 0, id === participants.first, id);
  }
  assert.equal(node("committed", participants.first).lastApplied, participants.entry);
  assert.equal(history.stateMachine(participants.first, at("committed")).get("x"), "1");
  const turn = history.events(0, seqs.committed);
  assert(turn.some(({ kind, node: by }) => kind === "answered" && by === participants.first));
  says("committed", `${participants.first} now knows that 3 of 5 nodes have stored the entry`);
  assert.equal(termAt(state.log, participants.entry), state.currentTerm);
  says("committed", "the entry is from the leader's own term");
  says("committed", `Entry ${participants.entry} is filled now`);
});

test("then all know, and all come to the same state", () => {
  for (const { id, lastApplied } of running("known")) {
    assert.equal(lastApplied, participants.entry);
    assert.deepEqual([...history.stateMachine(id, at("known"))], [["x", "1"]]);
  }
  says("known", `applied entry ${participants.entry}`);
});

test("the crash is the leader's, and what it had sent is still on its way", () => {
  assert.equal(node("crash", participants.first).life.kind, "crashed");
  assert.equal(node("known", participants.first).life.kind, "running");
  assert(flying("crash", "AppendEntries").some(({ from }) => from === participants.first));
  says("crash", `${participants.first} crashes`);
});

test("the second candidate stands in a higher term, and its request to the crashed node is lost", () => {
  assert(participants.secondTerm > participants.firstTerm);
  assert.equal(node("secondCandidate", participants.second).role, "candidate");
  assert.equal(node("secondCandidate", participants.second).currentTerm, participants.secondTerm);
  const lost = events.flatMap((event) => {
    if (event.kind !== "dropped" || event.seq >= seqs.returns) return [];
    return history.journey(event.id)?.message ?? [];
  });
  assert(lost.some(({ kind, to }) => kind === "RequestVote" && to === participants.first));
  says("secondCandidate", `${participants.second} starts term ${participants.secondTerm}`);
  says("secondCandidate", `request to ${participants.first} goes unanswered`);
});

test("the second leader leads with one node down and has the committed entry", () => {
  assert.equal(node("secondLeader", participants.second).role, "leader");
  assert.equal(running("secondLeader").length, 4);
  assert(node("secondLeader", participants.second).log.length >= participants.entry);
  assert.match(stop("secondLeader").watch, /^4 nodes are left/);
  says("secondLeader", "3 votes are a majority of 5");
  says("secondLeader", "With 3 of 5 nodes down");
  says(
    "secondLeader",
    `Entry ${participants.entry} was committed, so it is in ${participants.second}'s log`,
  );
});

test("the second entry is committed with 4 of 5 copies, after an empty one of the new term", () => {
  assert.equal(copies("goesOn", participants.secondEntry), 4);
  assert(node("goesOn", participants.first).log.length < participants.secondEntry);
  for (const { commitIndex } of running("goesOn")) assert(commitIndex >= participants.secondEntry);
  const [empty, entry] = slice(
    node("goesOn", participants.second).log,
    participants.secondEntry - 1,
  );
  assert(empty?.kind === "noOp" && empty.term === participants.secondTerm);
  assert(entry?.kind === "command" && entry.command === '{"x": 2}');
  says("goesOn", `Entry ${participants.secondEntry}, x=2, is committed, and 4 of 5 nodes have it`);
  says("goesOn", `${participants.first} is still down`);
});

test("the old leader returns as a follower of the old term, with what was on its disk", () => {
  const { life, role, currentTerm, log } = node("returns", participants.first);
  assert.deepEqual(
    [life.kind, role, currentTerm, log.length],
    ["running", "follower", participants.firstTerm, participants.entry],
  );
  says("returns", `${participants.first} comes back`);
  says("returns", `follower in term ${participants.firstTerm}`);
  says("returns", `term ${participants.secondTerm} has begun`);
});

test("at the end all logs and all states are alike, and all follow the second leader", () => {
  const { log } = node("end", participants.second);
  assert.equal(running("end").length, members.length);
  for (const each of running("end")) {
    assert.deepEqual(slice(each.log, 1), slice(log, 1));
    assert.equal(each.lastApplied, participants.secondEntry);
    assert.equal(each.leaderId, participants.second);
    assert.deepEqual([...history.stateMachine(each.id, at("end"))], [["x", "2"]]);
  }
});

test("the end says that a majority commits only an entry of the leader's own term (Figure 8)", () => {
  says("end", "An entry from the leader's own term is committed once a majority has stored it");
  says("end", "For an older entry, a majority alone is not enough (Figure 8)");
});

test("no stop says that a majority makes an entry safe without naming the entry's term", () => {
  const sentences = stops.flatMap(({ text }) => text.flatMap((each) => each.split(/(?<=\.) /)));
  const claims = sentences.filter(
    (each) => /majority/.test(each) && /\b(is|are) (committed|final|safe|permanent)/.test(each),
  );
  assert(claims.length > 0);
  for (const claim of claims) assert.match(claim, /own term/);
});

test("there are two elections, each with one candidate", () => {
  const stood = events.filter(({ kind }) => kind === "roleChanged");
  const candidates = stood.flatMap((event) =>
    event.kind === "roleChanged" && event.role === "candidate" ? [event.node] : [],
  );
  assert.deepEqual(candidates, [participants.first, participants.second]);
});

/** The right choice of the question at a stop. The next stop must show it. */
function answerAt(id: TourStopId): string | undefined {
  const beats = paperTourBeats(tour, (name) => name, true);
  const asked = beats.find(({ seq }) => seq === seqs[id])?.question;
  assert(asked, id);
  const answer = beats.find(({ seq, isAnswer }) => isAnswer && seq > seqs[id]);
  assert.equal(answer?.seq, stops[tourStopIds.indexOf(id) + 1]?.seq);
  assert.equal(new Set(asked.choices.map(({ text }) => text)).size, asked.choices.length);
  return asked.choices[asked.right]?.text;
}

test("the node that times out first has a ring less than half as long as any other", () => {
  const [first, second] = [...at("start").states.values()].toSorted(
    (one, other) => one.electionDeadline - other.electionDeadline,
  );
  assert(first && second && 2 * first.electionDeadline < second.electionDeadline);
  assert.equal(answerAt("start"), first.id);
  assert.equal(node("candidate", first.id).role, "candidate");
});

test("the answer about the commit is the number of nodes whose commit index has reached the entry", () => {
  const knowing = running("committed").filter(
    ({ commitIndex }) => commitIndex >= participants.entry,
  );
  assert.equal(answerAt("copies"), `${knowing.length} of 5`);
});

test("the answer about the restart is the role and the term that the node then has", () => {
  const { role, currentTerm } = node("returns", participants.first);
  assert.equal(answerAt("goesOn")?.toLowerCase(), `${role} in term ${currentTerm}`);
});
