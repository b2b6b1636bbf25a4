import type { Diagnosis } from "../../src/rules/index.ts";

export const diagnosis: Diagnosis = {
  test: "TestReElection3A",
  cause: {
    check: "one-vote-per-term",
    text: "node 2 votes twice",
    parts: { fact: "node 2 votes twice" },
    isHint: false,
    section: "§5.2",
    method: "RequestVote",
    node: 2,
    seconds: 0.1,
    repeats: 4,
    places: [
      {
        file: "raft.go",
        line: 12,
        precision: "probable",
        function: "RequestVote",
        code: "if ok {",
      },
    ],
  },
  seq: 1,
  complaint: "expected one leader",
  lastEvents: [],
};

/** The diagnosis of a test whose cause is not known. */
export const undiagnosed: Diagnosis = {
  test: "TestBackup3B",
  cause: null,
  seq: 2,
  complaint: "",
  lastEvents: ["at the end, node 1 is down"],
};
