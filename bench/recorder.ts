import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findGo, findLab } from "../src/features/go-lab/index.ts";
import { writeOverlay } from "../src/features/go-lab/instrument/overlay.ts";
import { RecordDecoder } from "../src/features/go-lab/records/records.ts";
import { RecordingReader } from "../src/features/go-lab/recording/recording-reader.ts";
import { runProcess } from "../src/features/go-lab/lab/run-process.ts";

export interface RecorderFigure {
  /** The size of everything that the nodes sent and saved. */
  readonly megabytes: number;
  /** The size of the recording on the disk, which leaves out repeated pieces. */
  readonly fileMegabytes: number;
  readonly cpuSeconds: number;
  /** The most memory that the process used. */
  readonly maxMegabytes: number;
  readonly findings: number;
}

const million = 1_000_000;
const lab = join(import.meta.dirname, "../test/features/go-lab/recorder/lab/raft");

/**
 * Measures how fast recordings are read. Each one has at least the given size in megabytes.
 *
 * We record one test of the stand-in lab, the one that sends the longest logs. Then we read this
 * recording again and again, as if the test were repeated.
 */
export async function measureRecorder(
  sizes: readonly number[],
): Promise<readonly RecorderFigure[] | undefined> {
  const go = await findGo();
  if (go === undefined) return undefined;
  const recording = await recordLongLog(go.path);
  let bytes = 0;
  for (const record of new RecordDecoder().take(recording)) {
    if ("data" in record) bytes += record.data.bytes.length;
  }
  return sizes.map((size) => read(recording, bytes, Math.ceil((size * million) / bytes)));
}

async function recordLongLog(go: string): Promise<Buffer> {
  const found = await findLab(lab);
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-bench-"));
  try {
    if (found === undefined) throw new Error("the stand-in lab was not found");
    const overlay = await writeOverlay(found, folder);
    const path = join(folder, "recording");
    await writeFile(path, "");
    const parameters = ["test", "-count=1", "-run", "TestLongLog2C", "-overlay", `${overlay.path}`];
    const environment = { RAFTLAB_RECORDING: path, RAFTLAB_LIMIT: String(1000 * million) };
    const ended = await runProcess({
      program: go,
      parameters,
      folder: found.folder,
      environment,
    });
    if (ended?.code !== 0) throw new Error(`go test ended with exit code ${ended?.code}`);
    return await readFile(path);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

function read(recording: Buffer, bytes: number, times: number): RecorderFigure {
  let [findings, max] = [0, 0];
  const reader = new RecordingReader({
    onEvent: () => {},
    onFinding: () => void findings++,
    verdictOf: () => "",
  });
  const used = process.cpuUsage();
  for (let round = 0; round < times; round++) {
    for (let at = 0; at < recording.length; at += pieceLength) {
      for (const _ of reader.take(Buffer.from(recording.subarray(at, at + pieceLength))));
      max = Math.max(max, process.memoryUsage.rss());
    }
    moveOn(recording);
  }
  reader.end(null);
  const { user, system } = process.cpuUsage(used);
  return {
    megabytes: (bytes * times) / million,
    fileMegabytes: (recording.length * times) / million,
    cpuSeconds: (user + system) / million,
    maxMegabytes: max / million,
    findings,
  };
}

const pieceLength = 256 * 1024;
/** The test takes less than a minute. */
const minuteMicros = 60_000_000n;

/** Moves every record to a minute later. A record begins with its length; its time is at byte 9. */
function moveOn(recording: Buffer): void {
  for (let at = 0; at < recording.length; at += recording.readUInt32LE(at)) {
    recording.writeBigUInt64LE(recording.readBigUInt64LE(at + 9) + minuteMicros, at + 9);
  }
}
