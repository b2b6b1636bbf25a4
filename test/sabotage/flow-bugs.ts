import { sentence, type Bug } from "./bug.ts";

// How much a leader may send before it has a reply (dissertation §10.2.1).

const flow = (name: string) => sentence("raft/flow.test.ts", name);

export const flowBugs: readonly Bug[] = [
  {
    name: "a peer that does not answer is sent characters without end",
    id: "",
    file: "raft/replication.ts",
    find: " || underWay >= window.characters",
    replace: "",
    caughtBy: [flow("once enough characters are on their way to a peer, it is sent nothing more")],
  },
  {
    name: "what was refused counts as being on its way for ever",
    id: "",
    file: "raft/replication.ts",
    find: "isProbing: true, underWay: 0 }",
    replace: "isProbing: true }",
    caughtBy: [flow("after a refusal nothing counts as being on its way")],
  },
  {
    name: "a leader takes commands until its memory is full",
    id: "",
    file: "raft/replication.ts",
    find: "role.uncommitted > 0 && uncommitted > step.state.limits.uncommittedCharacters",
    replace: "uncommitted < 0",
    caughtBy: [flow("a leader takes no more commands once too much waits to be committed")],
  },
  {
    name: "what is committed still counts as waiting",
    id: "",
    file: "raft/replication.ts",
    find: "uncommitted -= charactersOf(committed, currentTerm)",
    replace: "uncommitted -= charactersOf([])",
    caughtBy: [flow("a leader takes no more commands once too much waits to be committed")],
  },
];
