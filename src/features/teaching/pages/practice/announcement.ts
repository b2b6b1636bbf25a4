import type { CitedSentence } from "../../../../views/wording/index.ts";
import type { Film, BoardFrame } from "./board.ts";
import { answeredPartCount, isSameExercise } from "./page-state.ts";
import type { PuzzleScreen, PracticeScreen } from "./protocol.ts";

/** What a screen reader says when a screen follows another one; empty if there is nothing new. */
export function announcementOf(before: PracticeScreen | undefined, screen: PracticeScreen): string {
  const { exercise, film } = screen;
  if (film !== null)
    return before?.film?.title === film.title ? "" : `${film.title}\n${frameAnnouncement(film, 0)}`;
  if (before === undefined || !isSameExercise(before, screen)) {
    return exercise.kind === "puzzle"
      ? `${exercise.story}\nGoal: ${exercise.goal}`
      : exercise.situation;
  }
  if (exercise.kind === "puzzle") {
    return before.exercise.kind === "puzzle"
      ? puzzleAnnouncement(before.exercise, exercise).join("\n")
      : "";
  }
  const outcome = exercise.parts[answeredPartCount(screen) - 1]?.outcome;
  if (answeredPartCount(screen) === answeredPartCount(before) || !outcome) return "";
  return [verdictText(outcome.isRight), ...textsOf(outcome.why)].join("\n");
}

function puzzleAnnouncement(before: PuzzleScreen, puzzle: PuzzleScreen): readonly string[] {
  const { hints, made, frame, win, deadEnd } = puzzle;
  if (hints.length > before.hints.length) return hints.slice(-1);
  if (made.length === before.made.length) return [];
  if (made.length < before.made.length) return [`Taken back. Moves so far: ${made.length}.`];
  const end =
    win === null
      ? [`Waiting messages: ${frame.board.messages.filter((each) => !each.isDelivered).length}.`]
      : ["Goal reached", ...textsOf(win)];
  return [...captionOf(frame), ...end, ...(deadEnd === null ? [] : [deadEnd])];
}

export function frameAnnouncement(film: Film, at: number): string {
  const { frames } = film;
  const frame = frames[at];
  const caption = frame === undefined ? [] : captionOf(frame);
  const end = textsOf(sentencesAtFilmStop(film, at));
  return [filmPositionText(at, frames.length), ...caption, ...end].join("\n");
}

/** What a film says at a frame where it stops; nothing at the other frames. */
export function sentencesAtFilmStop(
  { frames, conclusion, stop }: Film,
  at: number,
): readonly CitedSentence[] {
  if (at >= frames.length - 1) return conclusion;
  return at === stop?.at ? stop.why : [];
}

export function filmPositionText(at: number, frames: number): string {
  return at === 0 ? "The start" : `Move ${at} of ${frames - 1}`;
}

export function verdictText(isRight: boolean): string {
  return isRight ? "Right" : "Not right";
}

function captionOf({ move, effects }: BoardFrame): readonly string[] {
  return [move, ...textsOf(effects)];
}

function textsOf(sentences: readonly CitedSentence[]): readonly string[] {
  return sentences.map(({ text }) => text);
}
