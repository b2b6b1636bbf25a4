import { exitCodeOf, type CheckAccount } from "../../../hosts/cli/check/exit-code.ts";
import { hasFailureOrBrokenRule, type RecordedTests } from "../index.ts";

/** Null if the user has stopped the tests. A failure of `go test` keeps its own code. */
export function exitCodeOfRecording(recorded: RecordedTests): number | null {
  return recorded.exitCode === 0 ? exitCodeOf(accountOfRecording(recorded)) : recorded.exitCode;
}

export function accountOfRecording(recorded: RecordedTests): CheckAccount {
  const { tests, isPlain, coverage } = recorded;
  return {
    hasError: hasFailureOrBrokenRule(recorded),
    doubts: [
      ...(tests.length === 0 && isPlain !== true ? ["no test ran"] : []),
      ...(coverage.cut === undefined ? [] : ["checking was cut off"]),
    ],
  };
}
