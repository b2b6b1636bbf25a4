import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { RandomGenerator } from "../../src/sources/simulator/random-generator.ts";
import { until } from "../support/until.ts";
import type { Workbench } from "../support/workbench.ts";
import {
  logsThatLoseMarks,
  readEditorArea,
  type EditorArea,
  type ShownTab,
} from "./editor-area.ts";

export const notesFile = "notes.txt";

const panelName = "Raft Cluster";
/** More groups would leave no room for a line. */
const maxGroups = 5;
/** How long the user looks on after a command, so that a late change of tabs or focus is seen, too. */
const lookMillis = 1_200;

const keyOf = ({ groupId, name }: ShownTab) => `${name} in ${groupId}`;
const isLog = ({ name }: ShownTab) => name.endsWith(".log");

/** The logs in front, and those behind them: logs that do not fit side by side are tabs of one group. */
function logsAtHand({ tabs }: EditorArea): ReadonlySet<string> {
  const groups = new Set(
    tabs.filter((tab) => tab.isInFront && isLog(tab)).map(({ groupId }) => groupId),
  );
  return new Set(
    tabs.filter((tab) => isLog(tab) && groups.has(tab.groupId)).map(({ name }) => name),
  );
}

/**
 * Mixes Raft Lab's commands with pinning, moving, splitting and closing tabs, and with typing. It needs a running
 * cluster of three nodes. The seed fixes the choices, but not the timing. These invariants must always hold:
 *
 * - No tab closes that the user has opened, pinned or moved.
 * - The focus stays where the user put it, unless the user starts a cluster or asks for the logs.
 * - With file events, no line of a log loses its mark.
 */
export class RandomUser {
  /** The moves so far, for the report of a failure. */
  readonly moves: string[] = [];
  readonly #seed: number;
  readonly #random: RandomGenerator;
  readonly #workbench: Workbench;
  readonly #hasFileEvents: boolean;
  readonly #ownTabs = new Set<string>();
  /** Undefined while a move is changing the focus. */
  #focus: string | undefined;

  constructor(seed: number, workbench: Workbench, hasFileEvents: boolean) {
    this.#seed = seed;
    this.#random = new RandomGenerator(seed);
    this.#workbench = workbench;
    this.#hasFileEvents = hasFileEvents;
  }

  /** @throws at the first violation */
  async play(moveCount: number): Promise<void> {
    await this.#workbench.palette("View: Close All Editor Groups");
    await this.#until("no tabs", ({ tabs }) => tabs.length === 0);
    await this.#openNotes();
    await this.#openLogs();
    const choices = [
      () => this.#pin(),
      () => this.#move(),
      () => this.#split(),
      () => this.#close(),
      () => this.#openLogs(),
      () => this.#pressLogFiles(),
      () => this.#pressLogFiles(),
      () => this.#submit(),
      () => this.#submit(),
      () => this.#crashAndRestart(),
      () => this.#type(),
      () => this.#startOver(),
    ];
    for (let move = 0; move < moveCount; move++) await this.#random.pick(choices)?.();
    await this.#pressLogFiles();
  }

