import { invariant } from "../../../raft/index.ts";

export type FrameName = "panel" | "practice" | "checklist";

/** The texts that tools/build/web-page.ts puts into the file, beside this script. */
type AssetName =
  | `${FrameName | "shared"}.${"js" | "css"}`
  | "shell.css"
  | "scenarios.json"
  | "notices.txt";

export function embeddedAssetText(name: AssetName): string {
  const text = document.getElementById(name)?.textContent;
  invariant(typeof text === "string", `the file has the part ${name}`);
  return text;
}

/** The whole script of a frame or a thread, with the modules that it shares with this one. */
export function embeddedScript(name: FrameName): string {
  return embeddedAssetText("shared.js") + embeddedAssetText(`${name}.js`);
}
