import { open } from "node:fs/promises";

interface ExportLayout {
  readonly start: string;
  readonly row: (time: string, pod: string, line: string) => string;
  readonly between: string;
  readonly end: string;
}

/** The downloads of Logs Insights and of Grafana. */
export const exportLayouts: Readonly<Record<string, ExportLayout>> = {
  csv: {
    start: "@timestamp,@message,@logStream\n",
    row: (time, pod, line) => `${time},"${line.replaceAll('"', '""')}",${pod}`,
    between: "\n",
    end: "\n",
  },
  json: {
    start: "[",
    row: (timestamp, pod, line) => JSON.stringify({ line, timestamp, fields: { pod } }),
    between: ",",
    end: "]",
  },
};

const rowsInTerm = 5_000;
const lastTerm = 100_000;

/** Writes an export of three nodes of etcd, with the newest row first. Returns the number of its leaderships. */
export async function writeExport(
  path: string,
  layout: ExportLayout,
  bytes: number,
): Promise<number> {
  const file = await open(path, "w");
  let terms = 0;
  for (let written = 0; written < bytes; terms++) {
    const rows = rowsOfTerm(lastTerm - terms, layout)
      .toReversed()
      .join(layout.between);
    written += (await file.write((terms === 0 ? layout.start : layout.between) + rows))
      .bytesWritten;
  }
  await file.write(layout.end);
  await file.close();
  return terms;
}

function rowsOfTerm(term: number, layout: ExportLayout): readonly string[] {
  const leader = `a${term % 3}`.repeat(8);
  const election = ["candidate", "leader"].map(
    (role) => `${leader} became ${role} at term ${term}`,
  );
  return Array.from({ length: rowsInTerm }, (_, at) => {
    const ts = new Date(Date.UTC(2025, 2, 2) + (term * rowsInTerm + at) * 37).toISOString();
    const msg = election[at] ?? `finished scheduled compaction at ${at} (took ${at % 97}.3ms)`;
    const node = (at < election.length ? term : at) % 3;
    const line = JSON.stringify({ level: "info", ts, caller: "etcdserver/zap.go:77", msg });
    return layout.row(ts, `etcd-${node}`, line);
  });
}
