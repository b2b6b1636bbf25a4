import { html } from "lit";
import {
  calledBy,
  decodeCall,
  type CancellableTask,
  type CommandHandler,
  type Host,
  type Refused,
} from "../../../commands/index.ts";
import { chooseOne, chooseOrType, chooseSome, enterText, showConfirmDialog } from "./ask.ts";
import { showDialog } from "./dialog.ts";
import { showNotice, type ShownNotice } from "./notices.ts";

type Offer = Parameters<Host["notify"]>[2][number];

/** A confirmation shows for this time. */
const statusMessageMillis = 4000;
/** A notice that only informs shows for this time. */
const readMillis = 15_000;
/** After this time, the user is shown that a task is still running. */
const shortMillis = 1000;

/** The browser, as the commands in `src/commands` see it. */
export class WebHost implements Host {
  readonly #commands = new Map<string, (given: readonly unknown[]) => unknown>();

  readonly pickOne = chooseOne;
  readonly pickSome = chooseSome;
  readonly pickOrType = chooseOrType;
  readonly askText = enterText;
  readonly confirmed = showConfirmDialog;
  readonly output = console;

  /** Adds commands that `execute` can carry out. */
  offer<Context>(
    commands: Readonly<Record<string, CommandHandler<Context>>>,
    context: Context,
  ): void {
    for (const [id, command] of Object.entries(commands)) {
      this.#commands.set(id, (given) => {
        const { caller, raw } = decodeCall(given);
        return command(raw, { ...context, caller });
      });
    }
  }

  has(id: string): boolean {
    return this.#commands.has(id);
  }

  async execute(id: string, ...given: readonly unknown[]): Promise<unknown> {
    const command = this.#commands.get(id);
    if (command === undefined) return this.refuse("This needs Raft Lab in VS Code.");
    try {
      return await command(given);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      const text = `Raft Lab could not do this: ${reason}`;
      this.output.error(error);
      this.notify("error", text, []);
      return { refused: text };
    }
  }

  async playScenario(name: string): Promise<undefined> {
    await this.execute("raftLab.playScenario", name);
    return undefined;
  }

  notify(severity: "information" | "warning" | "error", text: string, offers: readonly Offer[]) {
    const buttons = offers
      .filter(({ command }) => this.has(command))
      .map(({ label, command, argument }) => ({
        label,
        press: () => void this.execute(command, argument, calledBy("notification")),
      }));
    const notice = showNotice(severity, text, buttons);
    if (severity === "information" && buttons.length === 0)
      setTimeout(() => notice.close(), readMillis);
  }

  refuse(text: string, ...offers: readonly Offer[]): Refused {
    this.notify("warning", text, offers);
    return { refused: text };
  }

  showDoneStatus(text: string): void {
    const notice = showNotice("done", text, []);
    setTimeout(() => notice.close(), statusMessageMillis);
  }

  withProgress<Result>(title: string, task: CancellableTask<Result>): Promise<Result> {
    return this.#withProgressAfter(0, title, task);
  }

  withProgressIfLong<Result>(
    title: string,
    task: CancellableTask<Result>,
    delayMillis = shortMillis,
  ): Promise<Result> {
    return this.#withProgressAfter(delayMillis, title, task);
  }

  async copy(text: string): Promise<void> {
    if (await this.copied(text)) return;
    const title = "The browser does not let this page use the clipboard. Copy the text from here.";
    void showDialog(title, () => html`<pre tabindex="0" autofocus>${text}</pre>`);
  }

  /** False if the page has no clipboard: on plain http, or in the frame of another site. */
  async copied(text: string): Promise<boolean> {
    try {
      await navigator.clipboard.writeText(text);
      return true;
    } catch {
      return false;
    }
  }

  async #withProgressAfter<Result>(millis: number, title: string, task: CancellableTask<Result>) {
    const cancelling = new AbortController();
    const cancel = { label: "Cancel", press: () => cancelling.abort() };
    let notice: ShownNotice | undefined;
    const timer = setTimeout(() => (notice = showNotice("progress", title, [cancel])), millis);
    try {
      return await task(cancelling.signal, (message) => notice?.change(`${title}: ${message}`));
    } finally {
      clearTimeout(timer);
      notice?.close();
    }
  }
}
