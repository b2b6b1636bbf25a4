import {
  commands,
  DiagnosticSeverity,
  Disposable,
  languages,
  window,
  type ExtensionContext,
  type Tab,
} from "vscode";
import {
  diagnosticSource,
  walkthroughId,
  walkthroughStepKeys,
} from "../../../../hosts/vscode/ui/manifest.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";

/** VS Code reads the walkthrough within this time after its page has opened, in milliseconds. */
const timeToRead = 1000;

/**
 * Gives the walkthrough the ticks of the lab's list.
 *
 * VS Code reads a walkthrough when the user first opens one. If the key of a step is already true by then,
 * VS Code never marks the step as done (seen in 1.100 and 1.139). So a key is true only for a moment. This
 * is repeated when a page opens that may be a walkthrough, also because all windows share its ticks.
 */
export class WalkthroughContexts implements Disposable {
  readonly #extension: ExtensionContext;
  /** Whether a step is done. It is missing until that is known. */
  readonly #ticks = new Map<string, boolean>();
  readonly #listening: Disposable;
  #later: ReturnType<typeof setTimeout> | undefined;

  /** `onShown` is called when the walkthrough may have come into sight. */
  constructor(extension: ExtensionContext, onShown: () => void) {
    this.#extension = extension;
    this.#listening = Disposable.from(
      window.tabGroups.onDidChangeTabs(({ opened, changed }) => {
        if (![...opened, ...changed].some(mayBeWalkthrough)) return;
        onShown();
        clearTimeout(this.#later);
        this.#later = setTimeout(() => this.#publish(this.#ticks), timeToRead);
      }),
      languages.onDidChangeDiagnostics(({ uris }) => {
        const found = uris.flatMap((uri) => languages.getDiagnostics(uri));
        const isOurs = found.some(
          (each) => each.source === diagnosticSource && each.severity <= DiagnosticSeverity.Warning,
        );
        if (isOurs) this.#update([["extra", true]]);
      }),
    );
  }

  get mayBeShown(): boolean {
    return window.tabGroups.all.some(({ tabs }) => tabs.some(mayBeWalkthrough));
  }

  /** Takes the steps that are done in the list. The others lose their ticks, as they do after Start Over. */
  follow(done: readonly string[]): void {
    const ofList = Object.keys(walkthroughStepKeys).filter((step) => step !== "extra");
    this.#update(ofList.map((step) => [step, done.includes(step)]));
  }

  dispose(): void {
    clearTimeout(this.#later);
    this.#listening.dispose();
  }

  #update(ticks: readonly (readonly [step: string, isDone: boolean])[]): void {
    const changed = new Map(ticks.filter(([step, isDone]) => this.#ticks.get(step) !== isDone));
    for (const [step, isDone] of changed) this.#ticks.set(step, isDone);
    this.#publish(changed);
  }

  #publish(ticks: ReadonlyMap<string, boolean>): void {
    for (const [step, key] of Object.entries(walkthroughStepKeys)) {
      const isDone = ticks.get(step);
      if (isDone === undefined) continue;
      if (isDone) flash(key);
      // A key ticks a step only once in a session, and never clears it. Only these internal commands do.
      const command = isDone ? "welcome.markStepComplete" : "welcome.markStepIncomplete";
      const id = `${nameIn(this.#extension)}#${walkthroughId}.${step}`;
      // They fail until VS Code has read the walkthrough.
      commands.executeCommand(command, id).then(undefined, () => {});
    }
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
