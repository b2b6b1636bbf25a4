// The file begins with a sentence for a page that does not work. It needs no script, so it also shows if the
// file was cut off, or if the browser cannot read our script. While it shows, it hides all else.

let isBroken = !CSS.supports("color", "light-dark(#000, #fff)") || !("popover" in document.body);

/** Call this when the page is put together. */
export function markPageReady(): void {
  document.getElementById("unready")?.toggleAttribute("hidden", !isBroken);
}

/** Call this if the browser has refused a part of the file, for example because the part no longer has its hash. */
export function showLoadFailure(): void {
  isBroken = true;
  markPageReady();
}