  async #pin(): Promise<void> {
    const tab = await this.#goToTab("pin", (each) => isLog(each) && !each.isPinned);
    if (tab === undefined) return;
    await this.#workbench.press("Control+k", "Shift+Enter");
    await this.#claimActive("the pin", ({ isPinned }) => isPinned);
  }

  async #move(): Promise<void> {
    const tab = await this.#goToTab("move", () => true);
    if (tab === undefined) return;
    this.#ownTabs.delete(keyOf(tab));
    this.#focus = undefined;
    const isBack = tab.column > 1 && this.#random.happens(0.5);
    await this.#workbench.press(isBack ? "Control+Alt+ArrowLeft" : "Control+Alt+ArrowRight");
    await this.#claimActive("the moved tab", ({ groupId }) => groupId !== tab.groupId);
  }

  async #split(): Promise<void> {
    const { tabs } = await this.#look();
    if (tabs.some(({ column }) => column >= maxGroups)) return;
    const tab = await this.#goToTab("split", ({ name }) => name !== panelName);
    if (tab === undefined) return;
    this.#focus = undefined;
    await this.#workbench.press("Control+k", "Control+\\");
    await this.#claimActive("the second tab", ({ groupId }) => groupId !== tab.groupId);
  }

  async #close(): Promise<void> {
    const tab = await this.#goToTab("close", ({ isPinned, isDirty }) => !isPinned && !isDirty);
    if (tab === undefined) return;
    this.#ownTabs.delete(keyOf(tab));
    this.#focus = undefined;
    await this.#workbench.press("Control+w");
    await this.#until("the tab to close", ({ tabs }) => !tabs.map(keyOf).includes(keyOf(tab)));
    await this.#lookOn();
  }

  async #openNotes(): Promise<void> {
    this.moves.push("open the notes");
    this.#focus = undefined;
    await this.#workbench.openFile(notesFile);
    await this.#claimActive("the notes", ({ name }) => name === notesFile);
  }

  async #type(): Promise<void> {
    const tab = await this.#goToTab("type in", ({ name }) => name === notesFile);
    if (tab === undefined) await this.#openNotes();
    const word = this.#newWord();
    await this.#workbench.page.keyboard.type(`${word} `);
    // In a browser, VS Code saves by itself.
    await this.#untilFileHas(notesFile, word);
  }

  async #openLogs(): Promise<void> {
    this.moves.push("Open Replicated Log");
    this.#focus = undefined;
    await this.#workbench.palette("Raft Lab: Open Replicated Log");
    await this.#untilLogsShow();
  }

  async #pressLogFiles(): Promise<void> {
    if ((await this.#goToTab("go to", ({ name }) => name === panelName)) === undefined) return;
    const before = await this.#look();
    this.moves.push("Log Files");
    this.#focus = undefined;
    const toolbar = (await this.#workbench.panel()).locator(".actions");
    await toolbar.locator("input").waitFor();
    const button = toolbar.getByRole("button", { name: /Log Files/ });
    // A very narrow panel has only the button's key.
    await ((await button.isVisible()) ? button.press("Enter") : this.#workbench.press("g"));
    if (logsAtHand(before).size < 3) return await this.#untilLogsShow();
    const message = this.#workbench.page.locator(".statusbar-item", { hasText: "stay open" });
    await until("the logs to close", async () => {
      const { tabs } = await this.#look();
      return tabs.length < before.tabs.length || (await message.count()) > 0 || undefined;
    });
    await this.#lookOn();
  }

  async #submit(): Promise<void> {
    await this.#goToTab("submit from", (tab) => tab.isInFront);
    const value = this.#newWord();
    await this.#runCommand(async () => {
      await this.#workbench.palette("Raft Lab: Submit Entry");
      await this.#workbench.page.locator(".quick-input-title", { hasText: "Submit" }).waitFor();
      await this.#workbench.answer(`x=${value}`);
      const names = await readdir(join(this.#workbench.workspace, "raft-lab"));
      for (const name of names.filter((each) => each.endsWith(".state_machine"))) {
        await this.#untilFileHas(`raft-lab/${name}`, value);
      }
    });
  }

  async #crashAndRestart(): Promise<void> {
    await this.#goToTab("crash and restart from", (tab) => tab.isInFront);
    const name = `node${this.#random.pick([1, 2, 3])}`;
    const row = this.#workbench.page.locator(".sidebar .monaco-list-row", { hasText: name });
    await this.#runCommand(async () => {
      await this.#workbench.palette("Raft Lab: Crash Node");
      await this.#workbench.choose(name);
      await row.filter({ hasText: "crashed" }).waitFor();
      await this.#workbench.palette("Raft Lab: Restart Node");
      await row.filter({ hasNotText: "crashed" }).waitFor();
    });
  }

  async #startOver(): Promise<void> {
    this.moves.push("Start Over");
    this.#focus = undefined;
    const leader = this.#workbench.page.locator('.statusbar-item[aria-label*="is the leader"]');
    await this.#workbench.palette("Raft Lab: Stop Raft Cluster");
    await this.#workbench.page
      .locator('.statusbar-item[id$="raftLab.status"]')
      .waitFor({ state: "hidden" });
    await this.#workbench.untilStopped();
    await this.#workbench.palette("Raft Lab: Start Raft Cluster");
    await this.#workbench.choose("Start Over…");
    await this.#workbench.page.getByPlaceholder("How many nodes?").waitFor();
    await this.#workbench.choose("3 nodes");
    await leader.waitFor();
    await this.#untilFocusIn("the panel", ({ name }) => name === panelName);
    await this.#lookOn();
  }

  /** The palette borrows the focus, and must give it back. */
  async #runCommand(run: () => Promise<void>): Promise<void> {
    const focus = this.#focus;
    this.#focus = undefined;
    const lost = await logsThatLoseMarks(this.#workbench.page, async () => {
      await run();
      await this.#lookOn();
    });
    if (this.#hasFileEvents) assert.deepEqual(lost, [], "lines have lost their marks");
    if (focus === undefined) return;
    await this.#until(`the focus to return to ${focus}`, (area) => area.focus === focus);
    this.#focus = focus;
  }

  /** Goes to a random one of the suitable tabs. Returns undefined if there is none. */
  async #goToTab(
    purpose: string,
    isSuitable: (tab: ShownTab) => boolean,
  ): Promise<ShownTab | undefined> {
    const { tabs } = await this.#look();
    const tab = this.#random.pick(tabs.filter(isSuitable));
    if (tab === undefined) return undefined;
    this.moves.push(`${purpose} ${tab.name} (group ${tab.column})`);
    this.#focus = undefined;
    const front = tabs.find(({ groupId, isInFront }) => groupId === tab.groupId && isInFront);
    if (front?.name === panelName) {
      // After the key for its group, the focus has been seen to stay in VS Code's frame around the page.
      const body = (await this.#workbench.panel()).locator("body");
      // The pointer may rest on a tab, whose tooltip covers the headline.
      await this.#workbench.page.mouse.move(0, 0);
      // VS Code polls a webview's focus every 250 ms. It would miss a click that follows the blur within that time.
      await this.#workbench.page.waitForTimeout(300);
      await body.click({ position: { x: 30, y: 25 } });
    } else await this.#workbench.press(`Control+${tab.column}`);
    await this.#untilFocusIn("the group", ({ groupId }) => groupId === tab.groupId);
    if (!tab.isInFront) await this.#workbench.press(`Alt+${tab.index}`);
    return await this.#untilFocusIn(tab.name, (active) => keyOf(active) === keyOf(tab));
  }

  async #claimActive(what: string, isExpected: (tab: ShownTab) => boolean): Promise<void> {
    this.#ownTabs.add(keyOf(await this.#untilFocusIn(what, isExpected)));
  }

  /** Waits until the active tab is the expected one and has the keyboard. From then on, it must keep it. */
  async #untilFocusIn(what: string, isExpected: (tab: ShownTab) => boolean): Promise<ShownTab> {
    this.#focus = undefined;
    const focusOf = ({ name, groupId }: ShownTab) =>
      name === panelName ? "page" : `editor ${groupId}`;
    const tab = await until(`the focus in ${what}`, async () => {
      const { tabs, focus } = await this.#look();
      return tabs.find((each) => each.isActive && isExpected(each) && focus === focusOf(each));
    });
    // A page that is still loading takes no keys.
    if (tab.name === panelName) {
      const panel = await this.#workbench.panel();
      await panel.waitForFunction(() => document.hasFocus());
    }
    this.#focus = focusOf(tab);
    return tab;
  }

  async #untilLogsShow(): Promise<void> {
    // The logs may be at hand before the command has begun. It shows the panel first, and may then cover it.
    if (logsAtHand(await this.#look()).size === 3) await this.#lookOn();
    const groupOfPanel = await until("the panel and three logs", async () => {
      const area = await this.#look();
      const { tabs } = area;
      const areShown =
        logsAtHand(area).size === 3 && tabs.some((tab) => isLog(tab) && tab.isInFront);
      return areShown ? tabs.find(({ name }) => name === panelName)?.groupId : undefined;
    });
    await this.#untilFocusIn(
      "the panel, or the log that covers it",
      ({ groupId }) => groupId === groupOfPanel,
    );
    await this.#lookOn();
  }

  async #untilFileHas(file: string, text: string): Promise<void> {
    await until(`${text} in ${file}`, async () => {
      await this.#look();
      const content = await readFile(join(this.#workbench.workspace, file), "utf8");
      return content.includes(text) || undefined;
    });
  }

  async #lookOn(): Promise<void> {
    const end = performance.now() + lookMillis;
    await this.#until("time to pass", () => performance.now() > end);
  }

  async #until(what: string, holds: (area: EditorArea) => boolean): Promise<void> {
    await until(what, async () => holds(await this.#look()) || undefined);
  }

  /** Every look at the window checks the tabs and the focus. */
  async #look(): Promise<EditorArea> {
    const area = await readEditorArea(this.#workbench.page);
    const open = area.tabs.map(keyOf);
    const closed = [...this.#ownTabs].filter((key) => !open.includes(key));
    assert.deepEqual(closed, [], "tabs of the user have closed");
    if (this.#focus !== undefined) assert.equal(area.focus, this.#focus, "the focus has moved");
    return area;
  }

  #newWord(): string {
    return `s${this.#seed}m${this.moves.length}e`;
  }
}
