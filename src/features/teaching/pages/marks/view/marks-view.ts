import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { joinWithAnd } from "../../../../../views/wording/index.ts";
import { matchesMarksFilter, type MarksFilter, type MarksState } from "../filter.ts";
import type { MarkedCell, MarkedRow, Marks, MarksUpdate } from "../protocol.ts";
import { answersView, type AnswersViewContext } from "./answers-view.ts";
import {
  describeRequirement,
  formatCellVerdict,
  isPartlyMet,
  requirementHeading,
} from "./labels.ts";

export interface MarksViewContext extends MarksState, Omit<AnswersViewContext, "question"> {
  readonly choose: (filter: MarksFilter) => void;
}

/** The marks of a class, or its answers to one question. */
export function marksView({ marks }: MarksUpdate, given: MarksViewContext): TemplateResult {
  const question = hasAnswers(marks) ? given.question : null;
  const context = { ...given, question };
  return html`
    <header>
      <h1>${marks.folder}</h1>
      ${filters(marks, context)} ${buttons(marks, context)}
    </header>
    ${question === null ? tableView(marks, context) : answersView(marks.answers, { ...context, question })}
  `;
}

function hasAnswers({ answers }: Marks): boolean {
  return answers.questions.length > 0;
}

function tableView(marks: Marks, context: MarksViewContext): TemplateResult {
  const shown = marks.submissions.filter((row) => matchesMarksFilter(row, context.filter));
  return html`
    ${notesOf(marks)}
    <div
      class=${`table of-${marks.requirements.length} ${hasAnswers(marks) ? "with-answers" : ""}`}
      role="table"
      aria-label="Marks"
    >
      <div class="row head" role="row">
        <span role="columnheader">Submission</span>
        ${marks.requirements.map(({ id }) => columnHead(id, marks, context))}
        <span class="points" role="columnheader">Points</span>
        ${hasAnswers(marks) ? html`<span class="answer-count" role="columnheader">${"Answered"}</span>` : nothing}
        <span class="reasons" role="columnheader">What is missing</span>
      </div>
      ${repeat(
        shown,
        ({ folder }) => folder,
        (row) => submission(row, marks, context),
      )}
    </div>
    <p class="none" ?hidden=${shown.length > 0}>No submission matches this filter.</p>
  `;
}

function filters(
  { submissions, answers }: Marks,
  { filter, question, choose, ask }: MarksViewContext,
): TemplateResult {
  const count = (name: MarksFilter) =>
    submissions.filter((row) => matchesMarksFilter(row, name)).length;
  const button = (name: MarksFilter, text: string) =>
    html`<button
      class="choice"
      aria-pressed=${String(question === null && filter === name)}
      @click=${() => choose(name)}
    >
      ${text}
    </button>`;
  return html`<div class="choices" role="group" aria-label="What to show">
    ${button("all", `All ${submissions.length}`)}
    ${button("failed", `Below full marks ${count("failed")}`)}
    ${count("byHand") === 0 ? nothing : button("byHand", `By hand ${count("byHand")}`)}
    ${answers.questions.length === 0 ? nothing : html`<button class="choice" aria-pressed=${String(question !== null)} @click=${() => ask(question ?? 0)}>${"Answers"}</button>`}
  </div>`;
}

function buttons({ task }: Marks, { question, send }: MarksViewContext): TemplateResult {
  const button = (
    kind: "task" | "again" | "export" | "exportAnswers",
    icon: string,
    text: string,
  ) =>
    html`<button class="button" @click=${() => send({ kind })}>
      <i class=${`codicon codicon-${icon}`} aria-hidden="true"></i>${text}
    </button>`;
  return html`<div class="buttons">
    ${button("task", "checklist", task ?? "Write a Task")}
    ${button("again", "refresh", "Mark Again")}
    ${question === null ? button("export", "export", "Export…") : button("exportAnswers", "export", "Export Answers…")}
  </div>`;
}

/** The notes about several submissions, or about the folder as a whole. */
function notesOf(marks: Marks): readonly TemplateResult[] {
  const { likenesses, notes, submissions } = marks;
  const questions = likenesses.map(({ folders, reason }) => {
    const rows = submissions.filter(({ folder }) => folders.includes(folder));
    const names = rows.map((row) => shownName(row, marks));
    const people = joinWithAnd(names);
    return `${people} may have handed in the same run. ${reason} Ask them.`;
  });
  const note = (icon: string, text: string) =>
    html`<p class="note">
      <i class=${`codicon codicon-${icon}`} aria-hidden="true"></i><span>${text}</span>
    </p>`;
  return [
    ...questions.map((text) => note("question", text)),
    ...notes.map((text) => note("info", text)),
  ];
}

