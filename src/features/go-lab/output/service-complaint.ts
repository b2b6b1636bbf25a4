/** Why the tester of a lab on top of Raft has failed a test. */
export type ServiceComplaint =
  /** A history or a value is wrong. */
  | { readonly kind: "value" }
  /** A call of this method has returned without a majority. */
  | { readonly kind: "minority"; readonly method: string }
  /** The test has waited in vain, perhaps for the calls on nodes that it has shut down. */
  | { readonly kind: "wait"; readonly isAfterShutdown: boolean };

const valueWords = [
  /not linearizable|in Append result|wrong (?:value|error|number of puts|expecting)|too few ops/i,
  /\): expected:|\) returns |appends in val|puts on server|skipped puts|expected \d/i,
  / err (?:Err|OK)|Unmarshal err/,
];

const waitWords =
  /did(?:n't| not) (?:return|stop|finish|complete)|the test has waited|every goroutine waits|test timed out|completions/;

/** Undefined if the complaint is about something else, such as a size or the speed. */
export function parseServiceComplaint(verdict: string): ServiceComplaint | undefined {
  if (verdict.includes("in minority completed")) {
    const method = /\b(Get|Put) in minority/.exec(verdict)?.[1] ?? "Submit";
    return { kind: "minority", method };
  }
  if (waitWords.test(verdict)) {
    return { kind: "wait", isAfterShutdown: verdict.includes("after shutdown") };
  }
  return valueWords.some((words) => words.test(verdict)) ? { kind: "value" } : undefined;
}
