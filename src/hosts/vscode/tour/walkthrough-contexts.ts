import {
  commands,
  DiagnosticSeverity,
  Disposable,
  languages,
  window,
  type ExtensionContext,
  type Tab,
} from "vscode";
import type { Lab } from "../../../commands/index.ts";
import { walkthroughId } from "../ui/manifest.ts";
import type { Parts } from "../window/parts.ts";
import { Walkthrough } from "./walkthrough.ts";

/** The source that the language server gives to its diagnostics. */
const source = "Raft Lab";

/** VS Code reads the walkthrough within this time after its page has opened, in milliseconds. */
const timeToRead = 1000;

/**
 * Tells VS Code which steps of the walkthrough are done.
 *
 * VS Code reads a walkthrough when the user first opens one. If the key of a step is already true by then,
 * VS Code never marks the step as done (seen in 1.100 and 1.139). So a key is true only for a moment. This
 * is repeated when a page opens that may be a walkthrough.
 */
export class WalkthroughContexts implements Disposable {
  readonly #walkthrough = new Walkthrough((key) => {
    void commands.executeCommand("setContext", key, true);
    void commands.executeCommand("setContext", key, false);
  });
  readonly #listening: Disposable;
  #later: ReturnType<typeof setTimeout> | undefined;

  constructor(lab: Lab) {
    this.#listening = Disposable.from(
      lab.onDidHappen(({ what }) => {
        this.#walkthrough.take(what);
        if (what.kind === "answered") this.#look();
      }),
      window.onDidChangeVisibleTextEditors(() => this.#look()),
      window.tabGroups.onDidChangeTabs(({ opened, changed }) => {
        if (![...opened, ...changed].some(mayBeWalkthrough)) return;
        clearTimeout(this.#later);
        this.#later = setTimeout(() => this.#walkthrough.tellAgain(), timeToRead);
      }),
      languages.onDidChangeDiagnostics(({ uris }) => {
        const found = uris.flatMap((uri) => languages.getDiagnostics(uri));
        const isOurs = found.some(
          (each) => each.source === source && each.severity <= DiagnosticSeverity.Warning,
        );
        if (isOurs) this.#walkthrough.foundProblem();
      }),
    );
  }

  tourEnded(): void {
    this.#walkthrough.tourEnded();
  }

  dispose(): void {
    clearTimeout(this.#later);
    this.#listening.dispose();
  }

  #look(): void {
    this.#walkthrough.see(window.visibleTextEditors.map(({ document }) => document.languageId));
  }
}

/** True for a page of VS Code's own: such a tab has no `input`. Walkthroughs are on one of these pages. */
function mayBeWalkthrough({ input, isActive }: Tab): boolean {
  return isActive && input === undefined;
}

/** Opens the walkthrough. */
export async function openWalkthrough(_raw: unknown, { extension }: Parts): Promise<void> {
  await commands.executeCommand("workbench.action.openWalkthrough", nameIn(extension), false);
}

/** The full name of the walkthrough. VS Code needs the id of the extension in it. */
function nameIn({ extension }: ExtensionContext): string {
  return `${extension.id}#${walkthroughId}`;
}
