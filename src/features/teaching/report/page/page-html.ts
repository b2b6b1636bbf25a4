import { reportCss } from "./node/html-styles.ts";
import { escapeHtmlText } from "./escape-html.ts";
import { checksumPlaceholder } from "./checksum.ts";

/** Forbids all scripts and all requests. */
const policy = "default-src 'none'; img-src data:; style-src 'unsafe-inline'";

/** The whole page of a report around its body. */
export function pageHtml(
  { title, language }: { readonly title: string; readonly language: string },
  body: string,
): string {
  const head = [
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<meta name="referrer" content="no-referrer">',
    checksumPlaceholder,
    `<title>${escapeHtmlText(title)}</title>`,
    `<style>\n${reportCss}</style>`,
  ];
  return [
    "<!DOCTYPE html>",
    `<html lang="${escapeHtmlText(language)}">`,
    `<head>${head.join("\n")}</head>`,
    `<body>${body}</body>`,
    "</html>",
    "",
  ].join("\n");
}
