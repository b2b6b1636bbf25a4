import assert from "node:assert/strict";
import { test } from "node:test";
import { LabFolder, runIn } from "../../../../../src/sources/files/index.ts";
import { logTableModel } from "../../../../../src/views/panel/log-table/model.ts";
import { shownRoleText } from "../../../../../src/views/panel/cluster/node-look.ts";
import { sentenceOf, sentenceText } from "../../../../../src/views/panel/cluster/sentence.ts";
import { PanelSession } from "../../../../../src/views/presenter/panel/panel-session.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import { sayIn } from "../../../../../src/views/wording/index.ts";
import { playedLogsSource } from "../../../../support/sources.ts";
import { historyOf } from "../../../run/history/runs.ts";

// Tests what the panel says while it plays the log of another program.

const say = sayIn({});
const source = playedLogsSource("output.log");

/** Everything that the panel says about the cluster and its nodes, moment by moment. */
function textsOf(...lines: readonly string[]): readonly string[] {
  const history = historyOf(eventsOf(lines));
  const session = new PanelSession({ history, members: [], source: () => source });
  return Array.from({ length: history.count }, (_, at) => {
    session.seek(at + 1);
    session.reset();
    const update = session.nextUpdate();
    assert(update?.kind === "opened");
    const { picture } = update;
    return [
      sentenceText(sentenceOf(picture, say), say),
      ...picture.nodes.map((node) => shownRoleText(node, picture, say)),
      ...picture.outlook.lines.map(({ text }) => text),
      `majority: ${logTableModel(picture).quorum ?? "unknown"}`,
    ].join("\n");
  });
}

function eventsOf(lines: readonly string[]): readonly TraceEvent[] {
  const folder = new LabFolder();
  folder.set("output.log", `${lines.join("\n")}\n`, "labLog");
  const steps = runIn(folder);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value.events;
  }
}

const lines = [
  "Test (3A): election after network failure ...",
  "000300 VOTE S1 starts election for T1",
  "000304 VOTE S0 grants its vote to S1 at T1",
  "000305 VOTE S1 <- S0 vote received (2 of 3)",
  "000306 LEAD S1 has a majority for T1, becomes leader",
  "000310 LOG1 S1 appends (index 1, term 1) cmd 100",
];

test("nothing is said of majorities if the log may name too few nodes", () => {
  const texts = textsOf(...lines);
  assert.ok(texts.some((text) => text.includes("S1 is a candidate in term 1 with 2 votes.")));
  assert.ok(texts.some((text) => text.includes("candidate · 1 vote\n")));
  assert.ok(texts.at(-1)?.startsWith("S1 leads term 1. 0 of 1 entries committed."));
  const talk =
    /majority: \d|majority (?:is|of)|cannot lose|can lose|required votes|\/\d|as soon as|more votes?|nodes up/;
  for (const text of texts) assert.doesNotMatch(text, talk);
});

test("majorities are counted if the tester says how many nodes there were", () => {
  const texts = textsOf(...lines, "  ... Passed --   3.0  2   58   16450    0");
  assert.ok(texts.some((text) => text.includes("with 1 of 2 required votes")));
  assert.ok(texts.at(-1)?.includes("cannot lose another node."));
});
