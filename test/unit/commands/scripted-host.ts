import assert from "node:assert/strict";
import { sharedCommands } from "../../../src/commands/commands.ts";
import type { Refused } from "../../../src/commands/host/command-results.ts";
import { decodeCall } from "../../../src/commands/host/caller.ts";
import type { CancellableTask, Host, NotificationAction } from "../../../src/commands/host/host.ts";
import type {
  Confirmation,
  PickItem,
  PickOptions,
  PickOrTypeOptions,
  TextInputOptions,
  TextInputResult,
} from "../../../src/commands/host/prompts.ts";
import type { CommandHandler } from "../../../src/commands/lab/command.ts";
import { Lab } from "../../../src/commands/lab/lab.ts";
import { Panel } from "../../../src/commands/lab/panel.ts";
import type { PanelUpdate } from "../../../src/views/panel/index.ts";

/** A notification, a list or a box for a text, with its buttons or items. */
interface Shown {
  readonly kind: "message" | "pick" | "input";
  readonly text: string;
  readonly choices: readonly string[];
}

/** A host whose user follows a script. Without one, they close every question. */
export class ScriptedHost implements Host {
  readonly shown: Shown[] = [];
  /** The confirmations, the lines of the output and the texts on the clipboard. */
  readonly done: string[] = [];
  readonly lines: string[] = [];
  readonly copied: string[] = [];
  /** If true, the user cancels every task that shows its progress from the beginning. */
  isImpatient = false;
  /** The commands that this host does not have. */
  readonly lacking = new Set<string>();
  #pressed: number | null = null;
  #typed: string | null = null;
  readonly execute: (id: string, ...given: readonly unknown[]) => Promise<unknown>;
  readonly output = {
    info: (text: string) => void this.lines.push(text),
    warn: (text: string) => void this.lines.push(text),
    error: (error: string | Error) => void this.lines.push(String(error)),
  };

  constructor(execute: ScriptedHost["execute"] = (id) => assert.fail(`${id} was called`)) {
    this.execute = execute;
  }

  /** From now on, the user chooses this item of every list, and confirms. */
  press(index: number | null): void {
    this.#pressed = index;
  }

  /** From now on, the user types this into every box. */
  type(text: string): void {
    this.#typed = text;
  }

  pickOne<Item extends PickItem>({ title, items }: Omit<PickOptions<Item>, "active">) {
    this.shown.push({ kind: "pick", text: title, choices: items.map(({ label }) => label) });
    return Promise.resolve(this.#pressed === null ? undefined : items[this.#pressed]);
  }

  async pickSome<Item extends PickItem>(options: Omit<PickOptions<Item>, "active">) {
    const item = await this.pickOne(options);
    return item && [item];
  }

  pickOrType<Item extends PickItem>(options: PickOrTypeOptions<Item>) {
    return this.pickOne(options);
  }

  askText({ title, validate }: TextInputOptions): Promise<TextInputResult | undefined> {
    this.shown.push({ kind: "input", text: title, choices: [] });
    const text = this.#typed;
    return Promise.resolve(
      text !== null && validate(text).isAcceptable ? { kind: "text", text } : undefined,
    );
  }

  confirmed({ question, yes }: Confirmation): Promise<boolean> {
    this.shown.push({ kind: "message", text: question, choices: [yes] });
    return Promise.resolve(this.#pressed !== null);
  }

  notify(_severity: string, text: string, offers: readonly NotificationAction[]): void {
    this.shown.push({ kind: "message", text, choices: offers.map(({ label }) => label) });
  }

  refuse(text: string, ...offers: readonly NotificationAction[]): Refused {
    this.notify("warning", text, offers);
    return { refused: text };
  }

  showDoneStatus(text: string): void {
    this.done.push(text);
  }

  withProgress<Result>(_title: string, task: CancellableTask<Result>): Promise<Result> {
    const cancelling = new AbortController();
    if (this.isImpatient) setTimeout(() => cancelling.abort());
    return task(cancelling.signal, () => {});
  }

  withProgressIfLong<Result>(_title: string, task: CancellableTask<Result>): Promise<Result> {
    return task(new AbortController().signal, () => {});
  }

  copy(text: string): Promise<void> {
    this.copied.push(text);
    return Promise.resolve();
  }

  has(id: string): boolean {
    return !this.lacking.has(id);
  }

  playScenario(name: string): Promise<Refused> {
    return Promise.resolve(this.refuse(`This host cannot play ${name}.`));
  }
}

/** A panel that is always in sight. It keeps the updates for its page. */
export class ScriptedPanel extends Panel {
  prefersDetails = false;
  readonly isOpen = true;
  readonly isVisible = true;
  readonly hasFocus = true;
  readonly updates: PanelUpdate[] = [];

  show(): void {}

  protected post(update: PanelUpdate): Promise<void> {
    this.updates.push(update);
    return Promise.resolve();
  }

  protected withoutRun() {
    return { why: "noCluster", hasLastRun: false } as const;
  }

  protected opensWithCluster(): boolean {
    return true;
  }
}

/** All that a host makes, until the test ends. `run` calls a command as a host does. */
export function scriptedContext(context: { after(end: () => Promise<void>): void }) {
  const run = async (id: string, ...given: readonly unknown[]): Promise<unknown> => {
    const command = commands.get(id) ?? assert.fail(`there is no command ${id}`);
    const { caller, raw } = decodeCall(given);
    return await command(raw, { host, lab, panel, caller });
  };
  const host: ScriptedHost = new ScriptedHost(run);
  const lab = new Lab();
  const panel = new ScriptedPanel(lab, host);
  const commands = new Map<string, CommandHandler>(Object.entries(sharedCommands));
  context.after(() => {
    panel.dispose();
    return lab.close();
  });
  /** What the tour or a lesson shows now. */
  const beat = () => {
    const own = panel.session?.beats.picture() ?? null;
    return panel.guide?.picture(own) ?? own ?? assert.fail("no beat");
  };
  return { host, lab, panel, commands, run, beat };
}
