import * as v from "valibot";
import { textOfBytes } from "../../../platform/index.ts";
import {
  pickScenario,
  playScenarioFile,
  scenarioHeadings,
  type Played,
  type Refused,
  type OpenPuzzle,
} from "../../../commands/index.ts";
import { Run } from "../../../run/index.ts";
import { scenarioSource } from "../../../sources/scenario/index.ts";
import { onDroppedFile } from "../ui/dropped-files.ts";
import { chooseFile } from "../ui/files.ts";
import { embeddedAssetText } from "../ui/embedded-assets.ts";
import type { BarItem } from "../window/bar.ts";
import type { WebContext } from "../window/web-context.ts";

type Result = Promise<Played | Refused | undefined>;

/** Takes the scenarios that are puzzles, and records the lessons that were played. */
export interface ScenarioPractice {
  readonly openPuzzle: OpenPuzzle;
  playedToEnd(lesson: string): Promise<void>;
}

/** The language allows fewer characters. A larger file is not even read. */
const maxBytes = 4 * 1024 * 1024;

/** Plays the scenarios that come with Raft Lab, and `.raft` files. */
export class WebScenarios {
  readonly #context: WebContext;
  readonly #practice: ScenarioPractice | undefined;
  /** The names of the scenarios that come with Raft Lab, by their runs. */
  readonly #names = new WeakMap<Run, string>();
  #running = new AbortController();

  readonly section: BarItem;

  constructor(context: WebContext, practice: ScenarioPractice | undefined) {
    const { host, shell } = context;
    this.#context = context;
    this.#practice = practice;
    const play = (raw: unknown) =>
      typeof raw === "string" ? this.#playBundled(raw) : this.#choose();
    host.offer({ "raftLab.playScenario": play }, context);
    this.section = {
      area: "sections",
      label: "Lessons",
      icon: "play-circle",
      press: () => host.execute("raftLab.playScenario"),
      isCurrent: () => shell.front === "panel" && this.nameOf(context.panel.otherRun) !== undefined,
    };
    onDroppedFile(async (file) => {
      if (!file.name.toLowerCase().endsWith(".raft")) return false;
      await this.#playFile(file);
      return true;
    });
  }

  /** The name of a run's scenario, if it comes with Raft Lab. `raftLab.playScenario` takes this name. */
  nameOf(run: Run | undefined): string | undefined {
    return run && this.#names.get(run);
  }

  async #choose(): Result {
    const bundled = Array.from(bundledTexts(), ([name, text]) => {
      return { name, title: name, shows: "", ...scenarioHeadings(text) };
    });
    const chosen = await pickScenario([], bundled, this.#context.host);
    if (chosen !== null) return chosen && (await this.#playBundled(chosen.name));
    const file = await chooseFile([".raft"]);
    return file && (await this.#playFile(file));
  }

  async #playBundled(name: string): Result {
    const { host } = this.#context;
    const text = bundledTexts().get(name);
    if (text === undefined) return host.refuse(`There is no lesson “${name}”.`);
    return await this.#play(`${name}.raft`, text, name);
  }

  async #playFile(file: File): Result {
    const { host } = this.#context;
    if (file.size > maxBytes) return host.refuse(`${file.name} is too large for a scenario.`);
    return await this.#play(file.name, textOfBytes(new Uint8Array(await file.arrayBuffer())));
  }

  async #play(name: string, text: string, bundled?: string): Result {
    // A long scenario must not appear later, in place of the one that the user has chosen since.
    this.#running.abort();
    const { signal: replaced } = (this.#running = new AbortController());
    try {
      return await playScenarioFile(
        {
          name,
          text,
          open: async (task, cancelled) => {
            const run = new Run(scenarioSource(task), { retention: { keep: task.keep } });
            if (bundled !== undefined) this.#names.set(run, bundled);
            return { ...(await run.start(AbortSignal.any([cancelled, replaced]))), run };
          },
          openPuzzle: this.#practice?.openPuzzle,
          playedToEnd: () => {
            if (bundled !== undefined) void this.#practice?.playedToEnd(bundled);
          },
        },
        this.#context,
      );
    } catch (error) {
      if (replaced.aborted) return undefined;
      throw error;
    }
  }
}

function bundledTexts(): ReadonlyMap<string, string> {
  const texts: unknown = JSON.parse(embeddedAssetText("scenarios.json"));
  return new Map(Object.entries(v.parse(v.record(v.string(), v.string()), texts)));
}
