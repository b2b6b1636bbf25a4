import { Location, ViewColumn, window, Range, Uri } from "vscode";
import { argumentFields } from "../../../commands/index.ts";
import type { Finding, SourceLocation } from "../../../rules/index.ts";
import type { HandlerShown } from "../../../hosts/vscode/ui/api.ts";
import { refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import type { ClusterPanel } from "../../../hosts/vscode/window/panel.ts";
import { findGoMethod, type GoFunctionName } from "./go-tests.ts";
import { goFilesOf, type StudentLab } from "./labs.ts";
import { toEditorLocation } from "./editor-location.ts";

/**
 * Opens the student's code: the named `{ file, line }` or `{ method }`, or the method that handles the named
 * `{ message }`. By default, it opens the code for the message or finding selected on the panel.
 */
export async function goToCode(
  raw: unknown,
  panel: Pick<ClusterPanel, "run" | "hasFocus" | "session">,
  labs: readonly StudentLab[],
): Promise<HandlerShown | Refused> {
  const meant = methodNamed(raw) ?? methodOf(messageMeant(raw, panel), panel);
  const finding = meant === undefined ? selectedFinding(panel) : undefined;
  const location = locationNamed(raw) ?? finding?.places?.[0];
  if (location !== undefined) return await goToLocation(location, panel.hasFocus, labs);
  const method = meant ?? finding?.method;
  if (method === undefined) {
    return refuse("Select a message or a finding of a recorded test on the cluster panel first.");
  }
  for (const lab of labs) {
    const found = await handlerIn(lab, method);
    if (found !== undefined) return await show(found, panel.hasFocus);
  }
  return refuse(`No method ${method} was found in the Go files of the lab.`);
}

type CodeLocation = Pick<SourceLocation, "file" | "line">;

async function goToLocation(
  location: CodeLocation,
  isOnPanel: boolean,
  labs: readonly StudentLab[],
): Promise<HandlerShown | Refused> {
  for (const lab of labs) {
    const found = await toEditorLocation(location, lab);
    // To show a whole selected line, a narrow editor would scroll its beginning out of sight.
    if (found !== undefined)
      return await show(new Location(found.uri, found.range.start), isOnPanel);
  }
  return refuse(`No line ${location.file}:${location.line} was found in the Go files of the lab.`);
}

function locationNamed(raw: unknown): CodeLocation | undefined {
  const { file, line } = argumentFields(raw);
  return typeof file === "string" && typeof line === "number" ? { file, line } : undefined;
}

function methodNamed(raw: unknown): string | undefined {
  const { method } = argumentFields(raw);
  return typeof method === "string" ? method : undefined;
}

function messageMeant(raw: unknown, { session }: Pick<ClusterPanel, "session">): number | null {
  const { message } = argumentFields(raw);
  if (typeof message === "number") return message;
  const selection = session?.selection;
  return selection?.kind === "message" ? selection.id : null;
}

/** The student's method that handles a message: `RequestVote` if it calls `Raft.RequestVote`. */
function methodOf(message: number | null, { run }: Pick<ClusterPanel, "run">): string | undefined {
  const journey = message === null ? undefined : run?.history.journey(message);
  return journey?.original?.method.replace(/^.*\./, "");
}

function selectedFinding({
  run,
  session,
}: Pick<ClusterPanel, "run" | "session">): Finding | undefined {
  const selection = session?.selection;
  if (selection?.kind !== "finding") return undefined;
  return run?.history.findings.find(
    ({ at, code }) => at.seq + 1 === selection.seq && code === selection.check,
  );
}

/** If the user works on the panel, the file opens beside it, so that both can be seen. */
async function show({ uri, range }: Location, isOnPanel: boolean): Promise<HandlerShown> {
  const code = window.visibleTextEditors.find(({ document }) => document.languageId === "go");
  const viewColumn = isOnPanel ? (code?.viewColumn ?? ViewColumn.Beside) : ViewColumn.Active;
  await window.showTextDocument(uri, { selection: range, viewColumn });
  return { file: uri.fsPath, line: range.start.line + 1 };
}

/** Finds the student's method with this name, such as `RequestVote`; undefined if there is none. */
async function handlerIn(lab: StudentLab, method: string): Promise<Location | undefined> {
  for (const { uri, name, text } of await goFilesOf(Uri.file(lab.raftFolder))) {
    const found = name.endsWith("_test.go") ? undefined : findGoMethod(text, method);
    if (found !== undefined) return new Location(uri, rangeOf(found));
  }
  return undefined;
}

function rangeOf({ name, line, character }: GoFunctionName): Range {
  return new Range(line, character, line, character + name.length);
}
