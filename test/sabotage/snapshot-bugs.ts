import { scenarioFile, seeds, sentence, type Bug } from "./bug.ts";

// Snapshots (§7, Figure 13): mistakes that others made in them.

const driver = (name: string) => sentence("driver/snapshots.test.ts", name);
const snapshot = (name: string) => sentence("raft/snapshot.test.ts", name);

export const snapshotBugs: readonly Bug[] = [
  {
    name: "what follows a snapshot is kept whatever term stands at its end",
    id: "M52",
    file: "raft/snapshot.ts",
    find: "return isKept ? compacted(log, logStart) : logAfter(snapshot.index, snapshot.term);",
    replace:
      "return isKept || entryAt(log, snapshot.index) !== undefined ? compacted(log, logStart) : logAfter(snapshot.index, snapshot.term);",
    caughtBy: [
      scenarioFile("snapshot-over-another-leaders-entries"),
      snapshot("another term's entry there means that all of the log is discarded (§7)"),
    ],
  },
  {
    name: "what follows a snapshot is always dropped",
    id: "M52",
    file: "raft/snapshot.ts",
    find: "return isKept ? compacted(log, logStart) : logAfter(snapshot.index, snapshot.term);",
    replace:
      "return isKept && logStart < snapshot.index ? compacted(log, logStart) : logAfter(snapshot.index, snapshot.term);",
    caughtBy: [
      seeds("indices-in-order"),
      snapshot(
        "what follows the snapshot's last entry stays if that entry is here in its term (§7)",
      ),
    ],
  },
  {
    name: "a snapshot takes a node back behind what it has committed",
    id: "M53",
    file: "raft/snapshot.ts",
    find: "const isOld = index <= step.state.commitIndex;",
    replace: "const isOld = index < 0;",
    caughtBy: [
      scenarioFile("stale-snapshot"),
      seeds("snapshot-is-committed"),
      snapshot("a snapshot of what is committed here is ignored, for it would take things back"),
    ],
  },
  {
    name: "a node that restarts from a snapshot applies what is in it once more",
    id: "M39",
    file: "raft/node.ts",
    find: "commitIndex: saved.snapshot?.index ?? 0,",
    replace: "commitIndex: 0,",
    caughtBy: [scenarioFile("snapshot-init")],
  },
  {
    name: "a chunk behind a lost one is put where the lost one belongs",
    id: "",
    file: "raft/snapshot.ts",
    find: "if (request.offset !== length) return",
    replace: "if (request.offset < length) return",
    // A leader sends one chunk at a time. So in a whole cluster, no chunk arrives after a lost one.
    caughtBy: [snapshot("chunks that come twice, or behind a lost one, are not put in")],
  },
  {
    name: "the state machine stays as it was when a snapshot is installed",
    id: "",
    file: "driver/applier.ts",
    find: "world.work(application.restoring(data), (isRestored) => {",
    replace:
      "world.work(application.snapshotting(), (text) => {\n      const isRestored = text !== data || true;",
    caughtBy: [seeds("same-state")],
  },
  {
    name: "a node that starts again forgets what its snapshot holds",
    id: "",
    file: "driver/applier.ts",
    find: "    this.#restoreStateMachine(snapshot, () => {});\n",
    replace: "",
    caughtBy: [seeds("same-state")],
  },
  {
    name: "a snapshot is said to stand for entries that are not applied yet",
    id: "M51",
    file: "driver/applier.ts",
    find: "const index = this.#lastApplied;\n    this.#charactersSinceSnapshot = 0;",
    replace:
      "const last = this.#committed.at(-1);\n    const index = last === undefined ? this.#lastApplied : lastIndexOf(last);",
    caughtBy: [seeds("same-state")],
  },
  {
    name: "a snapshot is acknowledged before it is saved",
    id: "",
    file: "driver/driver.ts",
    find: '|| kind === "InstallSnapshot") return true;',
    replace: '|| kind.startsWith("InstallSnapshot")) return true;',
    caughtBy: [seeds("promise-after-save")],
  },
  {
    name: "who is sent a snapshot hears nothing of its leader while the leader's disk is at work",
    id: "",
    file: "driver/driver.ts",
    find: ' || kind === "InstallSnapshot") return true;',
    replace: ") return true;",
    caughtBy: [
      driver("a leader whose disk is at work goes on being heard by who is sent a snapshot"),
    ],
  },
  {
    name: "the state machine is restored from a snapshot that is not saved yet",
    id: "",
    file: "driver/applier.ts",
    find: '      if (next.kind === "restore" && next.snapshot.index > this.#savedSnapshotIndex) break;\n',
    replace: "",
    caughtBy: [
      driver(
        "the state machine is restored only once the snapshot is saved, and before what follows it",
      ),
    ],
  },
  {
    name: "a peer is sent a newer snapshot with each heartbeat, and its replies come too late",
    id: "",
    file: "raft/replication.ts",
    find: "nextIndex <= log.start) return sendSnapshot(step, peer);",
    replace:
      "nextIndex <= log.start)\n    return sendSnapshot(step, peer.installing?.offset === 0 ? { ...peer, installing: null } : peer);",
    caughtBy: [
      snapshot(
        "whoever has nothing of a snapshot yet is sent the same one, so that its late reply counts",
      ),
    ],
  },
  {
    name: "of a log that was discarded the old saves still count",
    id: "",
    file: "raft/snapshot.ts",
    find: "if (!isKept) updateState(step, { savedIndex: 0 });",
    replace: "void isKept;",
    caughtBy: [snapshot("another term's entry there means that all of the log is discarded (§7)")],
  },
  {
    name: "a snapshot names the newest members, though the entry that brought them comes after it",
    id: "M55",
    file: "raft/snapshot.ts",
    find: "configurationAt(step.state, index)",
    replace: "configurationAt(step.state, Infinity)",
    caughtBy: [seeds("snapshot-holds-members")],
  },
  {
    name: "the configuration of a snapshot is forgotten",
    id: "M55",
    file: "raft/snapshot.ts",
    find: "isKept && known >= 0 ? configurations.slice(known) : [{ index, configuration }];",
    replace: "known >= 0 ? configurations.slice(known) : [{ index, configuration }];",
    caughtBy: [
      snapshot("the configuration in a snapshot counts, for the log that told it is gone (§7)"),
    ],
  },
  {
    name: "a follower that needs the last entry of a snapshot is sent what follows it, for ever",
    id: "M56",
    file: "raft/replication.ts",
    find: "nextIndex <= log.start) return",
    replace: "nextIndex < log.start) return",
    caughtBy: [
      snapshot(
        "who lacks the snapshot's last entry alone is sent all of it: that entry is gone, too",
      ),
    ],
  },
  {
    name: "what a snapshot stands for is looked for in the log",
    id: "",
    file: "raft/replication.ts",
    find: "if (!isWithinSnapshot && ",
    replace: "if (",
    caughtBy: [snapshot("entries that the snapshot stands for are taken for agreed (§7)")],
  },
  {
    name: "a node goes to the term of a snapshot that it is sent",
    id: "M50",
    file: "raft/snapshot.ts",
    find: "  updateState(step, { commitIndex: index });\n",
    replace: "  updateState(step, { commitIndex: index, currentTerm: term });\n",
    caughtBy: [seeds("terms-never-go-back")],
  },
  {
    name: "a candidate does not take a snapshot",
    id: "M57",
    file: "raft/snapshot.ts",
    find: "  followLeader(step, request.from);\n",
    replace: '  if (role.kind === "candidate") return;\n  followLeader(step, request.from);\n',
    caughtBy: [
      snapshot("a candidate yields to who sends it a snapshot in its term, and takes it (§5.2)"),
    ],
  },
];
