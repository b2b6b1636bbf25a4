import { embeddedAssetText } from "./embedded-assets.ts";
import { showLoadFailure } from "./load-status.ts";

/** The classes that VS Code gives to the body of a webview, and when. */
const looks = {
  "vscode-light": "(prefers-color-scheme: light)",
  "vscode-high-contrast": "(forced-colors: active)",
};

/** Gives a document the theme, the icons and its own styles. The file's policy allows each by its hash. */
export function addStyles(page: Document, own: string): void {
  for (const textContent of [embeddedAssetText("shared.css"), own]) {
    const style = Object.assign(page.createElement("style"), { textContent });
    page.head.append(style);
    if (style.sheet === null) showLoadFailure();
  }
  page.body.classList.add("in-browser");
  for (const [name, query] of Object.entries(looks)) {
    const media = matchMedia(query);
    const follow = () => page.body.classList.toggle(name, media.matches);
    media.addEventListener("change", follow);
    follow();
  }
}
