import { invariant } from "../../../raft/index.ts";

/** The texts that tools/build/web-page.ts puts into the file, beside this script. The browser runs none by itself. */
type AssetName =
  | `${"panel" | "practice"}.${"js" | "css"}`
  | "shell.css"
  | "shared.css"
  | "scenarios.json"
  | "notices.txt";

export function embeddedAssetText(name: AssetName): string {
  const text = document.getElementById(name)?.textContent;
  invariant(typeof text === "string", `the file has the part ${name}`);
  return text;
}
