import assert from "node:assert/strict";
import { test } from "node:test";
import {
  createHeadline,
  currentEventText,
} from "../../../../../src/views/panel/cluster/headline.ts";
import { episodeItems } from "../../../../../src/views/panel/events/list-items.ts";
import { SampleCluster, samples } from "../../../../support/sample-pictures.ts";
import {
  elected,
  notesOf,
  pictureOf,
  rowsOf,
  submit,
  timeOut,
} from "../../../../support/sample-stories.ts";

test("a winner is not credited with votes that nobody was seen to give", () => {
  const { history } = elected();
  const run = new SampleCluster(3, 4);
  const events = history.events(run.history.count, history.count);
  for (const event of events.filter((each) => each.kind !== "voted" || each.node === "n1")) {
    run.history.take({ ...event, seq: run.history.count });
  }
  assert.equal(rowsOf(run).at(-1), "node1 wins term 1");
});

test("a submit is one row that follows its entry, and opens into eleven events", () => {
  const cluster = elected();
  const before = ["3 nodes start", "node1 wins term 1 with 2 votes"];
  submit(cluster, "n1", 1, 1);
  const stored = cluster.history.count;
  const waiting = [...before, "(x=1) is on node1, and needs 1 more copy"];
  assert.deepEqual(rowsOf(cluster), waiting);
  cluster.run(2000);
  assert.deepEqual(rowsOf(cluster), [...before, "[x=1] is committed"]);
  const row = () => pictureOf(cluster).episodes?.at(-1);
  assert.equal(row()?.lines, undefined);
  cluster.session.request({ kind: "openEpisode", seq: row()?.seq, isOpen: true });
  const lines = pictureOf(cluster).events.slice(-11);
  assert.deepEqual(row()?.lines, lines);
  cluster.session.seek(stored);
  assert.deepEqual([rowsOf(cluster), row()?.lines], [waiting, lines]);
  cluster.session.seek(stored - 10);
  assert.equal(rowsOf(cluster).at(-1), "(x=1) is submitted");
});

test("the entry of a cut-off leader is stuck, and lost after the heal", () => {
  const cluster = elected();
  submit(cluster, "n1", 1);
  cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  submit(cluster, "n1", 2, 1);
  assert.deepEqual(notesOf(cluster), ["x=2 is stuck on node1.", "node1 is cut off."]);
  timeOut(cluster, "n2");
  submit(cluster, "n2", 3);
  assert.deepEqual(notesOf(cluster), [
    "x=3 is committed at index 4.",
    "node1 is a stale leader of term 1.",
  ]);
  assert.deepEqual(rowsOf(cluster).slice(3), [
    "A partition cuts node1 off from node2 and node3",
    "node2 wins term 2 with 2 votes",
    "[x=3] is committed on 2 of 3 nodes",
    "(x=2) is stuck on node1, and can never be committed",
  ]);
  cluster.act({ kind: "healAll" });
  cluster.run(30_000);
  assert.deepEqual(notesOf(cluster), [
    "The uncommitted x=2 was overwritten on node1.",
    "x=3 is committed at index 4.",
  ]);
  assert.deepEqual(rowsOf(cluster).slice(4), [
    "node2 wins term 2 with 2 votes",
    "[x=3] is committed on 2 of 3 nodes",
    "All links are healed",
    "node1 steps down: node2 has the newer term 2",
    "node1 deletes x=2 (uncommitted): it conflicts with the log of leader node2",
    "(x=2) is lost: it was never committed",
    "node1 catches up to index 4",
  ]);
  cluster.act({ kind: "crash", node: "n3" });
  cluster.run(1);
  assert.equal(notesOf(cluster)[0], "node3 is down.");
});

test("an entry is red in the story from the commit that excludes it, and not before", () => {
  const cluster = elected();
  const doomed = () =>
    pictureOf(cluster).episodes?.flatMap(({ entry }) => (entry?.isDoomed ? entry.text : []));
  const before = cluster.history.count;
  cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  submit(cluster, "n1", 2, 1);
  assert.deepEqual(doomed(), []);
  timeOut(cluster, "n2");
  assert.deepEqual(doomed(), ["x=2"]);
  cluster.act({ kind: "healAll" });
  cluster.run(5000);
  assert.deepEqual(doomed(), ["x=2"]);
  assert.equal(notesOf(cluster)[0], "x=2 is lost: it was never committed.");
  assert.equal(
    pictureOf(cluster).entryTally?.last?.origin,
    "is gone from index 2, which it got from node1 in term 1",
  );
  cluster.session.seek(before);
  assert.deepEqual(doomed(), []);
});

