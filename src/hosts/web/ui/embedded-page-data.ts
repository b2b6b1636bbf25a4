import { pageDataId, parsePageData, type PageData } from "../../../sources/saved/packed/index.ts";

/**
 * The run and the course that `raft-lab page` or VS Code has put into this file.
 *
 * @throws CannotUnpack
 */
export async function readEmbeddedPageData(): Promise<PageData> {
  // The data stands after the script.
  if (document.readyState === "loading") {
    await new Promise((resolve) => document.addEventListener("DOMContentLoaded", resolve));
  }
  const json = document.getElementById(pageDataId)?.textContent;
  return typeof json === "string" ? parsePageData(json) : {};
}
