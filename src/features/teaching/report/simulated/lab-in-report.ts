const attribute = "data-raft-lab-page";

/** A hidden element with the lab as the page stores it. */
export function storedLabHtml(stored: string): string {
  return `<div hidden ${attribute}="${encodeURIComponent(stored)}"></div>`;
}

/** That text; empty if it is damaged. Undefined unless the page has written this report. */
export function labInReport(html: string): string | undefined {
  // The script of the web page has the attribute's name, too, but not as a part of a tag.
  const start = html.lastIndexOf(` ${attribute}="`);
  if (start === -1) return undefined;
  const from = html.indexOf('"', start) + 1;
  try {
    return decodeURIComponent(html.slice(from, html.indexOf('"', from)));
  } catch {
    return "";
  }
}
