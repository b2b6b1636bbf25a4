import { scenarioFile, seeds, sentence, type Bug } from "./bug.ts";

// Clients that send a request again (§8, dissertation §6.3): it must be applied only once.

const repeats = (name: string) => sentence("driver/deduplicator.test.ts", name);
const twice = seeds("repeated-command-commits-once");
const retried = scenarioFile("retried-command-is-applied-once");

export const sessionBugs: readonly Bug[] = [
  {
    name: "a command that was applied is appended once more",
    id: "M38",
    file: "driver/deduplicator.ts",
    find: "if (applied?.sequence === sequence) {",
    replace: "if (applied?.sequence === -sequence) {",
    caughtBy: [
      repeats(
        "a command that was applied is answered at once, by whichever node (dissertation §6.3)",
      ),
    ],
  },
  {
    name: "a command that waits in the leader's log is appended once more",
    id: "M38",
    file: "driver/deduplicator.ts",
    find: "const waiting = this.#unapplied.get(client) ?? [];",
    replace: "const waiting = this.#unapplied.get(`${client} of nobody`) ?? [];",
    caughtBy: [twice],
  },
  {
    name: "sessions are missing in snapshots",
    id: "M38",
    file: "cluster/state-machine.ts",
    find: 'this.sessions.size === 0 ? "" :',
    replace: 'this.sessions.size >= 0 ? "" :',
    // The bug shows only if a client asks again, and its leader has started from such a snapshot.
    caughtBy: [retried],
  },
  {
    name: "a leader judges its clients before it knows their sessions",
    id: "M73",
    file: "driver/deduplicator.ts",
    find: "if (isLeading && !isReady) {",
    replace: "if (isLeading && isReady === null) {",
    // Seeds can find this, too, but rarely: in seed 1,274 a node led while it was reading its snapshot.
    caughtBy: [
      repeats(
        "a leader that is still reading its snapshot does not know its clients, and has them wait",
      ),
    ],
  },
  {
    name: "who is not known is new, however long ago it began",
    id: "",
    file: "driver/deduplicator.ts",
    find: "return opened + lifetimeMillis > time && opened < time + lifetimeMillis;",
    replace: "return opened < time + lifetimeMillis;",
    caughtBy: [
      repeats(
        "a client that is not known, and began before sessions were forgotten, is told to begin anew",
      ),
    ],
  },
  {
    name: "sessions expire by each node's own clock",
    id: "",
    file: "cluster/sessions.ts",
    find: "if (session.time + this.lifeMillis > this.#time) return;",
    replace:
      "if (session.time + this.lifeMillis > this.#time + (performance.now() % 1000)) return;",
    caughtBy: [seeds("same-state")],
  },
  {
    name: "a command is looked for in a log that has lost it since",
    id: "",
    file: "driver/deduplicator.ts",
    find: '    else if (happening.kind === "truncated") this.#onTruncated(happening.from);\n',
    replace: "",
    caughtBy: [repeats("what another leader has cut off the log may be proposed again")],
  },
];
