import { inEnglish as say } from "../../../views/wording/sentences/index.ts";
import { showNotice, type NoticeButton } from "./notices.ts";

/** A browser reads the bytes of a download after the click, and does not say when it is done. */
const downloadMillis = 60_000;

/**
 * Hands the user a file. `type` is its media type. If the site around the page forbids that, it says so, offers
 * `otherWays`, and answers false.
 */
export function download(
  name: string,
  type: string,
  bytes: BlobPart,
  ...otherWays: readonly NoticeButton[]
): boolean {
  const href = URL.createObjectURL(new Blob([bytes], { type }));
  const hasBegun = follow(Object.assign(document.createElement("a"), { href, download: name }));
  setTimeout(() => URL.revokeObjectURL(href), downloadMillis);
  if (hasBegun === true || parent === window) return true;
  const text =
    hasBegun === false
      ? say("{0} was not downloaded, because the site around this page forbids downloads.", name)
      : say("If {0} was not downloaded, the site around this page forbids downloads.", name);
  const advice =
    otherWays.length === 0
      ? say("Open this page in a tab of its own.")
      : say("You can copy the text, and save it under that name.");
  showNotice(hasBegun === false ? "warning" : "information", `${text} ${advice}`, otherWays);
  return hasBegun !== false;
}

/**
 * Clicks the link, and answers whether its download has begun. A sandbox drops a download without an error, but
 * before the event `navigate`. Undefined if the browser has no such event here.
 */
function follow(link: HTMLAnchorElement): boolean | undefined {
  const events =
    "navigation" in window && navigation.currentEntry !== null ? navigation : undefined;
  let hasBegun = false;
  const begin = () => (hasBegun = true);
  events?.addEventListener("navigate", begin);
  link.click();
  events?.removeEventListener("navigate", begin);
  return events && hasBegun;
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
