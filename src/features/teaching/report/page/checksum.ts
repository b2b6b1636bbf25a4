import { fieldsIn } from "./fields.ts";

// A report holds a checksum of everything but the texts in its fields. It shows whether somebody has changed
// other parts by hand, which a new report would not have. It proves nothing: anybody can compute it.

/** The head of a new report holds this element. `withChecksum` fills it in. */
export const checksumPlaceholder = '<meta name="raft-lab-checksum" content="">';

const checksumPattern = /<meta name="raft-lab-checksum" content="([\da-f]{0,64})">/;

export async function withChecksum(html: string): Promise<string> {
  return html.replace(
    checksumPlaceholder,
    checksumPlaceholder.replace('""', `"${await checksumOf(html)}"`),
  );
}

/** False if more than the fields was changed, and for a report of release 0.2.0, which has no checksum. */
export async function hasValidChecksum(html: string): Promise<boolean> {
  return (
    checksumPattern.exec(html)?.[1] ===
    (await checksumOf(html.replace(checksumPattern, checksumPlaceholder)))
  );
}

async function checksumOf(html: string): Promise<string> {
  let [rest, at] = ["", 0];
  for (const { start, end, pictures } of fieldsIn(html)) {
    rest += html.slice(at, start) + pictures.join("");
    at = end;
  }
  const text = (rest + html.slice(at)).replaceAll("\r\n", "\n");
  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text));
  return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, "0")).join("");
}
