import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { gzipSync } from "node:zlib";
import { detectExportFormat } from "../../../src/sources/other-logs/node/exports/export-format.ts";
import { fileNoticeText } from "../../../src/sources/file-text/notice.ts";
import { findInFolder } from "../../../src/sources/node-files/disk/index.ts";
import { LineBudget } from "../../../src/sources/other-logs/node/line-budget.ts";
import { longTest } from "../../support/long-test.ts";
import {
  folderWith,
  runCommandOnFiles,
  vaultLines,
  vaultLogOf,
  type VaultLine,
} from "../../support/vault-logs.ts";

type Write = (lines: readonly VaultLine[]) => string;

const nodes = ["n1", "n2", "n3"];
const iso = ({ time }: VaultLine) => time.toISOString();
const nanos = ({ time }: VaultLine) => `${time.getTime()}000000`;
const plain = (line: VaultLine) => iso(line).slice(0, -1).replace("T", " ");
const quoted = (text: string) => `"${text.replaceAll('"', '""')}"`;
const labels = ({ node }: VaultLine) => ({ app: "vault", instance: "one-host", pod: node });

function rows(header: readonly string[], row: (line: VaultLine) => string): Write {
  return (lines) => `${[...header, ...lines.map(row)].join("\n")}\n`;
}

const inspector = rows(["labels,Time,Line"], (line) =>
  [JSON.stringify(labels(line)), plain(line), line.text].map(quoted).join(","),
);

const eksStream = ({ node }: VaultLine) =>
  `ip-10-0-0-3.ec2.internal-application.var.log.containers.${node}_default_vault-${"2".repeat(64)}.log`;
const eksMessage = ({ node, text }: VaultLine) => ({
  stream: "stderr",
  log: text,
  kubernetes: { pod_name: node },
});

/** In these forms, each row is a line of the file, or has its message in a line of its own. */
const forms: Readonly<Record<string, Write>> = {
  "grafana-inspector.csv": inspector,
  "grafana-explore.csv": rows(['\uFEFF"Date","Time","Line","tsNs","id","app","pod"'], (line) =>
    [
      iso(line),
      line.time.getTime(),
      quoted(line.text),
      nanos(line),
      "a_1",
      "vault",
      line.node,
    ].join(","),
  ),
  "spreadsheet.csv": (lines) =>
    rows(
      ["sep=;", "Time;host;Line"],
      (line) => `${plain(line)};${line.node};${quoted(line.text)}`,
    )(lines).replaceAll("\n", "\r\n"),
  "logcli.txt": rows(
    [],
    (line) => `${iso(line).slice(0, 19)}Z {pod="${line.node}", stream="stderr"}   ${line.text}`,
  ),
  "logcli.jsonl": rows([], (line) =>
    JSON.stringify({ labels: labels(line), line: line.text, timestamp: iso(line) }),
  ),
  "insights.csv": rows(
    ["@timestamp,@message,@logStream"],
    (line) => `${plain(line)},${quoted(line.text)},${line.node}`,
  ),
  "insights-chosen-fields.csv": rows(
    ["@timestamp,kubernetes.pod_name,log,@log"],
    (line) => `${plain(line)},${line.node},${quoted(line.text)},1:group`,
  ),
  "insights-eks.csv": rows(
    ["@timestamp,@message"],
    (line) => `${plain(line)},${quoted(JSON.stringify(eksMessage(line)))}`,
  ),
  "insights-eks-streams.csv": rows(
    ["@logStream,log"],
    (line) => `${eksStream(line)},${quoted(line.text)}`,
  ),
  "insights-table.txt": rows(
    [
      "**CloudWatch Logs Insights**",
      "fields @timestamp, @message, @logStream",
      "| sort @timestamp desc",
      "---",
      "| @timestamp | @message | @logStream |",
      "| --- | --- | --- |",
    ],
    (line) => `| ${plain(line)} | ${line.text} tag=a|b | ${line.node} |`,
  ),
  "grafana-body.tsv": rows(
    ["body\tid\tlabels\ttimestamp"],
    (line) => `${line.text}\t\t{pod="${line.node}"}\t${iso(line)}`,
  ),
  "own-names.csv": rows(["Node,Time,Message"], (line) => `${line.node},${iso(line)},${line.text}`),
  "cells-with-lines.csv": rows(
    ["Time,Line,Pod Name"],
    (line) => `${iso(line)},${quoted(`${line.text}\r\n`)},${line.node}\r`,
  ),
  "insights-pod-first.json": (lines) =>
    JSON.stringify(
      lines.map((line) => ({
        "kubernetes.pod_name": line.node,
        "@timestamp": plain(line),
        "@message": line.text,
      })),
      null,
      4,
    ),
  "insights.json": (lines) =>
    JSON.stringify(
      lines.map((line) => ({
        "@timestamp": plain(line),
        "@message": line.text,
        "@logStream": line.node,
      })),
      null,
      4,
    ),
  "filter-log-events.json": (lines) => {
    const events = lines.map(({ node, time, text }) => ({
      logStreamName: node,
      timestamp: time.getTime(),
      message: text,
    }));
    return JSON.stringify({ events }, null, 4);
  },
  "aws-logs-tail.log": rows(
    [],
    (line) =>
      `${iso(line)
        .slice(0, -1)
        .replace(/(\.\d+)$/, "$1000")
        .replace(".000000", "")}+00:00 ${line.node} ${line.text}`,
  ),
};