test("an entry that its client has resent is not called lost", () => {
  const cluster = elected();
  const request = {
    kind: "submit",
    command: '{"x": 1}',
    session: { client: "c", sequence: 1, opened: 0 },
  } as const;
  cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  cluster.act({ ...request, node: "n1" });
  timeOut(cluster, "n2");
  cluster.act({ ...request, node: "n2" });
  cluster.act({ kind: "healAll" });
  cluster.run(5000);
  assert.equal(notesOf(cluster)[1], "x=1 (term 2) is committed on the second try.");
  assert.match(pictureOf(cluster).entryTally?.last?.origin ?? "", /^is committed at index 3, /);
  assert.equal(
    rowsOf(cluster).at(-2),
    "(x=1 (term 1)) is replaced; a newer leader has another copy",
  );
});

test("of two copies of a command, the headline follows the one that the leader has", () => {
  const cluster = elected();
  const session = { client: "c", sequence: 1, opened: 0 };
  cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  timeOut(cluster, "n2");
  for (const node of ["n2", "n1"]) {
    cluster.act({ kind: "submit", node, command: '{"x": 1}', session });
    cluster.run(500);
  }
  assert.equal(pictureOf(cluster).entryTally?.last?.text, "x=1 is committed at index 3.");
});

test("elections without a majority are one row, and a catch-up has its own row", () => {
  const cluster = elected();
  cluster.act({ kind: "crash", node: "n3" });
  submit(cluster, "n1", 1);
  cluster.act({ kind: "crash", node: "n1" });
  cluster.run(100_000);
  const term = cluster.simulator.stateOf("n2")?.currentTerm ?? 0;
  assert.deepEqual(rowsOf(cluster).slice(4), [
    "node1 crashes",
    `${term - 2} elections fail: no majority is up`,
  ]);
  cluster.act({ kind: "restart", node: "n3" });
  cluster.run(1);
  assert.deepEqual(rowsOf(cluster).slice(-2), [
    "node3 restarts, and is behind",
    `node2 asks for votes in term ${term}`,
  ]);
  timeOut(cluster, "n2");
  assert.deepEqual(rowsOf(cluster).slice(6), [
    "node3 restarts, and is behind",
    `node2 wins term ${term + 1} with 2 votes`,
    "node3 catches up to index 3",
  ]);
});

test("two candidates are a split vote only if they could reach a majority", () => {
  for (const [isCut, why] of [
    [false, "it is a split vote"],
    [true, "no majority is in reach"],
  ] as const) {
    const cluster = elected();
    cluster.act({ kind: "crash", node: "n1" });
    if (isCut) cluster.act({ kind: "cutLink", from: "n2", to: "n3" });
    timeOut(cluster, "n2", "n3");
    assert.equal(rowsOf(cluster).at(-1), `node2 and node3 ask for votes in term 2, but ${why}`);
    cluster.act({ kind: "healAll" });
    timeOut(cluster, "n2");
    assert.equal(rowsOf(cluster).at(-3), `node2 and node3 fail to win term 2: ${why}`);
  }
});

test("elections that fail for different reasons are given the reason of the last", () => {
  const cluster = elected();
  cluster.act({ kind: "cutLink", from: "n1", to: "n3" });
  submit(cluster, "n1", 1);
  cluster.act({ kind: "crash", node: "n1" });
  timeOut(cluster, "n3");
  timeOut(cluster, "n2", "n3");
  timeOut(cluster, "n2");
  assert.match(rowsOf(cluster).join("\n"), /^2 elections fail; in the last, it is a split vote$/m);
});

test("a burst of entries is one row, and many later rows do not hide a stuck entry", () => {
  const cluster = elected();
  cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  submit(cluster, "n1", 0, 1);
  timeOut(cluster, "n2");
  for (let x = 1; x <= 200; x++) submit(cluster, "n2", x, x < 200 ? 1 : 1000);
  assert.equal(rowsOf(cluster).at(-2), "[x=1] and 199 more are committed");
  cluster.submit(70, 200);
  assert.equal(rowsOf(cluster).length, 61);
  assert.equal(notesOf(cluster)[0], "x=273 is committed at index 272.");
  assert.equal(rowsOf(cluster).at(-1), "(x=0) is stuck on node1, and can never be committed");
});

