import * as v from "valibot";
import type { PracticeUpdate } from "./protocol.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const text = v.string();
const texts = v.array(text);
const sentence = v.object({ text, section: text });
const sentences = v.array(sentence);

const spot = v.variant("kind", [
  v.object({ kind: v.literal("node"), node: text }),
  v.object({ kind: v.literal("entry"), node: text, index: count }),
  v.object({ kind: v.literal("index"), index: count }),
  v.object({ kind: v.literal("message"), key: text }),
]);

const node = v.object({
  id: text,
  name: text,
  isUp: v.boolean(),
  role: v.nullable(v.picklist(["follower", "candidate", "leader"])),
  currentTerm: v.nullable(count),
  votedFor: v.nullable(text),
  votes: texts,
  log: v.array(v.object({ term: count, text })),
  commitIndex: v.nullable(count),
  note: text,
});

const message = v.object({
  key: text,
  kind: v.picklist([
    "RequestVote",
    "RequestVoteReply",
    "AppendEntries",
    "AppendEntriesReply",
    "PreVote",
    "PreVoteReply",
    "TimeoutNow",
    "InstallSnapshot",
    "InstallSnapshotReply",
    "ReadIndex",
    "ReadIndexReply",
  ]),
  from: text,
  to: text,
  term: count,
  success: v.nullable(v.boolean()),
  entries: count,
  says: text,
  fields: v.array(v.tuple([text, text])),
  isDelivered: v.boolean(),
});

const board = v.object({
  nodes: v.array(node),
  messages: v.array(message),
  requests: v.array(v.object({ asked: text, told: v.nullable(text) })),
});

const frame = v.object({ board, move: text, effects: sentences, marked: v.array(spot) });

const film = v.object({
  title: text,
  frames: v.array(frame),
  conclusion: sentences,
  stop: v.optional(v.object({ at: count, why: sentences })),
});

const offer = v.object({
  line: text,
  kind: v.picklist([
    "deliver",
    "repeat",
    "lose",
    "wake",
    "crash",
    "restart",
    "submit",
    "read",
    "sync",
  ]),
  at: spot,
  label: text,
  description: text,
});

const puzzle = v.object({
  kind: v.literal("puzzle"),
  title: text,
  story: text,
  goal: text,
  without: v.nullable(sentence),
  frame,
  made: texts,
  offers: v.array(offer),
  hints: texts,
  hintsLeft: count,
  shortest: count,
  win: v.nullable(sentences),
  deadEnd: v.nullable(text),
});

const part = v.object({
  prompt: text,
  picks: v.picklist(["one", "many"]),
  options: v.array(v.object({ id: text, at: v.nullable(spot), label: text })),
  marked: v.array(spot),
  outcome: v.nullable(
    v.object({ picked: texts, right: texts, isRight: v.boolean(), why: sentences }),
  ),
});

const question = v.object({
  kind: v.literal("question"),
  title: text,
  progress: v.object({ earned: count, needed: count }),
  situation: text,
  board,
  parts: v.array(part),
  partCount: v.nullable(count),
  isRight: v.nullable(v.boolean()),
});

const update = v.object({
  screen: v.object({
    turn: count,
    place: text,
    lesson: v.nullable(text),
    next: v.nullable(text),
    warning: v.nullable(text),
    exercise: v.variant("kind", [puzzle, question]),
    film: v.nullable(film),
  }),
  strings: v.record(text, text),
});

/** Reads an update from the extension host; undefined if it is not one that we know. */
export function decodePracticeUpdate(raw: unknown): PracticeUpdate | undefined {
  const { success, output } = v.safeParse(update, raw);
  return success ? output : undefined;
}
