import { argumentFields, isSelectedArgument } from "./arguments.ts";

/**
 * Who has called a command. `more` is the list of More…. `palette` stands for every call without an argument:
 * the palette and most keys pass none, but a program may pass none, too.
 */
export type Caller = "panel" | "more" | "sideBar" | "notification" | "palette" | "program";

/** Whether a command acts on what the panel shows, which may be the past. Otherwise it acts on the present. */
export const seesPanel: Readonly<Record<Caller, boolean>> = {
  panel: true,
  more: true,
  sideBar: false,
  notification: false,
  palette: true,
  program: false,
};

/** Our own code passes this after a command's argument, to say for whom it calls. */
export function calledBy(caller: Caller): { readonly calledBy: Caller } {
  return { calledBy: caller };
}

/** The side bar's items have this mark. A program may pass a member, too, which must act like its id. */
export function asTreeItem<Item extends object>(item: Item): Item {
  return { ...item, isTreeItem: true };
}

export interface DecodedCall {
  readonly caller: Caller;
  /** The command's argument, which can be anything. */
  readonly raw: unknown;
}

/** Reads all that was passed to a command. A host calls this once, and puts the caller into the context. */
export function decodeCall(given: readonly unknown[]): DecodedCall {
  const [raw, mark] = given;
  const marked = argumentFields(mark)["calledBy"];
  if (isCaller(marked)) return { caller: marked, raw };
  if (given.length === 0) return { caller: "palette", raw };
  const { webviewSection, scheme, isTreeItem } = argumentFields(raw);
  // VS Code passes the panel's own URI to the buttons above it. That is no file for the command.
  if (scheme === "webview-panel") return { caller: "panel", raw: undefined };
  if (typeof webviewSection === "string" || isSelectedArgument(raw))
    return { caller: "panel", raw };
  // The tree passes its focused node and its selection, even if it has neither. A program passes one argument.
  const isTreeWithoutFocus = raw === undefined && given.length > 1;
  return { caller: isTreeItem === true || isTreeWithoutFocus ? "sideBar" : "program", raw };
}

function isCaller(name: unknown): name is Caller {
  return typeof name === "string" && Object.hasOwn(seesPanel, name);
}
