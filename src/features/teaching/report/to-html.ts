import { unreachable } from "../../../raft/index.ts";
import type {
  Block,
  ExcerptLine,
  Figure,
  FileComparison,
  OutputColumns,
  OutputExcerpt,
  Report,
  ReportLabels,
  Section,
  Table,
} from "./model.ts";
import { figureNumber, splitAtAppendix } from "./outline.ts";
import { fieldHtml, questionHtml } from "./page/fields.ts";
import { escapeHtmlText as text } from "./page/escape-html.ts";
import { pageHtml } from "./page/page-html.ts";

/**
 * Writes the report as one HTML file that loads nothing: the pictures are embedded, and there is no script.
 * `embedded` are the hidden elements with its run and its node files.
 */
export function toHtml(report: Report, embedded: readonly string[] = []): string {
  const { title, name, date, studentNumber = null, warning, labels, sections } = report;
  const fields = [
    field(labels.name, name),
    field(labels.date, date),
    field(labels.studentNumber, studentNumber),
  ].join("");
  const { main, appendix } = splitAtAppendix(sections);
  const body = [
    "<main>",
    ...(warning === undefined ? [] : [`<p class="warning">${text(warning)}</p>`]),
    `<header><h1>${text(title)}</h1><dl>${fields}</dl><p class="hint">${text(labels.hint)}</p></header>`,
    ...main.slice(0, 1).map((section) => sectionHtml(section, report)),
    ...summaryHtml(report),
    ...main.slice(1).map((section) => sectionHtml(section, report)),
    ...appendixHtml(appendix, report),
    "</main>",
    ...embedded,
  ];
  return pageHtml({ title, language: labels.language }, body.join("\n"));
}

/** A line must not break between a time and its unit. */
function prose(plain: string): string {
  return text(plain).replace(/(?<=\d) (?=m?s\b)/g, "&nbsp;");
}

function field(label: string, value: string | null): string {
  return `<div><dt>${text(label)}</dt><dd>${fieldHtml(label, value ?? "")}</dd></div>`;
}

/** The marking finds the summary by its class. */
function summaryHtml({ summary, labels }: Report): readonly string[] {
  if (summary === "") return [];
  const heading = `<h2>${text(labels.summary)}</h2>`;
  return [`<section>\n${heading}\n<p class="summary">${prose(summary)}</p>\n</section>`];
}

function appendixHtml(sections: readonly Section[], report: Report): readonly string[] {
  if (sections.length === 0) return [];
  return [
    `<div class="appendix"><h1>${text(report.labels.appendix)}</h1>`,
    ...sections.map((section) => sectionHtml(section, report)),
    "</div>",
  ];
}

function sectionHtml({ heading, blocks }: Section, report: Report): string {
  const parts = blocks.map((block) => blockHtml(block, report));
  return `<section>\n<h2>${text(heading)}</h2>\n${parts.join("\n")}\n</section>`;
}

function blockHtml(block: Block, report: Report): string {
  switch (block.kind) {
    case "paragraph":
      return `<p>${prose(block.text)}</p>`;
    case "heading":
      return `<h3 class="part">${text(block.text)}</h3>`;
    case "list": {
      const items = block.items.map((item) => `<li>${text(item)}</li>`).join("");
      return block.isNumbered === true ? `<ol>${items}</ol>` : `<ul>${items}</ul>`;
    }
    case "figure":
      return figureHtml(block, figureNumber(block, report), report.labels);
    case "table":
      return tableHtml(block);
    case "nodeOutput":
      return nodeOutputHtml(block, report.labels);
    case "output":
      return outputHtml(block);
    case "files":
      return filesHtml(block);
    case "questions": {
      const { questions, answers = [], clusters = [], isEarlier = false } = block;
      const items = questions
        .map((each, at) => questionHtml(each, answers[at] ?? "", clusters[at]))
        .join("\n");
      return isEarlier
        ? `<ul class="questions earlier">${items}</ul>`
        : `<ol class="questions">${items}</ol>`;
    }
    default:
      return unreachable(block);
  }
}

function figureHtml(
  { caption, alternative, picture }: Figure,
  number: number,
  labels: ReportLabels,
): string {
  const { svg, width, height } = picture;
  // As an image, the picture cannot run scripts, and its styles and ids do not clash with those of other
  // pictures.
  const bytes = Array.from(new TextEncoder().encode(svg), (byte) => String.fromCharCode(byte));
  const source = `data:image/svg+xml;base64,${btoa(bytes.join(""))}`;
  const size = `width="${Math.round(width)}" height="${Math.round(height)}"`;
  const image = `<img src="${source}" ${size} alt="${text(alternative)}">`;
  const label = `<b>${text(labels.figure)} ${number}.</b>`;
  return `<figure>${scrolled(image, alternative)}<figcaption>${label} ${prose(caption)}</figcaption></figure>`;
}