test("the two directions of a link are one row", () => {
  const cluster = elected();
  const cut = (from: string, to: string) => {
    cluster.act({ kind: "cutLink", from, to });
    cluster.run(1);
    return rowsOf(cluster).slice(2).join();
  };
  assert.equal(cut("n1", "n2"), "The link from node1 to node2 is cut");
  assert.equal(cut("n2", "n1"), "The link between node1 and node2 is cut");
  assert.equal(cut("n2", "n3"), "The link from node1 to node2 is cut (and 2 more)");
  assert.equal(cut("n3", "n2"), "2 links are cut");
});

test("heartbeats change no episode", () => {
  const cluster = elected();
  const before = cluster.history.episodesAt(Infinity);
  cluster.run(10_000);
  assert.equal(cluster.history.episodesAt(Infinity), before);
});

test("two entries with the same command in one term are told apart by their indexes", () => {
  const cluster = elected();
  submit(cluster, "n1", 1);
  submit(cluster, "n1", 1);
  assert.deepEqual(rowsOf(cluster).slice(2), [
    "[x=1 (term 1, index 2)] is committed",
    "[x=1 (term 1, index 3)] is committed",
  ]);
});

test("the headline is about a command that no leader has accepted, and not about the entry before it", () => {
  const cluster = elected();
  submit(cluster, "n1", 1);
  cluster.act({ kind: "crash", node: "n1" });
  cluster.run(1);
  const notes = (["waiting", "notStored"] as const).map((kind) => {
    cluster.history.addClientNote({ kind, command: '{"lost": 1}', time: cluster.history.end });
    return notesOf(cluster)[0];
  });
  assert.deepEqual(notes, [
    "No leader has accepted lost=1 yet.",
    "No leader has accepted lost=1, so it is not stored.",
  ]);
});

test("a failed election has the reason that ended it, or none", () => {
  const endings = [
    [{ kind: "crash", node: "n2" }, "node2 fails to win term 2: the candidate goes down first"],
    [{ kind: "timeOut", node: "n2" }, "node2 fails to win term 2"],
  ] as const;
  for (const [action, row] of endings) {
    const cluster = elected();
    cluster.act({ kind: "timeOut", node: "n2" });
    cluster.run(1);
    cluster.act(action);
    cluster.run(100);
    assert(rowsOf(cluster).includes(row), rowsOf(cluster).join());
  }
});

test("a change of the members begins with its request, and is in the headline until it is committed", () => {
  const cluster = elected();
  const from = cluster.history.count;
  cluster.act({ kind: "addNode", as: "voter" });
  cluster.run(2000);
  assert.deepEqual(rowsOf(cluster).slice(2), [
    "node1 is asked to add node4",
    "node4 catches up to index 2",
    "The change is committed: a majority is 3 of 4 voters",
  ]);
  const events = cluster.history.events(from, Infinity);
  const end = events.find(({ kind }) => kind === "membershipEnded")?.seq ?? assert.fail();
  const notes = new Set<string>();
  for (let seq = from; seq <= end + 1; seq++) {
    cluster.session.seek(seq);
    const picture = pictureOf(cluster);
    const headline = createHeadline(picture);
    assert.doesNotMatch(
      `${currentEventText(picture, headline)} ${headline.notes.join()}`,
      /is added|is down/,
    );
    const { configurations, commitIndex } =
      cluster.history.moment(seq).states.get("n1") ?? assert.fail();
    if (configurations.some(({ index }) => index > commitIndex)) notes.add(headline.notes[0] ?? "");
  }
  assert.deepEqual(
    [...notes],
    [
      "The membership is changing: a majority is now 2 of 3 voters.",
      "The membership is changing: majorities of both the old and the new members are needed.",
      "The membership is changing: a majority is now 3 of 4 voters.",
    ],
  );
});

