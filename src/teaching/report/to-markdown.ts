import { visible } from "../../cluster/index.ts";
import { unreachable } from "../../raft/index.ts";
import { escapeMarkdown, fenceAround } from "../../views/wording/index.ts";
import type {
  AccountExcerpt,
  Block,
  FileComparison,
  Labels,
  Picture,
  Report,
  Table,
} from "./model.ts";

/** A report as a Markdown text, which the student goes on editing, and its pictures as separate files. */
export interface MarkdownReport {
  readonly text: string;
  readonly pictures: readonly { readonly name: string; readonly picture: Picture }[];
}

/** `folder` is the path of the folder with the pictures, relative to the text. */
export function toMarkdown(report: Report, folder: string): MarkdownReport {
  const { title, name, date, summary, labels, sections } = report;
  const about = [
    `**${inline(labels.name)}:** ${inline(name ?? "")}`.trimEnd(),
    `**${inline(labels.date)}:** ${inline(date ?? "")}`.trimEnd(),
    ...(summary === "" ? [] : [inline(summary)]),
  ];
  const parts = sections.flatMap(({ heading, blocks }) => [
    `## ${inline(heading)}`,
    ...blocks.flatMap((block) => blockText(block, folder, labels)),
  ]);
  const figures = sections.flatMap(({ blocks }) =>
    blocks.filter((block) => block.kind === "figure"),
  );
  return {
    text: `${[`# ${inline(title)}`, ...about, ...parts].join("\n\n")}\n`,
    pictures: figures.map(({ number, picture }) => ({ name: fileOf(number), picture })),
  };
}

function fileOf(figure: number): string {
  return `figure-${figure}.svg`;
}

function blockText(block: Block, folder: string, labels: Labels): readonly string[] {
  switch (block.kind) {
    case "paragraph":
      return [inline(block.text)];
    case "list":
      return [block.items.map((item) => `- ${inline(item)}`).join("\n")];
    case "figure": {
      const { number, caption, alternative } = block;
      const path = [...folder.split("/"), fileOf(number)].map(encodeURIComponent).join("/");
      const image = `![${inline(alternative)}](${path})`;
      return [image, `**${inline(labels.figure)} ${number}.** ${inline(caption)}`];
    }
    case "table":
      return tableText(block);
    case "account":
      return accountText(block);
    case "files":
      return filesText(block);
    case "questions":
      return block.questions.flatMap((question, at) => [
        `${at + 1}. ${inline(question)}`,
        `   **${inline(labels.answer)}:**`,
      ]);
    default:
      return unreachable(block);
  }
}

function inline(plain: string): string {
  return escapeMarkdown(plain, "source");
}

function code(plain: string): string {
  const shown = visible(plain);
  if (shown.trim() === "") return "";
  const ticks = fenceAround(shown);
  return ticks.length === 1 ? `${ticks}${shown}${ticks}` : `${ticks} ${shown} ${ticks}`;
}

/** A code block, in which Markdown changes nothing. */
function fenced(lines: readonly string[]): string {
  const text = lines.map((line) => line.trimEnd()).join("\n");
  const fence = fenceAround(text, 3);
  return `${fence}text\n${text}\n${fence}`;
}

function tableText({ caption, columns, rows }: Table): readonly string[] {
  const row = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  const lines = [
    row(columns.map(({ title }) => inline(title))),
    row(columns.map(({ looks }) => (looks === "number" ? "---:" : "---"))),
    ...rows.map((cells) =>
      row(
        cells.map((cell, at) => {
          // In a table, a bar (`|`) ends a cell even between backticks.
          return columns[at]?.looks === "code" ? code(cell).replaceAll("|", "\\|") : inline(cell);
        }),
      ),
    ),
  ];
  return [`**${inline(caption)}**`, lines.join("\n")];
}

function accountText({ caption, lines }: AccountExcerpt): readonly string[] {
  const told = lines.filter((line) => line.kind === "line");
  const widthOf = (part: "time" | "node" | "standing") =>
    Math.max(0, ...told.map((line) => visible(line[part]).length));
  const widths = { time: widthOf("time"), node: widthOf("node"), standing: widthOf("standing") };
  const shown = lines.map((line) => {
    if (line.kind === "gap") return `  … ${visible(line.text)}`;
    const parts = [
      line.isImportant ? ">" : " ",
      visible(line.time).padStart(widths.time),
      visible(line.node).padEnd(widths.node),
      visible(line.standing).padEnd(widths.standing),
    ];
    return `${parts.filter((part, at) => at === 0 || part !== "").join("  ")}  ${visible(line.text)}`;
  });
  return [`**${inline(caption)}**`, fenced(shown)];
}

/** A line that all nodes have is written once. Other lines begin with the names of their nodes. */
function filesText({ file, text, versions, rows }: FileComparison): readonly string[] {
  const heading = `### ${inline(file)}`;
  if (rows.length === 0) return [heading, inline(text)];
  const lines = rows.flatMap((row): readonly WhoseLine[] => {
    switch (row.kind) {
      case "gap":
        return [{ whose: "", text: `… ${row.text}` }];
      case "same":
        return [{ whose: "", text: row.text }];
      case "different":
        return [...new Set(row.texts)].flatMap((line) => {
          const holders = versions.filter((_, at) => row.texts[at] === line);
          return line === null ? [] : [{ whose: holders.join("; "), text: line }];
        });
      default:
        return unreachable(row);
    }
  });
  const width = Math.max(...lines.map(({ whose }) => visible(whose).length));
  const room = width === 0 ? 0 : width + 2;
  const shown = lines.map((line) => visible(line.whose).padEnd(room) + visible(line.text));
  return [heading, inline(text), fenced(shown)];
}

interface WhoseLine {
  readonly whose: string;
  readonly text: string;
}
