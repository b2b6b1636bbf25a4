import type { FactSubject, TranslationFact } from "../../message-checks/index.ts";
import { maxGobDepth } from "./gob.ts";
import type { GobBlob } from "./records.ts";

const shownBytes = 16;

/** Tells the rules of a blob that our reader of gob could not decode. `name` is such as `reply of Append`. */
export function undecodedBlobFact(
  name: string,
  { bytes }: GobBlob,
  mayBe: readonly FactSubject[],
): TranslationFact {
  const text = `Raft Lab could not decode a ${name}. It reads Go's gob encoding, with values up to ${maxGobDepth} levels deep.`;
  const example = `${bytes.length}-byte value that begins with ${bytes.toString("hex", 0, shownBytes)}`;
  return { kind: "unread", message: { name, text, example, mayBe } };
}
