import type { ExtensionContext } from "vscode";
import { textOfBytes } from "../../../../platform/index.ts";
import { nameKey } from "../../answers/index.ts";
import { embedLimits } from "../../../../sources/saved/index.ts";
import { typedIn } from "../../report/index.ts";
import { labReportUri } from "../lab-report.ts";
import { readSmallFile } from "./small-file.ts";

/** The name that the student has typed into the lab's report; undefined if there is none. */
export async function nameInReport(extension: ExtensionContext): Promise<string | undefined> {
  const bytes = await readSmallFile(labReportUri(extension), embedLimits.fileBytes).catch(
    () => null,
  );
  const name = (bytes && typedIn(textOfBytes(bytes)))?.name ?? "";
  return nameKey(name) === "" ? undefined : name;
}
