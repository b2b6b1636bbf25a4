import { CodeLens, EventEmitter, Range, type TextDocument } from "vscode";
import type { CheckedLabs } from "./check/checked-labs.ts";
import type { FailingSeeds } from "./failing-seeds.ts";
import type { StudentLab } from "./labs.ts";
import { lensesIn } from "./lenses.ts";

/** Shows the commands for a test above its function. */
export class CodeLenses {
  readonly #changed = new EventEmitter<void>();
  readonly onDidChangeCodeLenses = this.#changed.event;
  readonly #seeds: FailingSeeds;
  readonly #checked: CheckedLabs;
  #folders: ReadonlySet<string> = new Set();

  constructor(seeds: FailingSeeds, checked: CheckedLabs) {
    this.#seeds = seeds;
    this.#checked = checked;
    checked.onDidChange(() => this.#changed.fire());
    seeds.onDidChange(() => this.#changed.fire());
  }

  /** Shows the commands only in the files of these labs. */
  show(labs: readonly StudentLab[]): void {
    this.#folders = new Set(labs.map(({ uri }) => uri.toString()));
    this.#changed.fire();
  }

  provideCodeLenses(document: TextDocument): CodeLens[] {
    const path = document.uri.path.replace(/\/[^/]*$/, "");
    const folder = document.uri.with({ path }).toString();
    if (!this.#folders.has(folder)) return [];
    return lensesIn(document.getText(), folder, this.#seeds, this.#checked.of(folder)).map(
      ({ line, command }) => new CodeLens(new Range(line, 0, line, 0), command),
    );
  }

  dispose(): void {
    this.#changed.dispose();
  }
}
