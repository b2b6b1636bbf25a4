import { CodeLens, EventEmitter, l10n, Range, type Command, type TextDocument } from "vscode";
import type { CommandId } from "../ui/manifest.ts";
import { testsIn } from "./go-tests.ts";
import type { StudentLab } from "./labs.ts";

const recordTest: CommandId = "raftLab.recordTest";

/** Shows the commands for a test above its function. */
export class CodeLenses {
  readonly #changed = new EventEmitter<void>();
  readonly onDidChangeCodeLenses = this.#changed.event;
  #folders: ReadonlySet<string> = new Set();

  /** Shows the commands only in the files of these labs. */
  show(labs: readonly StudentLab[]): void {
    this.#folders = new Set(labs.map(({ uri }) => uri.toString()));
    this.#changed.fire();
  }

  provideCodeLenses(document: TextDocument): CodeLens[] {
    const folder = document.uri.with({ path: document.uri.path.replace(/\/[^/]*$/, "") });
    if (!this.#folders.has(folder.toString())) return [];
    return testsIn(document.getText()).flatMap(({ name, line }) =>
      commandsFor({ folder: folder.toString(), test: name }).map(
        (command) => new CodeLens(new Range(line, 0, line, 0), command),
      ),
    );
  }

  dispose(): void {
    this.#changed.dispose();
  }
}

function commandsFor(test: object): readonly Command[] {
  const command = recordTest;
  return [
    {
      command,
      title: l10n.t("Run and Record"),
      tooltip: l10n.t("Runs this test and shows on the cluster panel what your nodes do"),
      arguments: [test],
    },
    {
      command,
      title: l10n.t("With -race"),
      tooltip: l10n.t("Runs and records this test with Go's race detector"),
      arguments: [{ ...test, isRace: true }],
    },
    {
      command,
      title: l10n.t("Repeat Until It Fails…"),
      tooltip: l10n.t("Runs this test again and again, and shows the run that fails"),
      arguments: [{ ...test, repeat: "ask" }],
    },
  ];
}
