import type * as vscode from "vscode";

/** Everything that was shown to the user since `recordVscodeCalls` prepared the stand-in for VS Code. */
export interface RecordedCalls {
  /** Every text in which VS Code would look for links and icons. */
  readonly texts: readonly string[];
  /**
   * The notifications, questions and lists that were shown, each with its text and its buttons or
   * items.
   */
  readonly shown: readonly ShownPrompt[];
  /**
   * From now on, this button or item is the answer to every notification and question. Null closes
   * them without an answer.
   */
  press(index: number | null): void;
  /** The user trusts the workspace. */
  grantTrust(): void;
}

export interface ShownPrompt {
  readonly kind: "message" | "pick" | "input";
  readonly text: string;
  readonly choices: readonly string[];
}

type Module = typeof vscode;

/** Gives the stand-in for VS Code functions that record what they show. */
export function recordVscodeCalls({ EventEmitter, window, workspace, Uri }: Module): RecordedCalls {
  const texts: string[] = [];
  const shown: ShownPrompt[] = [];
  let pressed: number | null = null;
  const message = (text: string, { detail }: vscode.MessageOptions, ...choices: string[]) => {
    texts.push(text, ...choices, ...(detail === undefined ? [] : [detail]));
    shown.push({ kind: "message", text, choices });
    return Promise.resolve(pressed === null ? undefined : choices[pressed]);
  };
  const listeners = () => {
    const all: (() => void)[] = [];
    return {
      on: (listener: () => void) => void all.push(listener),
      fire: () => all.forEach((each) => each()),
    };
  };
  // Test files share a process, so what an earlier test has set must go.
  for (const name of Object.keys(workspace)) Reflect.deleteProperty(workspace, name);
  // The folder has no files, and the user chooses none.
  const stat = () => Promise.reject(new Error("no such file"));
  const granted = new EventEmitter<void>();
  const grantTrust = () => {
    Object.assign(workspace, { isTrusted: true });
    granted.fire();
  };
  Object.assign(workspace, {
    onDidGrantWorkspaceTrust: granted.event,
    fs: { readDirectory: () => Promise.resolve([]), stat },
  });
  Object.assign(Uri, { joinPath: () => ({ fsPath: "no such file" }) });
  Object.assign(window, {
    showOpenDialog: () => Promise.resolve(undefined),
    tabGroups: { all: [], activeTabGroup: {} },
    visibleTextEditors: [],
    showInformationMessage: message,
    showWarningMessage: message,
    showErrorMessage: message,
    setStatusBarMessage: (text: string) => void texts.push(text),
    withProgress: (options: vscode.ProgressOptions, task: (...args: unknown[]) => unknown) => {
      texts.push(options.title ?? "");
      return task({ report() {} }, { onCancellationRequested() {} });
    },
    createQuickPick: () => {
      const [accept, hide] = [listeners(), listeners()];
      const pick = {
        title: "",
        items: [] as readonly vscode.QuickPickItem[],
        selectedItems: [] as readonly vscode.QuickPickItem[],
        onDidAccept: accept.on,
        onDidHide: hide.on,
        onDidChangeValue() {},
        dispose() {},
        hide: hide.fire,
        show() {
          for (const { label, description = "", detail } of pick.items) {
            texts.push(...[label, description, detail ?? ""].filter((text) => text !== ""));
          }
          const choices = pick.items.map(({ label }) => label);
          shown.push({ kind: "pick", text: pick.title, choices });
          if (pressed === null) return hide.fire();
          pick.selectedItems = pick.items.slice(pressed, pressed + 1);
          accept.fire();
        },
      };
      return pick;
    },
    createInputBox: () => {
      const hide = listeners();
      const box = {
        title: "",
        prompt: "",
        value: "",
        validationMessage: undefined as vscode.InputBoxValidationMessage | undefined,
        onDidChangeValue() {},
        onDidTriggerButton() {},
        onDidAccept() {},
        onDidHide: hide.on,
        dispose() {},
        hide: hide.fire,
        show() {
          texts.push(box.prompt);
          if (box.validationMessage !== undefined) texts.push(box.validationMessage.message);
          shown.push({ kind: "input", text: box.title, choices: [] });
          hide.fire();
        },
      };
      return box;
    },
  });
  return { texts, shown, grantTrust, press: (index) => void (pressed = index) };
}