test("at each step through the past, the event of the moment has a line", () => {
  const cluster = elected();
  submit(cluster, "n1", 1);
  for (let seq = 1; seq < cluster.history.count; seq++) {
    cluster.session.seek(seq);
    const picture = pictureOf(cluster);
    const items = episodeItems(picture.episodes ?? [], picture);
    assert.equal(items.filter((item) => item.kind === "line" && item.seq === seq).length, 1);
    assert.equal(new Set(items.map(({ key }) => key)).size, items.length);
  }
});

test("a run that lacks events or breaks a rule has no rows, and no fate for its entries", () => {
  for (const name of ["recording", "played", "finding", "scenario"]) {
    const { episodes, entryTally } = pictureOf(samples[name]?.() ?? assert.fail(name));
    assert.deepEqual([episodes, entryTally], [null, null], name);
  }
});

test("a removed node fails because it is no voter, and not because of its log", () => {
  const cluster = elected();
  // The next leader finishes the removal, so nobody stops node3.
  cluster.act({ kind: "partition", groups: [["n1", "n2"], ["n3"]] });
  cluster.act({ kind: "removeNode", node: "n3" });
  cluster.run(21);
  timeOut(cluster, "n2");
  cluster.run(8000);
  cluster.act({ kind: "healAll" });
  timeOut(cluster, "n3");
  assert.match(rowsOf(cluster).join("\n"), /is not a voter for the others/);
});

test("a failed election comes after the step-down that it has caused", () => {
  const cluster = elected();
  cluster.act({ kind: "cutLink", from: "n1", to: "n3" });
  submit(cluster, "n1", 1, 100);
  timeOut(cluster, "n3");
  timeOut(cluster, "n3");
  const [stepDown, failure] = rowsOf(cluster).slice(4);
  assert.match(`${stepDown}; ${failure}`, /^node1 steps down.*; node3 fails to win term 2/);
});

test("the row of a read names its key and its value", () => {
  const cluster = elected();
  submit(cluster, "n1", 7);
  cluster.act({ kind: "read", node: "n2", name: "x" });
  cluster.run(200);
  assert.equal(rowsOf(cluster).at(-1), "node2 answers a read of x: 7");
});

test("a row says which nodes must restart before a rival can win", () => {
  const cluster = elected();
  cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  submit(cluster, "n1", 1, 50);
  const fates = ["n1", "n2", "n3"].map((node) => {
    cluster.act({ kind: "crash", node });
    cluster.run(1);
    return rowsOf(cluster).at(-1);
  });
  assert.deepEqual(fates, [
    "(x=1) can be lost: node2 and node3 could win without it",
    "(x=1) can be lost: node3 could win without it if node2 restarts",
    "(x=1) can be lost: node2 and node3 could restart and win without it",
  ]);
});

test("an entry is called safe although a crashed node has the old members", () => {
  const cluster = elected();
  cluster.act({ kind: "crash", node: "n3" });
  cluster.act({ kind: "addNode", as: "voter" });
  cluster.run(5000);
  submit(cluster, "n1", 1, 1);
  cluster.run(1000, () =>
    ["n2", "n4"].every(
      (id) =>
        cluster.simulator.stateOf(id)?.savedIndex === cluster.simulator.stateOf("n1")?.log.length,
    ),
  );
  cluster.act({ kind: "crash", node: "n1" });
  cluster.run(1);
  assert.equal(rowsOf(cluster).at(-1), "(x=1) is safe: no node can win without it");
});

test("old entries stay durable while a node saves a snapshot that it has got", () => {
  const cluster = elected();
  submit(cluster, "n1", 1);
  cluster.act({ kind: "crash", node: "n3" });
  submit(cluster, "n1", 2);
  cluster.act({ kind: "compact", node: "n1" });
  cluster.run(1000);
  cluster.act({ kind: "restart", node: "n3" });
  cluster.run(5000, () => cluster.simulator.stateOf("n3")?.snapshot != null);
  const { lastLogIndex, savedIndex } = pictureOf(cluster).nodes[2] ?? assert.fail();
  assert.deepEqual([lastLogIndex, savedIndex], [3, 2]);
});

test("a row says that the network must heal before a rival can win", () => {
  const cluster = elected();
  cluster.act({ kind: "partition", groups: [["n1"], ["n2"], ["n3"]] });
  submit(cluster, "n1", 1, 50);
  cluster.act({ kind: "crash", node: "n1" });
  cluster.run(1);
  assert.equal(
    rowsOf(cluster).at(-1),
    "(x=1) can be lost: node2 and node3 could win without it after a heal",
  );
});

