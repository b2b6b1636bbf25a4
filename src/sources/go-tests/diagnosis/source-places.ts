import type { Clue, Finding, SourcePlace } from "../../../rules/index.ts";
import { isPanicOnIndex } from "../../../rules/observed/index.ts";
import { anchorOf, callStatementIn, innocentIn, scopeOf, type JobClue } from "./code-jobs.ts";
import { indexOriginsOf, showsLowIndex } from "./index-origins.ts";
import { linesShaped, type ShapeClue } from "./code-shapes.ts";
import {
  changesVariable,
  goStatementsIn,
  restOfBlock,
  statementsBefore,
} from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";
import {
  plainCode,
  type GoStatement,
  type StudentFunction,
  type StudentLine,
} from "../lab/student-function.ts";

/** A line loses this part of its score for each call that lies between it and the job's own function. */
const lossPerCall = 0.15;

/** A long function may do several jobs. A line that is more statements away from the job's own line counts half. */
const nearStatements = 12;

/** If more lines than this fit equally well, a guess among them would probably be wrong. */
const mostEqual = 3;

/** Each further guess is probably innocent, and costs the student time. */
const mostGuesses = 2;

/** A line that only makes room for numbers computes none of them. */
const isAllocation = /make\(\[\]int/;

const longestCode = 160;

/**
 * The lines of the student's source that a finding is about, the most important first. We guess only among
 * the lines of Raft, which are in `code`. A stack may name any line of `withService`.
 */
export function sourcePlacesOf(
  finding: Finding,
  code: StudentCode,
  withService = code,
): readonly SourcePlace[] {
  const placesFor = (some: readonly Clue[]) =>
    some.flatMap((clue) => {
      // Only the lines that ran can show a write.
      if (clue.kind === "write") return [];
      if (clue.kind === "shape") return shapedPlaces(clue, code);
      return clue.kind === "line" ? namedPlace(clue, withService) : likelyPlaces(clue, code);
    });
  // A rule that gives an empty list knows that the call is not to blame.
  if (finding.clues?.length === 0) return [];
  const senders = rivalSendersOf(finding, code);
  if (senders.length > 1) return distinctPlaces(senders);
  const clues = finding.clues ?? [];
  // A vote that is cleared within its term explains a second vote, so the other lines about votes are sound.
  const cleared = placesFor(clues.filter(isAboutClearedVote));
  const found = cleared.length > 0 ? cleared : placesFor(clues);
  const places = found.length > 0 ? found : placesFor(cluesInCall(finding));
  return distinctPlaces([...places, ...originsOf(finding, places, code)]);
}

/** If several functions send a method, a name such as `heartbeat` does not show which one sends too much. */
function rivalSendersOf({ rule, method }: Finding, code: StudentCode): readonly SourcePlace[] {
  if (rule !== "messages-are-few" || method === undefined) return [];
  const type = code.named(method)[0]?.parameters[0]?.type.replace("*", "");
  return code.functions
    .filter((each) => type !== undefined && each.code.includes(`${type}{`))
    .flatMap((each) => callStatementIn(each, method, code) ?? [])
    .map(({ owner, line }) => sourcePlaceAt(owner, line, "probable"));
}

function isAboutClearedVote(clue: Clue): boolean {
  return clue.kind === "shape" && clue.shape === "voteClearedInTerm";
}

/** Leaves out the places that add nothing to an earlier one, and guesses that nobody would read. */
export function distinctPlaces(places: readonly SourcePlace[]): readonly SourcePlace[] {
  const distinct = places
    .filter((place, at) => !places.slice(0, at).some((each) => covers(each, place)))
    // A whole function is worth showing only if nothing better is known.
    .filter(({ precision }, at) => at === 0 || precision !== "function");
  const guesses = distinct.filter(({ precision }) => precision !== "exact").slice(0, mostGuesses);
  return distinct.filter((place) => place.precision === "exact" || guesses.includes(place));
}

/** The line that panics on an index is rarely the one that has computed it. */
function originsOf(
  finding: Finding,
  places: readonly SourcePlace[],
  code: StudentCode,
): readonly SourcePlace[] {
  // If the list is empty, no index would have been right.
  if (!isPanicOnIndex(finding) || /\[0\] with length 0/.test(finding.panic ?? "")) return [];
  const stack = goStatementsIn(code).filter(({ owner, lines }) => {
    return places.some(({ file, line }) => file === owner.file && lines.includes(line));
  });
  const isTooLow = showsLowIndex(finding.panic ?? "");
  return indexOriginsOf(stack, isTooLow, code).map(({ owner, line }) => {
    return sourcePlaceAt(owner, line, "probable");
  });
}

/** A mistake that shows in a reply was made by the handler, and one that shows in a request by its sender. */
function cluesInCall({ method, at }: Finding): readonly Clue[] {
  if (method === undefined) return [];
  const isRequest = at.kind === "sent" && !at.message.kind.endsWith("Reply");
  const isReply = at.kind === "sent" && !isRequest;
  return [{ kind: isReply ? "handler" : "caller", method }];
}

function covers(place: SourcePlace, later: SourcePlace): boolean {
  if (place.file !== later.file) return false;
  return later.precision === "function"
    ? place.function === later.function
    : place.line === later.line;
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

function shapedPlaces(clue: ShapeClue, code: StudentCode): readonly SourcePlace[] {
  return linesShaped(clue, code).map(({ owner, line }) => sourcePlaceAt(owner, line, "probable"));
}

function likelyPlaces(clue: JobClue, code: StudentCode): readonly SourcePlace[] {
  const scope = scopeOf(clue, code);
  const words = (clue.mentions ?? []).map(plainCode);
  const anchor = anchorOf(clue);
  const callIn = (owner: StudentFunction) =>
    clue.kind === "reply" ? callStatementIn(owner, clue.method, code) : undefined;
  const scored = [...scope].flatMap(([owner, distance]) => {
    const { statements } = owner;
    const call = callIn(owner);
    const innocent = innocentIn(owner, clue, code);
    return (call === undefined ? statements : restOfBlock(call))
      .filter((statement) => !innocent.includes(statement))
      .filter(
        (each) => clue.kind !== "caller" || owner !== code.make || !isAllocation.test(each.code),
      )
      .map((statement) => {
        const at = statements.indexOf(statement);
        const near = statements.slice(Math.max(at - nearStatements, 0), at + nearStatements + 1);
        const share = anchor === undefined || near.some((each) => anchor.test(each.code)) ? 1 : 0.5;
        const weight = share * (isAllocation.test(statement.code) ? 0.5 : 1);
        const fit = scoreOf(statement, words);
        return { statement, score: fit * weight * (1 - lossPerCall) ** distance };
      });
  });
  const most = scored.reduce((highest, { score }) => Math.max(highest, score), 0);
  const tied = scored.flatMap(({ statement, score }) =>
    score === most && score > 0 ? statement : [],
  );
  // Of lines that fit equally well, one that changes the node is more suspect than one that only reads.
  const changing = tied.filter(({ target }) => target.includes("."));
  const equal = changing.length > 0 ? changing : tied;
  const [best] = equal;
  if (best !== undefined && equal.length <= mostEqual) {
    // If the best line changes the variable that the clue is about, its neighbours that do so are as likely.
    const [variable = ""] = words;
    const changes = scored
      .map(({ statement }) => statement)
      .filter((each) => each.owner === best.owner && !isAllocation.test(each.code))
      .filter((each) => changesVariable(each, variable));
    const others = changes.includes(best) && changes.length <= mostEqual ? changes : [];
    const places = [...equal, ...others]
      .map(sourceOfValue)
      .map(({ owner, line }) => sourcePlaceAt(owner, line, "probable"));
    const isAboutTime = words.includes("sleep") || words.includes("rand");
    return isAboutTime ? places.toSpliced(1, 0, ...durationsIn(best, code)) : places;
  }
  const [owner] = best === undefined ? scope.keys() : [best.owner];
  if (owner === undefined) return [];
  const call = callIn(owner);
  return [sourcePlaceAt(owner, (call ?? owner).line, call ? "probable" : "function")];
}

/** A field such as `PrevLogTerm: term` only passes a value on. The last assignment to `term` has computed it. */
function sourceOfValue(statement: GoStatement): GoStatement {
  const { node, value } = statement;
  if (node.parent?.type !== "literal_value" || !/^\w+$/.test(value)) return statement;
  const assignments = statementsBefore(statement).filter(
    (each) => each.node.parent?.type !== "literal_value",
  );
  return assignments.findLast(({ target }) => target === value) ?? statement;
}

/** A wrong duration is mended where its constant is declared. */
function durationsIn(statement: GoStatement, code: StudentCode): readonly SourcePlace[] {
  const names = statement.code.match(/(?<![\w.])\w+/g) ?? [];
  return names
    .filter((name) => /heart|time[or_]|interval|elect|tick|period/i.test(name))
    .flatMap((name) => code.declarationOf(name) ?? [])
    .map((at) => namedPlace({ kind: "line", ...at, isGuess: true }, code));
}

/** Earlier words count more. A line that changes a variable counts a little more than one that reads it. */
function scoreOf({ code }: GoStatement, words: readonly string[]): number {
  const line = plainCode(code);
  const change = line.search(/[^=!<>:]=[^=]|\+\+|--/);
  return words.reduce((score, word, at) => {
    const found = line.indexOf(word);
    if (found === -1) return score;
    return score + (found <= change ? 1.1 : 1) / (1 + at / 2);
  }, 0);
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
