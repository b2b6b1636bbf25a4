import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { lastIndex, slice } from "../../src/raft/index.ts";
import { logLine } from "../../src/sources/live/index.ts";
import { leaderIn, type ClusterView } from "../../src/trace/index.ts";
import type { ImitatedEditor } from "./imitated-editor.ts";
import type { StudentLab } from "./student-lab.ts";

/** What is wrong at any moment. Nobody has edited a file, and Raft lets only uncommitted entries differ. */
export function violationsOf(lab: StudentLab, editor: ImitatedEditor): readonly string[] {
  const shown = editor.pastProblems.filter(
    ({ isError, code }) => isError || code !== "logs-diverge" || !lab.haveLogsEverDiffered,
  );
  const ofEditor = shown.map(({ code, text }) => `the editor showed ${code} in ${text}`);
  return [...lab.violations, ...ofEditor, ...editor.serverErrors];
}

/** What does not agree yet. All of it must end by itself once the student does nothing. */
export function disagreementsOf(lab: StudentLab, editor: ImitatedEditor): readonly string[] {
  const warnings = lab.doLogsDiffer
    ? []
    : editor.problems.map(({ text }) => `a warning in ${text}`);
  const stale = [...editor.texts]
    .filter(([path, text]) => existsSync(path) && readFileSync(path, "utf8") !== text)
    .map(([path]) => `the editor shows an old ${basename(path)}`);
  return [...inCluster(lab), ...inFiles(lab), ...stale, ...warnings, ...inList(lab)];
}

/** The running nodes that can elect a leader; none if there is no such majority. */
function connectedMajority({ nodes }: ClusterView, cutOff: readonly string[]) {
  const running = [...nodes.values()].filter(({ life }) => life.kind === "running");
  const sides = [true, false].map((side) =>
    running.filter(({ id }) => cutOff.includes(id) === side),
  );
  return sides.find((side) => side.length > nodes.size / 2) ?? [];
}

function inCluster({ running, cutOff }: StudentLab): readonly string[] {
  if (running === undefined) return [];
  const majority = connectedMajority(running.watch.view, cutOff);
  if (majority.length === 0) return [];
  const leader = majority.find(({ id }) => id === leaderIn(running.watch.view)?.id);
  if (leader === undefined) return ["the majority has no leader"];
  return majority
    .filter(({ lastApplied }) => lastApplied !== lastIndex(leader.log))
    .map(({ id }) => `${id} has not caught up`);
}

function inFiles({ files, view, truth, paths: labPaths }: StudentLab): readonly string[] {
  const wrong: string[] = [];
  for (const { id, log, savedIndex, lastApplied } of view?.nodes.values() ?? []) {
    const paths = files?.filesOf(id);
    if (paths === undefined) continue;
    if (!textOf(paths.log).startsWith(slice(log, 1, savedIndex).map(logLine).join(""))) {
      wrong.push(`${basename(paths.log)} lacks a saved entry`);
    }
    for (const entry of slice(log, 1, lastApplied)) {
      if (
        entry.kind !== "command" ||
        textOf(paths.stateMachine).includes(entry.command.slice(1, -1))
      )
        continue;
      wrong.push(`${basename(paths.stateMachine)} lacks ${entry.command}`);
    }
  }
  const leader = view && leaderIn(view);
  if (leader !== undefined && leader.lastApplied === lastIndex(leader.log)) {
    const text = slice(leader.log, 1).map(logLine).join("");
    const isNewest = [...(view?.nodes.values() ?? [])].every(
      ({ currentTerm }) => currentTerm <= leader.currentTerm,
    );
    const lost = isNewest ? truth.committed.filter((command) => !text.includes(command)) : [];
    wrong.push(...lost.map((command) => `the committed entry ${command} is lost`));
  }
  for (const [name, count] of truth.outputLines) {
    const lines = textOf(join(labPaths.folder, name)).split("\n").length - 1;
    if (lines !== count) wrong.push(`${name} has ${lines} of ${count} lines`);
  }
  return wrong;
}

function inList({ list, running, view, truth }: StudentLab): readonly string[] {
  if (list === undefined) return ["the list shows nothing"];
  const leader = running && leaderIn(running.watch.view);
  const name = leader === undefined ? null : running?.format.nameOf(leader.id);
  const isOnEveryNode = (command: string) =>
    [...(view?.nodes.values() ?? [])].every(({ log, lastApplied }) =>
      slice(log, 1, lastApplied).some((entry) => logLine(entry).includes(command)),
    );
  const steps = {
    leader: truth.hasHadLeader && truth.committed.length > 0,
    entries: truth.committed.length > 0 && truth.committed.every(isOnEveryNode),
  };
  return [
    ...(list.leader === name ? [] : [`the list knows ${list.leader} as the leader, not ${name}`]),
    ...Object.entries(steps)
      .filter(([id, isDone]) => isDone && !list.met.includes(id))
      .map(([id]) => `the list has not ticked the step ${id}`),
    ...(list.met.includes("leader") && !truth.hasHadLeader
      ? ["the list ticks a leader too early"]
      : []),
  ];
}

function textOf(path: string): string {
  return existsSync(path) ? readFileSync(path, "utf8").replaceAll("\r\n", "\n") : "";
}