/** These forms are one line of text, so their rows are counted. */
const denseForms: Readonly<Record<string, Write>> = {
  "grafana.json": (lines) =>
    JSON.stringify(
      lines.map((line) => ({ line: line.text, timestamp: nanos(line), fields: labels(line) })),
    ),
  "bare-events.json": (lines) =>
    JSON.stringify(
      lines.map(({ node, time, text }) => ({
        eventId: "1",
        logStreamName: node,
        message: text,
        timestamp: time.getTime(),
      })),
    ),
  "insights-eks.json": (lines) =>
    JSON.stringify(
      lines.map((line) => ({ "@timestamp": plain(line), "@message": eksMessage(line) })),
    ),
  "get-query-results.json": (lines) => {
    const results = lines.map((line) =>
      Object.entries({
        "@timestamp": plain(line),
        "@message": line.text,
        "@logStream": line.node,
      }).map(([field, value]) => ({ field, value })),
    );
    return JSON.stringify({ results, status: "Complete" });
  },
  "loki-api.json": (lines) => {
    const result = nodes.map((pod) => ({
      stream: { pod },
      values: lines.filter(({ node }) => node === pod).map((line) => [nanos(line), line.text]),
    }));
    return JSON.stringify({ status: "success", data: { resultType: "streams", result } });
  },
};

/** The result without the locations of lines, and without the number of files. */
async function resultOn(
  t: TestContext,
  files: Readonly<Record<string, string | Buffer>>,
  path = ".",
) {
  const { printed } = await runCommandOnFiles(t, files, "leaders", path);
  return printed.replaceAll(/\(\S+:\d+\)|Read \d logs?/g, "").replaceAll(/ +/g, " ");
}

const separate = Object.fromEntries(nodes.map((node) => [`${node}.log`, vaultLogOf(node)]));

for (const [name, write] of Object.entries({ ...forms, ...denseForms })) {
  test(`${name} gives the result of a file for each node, in either order`, async (t) => {
    const expected = await resultOn(t, separate);
    assert.match(expected, /n1 leads term 2 [\s\S]*n2 leads term 3 /);
    for (const text of [write(vaultLines), write(vaultLines.toReversed())]) {
      assert.equal(await resultOn(t, { [name]: text }), expected);
      const { printed } = await runCommandOnFiles(t, { [name]: text }, "check", name);
      assert.match(printed, /1 file: 0 errors, 0 warnings/);
      if (name in denseForms) continue;
      const line = text.split("\n").findIndex((each) => each.includes("heartbeat timeout")) + 1;
      assert.ok(printed.includes(`n2 hears nothing from n1 (${name}:${line})`), printed);
    }
  });
}

