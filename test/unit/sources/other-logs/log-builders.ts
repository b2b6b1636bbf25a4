import { readLineForms } from "../../../../src/sources/node-files/disk/lines-file.ts";
import {
  statementsIn,
  readStatement,
  type LabLog,
} from "../../../../src/sources/other-logs/index.ts";
import { lab } from "../node-files/lab.ts";

/** The ids of three members of etcd. */
export const [a, b, c] = ["a1a1a1a1a1a1a1a1", "b2b2b2b2b2b2b2b2", "c3c3c3c3c3c3c3c3"] as const;

/** A line of etcd, this many seconds after ten o'clock. */
export function etcd(seconds: number, message: string): string {
  const time = new Date(Date.UTC(2025, 2, 2, 10, 0, 0, seconds * 1000)).toISOString();
  return `{"level":"info","ts":"${time}","logger":"raft","msg":"${message}"}`;
}

/** The lines of the leader in an election of etcd. */
export function wins(
  seconds: number,
  leader: string,
  term: number,
  voter: string,
): readonly string[] {
  return [
    etcd(seconds, `${leader} became candidate at term ${term}`),
    etcd(seconds, `${leader} received MsgVoteResp from ${voter} at term ${term}`),
    etcd(seconds, `${leader} became leader at term ${term}`),
  ];
}

/** A line of Consul's raft library, this many seconds after ten o'clock. */
export function consul(seconds: number, message: string): string {
  const time = new Date(Date.UTC(2025, 2, 2, 10, 0, 0, seconds * 1000)).toISOString();
  return `${time} [INFO]  agent.server.raft: ${message}`;
}

/** Everything that is found in these files, each as `FILE:LINE CODE`, with its message. */
export function foundIn(files: Readonly<Record<string, readonly string[]>>) {
  const texts = Object.entries(files).map(([file, lines]) => [file, `${lines.join("\n")}\n`]);
  const problems = lab(Object.fromEntries(texts)).allProblems();
  return [...problems].flatMap(([file, each]) =>
    each.map(({ at: { range }, code, severity, text: message }) => ({
      at: `${file}:${range.start.line + 1}`,
      code,
      severity,
      message,
    })),
  );
}

/** These files as logs, each with its text. */
export function logsOf(files: Readonly<Record<string, readonly string[]>>): readonly LabLog[] {
  return Object.entries(files).map(([file, texts]) => {
    const text = texts.join("\n");
    const starts = [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
    const lines = {
      text,
      starts,
      isEnded: false,
      lines: texts.map((line) => readStatement(line, 0, line.length)),
    };
    return {
      kind: "labLog",
      file,
      ...statementsIn(lines),
      lines,
      forms: [],
      unread: null,
      counts: null,
    };
  });
}

/** With this file beside it, a student's log gets the full result. */
export const describedWins = {
  "raft-lines.json": JSON.stringify({
    lines: ["T", "term "].map((word) => ({
      line: `{node} becomes leader in ${word}{term}`,
      says: "leads",
    })),
  }),
};

export const { forms: formsOfWins } = readLineForms(describedWins["raft-lines.json"]);

/** With these forms, all lines of a student's log are played. */
export const { forms: formsOfPlayedWins } = readLineForms(
  JSON.stringify({
    lines: [
      "becomes leader for T{term}",
      "has a majority for T{term}, becomes leader",
      "{node} becomes leader",
    ].map((line) => ({ line, says: "leads" })),
  }),
);

/** A line of MongoDB 4.0, this many seconds after ten o'clock. */
export function mongo(seconds: number, message: string): string {
  const time = new Date(Date.UTC(2025, 2, 2, 10, 0, 0, seconds * 1000)).toISOString();
  return `${time.replace("Z", "+0000")} I REPL     [replexec-1] ${message}`;
}
