import type { ServiceFact, SnapshotDigest } from "../../../rules/observed/index.ts";

/** The fields of a record, to be read one after the other. */
interface RecordFields {
  int(): number;
  bool(): boolean;
  text(): string;
}

/** Reads a record that `go-service-recorder.ts` has written. */
export function serviceHappened(fields: RecordFields): ServiceFact | undefined {
  const node = fields.int();
  switch (fields.text()) {
    case "start": {
      const [command, index, term] = [fields.text(), fields.int(), fields.int()];
      return { kind: "started", node, command, index, term, isLeader: fields.bool() };
    }
    case "take":
      return { kind: "snapshotTaken", node, index: fields.int(), snapshot: digestIn(fields) };
    case "decline":
      return { kind: "snapshotDeclined", node, index: fields.int() };
    case "save":
      return { kind: "snapshotSaved", node, snapshot: digestIn(fields) };
    default:
      return undefined;
  }
}

export function digestIn(fields: RecordFields): SnapshotDigest {
  return { size: fields.int(), hash: fields.int() };
}
