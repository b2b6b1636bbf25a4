import type { BookRuleId, Clue, Finding, SourceLocation } from "../../../rules/index.ts";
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
export function sourceLocationsOf(
  { rule, clues = [] }: Finding,
  code: StudentCode,
  withService = code,
): readonly SourceLocation[] {
  const lines = clues.filter((clue) => clue.kind === "line");
  if (lines.length > 0)
    return distinctLocations(lines.flatMap((clue) => locationOfLine(clue, withService) ?? []));
  if (!guessingRules.includes(rule)) return [];
  const [owner, ...others] = clues
    .filter(({ kind }) => kind !== "write")
    .map((clue) => (clue.kind === "handler" ? workingHandlerOf(clue.method, code) : undefined));
  // If the evidence leaves several functions open, the first is right only every second time.
  const isOnlyOne = owner !== undefined && others.every((each) => each === owner);
  return isOnlyOne ? [functionLocation(owner)] : [];
}

/** Leaves out the locations that add nothing to an earlier one. */
export function distinctLocations(locations: readonly SourceLocation[]): readonly SourceLocation[] {
  return locations.filter((location, at) => {
    const earlier = locations.slice(0, at).filter(({ file }) => file === location.file);
    return location.precision === "function"
      ? earlier.every((each) => each.function !== location.function)
      : earlier.every(({ line }) => line !== location.line);
  });
}

type LineClue = Extract<Clue, { readonly kind: "line" }>;

/** Of a line that no stack shows, only the function is named. */
function locationOfLine(clue: LineClue, code: StudentCode): SourceLocation | undefined {
  const location = resolveLineClue(clue, code);
  if (clue.isGuess !== true) return location;
  const owner = code.functionAt(location.file, location.line);
  return owner && functionLocation(owner);
}

/** A stack has whole paths, which may lead through links. So the name of the file decides. */
export function resolveLineClue(
  { file: path, line: number }: LineClue,
  code: StudentCode,
): SourceLocation {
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

export function functionLocation({ file, name, line }: StudentFunction): SourceLocation {
  const code = shortenedCode(line.text);
  return { file, line: line.number, precision: "function", function: name, code };
}

export function shortenedCode(text: string): string {
  return text.length > maxCodeLength ? `${text.slice(0, maxCodeLength)}…` : text;
}
