import type { BookRuleId, Clue, Finding, SourcePlace } from "../../../rules/index.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { StudentFunction } from "../lab/student-function.ts";
import { workingHandlerOf } from "./handlers.ts";

/**
 * The rules that may guess a handler. Each has done so at least five times in `npm run trial -- recorder:planted`
 * and for real fixes, and was right in 80 % of them. No rule has earned a guessed line.
 */
const guessingRules: readonly (BookRuleId | null)[] = [
  "committed-is-applied",
  "follower-commits-what-matches",
  "log-is-what-was-accepted",
  "next-index-finds-match",
  "previous-entry-is-checked",
  "refusal-has-reason",
  "vote-for-up-to-date-log",
];

const maxCodeLength = 160;

/**
 * The lines that a finding names, or else at most one function of Raft, which is in `code`. A stack may name any
 * line of `withService`.
 */
export function sourcePlacesOf(
  { rule, clues = [] }: Finding,
  code: StudentCode,
  withService = code,
): readonly SourcePlace[] {
  const lines = clues.filter((clue) => clue.kind === "line");
  if (lines.length > 0)
    return distinctPlaces(lines.flatMap((clue) => placeOfLine(clue, withService) ?? []));
  if (!guessingRules.includes(rule)) return [];
  const [owner, ...others] = clues
    .filter(({ kind }) => kind !== "write")
    .map((clue) => (clue.kind === "handler" ? workingHandlerOf(clue.method, code) : undefined));
  // If the evidence leaves several functions open, the first is right only every second time.
  const isOnlyOne = owner !== undefined && others.every((each) => each === owner);
  return isOnlyOne ? [functionPlace(owner)] : [];
}

/** Leaves out the places that add nothing to an earlier one. */
export function distinctPlaces(places: readonly SourcePlace[]): readonly SourcePlace[] {
  return places.filter((place, at) => {
    const earlier = places.slice(0, at).filter(({ file }) => file === place.file);
    return place.precision === "function"
      ? earlier.every((each) => each.function !== place.function)
      : earlier.every(({ line }) => line !== place.line);
  });
}

type LineClue = Extract<Clue, { readonly kind: "line" }>;

/** Of a line that no stack shows, only the function is named. */
function placeOfLine(clue: LineClue, code: StudentCode): SourcePlace | undefined {
  const place = namedPlace(clue, code);
  if (clue.isGuess !== true) return place;
  const owner = code.functionAt(place.file, place.line);
  return owner && functionPlace(owner);
}

/** A stack has whole paths, which may lead through links. So the name of the file decides. */
export function namedPlace({ file: path, line: number }: LineClue, code: StudentCode): SourcePlace {
  const [folder, name = ""] = `/${path}`.split(/[\\/]/).slice(-2);
  // Raft and the service on top of it may have files of the same name.
  const file = code.files.find((each) => each.endsWith(`${folder}/${name}`)) ?? name;
  return {
    file,
    line: number,
    precision: "exact",
    function: code.functionAt(file, number)?.name ?? "",
    code: shortenedCode(code.textAt(file, number)),
  };
}

export function functionPlace({ file, name, line }: StudentFunction): SourcePlace {
  const code = shortenedCode(line.text);
  return { file, line: line.number, precision: "function", function: name, code };
}

export function shortenedCode(text: string): string {
  return text.length > maxCodeLength ? `${text.slice(0, maxCodeLength)}…` : text;
}
