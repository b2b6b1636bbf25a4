import { env, workspace, type Uri } from "vscode";
import { argumentFields } from "../../../commands/index.ts";
import { unreachable } from "../../../raft/index.ts";
import { findDelve, findGoForLab, findLab, type DebugLaunch, type GoForLab } from "../index.ts";
import { notifyWithButtons, refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import { refuseUntrusted } from "../../../hosts/vscode/ui/trust.ts";
import { findConfiguredGo, offerGoFolder } from "./go-folder.ts";
import type { StudentLab } from "./labs.ts";

/** Saves the open files of a lab and finds Go for its tests, or says why the tests cannot run. */
export async function prepareLabForTests(
  known: StudentLab,
): Promise<Extract<GoForLab, { readonly kind: "found" }> | Refused> {
  if (!workspace.isTrusted) {
    return refuseUntrusted(
      "A test runs the code of this workspace. Trust the workspace to record its tests.",
    );
  }
  // The lab's go.mod may have changed since the lab was found.
  const lab = { ...known, ...(await findLab(known.folder)) };
  const chosen = await findConfiguredGo();
  if (chosen !== undefined && "refused" in chosen) return chosen;
  const found = await findGoForLab(lab, chosen?.path ?? namedTool(lab.uri, "go", "goroot"));
  if (found.kind !== "found") return refuseFor(found, lab);
  if (!(await areSaved(lab))) {
    return refuse("A file of the lab could not be saved. Save it, then try again.");
  }
  return found;
}

export type DebuggingTools = Pick<DebugLaunch, "delve" | "go">;

/** As `prepareLabForTests`, and also finds Delve. */
export async function prepareLabForDebugging(lab: StudentLab): Promise<DebuggingTools | Refused> {
  const ready = await prepareLabForTests(lab);
  if ("refused" in ready) return ready;
  const delve = await findDelve(ready.go, namedTool(lab.uri, "dlv"));
  if (delve.kind === "found") return { go: ready.go.path, delve: delve.path };
  void notifyWithButtons("warning", delve.text, [{ label: "Copy the Command" }]).then(
    (pressed) => pressed && env.clipboard.writeText(delve.command),
  );
  return { refused: delve.text };
}

function refuseFor(
  found: Exclude<GoForLab, { readonly kind: "found" }>,
  { minimumGo }: StudentLab,
): Refused {
  switch (found.kind) {
    case "windows":
      return refuse(
        "This edition of the lab does not run directly on Windows. Open its folder in WSL.",
      );
    case "missing":
      return refuse(
        "Go was not found. Install it from go.dev, or choose its folder.",
        offerGoFolder(),
      );
    case "old":
      return refuse(
        `This lab needs Go ${minimumGo}, and ${found.go.path} is version ${found.go.version}. Install a newer Go, or choose its folder.`,
        offerGoFolder(),
      );
    default:
      return unreachable(found);
  }
}

/** Saves the changed files of the lab, because Go reads the files on disk. */
async function areSaved({ root }: StudentLab): Promise<boolean> {
  const unsaved = workspace.textDocuments.filter(
    ({ isDirty, uri }) => isDirty && uri.scheme === "file" && uri.fsPath.startsWith(root),
  );
  const saved = await Promise.all(unsaved.map((document) => document.save()));
  return saved.every(Boolean);
}

/** The program that the settings of the Go extension name, or else the folder in one of these settings. */
function namedTool(
  lab: Uri,
  name: "go" | "dlv",
  ...folders: readonly string[]
): string | undefined {
  const settings = workspace.getConfiguration("go", lab);
  const tools: unknown = settings.get("alternateTools");
  const tool = argumentFields(tools)[name];
  const named = [tool, ...folders.map((each) => settings.get(each))].find(
    (each): each is string => typeof each === "string" && each !== "",
  );
  const folder = workspace.getWorkspaceFolder(lab)?.uri.fsPath ?? "";
  return named?.replaceAll(/\$\{workspace(?:Folder|Root)\}/g, () => folder);
}