test("an export may be compressed, or in UTF-16", async (t) => {
  const [text, expected] = [inspector(vaultLines.toReversed()), await resultOn(t, separate)];
  assert.equal(await resultOn(t, { "e.csv.gz": gzipSync(text) }), expected);
  assert.equal(await resultOn(t, { "e.csv": Buffer.from(`\uFEFF${text}`, "utf16le") }), expected);
});

test("a table may have a title, spaces after its commas, and capital letters in its header", async (t) => {
  const header = ["Incident 42", "", "@Timestamp, @Message, @LogStream"];
  const write = rows(header, (line) => `${plain(line)}, ${quoted(line.text)}, ${line.node}`);
  assert.equal(await resultOn(t, { "e.csv": write(vaultLines) }), await resultOn(t, separate));
});

test("a line about a win that is not understood keeps its position in either order", async (t) => {
  const later = [
    'entering candidate state: node="Node at 10.4.0.3:8201 [Candidate]" term=4',
    "this one became leader",
  ].map((sentence, at) => {
    const time = new Date(Date.UTC(2025, 4, 6, 9, 2 + at));
    return { node: "n3", time, text: `${time.toISOString()} [INFO]  storage.raft: ${sentence}` };
  });
  const lines = [...vaultLines, ...later];
  const logOf = (node: string) =>
    rows([], ({ text }) => text)(lines.filter((line) => line.node === node));
  const placeless = (result: string) => result.replaceAll(/\S+\.(?:log|csv):\d+/g, "");
  const expected = placeless(
    await resultOn(t, Object.fromEntries(nodes.map((node) => [`${node}.log`, logOf(node)]))),
  );
  assert.match(expected, /Leaderships may be missing/);
  for (const ordered of [lines, lines.toReversed()]) {
    assert.equal(placeless(await resultOn(t, { "e.csv": inspector(ordered) })), expected);
  }
});

test("an export to S3 has a folder for each stream, whose lines are not sorted", async (t) => {
  const files = nodes.map((node) => {
    const own = vaultLines.filter((line) => line.node === node);
    const text = rows(
      [],
      (line) => `${iso(line)} ${line.text}`,
    )([...own.slice(2), ...own.slice(0, 2)]);
    return [`task/${node}/000000.gz`, gzipSync(text)] as const;
  });
  assert.equal(await resultOn(t, Object.fromEntries(files)), await resultOn(t, separate));
});

test("a line without a time has that of the store", async (t) => {
  const lines = vaultLines.map((line) => ({ ...line, text: line.text.slice(25) }));
  assert.match(
    await resultOn(t, { "e.csv": inspector(lines.toReversed()) }),
    /09:00:06 n1 leads[\s\S]*09:01:30 n2 leads/,
  );
});

test("without labels, only the lines that name their node are used, and the user is told", async (t) => {
  const header = ['Common labels: {"app":"vault"}', "Line limit: 1000", "", ""];
  const write = rows(header, (line) => `${line.time.getTime()}\t${iso(line)}\t${line.text}`);
  const result = await resultOn(t, { "e.txt": write(vaultLines.toReversed()) });
  assert.match(result, /09:00:06 10\.4\.0\.1:8201 leads[\s\S]*09:01:30 10\.4\.0\.2:8201 leads/);
  assert.match(result, /does not say which one printed each line/);
  assert.doesNotMatch(result, /start(?:s|ed) again|left out/);
  const ofOneNode = await resultOn(t, {
    "e.txt": write(vaultLines.filter(({ node }) => node === "n1")),
  });
  assert.doesNotMatch(ofOneNode, /does not say which/);
});

