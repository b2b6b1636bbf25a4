import {
  createScanner,
  findNodeAtLocation,
  parseTree,
  type Node,
  type ParseError,
} from "jsonc-parser";
import { ownPuzzleId } from "../answers/index.ts";
import { itemsOf } from "./evidence/practice.ts";
import { practiceIn } from "./read-practice.ts";
import {
  membersOf,
  mostPoints,
  quotedIds,
  textsIn,
  wholeIn,
  type TaskComplaint,
} from "./task-values.ts";
import { requirementIds, usualTask, type Requirement, type Task } from "./task.ts";

/** A mistake in a task file. */
export interface TaskProblem {
  /** Counted from 1. */
  readonly line: number;
  /** A sentence that says what is allowed. */
  readonly text: string;
}

export type ReadTask =
  | { readonly kind: "task"; readonly task: Task }
  | { readonly kind: "problems"; readonly problems: readonly TaskProblem[] };

/**
 * Reads a task file, which is JSON with comments. What the file leaves out is taken from the usual task. But a
 * file that has `practice`, and says nothing about a cluster, asks for no cluster.
 */
export function readTask(text: string): ReadTask {
  const tooDeep = whereTooDeep(text);
  if (tooDeep !== undefined) {
    const sentence = `Lists and objects are nested more than ${mostDepth} deep here. raft-lab mark --example prints a task.`;
    return { kind: "problems", problems: [{ line: lineAt(text, tooDeep), text: sentence }] };
  }
  const errors: ParseError[] = [];
  const root = parseTree(text.replace(/^\ufeff/, " "), errors, { allowTrailingComma: true });
  const problems: TaskProblem[] = [];
  const wrong = (offset: number, sentence: string): undefined => {
    problems.push({ line: lineAt(text, offset), text: sentence });
    return undefined;
  };
  const [error] = errors;
  if (root?.type !== "object" || error !== undefined) {
    const sentence =
      error === undefined || root === undefined
        ? "This file is not a task. raft-lab mark --example prints one."
        : "This is not valid JSON: look for a missing comma, quote or brace.";
    wrong(error?.offset ?? 0, sentence);
    return { kind: "problems", problems };
  }
  let task = usualTask;
  const members = membersOf(root);
  const has = (...names: readonly string[]) => members.some(({ name }) => names.includes(name));
  if (has("practice") && !has("nodes", "entries")) task = { ...task, requirements: [] };
  for (const { name, at, value } of members) {
    switch (name) {
      case "nodes":
      case "entries": {
        const [least, most] = ranges[name];
        const number = wholeIn(value, least, most);
        if (number === undefined) {
          wrong(at, `"${name}" must be a whole number from ${least} to ${most}.`);
        } else task = { ...task, [name]: number };
        break;
      }
      case "points":
        task = { ...task, requirements: requirementsIn(value, wrong) };
        if (value.type === "object" && membersOf(value).length === 0 && !has("practice")) {
          wrong(value.offset, `"points" is empty. It may have ${known}.`);
        }
        break;
      case "handout": {
        const paths = textsIn(value);
        if (paths === undefined) {
          wrong(at, `"handout" must be a list of paths, such as ["handout", "sample/node1.log"].`);
        } else task = { ...task, handout: paths };
        break;
      }
      case "questions": {
        const questions = textsIn(value)?.map((question) => question.trim());
        if (questions === undefined || questions.includes("")) {
          wrong(at, `"questions" must be a list of texts, such as ["Why did the term change?"].`);
        } else if (
          questions.length > mostQuestions ||
          questions.some(({ length }) => length > longestQuestion)
        ) {
          wrong(
            at,
            `A task may have ${mostQuestions} questions of ${longestQuestion} characters each.`,
          );
        } else task = { ...task, questions: [...new Set(questions)] };
        break;
      }
      case "practice":
        task = { ...task, practice: practiceIn(value, wrong) };
        break;
      case "$schema":
        break;
      default:
        wrong(
          at,
          `"${name}" is unknown. A task may have "nodes", "entries", "points", "handout", "questions" and "practice".`,
        );
    }
  }
  if (problems.length > 0) return { kind: "problems", problems };
  if (task.practice === undefined) return { kind: "task", task };
  const points = itemsOf(task.practice).reduce((sum, { most }) => sum + most, 0);
  const requirements = [...task.requirements, { id: "practice", points } as const];
  return { kind: "task", task: { ...task, requirements } };
}

/** The line in which a task without mistakes names one of the teacher's own puzzles. */
export function lineOfPuzzle(text: string, id: string): number {
  const root = parseTree(text.replace(/^\ufeff/, " "));
  const puzzles = root && findNodeAtLocation(root, ["practice", "puzzles"]);
  const named = puzzles && membersOf(puzzles).find(({ name }) => ownPuzzleId(name) === id);
  return lineAt(text, named?.at ?? 0);
}

const known = quotedIds(requirementIds);
const ranges = { nodes: [1, 100], entries: [0, 1_000_000] } as const;
const mostQuestions = 50;
const longestQuestion = 2_000;
const mostDepth = 100;

/** The offset at which the text is nested too deep for the parser, which calls itself for each level. */
function whereTooDeep(text: string): number | undefined {
  const scanner = createScanner(text, true);
  // The parser skips a bracket that closes nothing, so such a bracket must not lower the count.
  const open: string[] = [];
  while (scanner.getPosition() < text.length) {
    scanner.scan();
    const offset = scanner.getTokenOffset();
    const first = text[offset];
    if (first === "[" || first === "{") open.push(first === "[" ? "]" : "}");
    else if (first === open.at(-1)) open.pop();
    if (open.length > mostDepth) return offset;
  }
  return undefined;
}

function requirementsIn(value: Node, wrong: TaskComplaint): readonly Requirement[] {
  if (value.type !== "object") {
    wrong(value.offset, `"points" must be an object, such as {"leader": 2}. It may have ${known}.`);
    return [];
  }
  const points = new Map<string, number>();
  for (const { name, at, value: given } of membersOf(value)) {
    const number = wholeIn(given, 0, mostPoints);
    if (!requirementIds.some((id) => id === name)) {
      wrong(at, `"${name}" is not a requirement. The requirements are ${known}.`);
    } else if (number === undefined) {
      wrong(at, `The points for "${name}" must be a whole number from 0 to ${mostPoints}.`);
    } else points.set(name, number);
  }
  return requirementIds.flatMap((id) => {
    const given = points.get(id);
    return given === undefined ? [] : [{ id, points: given }];
  });
}

function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split("\n").length;
}