test("a row names nodes in the order of the members", () => {
  const cluster = elected();
  cluster.act({ kind: "crash", node: "n1" });
  timeOut(cluster, "n3", "n2");
  assert.match(rowsOf(cluster).at(-1) ?? "", /^node2 and node3 ask for votes/);
});

test("an entry is named with its term if a burst has the same command", () => {
  const cluster = elected();
  cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  for (const x of [4, 5]) submit(cluster, "n1", x, 100);
  timeOut(cluster, "n2");
  for (const x of [4, 5]) submit(cluster, "n2", x, 1);
  assert.deepEqual(rowsOf(cluster).slice(-3), [
    "(x=4 (term 1)) is stuck on node1, and can never be committed",
    "(x=5 (term 1)) is stuck on node1, and can never be committed",
    "(x=4 (term 2)) and 1 more are not committed yet",
  ]);
});

test("a burst whose entries have different fates counts each fate", () => {
  const cluster = elected();
  submit(cluster, "n1", 1, 45);
  for (const x of [2, 3]) submit(cluster, "n1", x, 1);
  const said = new Set<string | undefined>();
  for (let millis = 0; millis < 100; millis++) {
    cluster.run(1);
    said.add(rowsOf(cluster).at(-1));
  }
  assert(
    said.has("[x=1] and 2 more were submitted: 1 is committed and 2 are not committed yet"),
    [...said].join("\n"),
  );
});

test("a candidate of an old term fails for its term, although its log is old, too", () => {
  const cluster = elected();
  cluster.act({ kind: "partition", groups: [["n1", "n2"], ["n3"]] });
  for (const node of ["n2", "n1", "n2"]) timeOut(cluster, node);
  cluster.act({ kind: "healAll" });
  timeOut(cluster, "n3");
  assert.match(
    rowsOf(cluster).join("\n"),
    /^node3 fails to win term 2: voters are in a newer term$/m,
  );
});

test("a heal does not give an election another reason than the one with which it fails", () => {
  const cluster = elected(5);
  cluster.act({ kind: "crash", node: "n1" });
  cluster.act({
    kind: "partition",
    groups: [
      ["n1", "n2", "n3"],
      ["n4", "n5"],
    ],
  });
  timeOut(cluster, "n2", "n4");
  cluster.act({ kind: "healAll" });
  cluster.run(1);
  assert.equal(rowsOf(cluster).at(-1), "node2 and node4 ask for votes in term 2");
  timeOut(cluster, "n2");
  assert(rowsOf(cluster).includes("node2 and node4 fail to win term 2: no majority is in reach"));
});

test("a leader that refuses an entry during a transfer is not said to be no leader", () => {
  const cluster = elected();
  cluster.act({ kind: "transfer", to: "n2" });
  submit(cluster, "n1", 1, 1);
  assert.equal(rowsOf(cluster).at(-1), "node1 refuses an entry: it is handing over its leadership");
  submit(cluster, "n1", 2, 1);
  assert.equal(
    rowsOf(cluster).at(-1),
    "node1 refuses an entry (2 times): it is handing over its leadership",
  );
  assert.doesNotMatch(rowsOf(cluster).join(), /not the leader/);
});

test("an election that fails for lack of a majority stays before the heal, and a refusal after it gives its own reason", () => {
  const cluster = elected();
  cluster.act({ kind: "partition", groups: [["n1", "n2"], ["n3"]] });
  submit(cluster, "n1", 1);
  timeOut(cluster, "n3");
  cluster.act({ kind: "timeOut", node: "n3" });
  cluster.run(5);
  cluster.act({ kind: "healAll" });
  cluster.run(100);
  timeOut(cluster, "n1");
  assert.deepEqual(
    rowsOf(cluster)
      .filter((row) => /fails|healed/.test(row))
      .slice(0, 3),
    [
      "node3 fails to win term 2: no majority is in reach",
      "All links are healed",
      "node3 fails to win term 3: too many voters have a newer log",
    ],
  );
});

test("a rival that has won already is said to lead", () => {
  const cluster = elected();
  cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  submit(cluster, "n1", 1, 50);
  cluster.act({ kind: "timeOut", node: "n2" });
  cluster.run(1000, () => cluster.leader === "n2");
  assert.equal(rowsOf(cluster).at(-1), "(x=1) can be lost: node2 leads, and could overwrite it");
});

