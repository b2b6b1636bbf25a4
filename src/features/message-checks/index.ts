// Checks a student's Raft by its messages, in any language. The features go-lab and own-nodes supply the
// messages; no host lists this one. The rules are in docs/checks.md.
//
// 1. `translation/conventions.ts` finds the paper's names for the student's fields, and makes facts of them
//    (`observed/model/facts.ts`).
// 2. `translation/trace-writer.ts` turns each fact into the events of a trace.
// 3. `observed/observed-checker.ts` gives the fact and its event to the detectors. They know no source code, so
//    a finding has clues, such as "the handler of RequestVote". Those in `observed/variables` also get the
//    variables of Figure 2, if the run has recorded them. Their clue is the write itself.
// 4. `observed/first-cause.ts` chooses the finding that explains a failure, and `wording/` says what was checked.
//
// A recorder for another course is a new feature with a `RunSource` that follows these steps, as
// `go-lab/recording/recording-reader.ts` does. The detectors of progress and of applied entries assume MIT's
// tester, so leave them out, as `messageDetectors` does. Nodes that use a real network need no recorder.

export * from "./observed/index.ts";
export * from "./translation/index.ts";
export * from "./wording/index.ts";
