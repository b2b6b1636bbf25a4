import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { LineBudget } from "../../../../../src/sources/other-logs/node/line-budget.ts";
import { readLogFromChunks } from "../../../../../src/sources/other-logs/node/lab-log-file.ts";

const time = "2025-05-06T09:00:00.000Z";
const wins = `${time} [INFO]  raft: election won: term=2 tally=2`;
const other = `${time} [INFO]  core: request failed`;
const [maxRows, maxTextBytes] = [110, 20_000];

interface Format {
  readonly header: string;
  /** `unused` is a label that is no part of the log's text. */
  readonly row: (text: string, unused: string) => string;
}

const formats: Readonly<Record<string, Format>> = {
  CSV: {
    header: "time,host,query,message\n",
    row: (text, unused) => `${time},n1,a"${unused}, "${text.replaceAll('"', '""')}"\r\n`,
  },
  "JSON lines": {
    header: "",
    row: (message, query) =>
      `${JSON.stringify({ timestamp: time, logStreamName: "n1", query, message })}\n`,
  },
  "logcli's text": {
    header: "",
    row: (text, unused) => `${time} {pod="n1", query="${unused}"} ${text}\n`,
  },
};

/** An export with two lines about Raft, and these further rows. */
function exportOf({ header, row }: Format, texts: readonly string[], unused = ""): string {
  return header + [wins, wins, ...texts].map((text) => row(text, unused)).join("");
}

/** The pieces end in the middle of rows. */
function piecesOf(content: string): Readable {
  return Readable.from((content.match(/[^]{1,1000}/g) ?? []).map((piece) => Buffer.from(piece)));
}

/** A piped export has no `preview`. */
async function outcomeOf(content: string, preview?: string) {
  const limits = { budget: new LineBudget(maxRows / 10), maxExportTextBytes: maxTextBytes };
  const again = preview === undefined ? undefined : { pieces: piecesOf(preview) };
  const found = await readLogFromChunks(piecesOf(content), "export", [], limits, again);
  if (found?.notice?.kind === "largeExport") return `${found.notice.limit} ${found.notice.of}`;
  return found?.document.statements.length === 0 ? "empty" : found && "read";
}

const times = (count: number, text: string) => Array.from({ length: count }, () => text);

for (const [name, format] of Object.entries(formats)) {
  test(`only the log text of ${name} counts towards the limit on bytes`, async () => {
    const content = exportOf(format, times(100, other), "x".repeat(400));
    assert.ok(content.length > 2 * maxTextBytes);
    assert.equal(await outcomeOf(content, content), "read");
  });

  test(`${name} is read if its text is just within the limit, and all of it comes first`, async () => {
    const texts = [...times(15, other.padEnd(1_000, "x")), ...times(80, other)];
    const content = exportOf(format, texts, "x".repeat(400));
    assert.equal(await outcomeOf(content, content), "read");
  });

  test(`a row of ${name} counts once, however many lines it has`, async () => {
    const trace = `${other}\nat "a", b, c, d\n\n1, 2, 3, 4`;
    const content = `${exportOf(format, times(maxRows - 2, trace))}\n\n${format.header}`;
    assert.equal(await outcomeOf(content, content), "read");
  });

  test(`too many rows or too much text in ${name} are refused, if possible before parsing`, async () => {
    for (const [texts, limit] of [
      [times(maxRows - 1, other), `${maxRows} rows`],
      [times(22, other.padEnd(1_000, "x")), `${maxTextBytes} bytes`],
    ] as const) {
      const large = exportOf(format, texts);
      assert.equal(await outcomeOf(large), limit);
      // Only the preview is too large, so parsing would find no excess.
      assert.equal(await outcomeOf(exportOf(format, times(20, other)), large), limit);
    }
  });
}
