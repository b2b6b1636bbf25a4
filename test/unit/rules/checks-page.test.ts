import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { checks, logKinds, type EventKind } from "../../../src/rules/checks/index.ts";
import { chapters, type BookRule } from "../../../src/rules/index.ts";

// The end of docs/checks.md is written from the book. UPDATE=1 writes it again.

const path = join(import.meta.dirname, "../../../docs/checks.md");
const mark =
  "<!-- The rest is written by UPDATE=1 node --test test/unit/rules/checks-page.test.ts -->\n";

test("docs/checks.md says of each rule what the book says", () => {
  const read = () => readFileSync(path, "utf8").replaceAll("\r\n", "\n");
  const [head = ""] = read().split(mark);
  const page = [head + mark, ...Object.entries(chapters).map(chapterText), needsText()].join("\n");
  if (process.env["UPDATE"] === "1") writeFileSync(path, page);
  assert.equal(read(), page, "UPDATE=1 writes the page again");
});

function chapterText([title, rules]: readonly [
  string,
  Readonly<Record<string, BookRule>>,
]): string {
  const rows = Object.entries(rules).map(([id, rule]) => {
    return [`\`${id}\``, rule.claim, rule.section, rule.otherwise, evidenceText(rule)];
  });
  const head = ["rule", "what holds", "the paper", "what goes wrong otherwise", "found in"];
  return `## ${title}\n\n${table(head, rows)}`;
}

function evidenceText({ foundIn, printedAs }: BookRule): string {
  const named = foundIn.map((kind) => {
    const printed = printedAs?.[kind];
    if (printed === undefined) return kind;
    return `${kind} as \`${printed.code}\`${printed.section === undefined ? "" : ` (${printed.section})`}`;
  });
  return named.join(", ");
}

function needsText(): string {
  const rows = checks.map(({ id, needs }) => [`\`${id}\``, kindsText(needs)]);
  return `## The events that each check needs\n\n${table(["check", "needs"], rows)}`;
}

/** A check that needs the logs needs all kinds of events about them. */
function kindsText(needs: readonly EventKind[]): string {
  const ofLogs: ReadonlySet<EventKind> = new Set(logKinds);
  const needsLogs = logKinds.every((kind) => needs.includes(kind));
  const others = needs.filter((kind) => !needsLogs || !ofLogs.has(kind));
  return [...(needsLogs ? ["_the logs_"] : []), ...others.map((kind) => `\`${kind}\``)].join(", ");
}

/** The columns are padded as the formatter pads them. */
function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = head.map((title, at) =>
    Math.max(title.length, ...rows.map((row) => row[at]?.length ?? 0)),
  );
  return [head, widths.map((width) => "-".repeat(width)), ...rows]
    .map((row) => `| ${row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join(" | ")} |\n`)
    .join("");
}
