import { isAbsolute } from "node:path";
import { pathExists } from "../../../platform/node/index.ts";
import type { RecordOptions } from "../request/recording.ts";
import { toolchainEnvironmentOf } from "../lab/go.ts";
import { runProcess } from "../lab/run-process.ts";

export interface GoEnvironment {
  readonly environment: Readonly<Record<string, string>>;
  /** Says which of the user's settings are left out, in one sentence for each. */
  readonly missing: readonly string[];
}

/** The environment variables with which Go builds and runs the tests. */
export async function goEnvironment(options: RecordOptions): Promise<GoEnvironment> {
  const local = { ...options.environment, ...(await toolchainEnvironmentOf(options.go)) };
  const { flags, GOTMPDIR } = await settingsOf({ ...options, environment: local });
  const environment = { ...local, ...(GOTMPDIR !== undefined && { GOTMPDIR }) };
  const kept = flags.filter((flag) => !/^--?cover(?:$|=[1tT]|mode|pkg|profile)/.test(flag));
  if (kept.length === flags.length) return { environment, missing: [] };
  return {
    // If GOFLAGS were empty, Go would take the flags that `go env -w` has stored.
    environment: { ...environment, GOFLAGS: [...kept, "-cover=false"].join(" ") },
    missing: [
      "Coverage is not measured, although GOFLAGS asks for it: Go would build the tests without the recorder.",
    ],
  };
}

/** We ask Go, because these variables may also be stored in Go's own settings. */
async function settingsOf({ go, folder, environment = {}, signal }: RecordOptions) {
  let output = "";
  const ended = await runProcess({
    program: go,
    parameters: ["env", "GOFLAGS", "GOTMPDIR"],
    folder,
    environment,
    signal,
    onOutput: (text) => void (output += text),
  });
  // Warnings may appear among the values, so each value is found by its form.
  const lines = ended?.code === 0 ? output.split("\n").map((line) => line.trim()) : [];
  const flags = lines.find((line) => /^["']?-/.test(line))?.split(" ") ?? [];
  const chosen = lines.findLast((line) => isAbsolute(line));
  const isFolder = chosen !== undefined && (await pathExists(chosen));
  return { flags, GOTMPDIR: isFolder ? chosen : undefined };
}

/** A sentence for the user if Go has said in this output that it is too old for the lab. */
export function goTooOldNotices(output: string): readonly string[] {
  const advice = "Raft Lab downloads nothing: install a newer Go from https://go.dev/dl.";
  // Before 1.21, Go tries to build the lab, and adds this note to the compiler's errors.
  const asked = /^note: module requires Go ([\d.]{1,20})/m.exec(output)?.[1];
  if (asked !== undefined) {
    return [
      `The build may have failed because this lab asks for Go ${asked}, and this Go is older. ${advice}`,
    ];
  }
  const [, needed, own] =
    /requires go >= ([\w.]{1,20}) \(running go ([\w.]{1,20})/.exec(output) ?? [];
  if (needed === undefined) return [];
  return [`This lab needs Go ${needed} or newer, but this is Go ${own}. ${advice}`];
}
