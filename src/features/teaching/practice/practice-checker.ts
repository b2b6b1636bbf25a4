import { TimeSlicer } from "../../../platform/index.ts";
import {
  answerLimits,
  isAnsweredRight,
  type PracticeAnswers,
  type PracticeTask,
} from "../answers/index.ts";
import { builtInLevel, isPuzzleId, isWonBy, readLevel, type Level } from "../puzzles/index.ts";
import { questionKinds, type QuestionKind } from "../questions/index.ts";
import { CourseStatus, rightAnswersNeeded, type PracticeEnvironment } from "./course-status.ts";

/**
 * Finds out what the answers score, as marking does. It remembers its last results, so after a click it checks only
 * what is new.
 */
export class PracticeChecker {
  #verdicts: ReadonlyMap<string, boolean> = new Map();
  /** By their texts. */
  #levels: ReadonlyMap<string, Level> = new Map();

  async check(environment: PracticeEnvironment, answers: PracticeAnswers): Promise<CourseStatus> {
    const slicer = new TimeSlicer();
    const verdicts = new Map<string, boolean>();
    const holds = async (
      claim: unknown,
      check: () => boolean | Promise<boolean>,
    ): Promise<boolean> => {
      if (slicer.isOver) await slicer.rest();
      const key = JSON.stringify(claim);
      const verdict = this.#verdicts.get(key) ?? (await check());
      verdicts.set(key, verdict);
      return verdict;
    };
    const customLevels = await this.#customLevels(environment.task, slicer);
    const won = new Set<string>();
    for (const [id, moves] of answers.puzzles) {
      const level = isPuzzleId(id) ? builtInLevel(id) : customLevels.get(id);
      const text = environment.task?.puzzles.find((each) => each.id === id)?.text;
      if (level && (await holds([id, text, moves], () => isWonBy(level, moves, slicer))))
        won.add(id);
    }
    const right = new Map<QuestionKind, number>();
    for (const kind of questionKinds) {
      const given = answers.questions.get(kind) ?? [];
      const needed = rightAnswersNeeded(kind, environment.task);
      // At the limit, storing the next answer needs all verdicts at once. Here they are made in slices.
      const isFull = given.length >= answerLimits.answers;
      let count = 0;
      for (const answer of given) {
        if (count >= needed && !isFull) break;
        if (slicer.isOver) await slicer.rest();
        if (isAnsweredRight(kind, answer)) count++;
      }
      right.set(kind, Math.min(count, needed));
    }
    this.#verdicts = verdicts;
    return new CourseStatus(environment, answers, { customLevels, won, right });
  }

  async #customLevels(
    task: PracticeTask | null,
    slicer: TimeSlicer,
  ): Promise<ReadonlyMap<string, Level>> {
    const [byId, byText] = [new Map<string, Level>(), new Map<string, Level>()];
    for (const { id, text } of task?.puzzles ?? []) {
      if (slicer.isOver) await slicer.rest();
      const level = text === undefined ? undefined : (this.#levels.get(text) ?? levelIn(text));
      if (text === undefined || level === undefined) continue;
      byId.set(id, level);
      byText.set(text, level);
    }
    this.#levels = byText;
    return byId;
  }
}

function levelIn(text: string): Level | undefined {
  const read = readLevel(text);
  return read.kind === "level" ? read.level : undefined;
}