/** The head of a requirement's column. A click shows only the submissions that miss the requirement. */
function columnHead(
  id: MarkedCell["id"],
  marks: Marks,
  { filter, choose }: MarksViewContext,
): TemplateResult {
  const isChosen = filter === id;
  return html`<span class="sign" role="columnheader">
    <button
      aria-pressed=${String(isChosen)}
      title=${`${describeRequirement(id, marks)}. Click to see who does not meet this.`}
      @click=${() => choose(isChosen ? "all" : id)}
    >
      ${requirementHeading(id)}
    </button>
  </span>`;
}

function submission(row: MarkedRow, marks: Marks, context: MarksViewContext): TemplateResult {
  const { folder, points, most, problem, byHand, remarks, uncounted } = row;
  const missing = reasonsIn(row);
  return html`<div class="row submission" role="row">
    <span role="rowheader">
      <button class="name" title=${folder} @click=${() => context.send({ kind: "look", folder })}>
        ${shownName(row, marks)}
      </button>
      ${typedNames(row)}
    </span>
    ${marks.requirements.map(({ id }) => {
      const cell = row.requirements.find((each) => each.id === id);
      return html`<span class="sign" role="cell">${cell && sign(cell, marks)}</span>`;
    })}
    <span class="points" role="cell">
      ${byHand ? html`<span class="by-hand">by hand</span>` : `${points}/${most}`}
    </span>
    ${hasAnswers(marks) ? answerCounts(row) : nothing}
    <div class="reasons" role="cell">
      ${problem === null ? nothing : html`<p class="problem">${problem}</p>`}
      ${missing.map((cell) => reasonText(cell, folder, context))}
      ${[...remarks, ...uncounted].map((remark) => html`<p class="remark">${remark}</p>`)}
    </div>
  </div>`;
}

/** The names in a submission's reports, unless they only repeat the name of the submission. */
function typedNames(row: MarkedRow): readonly TemplateResult[] {
  const others = new Set(row.reports.map(({ name }) => name).filter((name) => name !== row.name));
  return Array.from(others, (name) => {
    const text = name === "" ? "No name in the report" : `In the report: ${name}`;
    return html`<span class="remark typed-name">${text}</span>`;
  });
}

function answerCounts({ reports }: MarkedRow): TemplateResult {
  const counts = reports
    .filter(({ asked }) => asked > 0)
    .map(
      ({ file, asked, answered }) => html`<div title=${file}>${`${answered} of ${asked}`}</div>`,
    );
  return html`<div class="answer-count" role="cell">${counts}</div>`;
}

/** One cell for each sentence. If a submission has only practice, all other cells have the same reason. */
function reasonsIn({ requirements }: MarkedRow): readonly MarkedCell[] {
  const cells = requirements
    .filter(({ verdict }) => verdict !== "met")
    .flatMap((cell) => cell.practice?.missing.map((reason) => ({ ...cell, reason })) ?? cell);
  return cells.filter(({ reason }, at) => cells.findIndex((each) => each.reason === reason) === at);
}

/** The person, or the folder if two people have the same name, as with anonymous marking in Moodle. */
function shownName(row: MarkedRow, { submissions }: Marks): string {
  const hasNamesake = submissions.some((other) => other !== row && other.name === row.name);
  return hasNamesake ? row.folder : row.name;
}

const icons = { met: "check", missed: "close", notJudged: "dash" } as const;

function sign(cell: MarkedCell, marks: Marks): TemplateResult {
  const { id, verdict } = cell;
  // In a task without any points, every requirement counts.
  const isFree =
    verdict === "missed" && cell.most === 0 && marks.requirements.some(({ most }) => most > 0);
  const result = isFree ? "not met, which costs no points" : formatCellVerdict(cell);
  const text = `${describeRequirement(id, marks)}: ${result}`;
  if (isPartlyMet(cell)) {
    return html`<span class="missed" role="img" title=${text} aria-label=${text}>½</span>`;
  }
  return html`<i
    class=${`codicon codicon-${icons[verdict]} ${isFree ? "free" : verdict}`}
    role="img"
    title=${text}
    aria-label=${text}
  ></i>`;
}

/** The reason for a mark. If a file shows the reason, a click opens the file at the line. */
function reasonText(cell: MarkedCell, folder: string, { send }: MarksViewContext): TemplateResult {
  const { id, place } = cell;
  if (place === null) return html`<p>${cell.reason}</p>`;
  return html`<p>
    <button
      class="link"
      title=${locationText(place)}
      @click=${() => send({ kind: "open", folder, id })}
    >
      ${cell.reason}
    </button>
  </p>`;
}

function locationText({ file, line }: NonNullable<MarkedCell["place"]>): string {
  return line === null ? file : `${file}:${line}`;
}
