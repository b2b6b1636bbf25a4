import { visible } from "../../cluster/index.ts";
import { unreachable } from "../../raft/index.ts";
import { styles } from "./html-styles.ts";
import type {
  AccountExcerpt,
  Block,
  Figure,
  FileComparison,
  FileRow,
  Labels,
  Report,
  Section,
  Table,
} from "./model.ts";

/**
 * Writes the report as one HTML file that loads nothing: the pictures are embedded, there is no script, and
 * the content security policy forbids all requests. Readers can type into the page, in order to print it.
 */
export function toHtml(report: Report): string {
  const { title, name, date, summary, labels, sections } = report;
  const head = [
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<meta name="referrer" content="no-referrer">',
    `<title>${text(title)}</title>`,
    `<style>${styles}</style>`,
  ];
  const fields = [field(labels.name, name), field(labels.date, date)].join("");
  return [
    "<!DOCTYPE html>",
    `<html lang="${text(labels.language)}">`,
    `<head>${head.join("\n")}</head>`,
    "<body><main>",
    `<header><h1>${text(title)}</h1><dl>${fields}</dl><p class="hint">${text(labels.hint)}</p></header>`,
    ...(summary === "" ? [] : [`<p class="summary">${text(summary)}</p>`]),
    ...sections.map((section) => sectionHtml(section, labels)),
    "</main></body>",
    "</html>",
    "",
  ].join("\n");
}

const policy = "default-src 'none'; img-src data:; style-src 'unsafe-inline'";

/**
 * Escapes a text so that the page shows its characters. It cannot become markup or change the writing
 * direction.
 */
function text(plain: string): string {
  return visible(plain).replace(/[&<>"']/g, (found) => `&#${found.charCodeAt(0)};`);
}

function field(label: string, value: string | null): string {
  const known = value === null ? "" : text(value);
  return `<div><dt>${text(label)}</dt><dd>${typed(label, known)}</dd></div>`;
}

/** A field to type into. It works without a script. */
function typed(label: string, known: string): string {
  return `<div class="typed" role="textbox" aria-multiline="true" aria-label="${text(label)}" contenteditable="true" spellcheck="false">${known}</div>`;
}

function sectionHtml({ heading, blocks }: Section, labels: Labels): string {
  const parts = blocks.map((block) => blockHtml(block, labels));
  return `<section>\n<h2>${text(heading)}</h2>\n${parts.join("\n")}\n</section>`;
}

function blockHtml(block: Block, labels: Labels): string {
  switch (block.kind) {
    case "paragraph":
      return `<p>${text(block.text)}</p>`;
    case "list":
      return `<ul>${block.items.map((item) => `<li>${text(item)}</li>`).join("")}</ul>`;
    case "figure":
      return figureHtml(block, labels);
    case "table":
      return tableHtml(block);
    case "account":
      return accountHtml(block, labels);
    case "files":
      return filesHtml(block);
    case "questions": {
      const items = block.questions.map((question) => {
        return `<li><p>${text(question)}</p>${typed(question, "")}</li>`;
      });
      return `<ol class="questions">${items.join("")}</ol>`;
    }
    default:
      return unreachable(block);
  }
}

function figureHtml({ number, caption, alternative, picture }: Figure, labels: Labels): string {
  const { svg, width, height } = picture;
  // As an image, the picture cannot run scripts, and its styles and ids do not clash with those of other
  // pictures.
  const source = `data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}`;
  const size = `width="${Math.round(width)}" height="${Math.round(height)}"`;
  const image = `<img src="${source}" ${size} alt="${text(alternative)}">`;
  const label = `<b>${text(labels.figure)} ${number}.</b>`;
  return `<figure>${scrolled(image, alternative)}<figcaption>${label} ${text(caption)}</figcaption></figure>`;
}

/** Puts wide content into a box that scrolls by itself, also with the keyboard. */
function scrolled(html: string, label: string, kind = "wide"): string {
  return `<div class="${kind}" role="group" aria-label="${text(label)}" tabindex="0">${html}</div>`;
}

function tableHtml({ caption, columns, rows }: Table): string {
  const classOf = (place: number): string => {
    const looks = columns[place]?.looks;
    return looks === undefined ? "" : ` class="${looks}"`;
  };
  const head = columns.map(({ title }, at) => `<th scope="col"${classOf(at)}>${text(title)}</th>`);
  const body = rows.map((cells) => {
    return `<tr>${cells.map((cell, at) => `<td${classOf(at)}>${text(cell)}</td>`).join("")}</tr>`;
  });
  const table = `<table><caption>${text(caption)}</caption><thead><tr>${head.join("")}</tr></thead><tbody>${body.join("\n")}</tbody></table>`;
  return scrolled(table, caption);
}

function accountHtml({ caption, lines }: AccountExcerpt, labels: Labels): string {
  const told = lines.filter((line) => line.kind === "line");
  // Some accounts have no times or no terms. The table then has no column for them.
  const parts = (["time", "node", "standing"] as const).filter((part) => {
    return told.some((line) => line[part] !== "");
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

function filesHtml({ file, text: said, versions, rows }: FileComparison): string {
  const names = versions.map((nodes) => `<th scope="col">${text(nodes)}</th>`).join("");
  const head = versions.length === 1 ? "" : `<thead><tr>${names}</tr></thead>`;
  const body = rows.map((row) => fileRow(row, versions.length)).join("\n");
  const table = `<table class="files">${head}<tbody>${body}</tbody></table>`;
  const shown = rows.length === 0 ? "" : scrolled(table, file);
  return `<h3>${text(file)}</h3><p>${text(said)}</p>${shown}`;
}

function fileRow(row: FileRow, columns: number): string {
  switch (row.kind) {
    case "gap":
      return gapRow(row.text, columns);
    case "same":
      return `<tr><td class="code" colspan="${columns}">${text(row.text)}</td></tr>`;
    case "different": {
      const cells = row.texts.map(
        (cell) => `<td class="code">${cell === null ? "–" : text(cell)}</td>`,
      );
      return `<tr class="different">${cells.join("")}</tr>`;
    }
    default:
      return unreachable(row);
  }
}
