import { sentence, type Bug } from "./bug.ts";

// Faults of a node's disk, and the mistakes that real systems made when they met them.

const torn = (name: string) => sentence("sources/live/torn-wal.test.ts", name);
const cut = (name: string) => sentence("sources/live/power-cut.test.ts", name);

const anyCallFails = cut(
  "whichever call to the disk fails, the node keeps what it promised, and stops if it cannot",
);

const needed = (name: string) => sentence("sources/live/needed-files.test.ts", name);

const guard = (name: string) => sentence("sources/live/file-guard.test.ts", name);

const anyFileIsDeleted = needed(
  "whichever files are deleted or replaced under a running cluster, no confirmed write is lost",
);

export const diskBugs: readonly Bug[] = [
  {
    name: "a deleted snapshot is not written again",
    id: "",
    file: "sources/live/wal/wal-file.ts",
    find: "return this.#saved.snapshot !== undefined ||",
    replace: "return this.#saved.snapshot === null &&",
    caughtBy: [anyFileIsDeleted],
  },
  {
    name: "a cluster stops without a look for deleted files",
    id: "",
    file: "sources/live/live-cluster.ts",
    find: 'await this.#checkFiles("last");',
    replace: "",
    caughtBy: [anyFileIsDeleted],
  },
  {
    name: "a replaced cluster.json or snapshot is trusted",
    id: "",
    file: "sources/live/needed-file.ts",
    find: "if (!(await this.#hasExpectedContent()))",
    replace: "if (found === null)",
    caughtBy: [anyFileIsDeleted],
  },
  {
    name: "a wal of the right length is trusted",
    id: "",
    file: "sources/live/wal/wal-file.ts",
    find: "return isSameStamp(found, this.#stamp);",
    replace: "return true;",
    caughtBy: [
      needed("an edit that keeps a file's length is noticed, and a new time alone is not"),
    ],
  },
  {
    name: "a crashed node restarts from an older copy of its files",
    id: "",
    file: "sources/live/node-files.ts",
    find: '(await left?.findLoss(await FolderListing.read(folder), "last", startTimeoutMillis)) ??',
    replace: "",
    caughtBy: [needed("a crashed node starts again only from the files that it left")],
  },
  {
    name: "a new node adopts the wal that has its name",
    id: "",
    file: "sources/live/node-files.ts",
    find: "await moveAsideAndReport(wal);",
    replace: `await moveAsideAndReport(wal);
  if (await (await import("node:fs/promises")).copyFile(wal + ".differs", wal).then(() => true, () => false)) return;`,
    caughtBy: [needed("a new node starts empty, and the files that had its name are kept")],
  },
  ...[
    ["term", "one.currentTerm === other.currentTerm &&", ""],
    ["vote", "one.votedFor === other.votedFor &&", ""],
    ["command", "(await runInTimeSlices(comparingEntries(one, other)))", "true"],
  ].map(([what = "", find = "", replace = ""]) => ({
    name: `a crashed node restarts from a wal with another ${what}`,
    id: "",
    file: "sources/live/wal/same-content.ts",
    find,
    replace,
    caughtBy: [guard("two wals of equal length differ by a term, a vote or a command")],
  })),
  {
    name: "a wal does not tell its last write from those before it",
    id: "",
    file: "sources/live/wal/wal.ts",
    find: "n === firstNumber ? undefined : firstNumber",
    replace: "undefined",
    caughtBy: [
      torn(
        "whatever sectors of the last write are on the disk, the node starts with what was synced",
      ),
    ],
  },
  {
    name: "damage to what was promised is cut off like a torn write",
    id: "",
    file: "sources/live/wal/wal.ts",
    find: "return write <= this.#brokenNumber && n > this.#brokenNumber;",
    replace: "return write <= n;",
    caughtBy: [
      torn("a zeroed sector or page is damage before the last write, which itself is cut there"),
    ],
  },
  {
    name: "a node that starts again trusts what a failed sync has left in memory",
    id: "",
    file: "sources/live/wal/wal-file.ts",
    find: "await writeAgain(file, recovery.lastWrite, length);",
    replace: "",
    caughtBy: [anyCallFails],
  },
  {
    name: "after a failed sync a node goes on saving",
    id: "",
    file: "sources/live/wal/serial-queue.ts",
    find: "this.#last.then(work)",
    replace: "this.#last.catch(() => {}).then(work)",
    caughtBy: [anyCallFails],
  },
  {
    name: "a save counts before it is on the disk",
    id: "",
    file: "platform/node/regular-file.ts",
    find: "hasDurableWrites ? constants.O_DSYNC : 0",
    replace: "0",
    caughtBy: [
      sentence(
        "sources/live/wal-file.test.ts",
        "a batch is one write and one sync, whatever is in it",
      ),
      cut("whatever a power cut leaves at any step of the disk, the node goes on from it"),
    ],
  },
  {
    name: "a wal that is emptied between two looks is taken for whole",
    id: "",
    file: "sources/live/wal/wal-file.ts",
    find: 'return end.toString() === "\\n";',
    replace: "return true;",
    caughtBy: [
      sentence(
        "sources/live/wal-file.test.ts",
        "a wal that is emptied among quick appends is whole after the next check, before it is closed",
      ),
    ],
  },
  {
    name: "the wal is cut before the snapshot is on the disk",
    id: "M54",
    file: "sources/live/wal/wal-file.ts",
    find: "await writeSnapshot(this.#snapshotFile.path, this.#owner, snapshot, beforeRename);",
    replace: "void writeSnapshot(this.#snapshotFile.path, this.#owner, snapshot);",
    caughtBy: [cut("a snapshot is synced before it has its name, and the wal is cut after that")],
  },
  {
    name: "a snapshot is saved before the wal has recorded it",
    id: "",
    file: "sources/live/wal/wal-file.ts",
    find: "await this.#recordSnapshot(id);",
    replace: "",
    caughtBy: [
      cut("whatever a power cut leaves at any step of the disk, the node goes on from it"),
    ],
  },
  {
    name: "a node believes a snapshot of another past",
    id: "",
    file: "sources/live/wal/wal-and-snapshot.ts",
    find: " && each.crc === crc",
    replace: "",
    caughtBy: [
      sentence(
        "sources/live/snapshots-on-disk.test.ts",
        "a snapshot that is gone, unrecorded, damaged or another's stops its node",
      ),
    ],
  },
  {
    name: "a node whose wal is gone begins anew under its old name",
    id: "M66",
    file: "sources/live/wal/wal-file.ts",
    find: 'return { kind: "missing" };',
    replace: `return import("../../../raft/index.ts").then(({ nothingSaved }) => WalFile.create(path, owner, nothingSaved)).then(() => WalFile.open(path, owner));`,
    caughtBy: [
      sentence(
        "sources/live/wal-file.test.ts",
        "a wal that is gone, empty or another's is told, and left as it is",
      ),
    ],
  },
];
