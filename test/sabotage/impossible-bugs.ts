/** A mistake of other systems that cannot be planted here, because this design has no place for it. */
export interface ImpossibleBug {
  /** Its number in the reliability research. */
  readonly id: string;
  readonly name: string;
  readonly because: string;
}

export const impossibleBugs: readonly ImpossibleBug[] = [
  {
    id: "M04",
    name: "term and vote are written one after the other, the vote first",
    because:
      "they are one record of the wal, so that a power cut leaves both or none; what is left of a write that was cut is tried sector by sector in test/unit/sources/live/torn-wal.test.ts",
  },
  {
    id: "M60",
    name: "the members are changed before an entry of the leader's own term is committed (2015)",
    because:
      "that is fatal where one server is changed at a time; here the old and the new configuration agree on every change (§6), whatever was committed before: scenarios/two-leaders-change-members.raft",
  },
];
