import type { Film, BoardFrame } from "./board.ts";
import { updateMessageNumbers, type MessageNumbers } from "./message-numbers.ts";
import type { PracticeScreen } from "./protocol.ts";

/** The little that the page knows and the host does not. */
export interface PageState {
  readonly numbers: MessageNumbers;
  /** The options of the open part that are picked and not sent yet. */
  readonly picked: readonly string[];
  /** The part that is shown. After the check it stays, with its explanation, until the student goes on. */
  readonly part: number;
  /** The hint that is shown, counted from 1; 0 for the story. */
  readonly hint: number;
  /** The frame of the film that is shown. */
  readonly frame: number;
  readonly isPlaying: boolean;
}

export const initialPageState: PageState = {
  numbers: new Map(),
  picked: [],
  part: 0,
  hint: 0,
  frame: 0,
  isPlaying: false,
};

/** The state when a new screen follows an earlier one. */
export function pageStateAfter(
  state: PageState,
  before: PracticeScreen | undefined,
  screen: PracticeScreen,
): PageState {
  const earlier = isSameExercise(before, screen) ? before : undefined;
  const kept = earlier === undefined ? initialPageState : state;
  const film =
    screen.film === null || earlier?.film?.title === screen.film.title
      ? {}
      : playbackStateAt(screen.film, 0);
  const { exercise } = screen;
  if (exercise.kind === "puzzle") {
    const { hints, frame, made } = exercise;
    const known = earlier?.exercise.kind === "puzzle" ? earlier.exercise : undefined;
    const hint = hints.length === known?.hints.length ? kept.hint : hints.length;
    const isFirst = known === undefined || made.length === 0;
    const numbers = updateMessageNumbers(
      isFirst ? null : kept.numbers,
      frame.board.messages,
      made.length,
    );
    return { ...kept, ...film, hint, numbers };
  }
  if (earlier !== undefined && answeredPartCount(earlier) === answeredPartCount(screen))
    return { ...kept, ...film };
  const part = earlier === undefined ? exercise.parts.length - 1 : answeredPartCount(screen) - 1;
  return { ...kept, ...film, picked: [], part };
}

export function isSameExercise(
  before: PracticeScreen | undefined,
  screen: PracticeScreen,
): boolean {
  return (
    before !== undefined &&
    identityOf(before) === identityOf(screen) &&
    answeredPartCount(before) <= answeredPartCount(screen)
  );
}

function identityOf({ exercise }: PracticeScreen): string {
  return JSON.stringify(
    exercise.kind === "puzzle"
      ? [exercise.title, exercise.goal]
      : [exercise.situation, exercise.board],
  );
}

/** How many parts of a question are answered. */
export function answeredPartCount({ exercise }: PracticeScreen): number {
  return exercise.kind === "puzzle"
    ? 0
    : exercise.parts.filter(({ outcome }) => outcome !== null).length;
}

/** The numbers of the messages in a frame. They are the same, whichever way one steps through the film. */
export function messageNumbersInFrame({ frames }: Film, frame: number): MessageNumbers {
  return frames
    .slice(0, frame + 1)
    .reduce<MessageNumbers>(
      (numbers, { board }, at) =>
        updateMessageNumbers(at === 0 ? null : numbers, board.messages, at),
      new Map(),
    );
}

/** A film that is played shows this frame, and goes on unless it stops there. */
export function playbackStateAt(
  { stop }: Film,
  frame: number,
): Pick<PageState, "frame" | "isPlaying"> {
  return { frame, isPlaying: frame !== stop?.at };
}

/** The next frame after this one at which a film stops by itself. */
export function nextStopIn({ frames, stop }: Film, frame: number): number {
  return stop !== undefined && frame < stop.at ? stop.at : frames.length - 1;
}

/** How long a film shows a frame: long enough to read its caption, and to look at the board. */
export function readingMillis({ move, effects }: BoardFrame): number {
  const letters = effects.reduce((sum, { text }) => sum + text.length, move.length);
  return Math.min(1_200 + 45 * letters, 10_000);
}
