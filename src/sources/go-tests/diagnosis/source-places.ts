import type { BookRuleId, Clue, Finding, SourcePlace } from "../../../rules/index.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { StudentFunction, StudentLine } from "../lab/student-function.ts";
import { functionFor, type JobClue } from "./code-jobs.ts";

/**
 * The jobs whose function a rule may name. It must hold the mistake in about four of five cases of
 * `npm run trial -- recorder:planted` and of real fixes. Any other rule may name those of `plainJobs`.
 */
const earnedJobs: Partial<Record<BookRuleId, readonly JobClue["kind"][]>> = {
  "applied-in-order": [],
  "leader-says-so": [],
  "majority-commits": ["commit", "caller", "reply"],
  "next-index-finds-match": ["handler", "reply"],
  "request-describes-own-log": ["caller"],
  "snapshot-reaches-follower": ["reply"],
};

/** The lab itself says which function does these jobs. Each student spreads the others in their own way. */
const plainJobs: readonly JobClue["kind"][] = ["handler", "start", "snapshot", "save", "restart"];

/** Each further guess is probably innocent, and costs the student time. */
const mostGuesses = 2;

const longestCode = 160;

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
  if (lines.length > 0) return distinctPlaces(lines.map((clue) => namedPlace(clue, withService)));
  const earned = (rule && earnedJobs[rule]) ?? plainJobs;
  const [owner, ...others] = clues
    .filter((clue) => clue.kind !== "line" && clue.kind !== "write")
    .map((job) => (earned.includes(job.kind) ? functionFor(job, code) : undefined));
  // If the evidence leaves several functions open, the first is right only every second time.
  const isOnlyOne = owner !== undefined && others.every((each) => each === owner);
  return isOnlyOne ? [sourcePlaceAt(owner, owner.line, "function")] : [];
}

/** Leaves out the places that add nothing to an earlier one, and guesses that nobody would read. */
export function distinctPlaces(places: readonly SourcePlace[]): readonly SourcePlace[] {
  const distinct = places
    .filter(
      ({ file, line }, at) =>
        at === places.findIndex((each) => each.file === file && each.line === line),
    )
    // A whole function is worth showing only if nothing better is known.
    .filter(({ precision }, at) => at === 0 || precision !== "function");
  const guesses = distinct.filter(({ precision }) => precision !== "exact").slice(0, mostGuesses);
  return distinct.filter((place) => place.precision === "exact" || guesses.includes(place));
}

/** A stack has whole paths, which may lead through links. So the name of the file decides. */
export function namedPlace(
  { file: path, line: number, isGuess = false }: Extract<Clue, { readonly kind: "line" }>,
  code: StudentCode,
): SourcePlace {
  const [folder, name = ""] = `/${path}`.split(/[\\/]/).slice(-2);
  const precision = isGuess ? "probable" : "exact";
  // Raft and the service on top of it may have files of the same name.
  const file = code.files.find((each) => each.endsWith(`${folder}/${name}`)) ?? name;
  return {
    file,
    line: number,
    precision,
    function: code.functionAt(file, number)?.name ?? "",
    code: shortenedCode(code.textAt(file, number)),
  };
}

export function sourcePlaceAt(
  { file, name }: StudentFunction,
  { number, text }: StudentLine,
  precision: SourcePlace["precision"],
): SourcePlace {
  return { file, line: number, precision, function: name, code: shortenedCode(text) };
}

export function shortenedCode(text: string): string {
  return text.length > longestCode ? `${text.slice(0, longestCode)}…` : text;
}
