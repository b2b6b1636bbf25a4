import { unreachable } from "../../../raft/index.ts";
import { questionTitleOf } from "../questions/index.ts";
import { courseChapters, isSameItem, type CourseItem } from "./course.ts";
import { lessonTitle, type LessonId } from "./lessons.ts";
import type { CourseStatus } from "./course-status.ts";

/** A row of the tree in the side bar. */
export interface OutlineRow {
  /** No other row has it, and it stays while the row changes. */
  readonly key: string;
  readonly label: string;
  readonly description: string;
  readonly tooltip: string;
  readonly accessibleLabel: string;
  /** A codicon, and the id of a colour of the theme. */
  readonly icon: { readonly id: string; readonly colour: string | null } | null;
  /** What a click passes to the command Practise; null for a chapter. */
  readonly argument: PracticeCommandArgument | null;
  /** Whether the row shows its children at first. */
  readonly isOpen: boolean;
  readonly children: readonly OutlineRow[];
}

/** The id of a puzzle or of a kind of question, or what else a row can stand for. */
export type PracticeCommandArgument =
  | string
  | { readonly lesson: LessonId }
  | { readonly changesName: true }
  | { readonly showsMistake: true };

/** The teacher's task, if there is one, and then the chapters. */
export function courseOutlineOf(status: CourseStatus): readonly OutlineRow[] {
  const { asked, firstOpen } = status;
  const ofChapters = courseChapters.map(({ id, title, items }) => {
    const done = items.filter((item) => status.isDone(item)).length;
    const isOpen = asked.length === 0 && items.some((item) => isSameItem(item, firstOpen));
    const children = items.map((item) => itemRow(id, item, status));
    return {
      ...groupRow(id, title(), done === items.length, children),
      description: `${done} of ${items.length}`,
      ...tooltipOf(`${title()}: ${done} of ${items.length} done`),
      isOpen,
    };
  });
  return [...mistakeRows(status), ...taskRows(status), ...ofChapters];
}

/** The first row that opens an item. */
export function rowOfItem(rows: readonly OutlineRow[], item: CourseItem): OutlineRow | undefined {
  return rows.flatMap(({ key, children }) =>
    children.filter((child) => child.key === keyOf(key, item)),
  )[0];
}

export function itemTitle(item: CourseItem, status: CourseStatus): string {
  switch (item.kind) {
    case "lesson":
      return lessonTitle(item.id);
    case "puzzle":
      return status.level(item.id)?.title ?? item.id;
    case "questions":
      return questionTitleOf(item.id);
    default:
      return unreachable(item);
  }
}

const taskKey = "task";
const doneIcon = { id: "pass-filled", colour: "testing.iconPassed" };
const kindIcons = { lesson: "play-circle", puzzle: "extensions", questions: "question" };
const leaf = { isOpen: false, children: [] };

function mistakeRows({ environment: { mistake } }: CourseStatus): readonly OutlineRow[] {
  if (mistake === null) return [];
  return [
    {
      ...leaf,
      key: "mistake",
      label: "The task has a mistake",
      description: mistake,
      ...tooltipOf(mistake),
      icon: { id: "warning", colour: "list.warningForeground" },
      argument: { showsMistake: true },
    },
  ];
}

function taskRows(status: CourseStatus): readonly OutlineRow[] {
  const { asked, answers } = status;
  if (asked.length === 0) return [];
  const points = asked.reduce((sum, item) => sum + status.pointsFor(item), 0);
  const maxPoints = asked.reduce((sum, item) => sum + status.maxPointsFor(item), 0);
  const children = [
    ...asked.map((item) => itemRow(taskKey, item, status)),
    ...(answers.name === "" ? [] : [nameRow(answers.name)]),
  ];
  const description = maxPoints === 1 ? `${points} of 1 point` : `${points} of ${maxPoints} points`;
  const title = "Your Task";
  return [
    {
      ...groupRow(taskKey, title, status.isTaskDone, children),
      description,
      ...tooltipOf(`${title}: ${description}`),
      isOpen: true,
    },
  ];
}

function nameRow(name: string): OutlineRow {
  return {
    ...leaf,
    key: "name",
    label: name,
    description: "Change…",
    ...tooltipOf(`Your questions are generated from the name ${name}. Click to correct it.`),
    icon: { id: "account", colour: null },
    argument: { changesName: true },
  };
}

function groupRow(key: string, label: string, isDone: boolean, children: readonly OutlineRow[]) {
  const icon = isDone ? doneIcon : { id: "circle-large-outline", colour: null };
  return { key, label, icon, argument: null, children };
}

/**
 * So many letters fit a row of the side bar in a window of 1024 px. The icon also tells the kind of an item, so
 * a longer row leaves out that word.
 */
const lettersInRow = 24;

function itemRow(parent: string, item: CourseItem, status: CourseStatus): OutlineRow {
  const label = itemTitle(item, status);
  const isDone = status.isDone(item);
  const { kind, state, about } = formatItemStatus(item, status);
  const points = parent === taskKey ? pointsText(item, status) : null;
  const summary = [kind, state, ...(points === null ? [] : [points])].join(", ");
  // A narrow side bar cuts off the end of a row, so the score comes first.
  const hasScore = points !== null || (item.kind === "questions" && !isDone);
  const text = hasScore
    ? `${status.pointsFor(item)}/${status.maxPointsFor(item)} · ${label}`
    : label;
  return {
    ...leaf,
    key: keyOf(parent, item),
    label: text,
    description: text.length + kind.length <= lettersInRow ? kind : "",
    tooltip: `${label} (${summary})\n${about}`,
    accessibleLabel: `${label}, ${summary}`,
    icon: isDone ? doneIcon : { id: kindIcons[item.kind], colour: null },
    argument: item.kind === "lesson" ? { lesson: item.id } : item.id,
  };
}

function formatItemStatus(item: CourseItem, status: CourseStatus) {
  const isDone = status.isDone(item);
  switch (item.kind) {
    case "lesson": {
      const about = "It plays on the cluster panel, and is done when it has played to its end.";
      return { kind: "lesson", state: isDone ? "watched" : "not watched", about };
    }
    case "puzzle": {
      const about = status.level(item.id)?.puzzle.goal ?? "";
      return { kind: "puzzle", state: isDone ? "solved" : "not solved", about };
    }
    case "questions": {
      const about = "A wrong answer costs nothing, and you get a new question.";
      return { kind: "questions", state: status.tally(item.id), about };
    }
    default:
      return unreachable(item);
  }
}

function pointsText(item: CourseItem, status: CourseStatus): string {
  const [points, maxPoints] = [status.pointsFor(item), status.maxPointsFor(item)];
  if (points > 0 && points < maxPoints) return `${points} of ${maxPoints} points`;
  return maxPoints === 1 ? "1 point" : `${maxPoints} points`;
}

function tooltipOf(text: string): Pick<OutlineRow, "tooltip" | "accessibleLabel"> {
  return { tooltip: text, accessibleLabel: text };
}

function keyOf(parent: string, { kind, id }: CourseItem): string {
  return `${parent} ${kind} ${id}`;
}
