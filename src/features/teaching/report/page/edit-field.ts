import { earlierAnswersHeading, earlierAnswersNote } from "../with-student-input.ts";
import { fieldContentHtml, fieldsIn, isSameField, questionHtml, type FieldKey } from "./fields.ts";
import { escapeHtmlText } from "./escape-html.ts";
import { htmlTokens } from "./html-tokens.ts";

/**
 * The HTML of a report with another text in one field. Everything else stays as it is, also what somebody has
 * changed by hand. If the report has lost that question meanwhile, the answer is added to the earlier ones.
 * `cluster` is the one that the text is about.
 */
export function withFieldText(html: string, key: FieldKey, text: string, cluster?: string): string {
  const tokens = htmlTokens(html);
  const field = fieldsIn(html, tokens).find((each) => isSameField(each, key));
  if (field !== undefined) {
    const { start, end, pictures } = field;
    return (
      html.slice(0, start) + fieldContentHtml(text, cluster) + pictures.join("") + html.slice(end)
    );
  }
  if (text.trim() === "") return html;
  const end = tokens.findLast((each) => each.kind === "close" && each.name === "main");
  const at = end?.start ?? html.length;
  const about = `<h2>${escapeHtmlText(earlierAnswersHeading())}</h2><p>${escapeHtmlText(earlierAnswersNote())}</p>`;
  const list = `<ul class="questions earlier">${questionHtml(key.label, text, cluster)}</ul>`;
  return `${html.slice(0, at)}<section>${about}${list}</section>\n${html.slice(at)}`;
}
