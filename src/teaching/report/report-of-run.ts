import type { Verdict } from "../../rules/checks/index.ts";
import type { Member } from "../../cluster/index.ts";
import type { History } from "../../run/history/index.ts";
import { namesOf, type Words } from "../../views/presenter/index.ts";
import type { TraceAbout } from "../../trace/index.ts";
import { timeText } from "../../views/wording/index.ts";
import type { Labels, Report, Section } from "./model.ts";
import { filesOfRun, type NodeFiles } from "./node-files.ts";
import { Figures, type Draw } from "./pictures.ts";
import { questionsOf } from "./questions.ts";
import {
  clusterSection,
  entriesSection,
  filesSection,
  firstElectionSection,
  historySection,
  paragraph,
  successionSection,
  type Telling,
} from "./run-sections.ts";
import { storyOf } from "./story.ts";
import { summaryOf } from "./summary.ts";
import { findingsBlocks } from "./tables.ts";
import { RunAccounts } from "./told-accounts.ts";

/** A run, and the other data that its report needs. */
export interface RunToReport {
  readonly history: History;
  /** The members of the cluster before the first event. */
  readonly members: readonly Member[];
  readonly about: Pick<TraceAbout, "date" | "run"> | null;
  /** The verdict of each check, by the id of the check. */
  readonly verdicts: ReadonlyMap<string, Verdict>;
  /** The files that the nodes have on disk now; null if there are none any more. */
  readonly files: readonly NodeFiles[] | null;
  /** A sentence that says why the end of the file could not be read; null if the run is complete. */
  readonly problem: string | null;
}

export interface ReportOptions {
  readonly title?: string;
  readonly name?: string;
  readonly say: Words["say"];
  readonly draw: Draw;
}

/** Makes the report of a run that was recorded event by event. */
export function reportOfRun(run: RunToReport, { title, name, say, draw }: ReportOptions): Report {
  const { history, members: first, about } = run;
  const words = { say, nameOf: namesOf(first, history) };
  const story = storyOf(history);
  const members = history.membersAt(story.to, first);
  const figures = new Figures({ history, members: first, words, draw });
  const accounts = new RunAccounts(story, first, words);
  const telling: Telling = { story, members, accounts, figures, words };
  const files = history.isObserved ? [] : (run.files ?? filesOfRun(story, members));
  const sections = [
    clusterSection(telling, about?.run ?? null),
    firstElectionSection(telling),
    successionSection(telling),
    historySection(telling),
    entriesSection(telling),
    filesSection(files, words),
    { heading: say("The rules of Raft"), blocks: findingsBlocks(story, run.verdicts, words) },
    leftOutSection(run, telling),
    {
      heading: say("What I observed"),
      blocks: [{ kind: "questions", questions: questionsOf(story, words) }],
    },
  ] satisfies readonly Section[];
  return {
    title: title ?? say("Raft lab report"),
    name: name ?? null,
    date: about === null || about.date === null ? null : dateText(about.date),
    summary: summaryOf(story, words),
    labels: labelsIn(say),
    sections: sections.filter(({ blocks }) => blocks.length > 0),
  };
}

/** Says what the run contains that the report does not show, and where to find it. */
function leftOutSection({ problem }: RunToReport, { story, accounts, words }: Telling): Section {
  const { say } = words;
  const { shown, all } = accounts.counts;
  const texts: string[] = [];
  if (problem !== null) texts.push(problem);
  const { start } = story.history;
  if (start.seq > 0 && story.from === start.seq) {
    const time = timeText(start.time, 10);
    texts.push(
      say("The report begins at {0}. It does not show the earlier part of the run.", time),
    );
  }
  const { length } = story.history.tape.chapters;
  if (length > 1)
    texts.push(say("The recording holds {0} tests. This report is about one of them.", length));
  if (shown < all) {
    texts.push(
      say(
        "The report shows {0} of the {1} lines that the nodes tell of themselves. Open the run in Raft Lab to read all of them, and to go to any moment.",
        shown,
        all,
      ),
    );
  }
  const blocks = texts.length === 0 ? [] : [paragraph(texts.join(" "))];
  return { heading: say("What this report leaves out"), blocks };
}

export function labelsIn(say: Words["say"]): Labels {
  return {
    language: say("en"),
    name: say("Name"),
    date: say("Date"),
    figure: say("Figure"),
    important: say("important"),
    answer: say("Answer"),
    hint: say(
      "Type your name and your answers into this page. Then print it, or save it as PDF: the file itself stays as it is.",
    ),
  };
}

/** The date in the time zone of this computer, such as `2026-12-19`. */
export function dateText(date: number): string {
  const local = new Date(date - new Date(date).getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 10);
}
