import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { playFromStart } from "../../src/commands/scenarios/show-scenario.ts";
import { Run } from "../../src/run/index.ts";
import { scenarioSource } from "../../src/sources/scenario/index.ts";
import { PanelSession, sessionOptionsOf } from "../../src/views/presenter/index.ts";

export function lessonText(name: string): string {
  return readFileSync(join(import.meta.dirname, "../../scenarios", `${name}.raft`), "utf8");
}

/** A scenario that has just begun to play, with its own session. */
export async function lessonRun(text: string, keep = 100_000) {
  const run = new Run(scenarioSource({ text, keep }));
  const played = await run.start(new AbortController().signal);
  assert(played.kind === "played", JSON.stringify(played));
  const session = new PanelSession(sessionOptionsOf(run));
  playFromStart(played.scenario, session);
  /** Plays until the session stops by itself. */
  const arrive = (): void => {
    while (session.isPlaying) session.tick(100);
  };
  return { run, session, arrive };
}
