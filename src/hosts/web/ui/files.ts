import { showNotice, type NoticeButton } from "./notices.ts";

/** A browser reads the bytes of a download after the click, and does not say when it is done. */
const downloadMillis = 60_000;

/**
 * Hands the user a file. `type` is its media type. Inside another site's frame, the download may be forbidden,
 * and not every browser shows us that. So there it always offers `alternatives`.
 */
export function download(
  name: string,
  type: string,
  bytes: BlobPart,
  ...alternatives: readonly NoticeButton[]
): "begun" | "forbidden" | "unknown" {
  const href = URL.createObjectURL(new Blob([bytes], { type }));
  const outcome = follow(Object.assign(document.createElement("a"), { href, download: name }));
  setTimeout(() => URL.revokeObjectURL(href), downloadMillis);
  if (parent === window) return "begun";
  const text =
    outcome === "forbidden"
      ? `${name} was not downloaded, because the site that embeds this page blocks downloads.`
      : `If ${name} was not downloaded, the site that embeds this page blocks downloads.`;
  const advice =
    alternatives.length === 0
      ? "Open this page in its own tab."
      : "You can copy the text, and save it under that name.";
  showNotice(
    outcome === "forbidden" ? "warning" : "information",
    `${text} ${advice}`,
    alternatives,
  );
  return outcome;
}

/**
 * Clicks the link. A sandbox drops a download without an error. Chromium does so before the event `navigate`, so
 * a missing event shows that it was forbidden. Firefox fires the event in both cases.
 */
function follow(link: HTMLAnchorElement): "forbidden" | "unknown" {
  const events =
    "navigation" in window && navigation.currentEntry !== null ? navigation : undefined;
  let hasFired = false;
  const listener = () => (hasFired = true);
  events?.addEventListener("navigate", listener);
  link.click();
  events?.removeEventListener("navigate", listener);
  return events === undefined || hasFired ? "unknown" : "forbidden";
}

/** Asks for a file with one of these endings, such as `.json`. The user can choose any other file too. */
export function chooseFile(endings: readonly string[]): Promise<File | undefined> {
  const input = Object.assign(document.createElement("input"), { type: "file", hidden: true });
  // Safari on a tablet greys out every file whose ending it does not know.
  if (!matchMedia("(pointer: coarse)").matches) input.accept = endings.join(",");
  // Safari forgets a field that is not in the document while its dialog is open.
  document.body.append(input);
  return new Promise((resolve) => {
    const answer = () => {
      resolve(input.files?.[0]);
      input.remove();
    };
    input.addEventListener("change", answer);
    input.addEventListener("cancel", answer);
    input.click();
  });
}