test("the row of a duplicate's arrival says that it is the duplicate", () => {
  const cluster = elected();
  submit(cluster, "n1", 1, 5);
  const [message] =
    [...cluster.history.moment(Infinity).inFlight].findLast(
      ([, flight]) => flight.message.to === "n2",
    ) ?? assert.fail();
  cluster.act({ kind: "duplicateMessage", message });
  cluster.run(1000);
  assert.match(rowsOf(cluster).join("\n"), /^node2 gets the duplicate AppendEntries: /m);
});

test("a vote that arrives after its term gets a row, which leads to its message", () => {
  const cluster = new SampleCluster(3, 4, { min: 10, max: 20 });
  cluster.run(1);
  cluster.act({ kind: "crash", node: "n3" });
  cluster.act({ kind: "timeOut", node: "n1" });
  const isVoting = () =>
    [...cluster.history.moment(Infinity).inFlight.values()].some(
      ({ message }) => message.kind === "RequestVoteReply",
    );
  cluster.run(100, isVoting);
  timeOut(cluster, "n1");
  const row =
    pictureOf(cluster).episodes?.find(({ text }) => text.includes("ignores")) ?? assert.fail();
  assert.deepEqual(
    [row.text, row.opensMessage],
    ["node1 ignores node2's vote: it is from the old term 1", true],
  );
  cluster.session.request({ kind: "explain", seq: row.saidAt, travels: false });
  const { detail, clock } = pictureOf(cluster);
  assert(detail?.kind === "message" && clock.position === "live");
  assert.match(detail.why[0]?.text ?? "", /^node1 ignores the RequestVoteReply from node2/);
});

test("a change of members that a deposed leader has begun is stuck, deleted and lost", () => {
  const cluster = elected();
  cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  cluster.act({ kind: "removeNode", node: "n3" });
  cluster.run(100);
  assert.equal(rowsOf(cluster).at(-1), "(3→2 voters) is stuck on node1");
  timeOut(cluster, "n2");
  assert.equal(
    rowsOf(cluster).at(-1),
    "(3→2 voters) is stuck on node1, and can never be committed",
  );
  cluster.act({ kind: "healAll" });
  cluster.run(2000);
  assert.deepEqual(
    rowsOf(cluster).filter((row) => /deletes|lost/.test(row)),
    [
      "node1 deletes a change of members (uncommitted): it conflicts with the log of leader node2",
      "(3→2 voters) is lost: it was never committed, so it no longer counts",
    ],
  );
});

