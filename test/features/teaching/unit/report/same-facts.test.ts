/** A student answers the lab's questions from the panel, and the teacher reads the report. Both must agree. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Report } from "../../../../../src/features/teaching/report/model.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import { minutesText } from "../../../../../src/views/wording/index.ts";
import { SampleRun } from "../../../../support/sample-pictures.ts";
import { blocksOf, ReportedRun } from "./reported-run.ts";

/** Two crashes of a leader, with entries between them. The last entry waits for a restart. */
function playedLab(size: number, seed: number): ReportedRun {
  const run = new ReportedRun(size, seed).elect().submit("x=1");
  const first = run.leader ?? "";
  run.act({ kind: "crash", node: first }).elect(first).submit("x=2");
  const second = run.leader ?? "";
  run.act({ kind: "restart", node: first }).run(4000);
  run.act({ kind: "crash", node: second }).elect(second);
  const followers = run.simulator.members.filter(({ id }) => id !== run.leader && id !== second);
  for (const { id } of followers) run.act({ kind: "crash", node: id });
  run.submit("x=3");
  for (const { id } of followers) run.act({ kind: "restart", node: id });
  return run.run(10_000);
}

function panelOf({ simulator, history }: ReportedRun, change = (event: TraceEvent) => event) {
  const panel = new SampleRun(simulator.members);
  for (const event of history.events(0, history.count)) panel.history.take(change(event));
  const update = panel.update();
  assert(update.kind === "opened");
  return update.picture;
}

/** The cells of these columns, in the rows that have them all. */
function cellsOf(report: Report, caption: string, ...titles: readonly string[]) {
  const table = blocksOf(report, "table").find((each) => each.caption === caption);
  const { columns, rows } = table ?? assert.fail(caption);
  return rows
    .map((row) => titles.map((title) => row[columns.findIndex((each) => each.title === title)]))
    .filter((cells): cells is string[] => cells.every(Boolean));
}

/** `0:02.60` and `1:02.60` of the report are `0:03` and `1:03` on the panel. */
function toWholeSeconds(text = ""): string {
  const exact = text.split(":").reduce((sum, part) => sum * 60 + Number.parseFloat(part), 0);
  const seconds = Math.round(exact);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

for (const seed of [1, 2, 3, 4, 5, 6]) {
  test(`the rows, the timeline and the report give the same times and votes, with seed ${seed}`, () => {
    const run = playedLab(seed % 2 === 0 ? 3 : 5, seed);
    const [report, { episodes, timeline }] = [run.report(), panelOf(run)];
    const rows = episodes ?? assert.fail();
    const rowsWith = (words: RegExp) =>
      rows
        .filter(({ text }) => words.test(text))
        .map(({ time, entry, text }) => `${minutesText(time)} ${entry?.text ?? text}`);

    const wins = cellsOf(report, "Elections", "Elected", "Leader", "Term", "Votes").map(
      ([time, leader, term, votes]) =>
        `${toWholeSeconds(time)} ${leader} wins term ${term} with ${votes} votes`,
    );
    assert(wins.length >= 3);
    assert.deepEqual(rowsWith(/ wins /), wins);
    assert.deepEqual(
      timeline.leaders.flatMap(({ from, leader, term }) =>
        leader === null ? [] : `${minutesText(from)} ${leader} wins term ${term}`,
      ),
      wins.map((text) => text.replace(/ with .*/, "")),
    );

    const commits = cellsOf(report, "Entries", "Committed", "Command")
      .filter(([, command]) => command?.startsWith("x="))
      .map(([time, command]) => `${toWholeSeconds(time)} ${command}`);
    assert.equal(commits.length, 3);
    assert.deepEqual(rowsWith(/is committed/), commits);

    const crashes = cellsOf(report, "Crashes, restarts and network changes", "Time", "What happens")
      .filter(([, text]) => text?.endsWith(" crashed"))
      .map(([time, text]) => `${toWholeSeconds(time)} ${text?.replace("crashed", "crashes")}`);
    assert(crashes.length >= 2);
    for (const crash of crashes) assert(rowsWith(/crashes/).includes(crash), crash);

    const times = rows.map(({ time }) => time);
    assert.deepEqual(
      times,
      times.toSorted((one, other) => one - other),
    );
  });
}

test("the panel, too, says that a node stays down after Continue", () => {
  const run = new ReportedRun(3, 4).run(0).act({ kind: "crash", node: "n1" }).run(0);
  const withoutUser = (event: TraceEvent) =>
    event.kind === "crashed" ? { ...event, action: null } : event;
  const rowsOf = (picture: ReturnType<typeof panelOf>) => picture.episodes?.map(({ text }) => text);
  assert.deepEqual(rowsOf(panelOf(run, withoutUser)), ["2 nodes start", "node1 stays down"]);
  assert.deepEqual(rowsOf(panelOf(run)), ["3 nodes start", "node1 crashes"]);
  const later = new ReportedRun(3, 4).run(10).act({ kind: "crash", node: "n1" }).run(0);
  assert.deepEqual(rowsOf(panelOf(later, withoutUser)), ["3 nodes start", "node1 crashes"]);
});
