import { decodeHTML } from "entities/decode";
import { escapeHtmlText, escapeStudentInput } from "./escape-html.ts";
import { hasClass, htmlTokens, type HtmlToken } from "./html-tokens.ts";

/** What a student has typed into a report. */
export interface StudentInput {
  readonly name: string;
  /** Every question of the report, in order. An open one has the answer "". */
  readonly answers: readonly StudentAnswer[];
}

export interface StudentAnswer {
  readonly question: string;
  readonly answer: string;
}

/** Reads the name and the answers in the HTML of a report; null if it is no report of ours. */
export function typedIn(html: string): StudentInput | null {
  const fields = fieldsIn(html);
  if (fields.length === 0) return null;
  return {
    name: fields.find(({ kind }) => kind === "name")?.text ?? "",
    answers: fields
      .filter(({ kind, text }) => kind === "answer" || (kind === "earlierAnswer" && text !== ""))
      .map(({ label, text }) => ({ question: label, answer: text })),
  };
}

/** Tells a field from the others, also after the report was written anew. */
export interface FieldKey {
  /** An earlier answer belongs to a question that the report no longer asks. */
  readonly kind: "name" | "date" | "studentNumber" | "answer" | "earlierAnswer";
  /** The word beside the field, such as “Name”, or the question. */
  readonly label: string;
  /** The number of answers with the same question before this one. */
  readonly repeats: number;
}

/** A place in a report into which the student types. The file keeps the text there, and nowhere else. */
export interface ReportField extends FieldKey {
  readonly text: string;
  /** The cluster that an answer is about. Missing if it holds for any, or if a release before 0.12.0 saved it. */
  readonly cluster?: string;
  /** The HTML of each picture that was pasted into the field in a browser. */
  readonly pictures: readonly string[];
  /** The location of the field's content in the HTML. */
  readonly start: number;
  readonly end: number;
}

/** An answer is the same field when it has moved to the earlier answers, or back. */
export function isSameField(one: FieldKey, other: FieldKey): boolean {
  if (!isAnswerField(one) || !isAnswerField(other)) return one.kind === other.kind;
  return one.label === other.label && one.repeats === other.repeats;
}

export function isAnswerField({ kind }: Pick<FieldKey, "kind">): boolean {
  return kind === "answer" || kind === "earlierAnswer";
}

/** A field that the report editor fills in. A browser could not save its text, so there it takes none. */
export function fieldHtml(label: string, text: string, cluster?: string): string {
  return `<div class="typed" role="textbox" aria-multiline="true" aria-label="${escapeHtmlText(label)}" aria-readonly="true">${fieldContentHtml(text, cluster)}</div>`;
}

/** The cluster is part of the content. So it does not change the checksum, and older releases drop it with the text. */
export function fieldContentHtml(text: string, cluster: string | undefined): string {
  if (cluster === undefined || text.trim() === "") return escapeStudentInput(text);
  return `${escapeStudentInput(text)}<span ${clusterAttribute}="${escapeHtmlText(cluster)}"></span>`;
}

const clusterAttribute = "data-raft-lab-cluster";

export function questionHtml(question: string, answer: string, cluster?: string): string {
  return `<li><p>${escapeHtmlText(question)}</p>${fieldHtml(question, answer, cluster)}</li>`;
}

/** The fields before the questions, in their order. Reports of older releases have only the first two. */
const headFields = ["name", "date", "studentNumber"] as const;

/**
 * The fields of a report, in order; empty if it is no report of ours. Every release has written them in the
 * same way.
 */
export function fieldsIn(html: string, tokens = htmlTokens(html)): readonly ReportField[] {
  const fields: ReportField[] = [];
  const counts = new Map<string, number>();
  let list: "answer" | "earlierAnswer" | undefined;
  for (let at = 0; at < tokens.length; at++) {
    const token = tokens[at];
    if (token?.kind !== "open") continue;
    if (hasClass(token, "questions"))
      list = hasClass(token, "earlier") ? "earlierAnswer" : "answer";
    if (!isField(token)) continue;
    const last = endOfField(tokens, at);
    const inside = tokens.slice(at + 1, last);
    const label = decodeHTML(token.attributes.get("aria-label") ?? "");
    const repeats = counts.get(label) ?? 0;
    if (list !== undefined) counts.set(label, repeats + 1);
    const [cluster] = inside.flatMap((each) =>
      each.kind === "open" ? (each.attributes.get(clusterAttribute) ?? []) : [],
    );
    fields.push({
      kind: list ?? headFields[fields.length] ?? "date",
      label,
      repeats,
      text: textOf(inside, html),
      ...(cluster !== undefined && { cluster: decodeHTML(cluster) }),
      pictures: inside
        .filter((each) => each.kind === "open" && each.name === "img")
        .map(({ start, end }) => html.slice(start, end)),
      start: token.end,
      end: tokens[last]?.start ?? html.length,
    });
    at = last - 1;
  }
  return list === undefined ? [] : fields;
}

export function isField(token: HtmlToken): boolean {
  if (token.kind !== "open" || token.name !== "div") return false;
  return hasClass(token, "typed") && token.attributes.get("role") === "textbox";
}

/**
 * The number of the token that ends a field. A browser puts each typed line into a `div` of its own. If
 * somebody has deleted the closing tag, the field ends with the item of the list.
 */
function endOfField(tokens: readonly HtmlToken[], first: number): number {
  const open: string[] = [];
  for (let at = first + 1; at < tokens.length; at++) {
    const token = tokens[at];
    if (token === undefined || token.kind === "text" || !containers.has(token.name)) continue;
    if (isField(token)) return at;
    if (token.kind === "open") open.push(token.name);
    else if (open.pop() === undefined) return at;
  }
  return tokens.length;
}

const containers = new Set(["div", "li", "dd", "section"]);
const blocks = new Set(["div", "p", "li", "tr", "pre", "blockquote", "h1", "h2", "h3", "h4"]);

function textOf(tokens: readonly HtmlToken[], html: string): string {
  const pieces: string[] = [];
  for (const token of tokens) {
    if (token.kind === "text") pieces.push(decodeHTML(html.slice(token.start, token.end)));
    else if (token.name === "br") pieces.push("\n");
    else if (blocks.has(token.name) && pieces.at(-1)?.endsWith("\n") === false) pieces.push("\n");
  }
  return pieces.join("").replace(/\r\n?/g, "\n").trim();
}
