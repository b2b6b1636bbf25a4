import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { fileNoticeText } from "../../../../../src/sources/file-text/notice.ts";
import { readLogFromChunks } from "../../../../../src/sources/other-logs/node/lab-log-file.ts";

const time = "2025-05-06T09:00:00.000Z";
const leads = (node: number) =>
  `${time} [INFO]  raft: entering leader state: leader="Node at 10.4.0.${node}:8201 [Leader]"`;
const text = `${time} [INFO]  raft: election won: term=2 tally=2`;

const read = (content: string) =>
  readLogFromChunks(Readable.from([Buffer.from(content)]), "export", []);

const header = "time,host,message\n";
const row = `${time},n1,${text}\n`;
const event = { logStreamName: "n1", timestamp: time, message: text };
const page = (more: object) => JSON.stringify({ events: [event], ...more });
const results = (rows: number, recordsMatched: number, status = "Complete") => {
  const pairs = Object.entries(event).map(([field, value]) => ({ field, value }));
  return JSON.stringify({
    results: Array.from({ length: rows }, () => pairs),
    statistics: { recordsMatched },
    status,
  });
};
const grafana = (title: string) => `${title}\n\n${`1746522000000\t${text}\n`.repeat(2)}`;
const logcli = (query: string, limit = 30) =>
  `http://localhost/loki/api/v1/query_range?limit=${limit}&query=${encodeURIComponent(query)}\n${`${time} {pod="n1"} ${text}\n`.repeat(2)}`;
const insights = (stage: string) =>
  `fields @timestamp\n| ${stage}\n---\n| @timestamp | @message |\n${`| ${time} | ${text} |\n`.repeat(2)}`;

const incomplete: Readonly<Record<string, readonly [string, RegExp]>> = {
  "fewer rows than matched": [results(2, 3), /2 of the 3 rows/],
  "a running query": [results(2, 2, "Running"), /had not completed/],
  "a next page": [page({ nextToken: "a" }), /next page/],
  "a next page of the AWS CLI": [page({ NextToken: "a" }), /next page/],
  "Grafana's limit": [grafana('Line limit: "2 reached"'), /2 rows, which is the limit/],
  "a newer Grafana's limit": [grafana(': "2 lines shown — 5% of 15min"'), /^This .* is the limit/],
  "logcli's limit": [logcli('{app="db"}', 2), /2 rows, which is the limit/],
  "the limit of Logs Insights": [insights("limit 2"), /2 rows, which is the limit/],
  "a default limit": [`${header}${row.repeat(99)}${time},n1,\n`, /100 rows, which is a common/],
  "a line filter": [logcli('{app="db"} |= "won"'), /has a filter/],
  "a selected level": [logcli('{level="info"}'), /has a filter/],
  "a filter of Logs Insights": [
    insights("filter host = 'n1' and @message like /won/"),
    /has a filter/,
  ],
  "no text column": [
    `@timestamp,@logStream\n${time},n1\n`,
    /no column "message".*only "@timestamp" and "@logStream"/,
  ],
  "only streams": ["@logStream\nn1\n", /no column "message"/],
  "one row without a text": [page({ events: [event, { timestamp: time }] }), /missing in 1 row/],
  "two lines in one row": [
    `${header}${time},n1,"${text}\n${text}"\n`,
    /1 row with several dated lines, first in line 2/,
  ],
  "no text field": [page({ events: [{ ...event, message: undefined }] }), /no column "message"/],
  "an empty text column": [`${header}${time},n1,\n`, /column "message" is empty/],
  "a quote that ends inside a later cell": [
    `host,message\nn1,${text}\nn1,"cut\nn2,${leads(2)}\n`,
    /quote in line 3 .* 2 lines/,
  ],
  "a quote that ends with a later row": [
    `${header}${row}${time},n1,"cut\n${row}${time},n2,cut"\n`,
    /quote in line 3 .* 3 lines/,
  ],
  "a short row and a torn end": [
    `${header}${row}${row}a\n${time},n1,"cut`,
    /is cut off.*skipped 1 row/,
  ],
  "an unknown label for the node": [
    `time,member,message\n${time},a,${leads(1)}\n${time},b,${leads(2)}\n`,
    /Unknown labels: "member"/,
  ],
  "the AWS CLI's text for a stream": [
    `b/1\tf/2\nEVENTS\t1746522000000\t${text}\t1746522000000\n`,
    /--output json/,
  ],
  "the AWS CLI's text for a query": [`Complete\nRESULTS\t@message\t${text}\n`, /--output json/],
};

for (const [name, [content, expected]] of Object.entries(incomplete)) {
  test(`an export with ${name} says so`, async () => {
    const notice = (await read(content))?.notice;
    assert.match(notice ? fileNoticeText(notice) : "", expected);
  });
}

const complete = {
  "all matched rows": results(100, 100),
  "a list of streams": page({
    searchedLogStreams: [{ logStreamName: "n1", searchedCompletely: true }],
  }),
  "all pages": page({ nextToken: "a" }) + page({ events: [] }),
  "the token that every page of a stream has": page({ nextForwardToken: "a" }),
  "fewer rows than its limit": grafana('Line limit: "1000 (2 returned)"'),
  "a parser and an empty filter": logcli('{app="db"} |= `` | json'),
  "a filter that chooses nodes": insights("filter @logStream like /n/"),
  "a limit in the text of a row": `${header}${row}${time},n1,${text} /?limit=2\n`,
  "a stack trace in a cell": `${header}${row}${time},n1,"${text}\n at a(b, c, d)\n at e(f, g, h)"\n`,
};

for (const [name, content] of Object.entries(complete)) {
  test(`an export with ${name} raises no doubt`, async () => {
    const found = await read(content);
    assert.equal(found?.document.parts?.length, 1);
    assert.equal(found.notice, null);
  });
}

test("rows inherit the labels beside their list, and equal labels are one stream", async () => {
  const batches = Array.from({ length: 20_002 }, (_, at) => ({
    logEvents: [{ timestamp: time, message: at < 200 ? text : "x" }],
    logStream: `n${at % 2}`,
  }));
  const found = await read(batches.map((batch) => JSON.stringify(batch)).join(""));
  assert.deepEqual(
    found?.document.parts?.map(({ ownFile }) => ownFile),
    ["n0.log", "n1.log"],
  );
});
