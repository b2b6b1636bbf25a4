import type { LineScanner } from "./line-scanner.ts";
import { maxScenarioNodes, type KnownNodeNames } from "./read-nodes.ts";
import { readQuoted } from "./read-values.ts";
import type { QuestionChoice, QuestionStep, ScenarioProblem, ScenarioStep } from "./scenario.ts";

/** The greatest lengths in characters. The question stands beside the picture, which needs the room. */
const maxLengths = { question: 200, choice: 80, why: 300 };

/** Read the two lines of a question. */
export const questionStepReaders = {
  /** `ask "Who wins?" n1 n2`, `ask "Is it committed?" "Yes" "No"` */
  ask(line: LineScanner, names: KnownNodeNames): QuestionStep | undefined {
    const question = readQuoted(line, "a question", maxLengths.question);
    if (question === undefined) return undefined;
    const choices: QuestionChoice[] = [];
    while (choices.length < 2 || !line.isAtEnd) {
      const { column } = line;
      const choice = readOffered(line, names);
      if (choice === undefined) return undefined;
      if (choices.some(({ text }) => text === choice.text))
        return line.wrong("the question already has this choice", column);
      if (choices.push(choice) > maxScenarioNodes)
        return line.wrong(`a question has at most ${maxScenarioNodes} choices`, column);
    }
    return { kind: "ask", question, choices };
  },
  /** `answer n1 because "Its log is the newest."` */
  answer(line: LineScanner, names: KnownNodeNames): QuestionStep | undefined {
    const right = readOffered(line, names);
    const why = right && line.oneOf(["because"]) && readQuoted(line, "a reason", maxLengths.why);
    return right === undefined || why === undefined ? undefined : { kind: "answer", right, why };
  },
};

function readOffered(line: LineScanner, names: KnownNodeNames): QuestionChoice | undefined {
  const word = line.peek() ?? "";
  if (/^n\d{1,9}$/.test(word) && names.has(word) && line.has(word))
    return { text: word, node: word };
  const text = readQuoted(line, "a node, or a choice", maxLengths.choice);
  return text === undefined ? undefined : { text, node: null };
}

/** What is wrong with the first faulty question of a scenario, if each of its lines can be read. */
export function findQuestionProblems(steps: readonly ScenarioStep[]): readonly ScenarioProblem[] {
  const asking = askStepsIn(steps);
  const before = new Map(steps.map((step, at) => [step, steps[at - 1]]));
  for (const [at, ask] of asking.entries()) {
    const problems = at % 2 === 0 ? problemsOf(ask, asking[at + 1], before) : [];
    if (problems.length > 0) return problems;
  }
  return [];
}

type AskingStep = Extract<ScenarioStep, QuestionStep>;

/** `stepBefore` has the steps that are not inside a block. */
function problemsOf(
  ask: AskingStep,
  answer: AskingStep | undefined,
  stepBefore: ReadonlyMap<ScenarioStep, ScenarioStep | undefined>,
): readonly ScenarioProblem[] {
  const nested = [ask, answer].find((step) => step !== undefined && !stepBefore.has(step));
  if (nested !== undefined) return problemAt(nested, `${nested.kind} cannot be inside a block`);
  if (ask.kind !== "ask") return problemAt(ask, "there is no ask before this answer");
  if (answer?.kind !== "answer") return problemAt(ask, "this ask has no answer");
  const { text, node } = answer.right;
  if (!ask.choices.some((choice) => choice.text === text && choice.node === node)) {
    return problemAt(answer, `this is not one of the choices in line ${ask.line}`);
  }
  const before = stepBefore.get(answer);
  if (before?.kind !== "expect") {
    return problemAt(answer, "the line before an answer must be an expect that shows it");
  }
  return node === null || isAbout(before, node)
    ? []
    : problemAt(answer, `the expect before this answer must be about ${node} alone: … on ${node}`);
}

function askStepsIn(steps: readonly ScenarioStep[]): readonly AskingStep[] {
  return steps.flatMap((step) => {
    if (step.kind === "ask" || step.kind === "answer") return [step];
    return step.kind === "repeat" || step.kind === "when" ? askStepsIn(step.steps) : [];
  });
}

function isAbout(
  { expectation }: Extract<ScenarioStep, { kind: "expect" }>,
  node: string,
): boolean {
  const on = "on" in expectation ? expectation.on : null;
  if (on === null || typeof on !== "object" || on.except.length > 0) return false;
  return on.of.every((choice) => choice.kind === "name" && choice.name === node);
}

function problemAt({ line }: ScenarioStep, text: string): readonly ScenarioProblem[] {
  return [{ line, column: 1, text }];
}
