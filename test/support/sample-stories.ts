import assert from "node:assert/strict";
import type { Message } from "../../src/raft/index.ts";
import { createHeadline } from "../../src/views/panel/cluster/headline.ts";
import type { PanelPicture, Selection } from "../../src/views/panel/index.ts";
import { SampleCluster, type SampleRun } from "./sample-pictures.ts";

// Stages short stories in a simulator, and reads what the panel says about them.

export function pictureOf(run: SampleRun): PanelPicture {
  const update = run.update();
  assert(update.kind === "opened");
  return update.picture;
}

/** A committed entry is in brackets, any other in parentheses. */
export function rowsOf(run: SampleRun): readonly string[] {
  return (pictureOf(run).episodes ?? assert.fail("no rows")).map(({ entry, text }) => {
    if (entry === undefined) return text;
    return entry.isCommitted ? `[${entry.text}] ${text}` : `(${entry.text}) ${text}`;
  });
}

export const notesOf = (run: SampleRun) => createHeadline(pictureOf(run)).notes;

export function cardOf(run: SampleRun, selection: Selection): PanelPicture["detail"] {
  run.session.select(selection);
  return pictureOf(run).detail;
}

/** The card of the newest message that passes the test. */
export function messageCardOf(run: SampleRun, isWanted: (message: Message) => boolean) {
  const sent = run.history.sentBetween(0, Infinity, 1000);
  const id = sent.findLast(({ message }) => isWanted(message))?.id ?? assert.fail("not sent");
  const card = cardOf(run, { kind: "message", id });
  assert(card?.kind === "message");
  return card;
}

/** A cluster in which node1 leads. */
export function elected(size = 3): SampleCluster {
  const cluster = new SampleCluster(size, 4, { min: 10, max: 20 });
  timeOut(cluster, "n1");
  return cluster;
}

export function timeOut(cluster: SampleCluster, ...nodes: readonly string[]): void {
  cluster.run(1);
  for (const node of nodes) cluster.act({ kind: "timeOut", node });
  cluster.run(1000);
}

export function submit(cluster: SampleCluster, node: string, x: number, millis = 1000): void {
  cluster.act({ kind: "submit", node, command: `{"x": ${x}}` });
  cluster.run(millis);
}
