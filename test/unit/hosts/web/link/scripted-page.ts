import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { showScenario } from "../../../../../src/commands/scenarios/show-scenario.ts";
import { PageAddress } from "../../../../../src/hosts/web/link/page-address.ts";
import { serializeLink, type Link } from "../../../../../src/hosts/web/link/link.ts";
import { Run } from "../../../../../src/run/index.ts";
import { scenarioSource } from "../../../../../src/sources/scenario/index.ts";
import { contextWithTour } from "../../../../features/teaching/unit/commands/tour/context-with-tour.ts";

function lessonFile(name: string): string {
  return join(import.meta.dirname, `../../../../../scenarios/${name}.raft`);
}

export async function lessonRun(name: string) {
  const text = await readFile(lessonFile(name), "utf8");
  const run = new Run(scenarioSource({ text, keep: 100_000 }));
  const played = await run.start(new AbortController().signal);
  assert(played.kind === "played");
  return { ...played, run };
}

export interface Visit {
  readonly packed?: Run | undefined;
  readonly hasTask?: boolean;
  /** Missing for a new visitor. */
  readonly lastLocation?: Link | undefined;
}

/** The web page without a browser, opened at an address. `entries` is its history. */
export async function scriptedPage(
  context: TestContext,
  first: string,
  { packed, hasTask = false, lastLocation }: Visit = {},
) {
  const commandContext = contextWithTour(context);
  const { host, panel } = commandContext;
  const lessons = new WeakMap<Run, string>();
  const state = { at: 0, writes: 0, isSlide: false, doorsShown: 0, tasksShown: 0 };
  const entries = [{ text: first, runName: undefined as string | undefined }];
  host.playScenario = async (name) => {
    if (!existsSync(lessonFile(name))) return host.refuse(`There is no lesson ${name}.`);
    const played = await lessonRun(name);
    lessons.set(played.run, name);
    showScenario(played, panel, () => {});
    return { refused: "" };
  };
  const address = new PageAddress(
    {
      ...commandContext,
      lessonOf: (run) => lessons.get(run),
      isPacked: (run) => run === packed,
      showLab: () => Promise.resolve(false),
      showPacked: () => {
        if (packed !== undefined) panel.showOtherRun(packed);
        return Promise.resolve(packed !== undefined);
      },
      showTask: () => Promise.resolve(hasTask && ++state.tasksShown > 0),
      exercise: () => undefined,
      lastLocation,
      showLandingPage: () => {
        state.doorsShown++;
        return commandContext.run("raftLab.startSimulation", { size: 3 });
      },
      startSimulation: () => commandContext.run("raftLab.startSimulation", { size: 5 }),
      isSlide: () => state.isSlide,
      showAsSlide: (isSlide) => (state.isSlide = isSlide),
    },
    {
      current: () => entries[state.at] ?? assert.fail("no entry"),
      write(how, text, runName) {
        state.writes++;
        if (how === "push") entries.length = ++state.at;
        entries[state.at] = { text, runName };
      },
    },
  );
  // A past that is played would keep the address looking.
  context.after(() => panel.session?.goLive());
  await address.open();
  return {
    ...commandContext,
    address,
    entries,
    state,
    said: () => host.shown.map(({ text }) => text),
    session: () => panel.session ?? assert.fail("no session"),
    running: () => commandContext.lab.running ?? assert.fail("no cluster"),
    copy() {
      const { link } = address;
      return typeof link === "string" ? assert.fail(link) : serializeLink(link);
    },
    go(steps: number) {
      state.at += steps;
      return address.open();
    },
    edit(text: string) {
      entries.length = ++state.at;
      entries.push({ text, runName: undefined });
      return address.open();
    },
  };
}

export type ScriptedPage = Awaited<ReturnType<typeof scriptedPage>>;

/** The time, the nodes and the messages under way at the moment that the panel shows. */
export function pictureText({ panel, session }: ScriptedPage): string {
  const { view, inFlight } = panel.run?.history.moment(session().seq) ?? assert.fail("no run");
  const nodes = [...view.nodes.values()].map(({ id, life, role, currentTerm, commitIndex }) => {
    return `${id} ${life.kind === "running" ? role : life.kind} t${currentTerm} c${commitIndex}`;
  });
  const flights = [...inFlight.values()].map(({ message }) => `${message.from}>${message.to}`);
  return `${session().time} ms: ${nodes.join(", ")}; ${flights.join(" ")}`;
}
