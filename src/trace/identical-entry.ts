import { sameEntry, type Entry } from "../raft/index.ts";

/** True if two entries are equal in everything, also in values that Raft itself does not compare. */
export function isIdenticalEntry(one: Entry, other: Entry | undefined): boolean {
  if (one === other) return true;
  if (other === undefined || !sameEntry(one, other)) return false;
  if (one.kind === "noOp") return true;
  if (one.kind !== "command" || other.kind !== "command") {
    return JSON.stringify(one) === JSON.stringify(other);
  }
  const [mark, otherMark] = [one.session, other.session];
  return (
    mark?.client === otherMark?.client &&
    mark?.sequence === otherMark?.sequence &&
    mark?.time === otherMark?.time
  );
}
