import { styles } from "./html-styles.ts";
import { htmlText } from "./escape-html.ts";
import { emptySeal } from "./seal.ts";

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
    emptySeal,
    `<title>${htmlText(title)}</title>`,
    `<style>${styles}</style>`,
  ];
  return [
    "<!DOCTYPE html>",
    `<html lang="${htmlText(language)}">`,
    `<head>${head.join("\n")}</head>`,
    `<body>${body}</body>`,
    "</html>",
    "",
  ].join("\n");
}
