import type { Uri } from "vscode";
import { describeWriteError, saveAnswers } from "../../report/node/index.ts";
import { notify } from "../../../../hosts/vscode/ui/notifications.ts";
import { fileNameOf } from "../../../../hosts/vscode/ui/parse-uri-or-path.ts";

/** Lets `write` change a report while nobody else does, neither its editor nor an update. */
export type ChangeReport = (file: Uri, write: () => Promise<void>) => Promise<void>;

/** What was typed is saved at most this much later. So a large report is not written for every key. */
const saveMillis = 250;

/** Saves the answers that are typed into the list. */
export class AnswerSaver {
  readonly #report: () => Uri;
  readonly #change: ChangeReport;
  readonly #unsaved = new Map<string, string>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #hasFailed = false;
  /** The cluster that the latest answer is about. */
  #cluster: string | undefined;

  constructor(report: () => Uri, change: ChangeReport) {
    this.#report = report;
    this.#change = change;
  }

  /** The answers that the report does not have yet, by their questions. */
  get unsaved(): ReadonlyMap<string, string> {
    return this.#unsaved;
  }

  type(question: string, answer: string, cluster: string | undefined): void {
    this.#cluster = cluster;
    this.#unsaved.set(question, answer);
    this.#timer ??= setTimeout(() => void this.save(), saveMillis);
  }

  /** If it fails, the user is told once, and the next call tries again. */
  async save(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#unsaved.size === 0) return;
    const [report, answers] = [this.#report(), new Map(this.#unsaved)];
    try {
      await this.#change(report, () => saveAnswers(report.fsPath, answers, this.#cluster));
      for (const [question, answer] of answers) {
        if (this.#unsaved.get(question) === answer) this.#unsaved.delete(question);
      }
      this.#hasFailed = false;
    } catch (error) {
      const [name, why] = [fileNameOf(report), describeWriteError(error)];
      const text = `Your latest changes are not saved in ${name}: ${why}.`;
      if (!this.#hasFailed) notify("error", text, []);
      this.#hasFailed = true;
    }
  }
}
