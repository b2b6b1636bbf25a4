/** Runs the sample as a student would: copied, perhaps broken at a marked place, and tested with faults. */
import assert from "node:assert/strict";
import { copyFile, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  executeOwnNodes,
  type FinishedOwnNodesRun,
} from "../../../../src/features/own-nodes/cli/execute-own-nodes.ts";
import type { Finding } from "../../../../src/rules/index.ts";
import { loadSetup, setupName } from "../../../../src/features/own-nodes/index.ts";

export interface MarkedBug {
  /** The function that has the mark. */
  readonly functionName: string;
  readonly right: string;
  readonly wrong: string;
  /** The diagnosis must name one of these rules. */
  readonly breaks: readonly Finding["rule"][];
}

export const markedBugs: readonly MarkedBug[] = [
  {
    functionName: "handle_request_vote",
    right: "= its_log >= my_log",
    wrong: "= True",
    breaks: ["vote-for-up-to-date-log", "committed-stays"],
  },
  {
    functionName: "advance_commit_index",
    right: "first[self.majority - 1]",
    wrong: "first[0]",
    breaks: ["only-success-is-counted", "quorum-holds-committed"],
  },
  {
    functionName: "handle_client",
    right: "log = False",
    wrong: 'log = request["type"] == "read"',
    breaks: ["answers-are-linearizable"],
  },
  {
    functionName: "load",
    right: 'self.log = state["log"]',
    wrong: "",
    breaks: ["log-survives-restart"],
  },
];

const sample = join(import.meta.dirname, "../../../../media/sample");

export async function runSample(
  bug: MarkedBug | undefined,
  seed: number,
): Promise<FinishedOwnNodesRun> {
  const project = await mkdtemp(join(tmpdir(), "raft-lab-sample-"));
  try {
    const text = await readFile(join(sample, "raft.py"), "utf8");
    assert.ok(bug === undefined || text.split(bug.right).length === 2, bug?.right);
    await writeFile(join(project, "raft.py"), bug ? text.replace(bug.right, bug.wrong) : text);
    await copyFile(join(sample, setupName), join(project, setupName));
    const parsed = await loadSetup(project);
    assert.ok(parsed?.kind === "read", JSON.stringify(parsed));
    const asked = { name: "sample", seed, seconds: undefined, hasFaults: true };
    return await executeOwnNodes(
      parsed.setup,
      asked,
      { report() {} },
      new AbortController().signal,
    );
  } finally {
    await rm(project, { recursive: true, force: true });
  }
}

/** What is wrong with the result; undefined if the right sample is clean, or the bug is an error of its rule. */
export function describeMismatch(
  bug: MarkedBug | undefined,
  ended: FinishedOwnNodesRun,
): string | undefined {
  const cause = ended.run.description.diagnoses?.[0]?.cause;
  if (bug === undefined) return ended.findings[0]?.text ?? ended.result.warnings[0]?.text;
  if (!cause) return "no cause was named";
  const rule = ended.findings.find(({ code }) => code === cause.check)?.rule ?? null;
  return bug.breaks.includes(rule) && !cause.isHint ? undefined : `${rule}: ${cause.text}`;
}
