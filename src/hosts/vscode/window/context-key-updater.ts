import { commands, type Disposable } from "vscode";
import { currentContextKeys, type ContextValues, type Lab } from "../../../commands/index.ts";
import { contextKeys, type ContextKey } from "../ui/manifest.ts";
import type { ClusterPanel } from "./panel.ts";
import { Throttle } from "../ui/throttle.ts";

/** Sets the contexts from which VS Code decides which commands to show. */
export class ContextKeyUpdater implements Disposable {
  readonly #lab: Lab;
  readonly #throttle = new Throttle(50, () => this.#refresh());
  readonly #lastValues = new Map<ContextKey, boolean>();
  /** Undefined until the panel is loaded. */
  #panel: ClusterPanel | undefined;
  #hadRun = false;

  constructor(lab: Lab) {
    this.#lab = lab;
    lab.onDidChange(() => this.#throttle.schedule());
    lab.onDidHappen(({ what }) => {
      if (relevantEventKinds.has(what.kind)) this.#throttle.schedule();
    });
    // After a restart of the extension host, the window may still have the old contexts.
    this.#throttle.schedule();
  }

  /** The contexts as VS Code has them. */
  get values(): ContextValues {
    return Object.fromEntries(this.#lastValues);
  }

  follow(panel: ClusterPanel): void {
    this.#panel = panel;
    panel.onDidChange(() => this.#throttle.schedule());
  }

  dispose(): void {
    this.#throttle.dispose();
    this.#refresh();
  }

  #refresh(): void {
    const panel = this.#panel;
    this.#hadRun ||= panel?.session !== undefined;
    const contexts = currentContextKeys(this.#lab, panel, this.#hadRun);
    for (const key of contextKeys) {
      if (this.#lastValues.get(key) === contexts[key]) continue;
      this.#lastValues.set(key, contexts[key]);
      void commands.executeCommand("setContext", key, contexts[key]);
    }
  }
}

/** The kinds of events that can change a context. */
const relevantEventKinds: ReadonlySet<string> = new Set([
  "started",
  "appeared",
  "crashed",
  "failed",
  "paused",
  "resumed",
  "nodeRemoved",
  "linkCut",
  "linkHealed",
  "partitioned",
  "allHealed",
  "disturbed",
]);
