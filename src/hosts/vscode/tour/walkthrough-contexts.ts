import {
  commands,
  DiagnosticSeverity,
  Disposable,
  languages,
  window,
  type ExtensionContext,
  type Tab,
} from "vscode";
import { diagnosticSource, walkthroughId, walkthroughStepKeys } from "../ui/manifest.ts";
import type { WindowContext } from "../window/window-context.ts";

/** VS Code reads the walkthrough within this time after its page has opened, in milliseconds. */
const timeToRead = 1000;

/**
 * Ticks the steps of the walkthrough. The lab's list says which of them are done.
 *
 * VS Code reads a walkthrough when the user first opens one. If the key of a step is already true by then,
 * VS Code never marks the step as done (seen in 1.100 and 1.139). So a key is true only for a moment. This
 * is repeated when a page opens that may be a walkthrough.
 */
export class WalkthroughContexts implements Disposable {
  readonly #done = new Set<string>();
  readonly #listening: Disposable;
  #later: ReturnType<typeof setTimeout> | undefined;

  /** `onShown` is called when the walkthrough may have come into sight. */
  constructor(onShown: () => void) {
    this.#listening = Disposable.from(
      window.tabGroups.onDidChangeTabs(({ opened, changed }) => {
        if (![...opened, ...changed].some(mayBeWalkthrough)) return;
        onShown();
        clearTimeout(this.#later);
        this.#later = setTimeout(() => this.#done.forEach(flash), timeToRead);
      }),
      languages.onDidChangeDiagnostics(({ uris }) => {
        const found = uris.flatMap((uri) => languages.getDiagnostics(uri));
        const isOurs = found.some(
          (each) => each.source === diagnosticSource && each.severity <= DiagnosticSeverity.Warning,
        );
        if (isOurs) this.tick(["extra"]);
      }),
    );
  }

  get mayBeShown(): boolean {
    return window.tabGroups.all.some(({ tabs }) => tabs.some(mayBeWalkthrough));
  }

  /** Passes over the steps that only a teacher's task has. A tick is never taken back. */
  tick(steps: readonly string[]): void {
    for (const [step, key] of Object.entries(walkthroughStepKeys)) {
      if (!steps.includes(step) || this.#done.has(key)) continue;
      this.#done.add(key);
      flash(key);
    }
  }

  dispose(): void {
    clearTimeout(this.#later);
    this.#listening.dispose();
  }
}

function flash(key: string): void {
  void commands.executeCommand("setContext", key, true);
  void commands.executeCommand("setContext", key, false);
}

/** True for a page of VS Code's own: such a tab has no `input`. Walkthroughs are on one of these pages. */
function mayBeWalkthrough({ input, isActive }: Tab): boolean {
  return isActive && input === undefined;
}

/** Opens the walkthrough. */
export async function openWalkthrough(_raw: unknown, { extension }: WindowContext): Promise<void> {
  await commands.executeCommand("workbench.action.openWalkthrough", nameIn(extension), false);
}

/** The full name of the walkthrough. VS Code needs the id of the extension in it. */
function nameIn({ extension }: ExtensionContext): string {
  return `${extension.id}#${walkthroughId}`;
}
