import type { PracticeGuide } from "../commands/index.ts";
import {
  answerLimits,
  answersFileName,
  holdsAnswers,
  includesAllAnswers,
  isAnswersFile,
  noAnswers,
  readAnswers,
  serializeAnswers,
  type PracticeAnswers,
} from "../answers/index.ts";
import { areFromDifferentStudents, mergeLoadedAnswers } from "../practice/index.ts";
import { onDroppedFile, openAsDropped } from "../../../hosts/web/ui/dropped-files.ts";
import { chooseFile, download } from "../../../hosts/web/ui/files.ts";
import type { WebHost } from "../../../hosts/web/ui/host.ts";
import type { BrowserAnswers } from "./browser-answers.ts";

/** Carries the answers out of the browser and back into it, as the file that `raft-lab mark` marks. */
export class AnswersFile {
  readonly #host: WebHost;
  readonly #guide: PracticeGuide;
  readonly #browser: BrowserAnswers;
  /** What the student has in a file. */
  #inFile = noAnswers;

  constructor(host: WebHost, guide: PracticeGuide, browser: BrowserAnswers) {
    this.#host = host;
    this.#guide = guide;
    this.#browser = browser;
    onDroppedFile(async (file) => {
      const isOurs =
        isAnswersFile(file.name) ||
        (file.name.toLowerCase().endsWith(".json") && holdsAnswers(await bytesOf(file)));
      if (isOurs) await this.#load(file);
      return isOurs;
    });
    addEventListener("beforeunload", (event) => {
      if (!browser.canStore && !includesAllAnswers(this.#inFile, browser.storage.answers))
        event.preventDefault();
    });
  }

  async download(): Promise<void> {
    const answers = await this.#guide.answersToSubmit();
    if (answers === undefined) return;
    const text = serializeAnswers(answers);
    // A tab of its own may not have the answers that were stored in another site's frame.
    const copy = { label: "Copy My Answers", press: () => void this.#copy(text) };
    if (download(answersFileName, "application/json", text, copy) === "begun")
      this.#inFile = answers;
  }

  async chooseAndLoad(): Promise<void> {
    const file = await chooseFile([".json", ".html"]);
    if (file === undefined) return;
    await (/\.html?$/i.test(file.name) ? openAsDropped(file) : this.#load(file));
  }

  /** For a computer that the next student will use. Returns false if the student keeps them. */
  async remove(): Promise<boolean> {
    const host = this.#host;
    const isSure = await host.confirmed({
      question: "Remove your answers from this browser?",
      detail:
        "Your name and your exercises are then only in the files that you have downloaded. Your lab and its answers are only in your lab report.",
      yes: "Remove",
    });
    if (!isSure) return false;
    // On a page that has just opened, this finds out which task the answers belong to.
    await this.#guide.session.refresh();
    this.#browser.remove();
    await this.#guide.session.startAnew();
    return true;
  }

  /** Adds the answers of a file to those in the browser. If they are another student's, it says so and returns false. */
  async merge(loaded: PracticeAnswers): Promise<boolean> {
    const status = await this.#guide.session.refresh();
    if (areFromDifferentStudents(status.answers, loaded)) {
      this.#refuseOther(status.answers, loaded);
      return false;
    }
    const isWon = (id: string) => status.isDone({ kind: "puzzle", id });
    await this.#guide.session.store((answers) => mergeLoadedAnswers(answers, loaded, isWon));
    this.#inFile = mergeLoadedAnswers(this.#inFile, loaded, isWon);
    return true;
  }

  async #copy(text: string): Promise<void> {
    const host = this.#host;
    if (!(await host.copied(text))) return await host.copy(text);
    host.showDoneStatus(`Copied. Paste the text into a file named ${answersFileName}.`);
  }

  async #load(file: File): Promise<void> {
    const host = this.#host;
    const read = readAnswers(await bytesOf(file));
    if (read.kind === "unreadable") return void host.refuse(`Nothing was loaded. ${read.problem}`);
    if (!(await this.merge(read.answers))) return;
    const [damage] = read.problems;
    if (damage === undefined) host.showDoneStatus(`The answers in ${file.name} are loaded.`);
    else host.notify("warning", `${damage} The readable answers were loaded.`, []);
    await host.execute("raftLab.practise");
  }

  #refuseOther(stored: PracticeAnswers, loaded: PracticeAnswers): void {
    const host = this.#host;
    host.refuse(
      `Nothing was loaded. The file has the answers of ${loaded.name}, and this browser has those of ${stored.name}. If both are you, correct your name first. Otherwise choose Remove My Answers in the menu first.`,
    );
  }
}

/** One byte beyond the limit is enough for the reader to refuse the file. */
async function bytesOf(file: File): Promise<Uint8Array> {
  return new Uint8Array(await file.slice(0, answerLimits.fileBytes + 1).arrayBuffer());
}