test("a copy that a crash has kept from the disk is no copy", () => {
  const cluster = elected();
  cluster.act({ kind: "crash", node: "n1", midWrite: true });
  cluster.act({ kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  submit(cluster, "n1", 2, 100);
  assert.deepEqual(pictureOf(cluster).logTable.rows["n1"], [1]);
  assert(rowsOf(cluster).includes("(x=2) may be lost: node1 went down while writing"));
  cluster.act({ kind: "crash", node: "n2", midWrite: true });
  cluster.act({ kind: "timeOut", node: "n2" });
  cluster.run(100);
  const { currentTerm, votedFor, unsavedTerm } = pictureOf(cluster).nodes[1] ?? assert.fail();
  assert.deepEqual([currentTerm, votedFor, unsavedTerm], [1, "n1", 2]);
});

test("a refused entry leads the headline until the next thing happens", () => {
  const cluster = elected();
  cluster.history.addClientNote({
    kind: "notStored",
    command: '{"x": 2}',
    time: cluster.simulator.now,
  });
  cluster.run(1000);
  assert.equal(notesOf(cluster)[0], "No leader has accepted x=2, so it is not stored.");
  cluster.act({ kind: "crash", node: "n3" });
  cluster.run(1);
  assert.doesNotMatch(notesOf(cluster).join(), /x=2/);
});

test("equal rows that follow each other are one row, which opens into all their steps", () => {
  const cluster = elected();
  for (let count = 0; count < 3; count++) {
    cluster.act({ kind: "read", node: "n1", name: "x" });
    cluster.run(1000);
  }
  assert.deepEqual(rowsOf(cluster).slice(2), ["node1 answers a read of x: not set (3 times)"]);
  cluster.session.request({
    kind: "openEpisode",
    seq: pictureOf(cluster).episodes?.[2]?.seq,
    isOpen: true,
  });
  assert.equal(pictureOf(cluster).episodes?.[2]?.lines?.length, 3);
});

test("a leader stays stale after its successor has crashed, and can be elected again", () => {
  const cluster = elected(5);
  cluster.act({
    kind: "partition",
    groups: [
      ["n1", "n2"],
      ["n3", "n4", "n5"],
    ],
  });
  submit(cluster, "n1", 1, 50);
  cluster.act({ kind: "timeOut", node: "n5" });
  cluster.run(1000, () => cluster.leader === "n5");
  cluster.act({ kind: "partition", groups: [["n1", "n2", "n3"], ["n4"], ["n5"]] });
  cluster.act({ kind: "crash", node: "n5", afterWrite: true });
  cluster.run(5);
  cluster.session.select({ kind: "node", node: "n1" });
  const picture = pictureOf(cluster);
  const { title, notes } = createHeadline(picture);
  assert.equal(picture.nodes[0]?.role, "leader");
  assert.equal(title, "No leader.");
  assert.match(notes[0] ?? "", /^x=1 can be lost: /);
  assert(picture.detail?.kind === "node" && picture.detail.could !== undefined);
});

test("the headline names the candidates of the majority, although a node that is cut off has a newer term", () => {
  const cluster = elected(3);
  cluster.act({ kind: "partition", groups: [["n1", "n2"], ["n3"]] });
  for (const node of ["n3", "n3", "n1", "n2"]) cluster.act({ kind: "timeOut", node });
  cluster.act({ kind: "crash", node: "n1" });
  cluster.act({ kind: "restart", node: "n1" });
  cluster.run(1);
  assert.match(notesOf(cluster)[0] ?? "", /^node2 is a candidate in term 2 /);
});

test("a node that restarts during an election is said to have kept its vote", () => {
  const cluster = elected();
  const restart = () => {
    cluster.act({ kind: "crash", node: "n3", afterWrite: true });
    cluster.run(5);
    cluster.act({ kind: "restart", node: "n3" });
    cluster.run(1);
    return rowsOf(cluster).findLast((row) => row.startsWith("node3 restarts"));
  };
  assert.equal(restart(), "node3 restarts");
  cluster.act({ kind: "timeOut", node: "n2" });
  cluster.run(1000, () => cluster.history.view.nodes.get("n3")?.votedFor === "n2");
  assert.equal(restart(), "node3 restarts: its disk has kept its vote for node2");
});

test("a delayed message that a cut link loses has a row of its own", () => {
  const cluster = elected();
  cluster.act({ kind: "cutLink", from: "n1", to: "n2" });
  submit(cluster, "n1", 1, 5);
  const { inFlight } = cluster.history.moment(cluster.history.count);
  const [message] = [...inFlight].find(([, each]) => each.message.to === "n2") ?? assert.fail();
  cluster.act({ kind: "holdMessage", message, millis: 10 });
  cluster.run(100);
  assert.match(rowsOf(cluster).join("\n"), /^AppendEntries from node1 to node2 .*cut/m);
});

test("only a message that would have arrived is said to be dropped", () => {
  const cluster = elected();
  cluster.act({ kind: "cutLink", from: "n1", to: "n2" });
  submit(cluster, "n1", 1, 5);
  const rows = ["n2", "n3"].map((to) => {
    const { inFlight } = cluster.history.moment(cluster.history.count);
    const [message] = [...inFlight].find(([, each]) => each.message.to === to) ?? assert.fail();
    cluster.act({ kind: "dropMessage", message });
    cluster.act({ kind: "cutLink", from: "n2", to: "n3" });
    cluster.run(1);
    return rowsOf(cluster).findLast((row) => /are lost|dropped/.test(row));
  });
  assert.deepEqual(rows, [
    "The messages on cut links are lost",
    "AppendEntries from node1 to node3 is dropped",
  ]);
});

test("the headline names the index of a repeated command once", () => {
  const cluster = elected();
  submit(cluster, "n1", 1);
  submit(cluster, "n1", 1);
  assert.equal(notesOf(cluster)[0], "x=1 is committed at index 3.");
  assert.equal(rowsOf(cluster).at(-1), "[x=1 (term 1, index 3)] is committed");
});
