import { openRegular, readAt, toFileResult } from "../../../../platform/node/index.ts";
import type { NodeView } from "../../../../trace/index.ts";

interface LogCandidate {
  readonly path: string;
  /** Undefined if the cluster has not run in this window. */
  readonly node: NodeView | undefined;
}

interface LogSample {
  readonly size: number;
  readonly tail: string;
  /** Of two equal logs, that of a crashed or cut-off node is about to differ. */
  readonly state: string;
  /** 0 unless the node leads. */
  readonly ledTerm: number;
}

/** Logs that end alike are alike (§5.3), so the end of a long file is enough. */
const tailBytes = 16_384;

/**
 * Chooses the leader's log, or else the longest, and then each time the log that is farthest from those chosen.
 * The logs keep their order.
 */
export async function pickDifferingLogs<Log extends LogCandidate>(
  logs: readonly Log[],
  count: number,
): Promise<readonly Log[]> {
  if (logs.length <= count) return logs;
  const samples = await Promise.all(logs.map(async (log) => ({ log, ...(await sampleOf(log)) })));
  const others = samples.toSorted(
    (one, other) => other.ledTerm - one.ledTerm || other.size - one.size,
  );
  const chosen = others.splice(0, 1);
  while (chosen.length < count) {
    const gaps = others.map((other) => Math.min(...chosen.map((one) => distance(one, other))));
    chosen.push(...others.splice(gaps.indexOf(Math.max(...gaps)), 1));
  }
  return samples.filter((sample) => chosen.includes(sample)).map(({ log }) => log);
}

/** Other entries outweigh another state, which outweighs any difference in length. */
function distance(one: LogSample, other: LogSample): number {
  const inLength = Math.abs(one.size - other.size) / (one.size + other.size + 1);
  return (one.tail === other.tail ? 0 : 2) + (one.state === other.state ? 0 : 1) + inLength;
}

async function sampleOf({ path, node }: LogCandidate): Promise<LogSample> {
  const state = node === undefined ? "" : `${node.life.kind} ${node.currentTerm}`;
  const ledTerm = node?.life.kind === "running" && node.role === "leader" ? node.currentTerm : 0;
  const found = await toFileResult(openRegular(path, "read"));
  if (found.kind !== "found") return { size: 0, tail: "", state, ledTerm };
  const file = found.value;
  try {
    const { size } = await file.stat();
    const tail = Buffer.alloc(Math.min(size, tailBytes));
    await readAt(file, size - tail.length, tail);
    return { size, tail: tail.toString("latin1"), state, ledTerm };
  } finally {
    await file.close();
  }
}
