import { resolve } from "node:path";
import { labAnswerOf, shortTest } from "../../../rules/lab-check/index.ts";
import { checkLab, testsInSource, type CheckNews } from "../../../sources/go-tests/index.ts";
import { shownJson } from "../../../sources/text/index.ts";
import { UsageError } from "../failure.ts";
import type { Terminal } from "../terminal.ts";
import {
  isCheckPassed,
  labAnswerJson,
  labAnswerText,
  progressText,
  tableLines,
} from "./check-report.ts";
import { ProgressLine } from "./progress-line.ts";
import type { CheckAsked, TestPattern } from "./record-arguments.ts";
import { buildingLine } from "./virtual-report.ts";

/** Runs `raft-lab record --check`, and prints the answer. True if the chosen tests hold and show no bug. */
export async function recordCheck(
  asked: CheckAsked,
  go: string,
  terminal: Terminal,
  signal: AbortSignal,
): Promise<boolean> {
  const { folder, way, minutes, run, isJson } = asked;
  const chosen = run && { pattern: run.text, tests: await testsChosenBy(run, folder) };
  const progress = new ProgressLine(terminal);
  const show = (news: CheckNews): void => {
    if (news.kind === "building") return progress.show(buildingLine(news));
    const answer = labAnswerOf(news.check);
    const table = terminal.isErrOnScreen === true ? tableLines(answer) : [];
    progress.show(...table, progressText(answer, news.millis));
  };
  const millis = minutes * 60_000;
  const task = {
    folder: resolve(folder),
    go,
    way,
    millis,
    only: chosen?.tests,
    thread: terminal.checkThread,
  };
  const end = await checkLab(task, { signal, say: show }).finally(() => progress.clear());
  if (end.kind === "stopped") return false;
  if (end.kind === "notBuilt") {
    const sentence = "Go cannot build the tests.";
    const { output } = end;
    terminal.out(
      isJson ? shownJson({ sentence, isBuilt: false, output }) : `${output}\n\n${sentence}\n`,
    );
    return false;
  }
  const answer = labAnswerOf(end.check);
  const call = { isOld: end.isOld, chosen };
  terminal.out(
    isJson ? shownJson(labAnswerJson(answer, call)) : labAnswerText(answer, folder, call),
  );
  return isCheckPassed(answer, call);
}

async function testsChosenBy(run: TestPattern, folder: string): Promise<readonly string[]> {
  const all = await testsInSource(folder);
  const chosen = [...all, shortTest].filter((test) => run.matches(test));
  if (chosen.length > 0) return chosen;
  throw new UsageError(`--run matches no test of this lab. Its first test is ${all[0]}`);
}
