import type { Term } from "../../../raft/index.ts";
import type { MessageFields } from "./message-fields.ts";
import { hintsOfName, type RequestKind } from "./message-kind.ts";
import { integerOf } from "./payload.ts";

/** What a reply says. */
export interface ReplyMeaning {
  readonly isYes: boolean;
  /** False if we only guess: a reply without an answer may mean yes, or have an answer that we do not see. */
  readonly isSure: boolean;
}

/** Reads the answers and terms of one program's replies. */
export class ReplyInterpreter {
  /** The names of replies that have had a field for the answer. */
  readonly #withField = new Set<string>();
  /** For replies that are lists: the position of the term. */
  #termPosition: string | undefined;

  /** `corrected` is the student's word on what such a reply means. */
  meaningOf(
    name: string,
    fields: MessageFields,
    to: RequestKind,
    corrected?: boolean,
  ): ReplyMeaning {
    if (corrected !== undefined) return { isYes: corrected, isSure: true };
    const { answers, numbers, payload } = fields;
    const isVote = to === "RequestVote" || to === "PreVote";
    const [own, other] = isVote
      ? (["voteGranted", "success"] as const)
      : (["success", "voteGranted"] as const);
    const refusal = answers.get("refusal");
    const said = answers.get(own) ?? (refusal === undefined ? answers.get(other) : !refusal);
    const general = said ?? answers.get("general");
    if (general !== undefined) {
      if (this.#withField.size < 100) this.#withField.add(name);
      // A lone `status: "ok"` may only say that the message has come.
      const isSure = said !== undefined || !general || numbers.has("term") || "1" in payload;
      return { isYes: general, isSure };
    }
    const { answer } = hintsOfName(name);
    if (answer !== undefined) return { isYes: answer, isSure: true };
    // Some encoders leave out a field that is false.
    if (this.#withField.has(name)) return { isYes: false, isSure: numbers.has("term") };
    return { isYes: true, isSure: false };
  }

  /** A list names no term. Its position is where a yes has the term of its request. */
  termOf({ numbers, payload }: MessageFields, granted: Term | undefined): Term | undefined {
    if (!("0" in payload)) return numbers.get("term");
    if (this.#termPosition === undefined && granted !== undefined) {
      const [only, other] = Object.keys(payload).filter(
        (position) => payload[position] === granted,
      );
      if (other === undefined) this.#termPosition = only;
    }
    return this.#termPosition === undefined ? undefined : integerOf(payload[this.#termPosition]);
  }
}