test("the lines that continue a row are named, also if they are most of the export", async (t) => {
  const trace = `\n\nCaused by: disk full${"\n\tat write (store.go:7)".repeat(29)}`;
  const lines = vaultLines.map((line, at) =>
    at === 1 ? { ...line, text: line.text + trace } : line,
  );
  const named = /skipped 30 lines without the export's time in front, first line 4\./;
  for (const name of ["logcli.txt", "aws-logs-tail.log"]) {
    const result = await resultOn(t, { [name]: forms[name]?.(lines) ?? "" });
    assert.match(result, /n1 leads term 2 [\s\S]*n2 leads term 3 /, name);
    assert.match(result, named, name);
  }
  const withoutLabels = rows([], (line) => `${line.time.getTime()}\t${line.text}`);
  const result = await resultOn(t, { "e.txt": withoutLabels(lines) });
  assert.match(result, named);
  assert.match(result, /does not say which one printed each line/);
});

test("an export that breaks off is read up to there, and the user is told", async (t) => {
  for (const name of ["insights.json", "grafana-inspector.csv"]) {
    const text = forms[name]?.(vaultLines) ?? "";
    const result = await resultOn(t, { [name]: text.slice(0, text.lastIndexOf("follower state")) });
    assert.match(result, /n2 leads term 3[\s\S]*This export is damaged or incomplete/);
  }
});

function withKeysReversed(_key: string, value: unknown): unknown {
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
  return isObject ? Object.fromEntries(Object.entries(value).toReversed()) : value;
}

test("the fields of JSON may be in any order, and have any spacing", async (t) => {
  const expected = await resultOn(t, separate);
  for (const [name, write] of Object.entries({ ...forms, ...denseForms })) {
    if (!name.endsWith(".json")) continue;
    const reversed = JSON.stringify(JSON.parse(write(vaultLines)), withKeysReversed, "\t");
    const spaced = " ".repeat(30) + reversed.replaceAll('": ', '"  :\r\n');
    assert.equal(await resultOn(t, { [name]: spaced }), expected, name);
  }
});

test("an export may have been copied from a web page or a terminal, or saved by a spreadsheet", async (t) => {
  const textOf = (name: string) => forms[name]?.(vaultLines) ?? "";
  const files = {
    "comment.json": `// incident 42\n${textOf("insights.json")}`,
    "no-break-spaces.txt": textOf("logcli.txt").replaceAll(" ", "\u00A0"),
    "colours.log": textOf("aws-logs-tail.log").replaceAll(/^\S+/gm, "\u001B[32m$&\u001B[0m"),
    "capitals.csv": textOf("insights-chosen-fields.csv").replace("log,@log", "LOG,@LOG"),
    "empty-column.csv": textOf("own-names.csv").replace("Message", "Message,"),
  };
  const expected = await resultOn(t, separate);
  for (const [name, text] of Object.entries(files)) {
    assert.equal(await resultOn(t, { [name]: text }), expected, name);
  }
});

test("a row that lacks the label of the others is no further node", async (t) => {
  const lines = vaultLines.map((line) =>
    line.text.includes("won: term=3") ? { ...line, node: "" } : line,
  );
  const result = await resultOn(t, { "e.csv": inspector(lines) });
  assert.match(
    result,
    /does not say which one printed[\s\S]*lines of 3 nodes, at least 2 leaderships/,
  );
});

const fillerOf = (length: number): VaultLine => ({
  node: "web",
  time: new Date("2025-05-06"),
  text: "x".repeat(length),
});

test("the first row may be longer than the part by which an export is recognised", async (t) => {
  const expected = await resultOn(t, separate);
  for (const name of ["insights.csv", "insights.json", "filter-log-events.json"]) {
    const text = forms[name]?.([fillerOf(300_000), ...vaultLines]) ?? "";
    assert.equal(await resultOn(t, { [name]: text }), expected, name);
  }
});

longTest("an export of more than 100 MB is sorted like any other", async (t) => {
  const filler = Array.from({ length: 201 }, () => fillerOf(500_000));
  const text = forms["logcli.txt"]?.([...filler, ...vaultLines.toReversed()]) ?? "";
  assert.equal(await resultOn(t, { e: text }), await resultOn(t, separate));
});

