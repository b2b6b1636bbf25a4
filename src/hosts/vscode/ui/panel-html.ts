/** The parts of the page. The script and the styles are URIs of the webview. */
export interface PanelPage {
  readonly script: string;
  readonly styles: readonly string[];
  /** The webview may load styles, fonts and pictures from here. */
  readonly source: string;
  /** A random text for this page alone. The page runs only scripts that have it. */
  readonly nonce: string;
  readonly title: string;
  /** The language of the page, as in `<html lang>`. */
  readonly language: string;
  readonly hasEmbeddedPictures?: boolean;
}

/** Makes the HTML of a page. It has no inline script or style, and may load only our own files. */
export function panelHtml(page: PanelPage): string {
  const { script, styles, source, nonce, title, language, hasEmbeddedPictures = false } = page;
  const policy = [
    "default-src 'none'",
    `script-src 'nonce-${nonce}'`,
    `style-src ${source}`,
    `font-src ${source}`,
    `img-src ${hasEmbeddedPictures ? "data:" : source}`,
    // `default-src` does not apply to these.
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
  const links = styles.map((style) => `<link rel="stylesheet" href="${escapeHtml(style)}">`);
  return `<!DOCTYPE html>
<html lang="${escapeHtml(language)}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${escapeHtml(policy)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
${links.join("\n")}
<title>${escapeHtml(title)}</title>
</head>
<body>
<script type="module" nonce="${escapeHtml(nonce)}" src="${escapeHtml(script)}"></script>
</body>
</html>
`;
}

function escapeHtml(text: string): string {
  return text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");
}
