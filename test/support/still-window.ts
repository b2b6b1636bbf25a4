import type { Page } from "playwright-core";
import { runsFewerCases } from "./case-count.ts";

/**
 * Without a graphics card, gliding messages take half a core, and so does a spinner. So only the
 * release runs its windows with motion. Call this before the page loads.
 */
export async function keepStill(page: Page): Promise<void> {
  if (!runsFewerCases) return;
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.addInitScript(`{
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(".codicon, .codicon::before, .progress-bit { animation: none !important; transition: none !important }");
    document.adoptedStyleSheets.push(sheet);
  }`);
}

/**
 * Switches off aids of the editor that no test reads. They draw, or start a worker, for each file that opens.
 * The windows of a new user, and those of the release, keep them.
 */
export const plainEditorSettings = runsFewerCases
  ? {
      "breadcrumbs.enabled": false,
      "editor.colorDecorators": false,
      "editor.cursorBlinking": "solid",
      "editor.experimental.asyncTokenization": false,
      "editor.lightbulb.enabled": "off",
      "editor.links": false,
      "editor.minimap.enabled": false,
      "editor.minimap.showMarkSectionHeaders": false,
      "editor.minimap.showRegionSectionHeaders": false,
      "editor.occurrencesHighlight": "off",
      "editor.stickyScroll.enabled": false,
      "editor.unicodeHighlight.ambiguousCharacters": false,
      "editor.unicodeHighlight.invisibleCharacters": false,
      "workbench.editor.languageDetection": false,
      "workbench.localHistory.enabled": false,
    }
  : {};