longTest("a row that is too long ends the reading, and the limit is named", async (t) => {
  for (const name of ["insights.csv", "insights.json", "logcli.txt"]) {
    const text = forms[name]?.([...vaultLines, fillerOf(11_000_000)]) ?? "";
    assert.match(await resultOn(t, { [name]: text }), /n2 leads[\s\S]*more than 10 MB/, name);
  }
});

test("an export with too many rows is refused, and the limit is named", async (t) => {
  const folder = await folderWith(t, { "e.csv": inspector(vaultLines) });
  const { logs, notices } = await findInFolder(folder, { budget: new LineBudget(1) });
  assert.deepEqual(logs, []);
  assert.match(notices.map(({ notice }) => fileNoticeText(notice)).join(), /more than 10 rows/);
});

test("a table whose columns are unknown is not read, and says so", async (t) => {
  const row = (line: VaultLine) => `${plain(line)},${line.node},${quoted(line.text)}`;
  const files = {
    "named.txt": rows(["when,who,what"], row)(vaultLines),
    "without-header.csv": rows([], row)(vaultLines),
    "list.json": JSON.stringify(vaultLines.map(({ node, text }) => ({ who: node, what: text }))),
  };
  for (const [name, text] of Object.entries(files)) {
    const { code, printed } = await runCommandOnFiles(t, { [name]: text }, "leaders", ".");
    assert.match(printed, /its columns are unknown: .*"(?:who|n1)"/, name);
    assert.equal(code, 3);
  }
});

test("a row that does not fit the header is left out, and its line is named", async (t) => {
  const result = await resultOn(t, { "e.csv": `${inspector(vaultLines)}\nTotal,16\n` });
  assert.match(result, /n2 leads[\s\S]*skipped 1 row .* in line 19\./);
});

test("the rows that a program prints itself are no export, because their other fields matter", async () => {
  const time = "2025-05-06T09:00:00Z";
  const own = [
    JSON.stringify({ "@level": "info", "@message": "election won", "@timestamp": time, term: 2 }),
    JSON.stringify({ time, node: 1, line: "raft.go:12", message: "became leader", term: 2 }),
    `time,node,term,message\n${time},1,2,became leader`,
    `starting, please wait\n${time} S1 became leader, term 2`,
    JSON.stringify({ votedFor: 1, log: [{ term: 1, message: "set x" }] }, null, 2),
  ];
  for (const text of own)
    assert.equal(await detectExportFormat("out.log", Buffer.from(`${text}\n`)), null, text);
});

test("the lines of syslog are no export, although they begin as those of aws logs tail", async (t) => {
  const write = rows(
    [],
    (line) => `${iso(line).slice(0, 19)}+00:00 ${line.node} vault[7]: ${line.text}`,
  );
  assert.match(
    await resultOn(t, { syslog: write(vaultLines) }),
    /1 run with lines of 3 nodes, 2 leaderships/,
  );
});

const byAddress = (result: string) => result.replaceAll(/\bn(\d)\b/g, "10.4.0.$1:8201");

test("files that were joined with cat give the result of the separate files, in any order", async (t) => {
  const expected = byAddress(await resultOn(t, separate));
  for (const order of ["123", "132", "213", "231", "312", "321"]) {
    const joined = order.replaceAll(/\d/g, (node) => vaultLogOf(`n${node}`));
    assert.equal(await resultOn(t, { "all.log": joined }), expected, order);
  }
});

test("a start is not told of the node before it, also if the time does not go back", async (t) => {
  const leading = vaultLines.filter(({ node }) => node === "n1").slice(0, -1);
  const later = vaultLines.filter(({ node }) => node === "n3").slice(2);
  for (const lines of [[...leading, ...later], vaultLines]) {
    const result = await resultOn(t, { "all.log": rows([], ({ text }) => text)(lines) });
    assert.match(result, /10\.4\.0\.1:8201 leads term 2/);
    assert.doesNotMatch(result, /10\.4\.0\.1:8201 (?:starts again|ended without)/);
  }
});