/** Puts wide content into a box that scrolls by itself, also with the keyboard. */
function scrolled(html: string, label: string, kind = "wide"): string {
  return `<div class="${kind}" role="group" aria-label="${text(label)}" tabindex="0">${html}</div>`;
}

function tableHtml({ caption, columns, rows }: Table): string {
  const classOf = (index: number): string => {
    const looks = columns[index]?.looks;
    return looks === undefined ? "" : ` class="${looks}"`;
  };
  const head = columns.map(({ title }, at) => `<th scope="col"${classOf(at)}>${text(title)}</th>`);
  const body = rows.map((cells) => {
    return `<tr>${cells.map((cell, at) => `<td${classOf(at)}>${text(cell)}</td>`).join("")}</tr>`;
  });
  const table = `<table><caption>${text(caption)}</caption><thead><tr>${head.join("")}</tr></thead><tbody>${body.join("\n")}</tbody></table>`;
  return scrolled(table, caption);
}

function nodeOutputHtml({ caption, lines }: OutputExcerpt, labels: ReportLabels): string {
  const textLines = lines.filter((line) => line.kind === "line");
  // Some output has no times or no terms. The table then has no column for them.
  const parts = (["time", "node", "status"] as const).filter((part) => {
    return textLines.some((line) => line[part] !== "");
  });
  const rows = lines.map((line) => {
    if (line.kind === "gap") return gapRow(line.text, parts.length + 2);
    const sign = line.isImportant
      ? `<span role="img" aria-label="${text(labels.important)}">▶</span>`
      : "";
    const cells = parts.map((part) => {
      return `<td${part === "time" ? ' class="number"' : ""}>${text(line[part])}</td>`;
    });
    const row = `<td class="sign">${sign}</td>${cells.join("")}<td class="code">${text(line.text)}</td>`;
    return `<tr${line.isImportant ? ' class="important"' : ""}>${row}</tr>`;
  });
  const table = `<table class="account"><caption>${text(caption)}</caption><tbody>${rows.join("\n")}</tbody></table>`;
  return scrolled(table, caption);
}

function gapRow(said: string, columns: number): string {
  return `<tr class="gap"><td colspan="${columns}">… ${text(said)}</td></tr>`;
}

function outputHtml({ caption, columns }: OutputColumns): string {
  const head = columns.map(({ node }) => `<th scope="col">${text(node)}</th>`).join("");
  const cells = columns.map(({ lines }) => `<td>${columnHtml(lines)}</td>`).join("\n");
  const table = `<table class="output"><caption>${text(caption)}</caption><thead><tr>${head}</tr></thead><tbody><tr>${cells}</tr></tbody></table>`;
  return scrolled(table, caption);
}

/** A column is narrow, so it names the term and the role only where they change. */
function columnHtml(lines: readonly ExcerptLine[]): string {
  let status = "";
  const parts = lines.map((line) => {
    if (line.kind === "gap") return `<p class="gap">… ${text(line.text)}</p>`;
    const change = line.status === status ? "" : `<p class="standing">${text(line.status)}</p>`;
    status = line.status;
    const time = line.time === "" ? "" : `<span class="time">${text(line.time)}</span> `;
    const said = line.isImportant ? `<b>${text(line.text)}</b>` : `<span>${text(line.text)}</span>`;
    return `${change}<p class="line">${time}${said}</p>`;
  });
  return parts.join("");
}

function filesHtml({ file, text: said, files }: FileComparison): string {
  const boxes = files.map(({ copies, rows }) => {
    const headings = copies.map(({ name, node }) => {
      const whose = node === "" ? "" : ` <span>${text(node)}</span>`;
      return `<h4>${text(name)}${whose}</h4>`;
    });
    const lines = rows.map(({ kind, text: line }) => {
      return `<p class="${kind}">${kind === "gap" ? "… " : ""}${text(line)}</p>`;
    });
    return `<div class="file">${headings.join("")}${lines.join("")}</div>`;
  });
  return `<h3>${text(file)}</h3><p>${text(said)}</p><div class="stored">${boxes.join("\n")}</div>`;
}
