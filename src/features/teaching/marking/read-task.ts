import * as v from "valibot";
import { parseSettings, wholeNumberSchema, type Setting } from "../../../sources/settings/index.ts";
import { customPuzzleId, type PracticeTask } from "../answers/index.ts";
import { listPracticeItems } from "./evidence/practice.ts";
import { parsePoints, parsePracticeTask, quotedIds } from "./read-practice.ts";
import { defaultTask, requirementIds, type Requirement, type Task } from "./task.ts";

/** A mistake in a task file. */
export interface TaskProblem {
  /** Counted from 1. */
  readonly line: number;
  /** A sentence that says what is allowed. */
  readonly text: string;
}

export type ReadTaskResult =
  | { readonly kind: "task"; readonly task: Task }
  | { readonly kind: "problems"; readonly problems: readonly TaskProblem[] };

/**
 * Reads a task file, which is JSON with comments. What the file leaves out is taken from the default task. But a
 * file that has `practice`, and says nothing about a cluster, asks for no cluster.
 */
export function readTask(text: string): ReadTaskResult {
  const { root, syntaxError, mistakes } = parseSettings(text);
  const example = "raft-lab mark --example prints";
  if (syntaxError?.isTooDeep === true) {
    return problemsOf([{ ...syntaxError, sentence: `${syntaxError.sentence} ${example} a task.` }]);
  }
  if (syntaxError !== undefined && root.isGiven) return problemsOf([syntaxError]);
  if (!root.isObject) {
    const sentence = `This file is not a task. ${example} one.`;
    return problemsOf([{ line: syntaxError?.line ?? 1, sentence }]);
  }
  const task = taskIn(root);
  return mistakes.length > 0 ? problemsOf(mistakes) : { kind: "task", task };
}

/** The line in which a task without mistakes names one of the teacher's own puzzles. */
export function lineOfPuzzle(text: string, id: string): number {
  const puzzles = parseSettings(text).root.member("practice").member("puzzles");
  return puzzles.members.find(({ key }) => customPuzzleId(key) === id)?.line ?? 1;
}

function problemsOf(mistakes: readonly { line: number; sentence: string }[]): ReadTaskResult {
  const problems = mistakes.map(({ line, sentence }) => ({ line, text: sentence }));
  return { kind: "problems", problems: problems.toSorted((one, other) => one.line - other.line) };
}

const taskKeys = [
  "nodes",
  "entries",
  "points",
  "handout",
  "questions",
  "practice",
  "$schema",
] as const;

function taskIn(root: Setting): Task {
  const top = root.object(taskKeys);
  const practice = top("practice").isGiven ? parsePracticeTask(top("practice")) : undefined;
  const asksForCluster = practice === undefined || top("nodes").isGiven || top("entries").isGiven;
  const defaults = asksForCluster ? defaultTask.requirements : [];
  const requirements = top("points").isGiven
    ? requirementsIn(top("points"), practice !== undefined)
    : defaults;
  const paths = `a list of paths, such as ["handout", "sample/node1.log"]`;
  const task = {
    nodes: numberIn(top("nodes"), 1, 100) ?? defaultTask.nodes,
    entries: numberIn(top("entries"), 0, 1_000_000) ?? defaultTask.entries,
    requirements,
    handout:
      top("handout").read(v.array(v.pipe(v.string(), v.nonEmpty())), paths) ?? defaultTask.handout,
    questions: questionsIn(top("questions")) ?? defaultTask.questions,
  };
  return practice === undefined ? task : withPractice(task, practice);
}

/** All exercises together are one more requirement. */
export function withPractice(task: Task, practice: PracticeTask): Task {
  const points = listPracticeItems(practice).reduce((sum, { most: max }) => sum + max, 0);
  return { ...task, practice, requirements: [...task.requirements, { id: "practice", points }] };
}

function numberIn(setting: Setting, min: number, max: number): number | undefined {
  return setting.read(wholeNumberSchema(min, max), `a whole number from ${min} to ${max}`);
}

const maxQuestions = 50;
const maxQuestionChars = 2_000;

function questionsIn(setting: Setting): readonly string[] | undefined {
  const texts = v.array(v.pipe(v.string(), v.trim(), v.nonEmpty()));
  const questions = setting.read(texts, `a list of texts, such as ["Why did the term change?"]`);
  if (questions === undefined) return undefined;
  if (
    questions.length > maxQuestions ||
    questions.some(({ length }) => length > maxQuestionChars)
  ) {
    setting.refuse(
      `A task may have ${maxQuestions} questions of ${maxQuestionChars} characters each.`,
    );
  }
  return [...new Set(questions)];
}

function requirementsIn(setting: Setting, mayBeEmpty: boolean): readonly Requirement[] {
  const known = quotedIds(requirementIds);
  const named = setting.requireMembers(
    `"points" must be an object, such as {"leader": 2}. It may have ${known}.`,
  );
  if (setting.isObject && named.length === 0 && !mayBeEmpty) {
    setting.refuse(`"points" is empty. It may have ${known}.`);
  }
  const points = new Map<string, number | undefined>();
  for (const each of named) {
    if (requirementIds.some((id) => id === each.key)) points.set(each.key, parsePoints(each));
    else each.refuse(`"${each.key}" is not a requirement. The requirements are ${known}.`);
  }
  return requirementIds.flatMap((id) => {
    const given = points.get(id);
    return given === undefined ? [] : [{ id, points: given }];
  });
}
