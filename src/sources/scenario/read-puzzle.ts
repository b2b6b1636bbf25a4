import type { NodeId } from "../../raft/index.ts";
import { checks } from "../../rules/checks/index.ts";
import { initialMembers } from "./initial-members.ts";
import {
  isAllowed,
  readClient,
  readCommand,
  readMove,
  readName,
  serializeMove,
} from "./game-move.ts";
import { alternativesText, type LineScanner } from "./line-scanner.ts";
import { readExpectation } from "./read-expectation.ts";
import type { KnownNodeNames } from "./read-nodes.ts";
import {
  basicMoveKinds,
  winExpectations,
  type AllowedMove,
  type Expectation,
  type Puzzle,
  type ScenarioCommands,
  type ScenarioProblem,
  type SolutionMove,
  type StepBody,
  type WinCondition,
  type WinExpectation,
} from "./scenario.ts";

/** The steps that can set a scene. The others need time, or change something that the board does not show. */
export const puzzleSetupStepKinds: readonly StepBody["kind"][] = [
  "wake",
  "sync",
  "deliver",
  "lose",
  "talk",
  "elect",
  "submit",
  "read",
  "crash",
  "restart",
  "let",
  "expect",
];

/** A puzzle has at most this many lines of each kind, so that a click on it stays fast. */
const maxLines = { scene: 100, allow: 20, win: 20 };

const maxCommands = 10;

const timeless = "time stands still between its moves";

/** The headings that a puzzle cannot have, and why. */
const foreignHeadings = new Map([
  ["timing", timeless],
  ["timeout", timeless],
  ["extensions", timeless],
  ["weather", "the player is the network"],
  ["snapshots", "its board shows whole logs"],
  ["breaks", "write win when CHECK breaks"],
]);

/** What the parser knows when it reaches a line. */
interface LineContext {
  readonly names: KnownNodeNames;
  /** 0 before the line with `nodes`. */
  readonly size: number;
  readonly isInSteps: boolean;
}

/** Reads the lines that make a scenario a puzzle: its headings, the winning conditions and the solution. */
export class PuzzleReader {
  readonly #problems: ScenarioProblem[] = [];
  /** These count only if the scenario turns out to have a goal. */
  readonly #foreign: ScenarioProblem[] = [];
  /** The first line that only a puzzle can have. */
  #first: { readonly word: string; readonly line: number } | undefined;
  #goal: { readonly text: string; readonly line: number } | undefined;
  readonly #story: string[] = [];
  readonly #hints: string[] = [];
  readonly #allowed: AllowedMove[] = [];
  readonly #conditions: Puzzle["conditions"][number][] = [];
  readonly #solution: SolutionMove[] = [];
  /** Wrong lines count, too. Otherwise one mistake would be reported again as a missing line. */
  readonly #lines = { scene: 0, allow: 0, win: 0, solution: 0 };
  #isAllowUnread = false;
  #solutionLine: number | undefined;

  get hasGoal(): boolean {
    return this.#goal !== undefined;
  }

  get isAfterScene(): boolean {
    return this.#lines.win > 0 || this.#solutionLine !== undefined;
  }

  /** Takes a heading whose text needs no quotes. False if the line is something else. */
  takeProse(line: number, whole: string): boolean {
    const [, word, rest = ""] = /^\s*(story|goal|hint)\s+(\S.*)$/.exec(whole) ?? [];
    if (word === undefined) return false;
    const text = rest.trim();
    this.#first ??= { word, line };
    if (word === "story") this.#story.push(text);
    else if (word === "hint") this.#hints.push(text);
    else if (this.#goal === undefined) this.#goal = { text, line };
    else this.#wrong(line, "there is already a line that begins with goal");
    return true;
  }

  /** Reads the line if it belongs to the puzzle, and returns whether it does. */
  take(line: LineScanner, context: LineContext): boolean {
    const { column } = line;
    const word = line.peek() ?? "";
    const isHeading = ["story", "goal", "hint", "allow"].includes(word);
    if (!isHeading && word !== "win" && word !== "solution" && !this.isAfterScene) return false;
    this.#first ??= { word, line: line.number };
    if (isHeading && context.isInSteps) line.wrong(`${word} must come before the first step`);
    else if (line.has("allow")) this.#readAllow(line, context, column);
    else if (isHeading && line.has(word)) line.expected("a sentence");
    else if (line.has("win")) this.#readWin(line, context, column);
    else if (this.#solutionLine !== undefined) this.#readSolutionMove(line, context);
    else if (line.has("solution")) this.#solutionLine = line.number;
    else line.wrong("the steps of the scene come before win, and the moves after solution");
    line.ends();
    if (word === "allow" && line.problem !== undefined) this.#isAllowUnread = true;
    return true;
  }

  noteHeading(word: string, line: number, column: number): void {
    const why = foreignHeadings.get(word);
    if (why !== undefined)
      this.#foreign.push({ line, column, text: `a puzzle has no ${word}: ${why}` });
  }

  noteStep(step: StepBody, line: LineScanner, column: number): void {
    if (!this.hasGoal) return;
    if (!puzzleSetupStepKinds.includes(step.kind)) {
      const instead = ["partition", "isolate", "cut"].includes(step.kind)
        ? "; to cut nodes off, lose their messages, and allow deliver only to the others"
        : "";
      line.wrong(
        `the scene of a puzzle is set with ${alternativesText(puzzleSetupStepKinds)}${instead}`,
        column,
      );
    }
    if (step.kind === "submit" && !isShort(step.commands)) {
      line.wrong(`a line of a scene submits at most ${maxCommands} short commands`, column);
    }
    this.#count("scene", line, column);
  }

  /** There is no puzzle if the scenario has no goal. */
  end(): { readonly puzzle: Puzzle | undefined; readonly problems: readonly ScenarioProblem[] } {
    const goal = this.#goal;
    if (goal === undefined) {
      const first = this.#first;
      if (first)
        this.#wrong(first.line, `${first.word} is for puzzles, which have the heading: goal`);
      return { puzzle: undefined, problems: this.#problems };
    }
    if (this.#lines.win === 0) {
      this.#wrong(goal.line, "this goal has no condition: add a line that begins with win when");
    } else if (this.#lines.allow === 0 && !this.#isAllowUnread) {
      this.#wrong(goal.line, "the player has no moves: add a line like allow wake deliver");
    }
    if (this.#solutionLine !== undefined && this.#lines.solution === 0) {
      this.#wrong(this.#solutionLine, "this solution has no moves");
    }
    const puzzle = {
      story: this.#story.join(" "),
      goal: goal.text,
      hints: this.#hints,
      allowed: this.#allowed,
      conditions: this.#conditions,
      solution: this.#solution,
    };
    return { puzzle, problems: [...this.#problems, ...this.#foreign] };
  }

  /** `allow wake n1 n3 deliver lose`, `allow submit "x=1" as alice 1`, `allow read x from n1` */
  #readAllow(line: LineScanner, context: LineContext, column: number): void {
    this.#count("allow", line, column);
    if (context.size === 0) return line.wrong("a line with nodes must come first", column);
    const nodes = idsOf(context);
    const own = new Set<string>();
    do {
      const at = line.column;
      const allowance = readAllowance(line, nodes);
      if (allowance === undefined) return;
      if (own.has(allowance.kind)) return line.wrong(`a line has only one ${allowance.kind}`, at);
      own.add(allowance.kind);
      this.#allowed.push(allowance);
    } while (!line.isAtEnd);
  }

  #readWin(line: LineScanner, context: LineContext, column: number): void {
    this.#count("win", line, column);
    if (this.#solutionLine !== undefined)
      return line.wrong("win must come before solution", column);
    const condition = line.oneOf(["when"]) && readCondition(line, context);
    if (condition !== undefined) this.#conditions.push({ ...condition, line: line.number });
  }

  #readSolutionMove(line: LineScanner, context: LineContext): void {
    const { column } = line;
    this.#lines.solution++;
    const move = readMove(line, idsOf(context));
    if (move === undefined) return;
    const isOffered =
      isAllowed(move, this.#allowed) ||
      (move.kind === "deliver" && isAllowed(move, this.#allowed, true));
    if (!isOffered && this.#lines.allow > 0 && !this.#isAllowUnread) {
      return line.wrong("no line with allow offers this move to the player", column);
    }
    this.#solution.push({ move, text: serializeMove(move), line: line.number });
  }

  #count(kind: keyof typeof maxLines, line: LineScanner, column: number): void {
    if (++this.#lines[kind] !== maxLines[kind] + 1) return;
    const what = kind === "scene" ? "steps in its scene" : `lines with ${kind}`;
    line.wrong(`a puzzle has at most ${maxLines[kind]} ${what}`, column);
  }

  #wrong(line: number, text: string): void {
    this.#problems.push({ line, column: 1, text });
  }
}

function isShort(commands: ScenarioCommands): boolean {
  if (commands.kind === "new") return commands.count <= maxCommands && commands.bytes === 0;
  const { length } = commands.commands;
  return length <= maxCommands && commands.commands.every((each) => each.length <= 100);
}

function idsOf(context: LineContext): readonly NodeId[] {
  return initialMembers(context).map(({ id }) => id);
}

function readAllowance(line: LineScanner, all: readonly NodeId[]): AllowedMove | undefined {
  const kind = line.oneOf([...basicMoveKinds, "submit", "read"]);
  if (kind === undefined) return undefined;
  if (kind === "submit") {
    const command = readCommand(line);
    const nodes = line.has("to") ? readIds(line, all) : null;
    const by = readClient(line);
    if (command === undefined || nodes === undefined || by === undefined) return undefined;
    return { kind, ...command, by, nodes };
  }
  if (kind === "read") {
    const name = readName(line, "the name of a value");
    const nodes = line.has("from") ? readIds(line, all) : null;
    return name === undefined || nodes === undefined ? undefined : { kind, name, nodes };
  }
  const isOfMessages = kind === "deliver" || kind === "lose" || kind === "repeat";
  const hasNodes = isOfMessages ? line.has("to") : looksLikeNode(line);
  const nodes = hasNodes ? readIds(line, all) : null;
  return nodes === undefined ? undefined : { kind, nodes };
}

function readIds(line: LineScanner, all: readonly NodeId[]): readonly NodeId[] | undefined {
  const nodes = new Set<NodeId>();
  do {
    const node = line.oneOf(all);
    if (node === undefined) return undefined;
    nodes.add(node);
  } while (looksLikeNode(line));
  return [...nodes];
}

function looksLikeNode(line: LineScanner): boolean {
  return /^n\d/.test(line.peek() ?? "");
}

/** The conditions that are fixed phrases. No phrase is the beginning of another. */
const phrases: readonly (readonly [words: readonly string[], WinCondition])[] = (
  [
    ["two leaders in one term", { kind: "twoLeaders", terms: "one" }],
    ["two leaders in different terms", { kind: "twoLeaders", terms: "different" }],
    ["confirmed command lost", { kind: "confirmedLost" }],
    ["confirmed command overwritten", { kind: "confirmedOverwritten" }],
    ["majority entry overwritten", { kind: "majorityOverwritten" }],
    ["stale read", { kind: "staleRead" }],
    ["command applied twice", { kind: "appliedTwice" }],
  ] as const
).map(([text, condition]) => [text.split(" "), condition]);

function readCondition(line: LineScanner, context: LineContext): WinCondition | undefined {
  if (looksLikeNode(line)) return readVote(line, idsOf(context));
  const first = line.peek() ?? "";
  if (checks.some(({ id }) => id === first)) {
    line.has(first);
    return line.oneOf(["breaks"]) && { kind: "breaks", check: first };
  }
  if (phrases.some(([words]) => words[0] === first)) return readPhrase(line);
  if (!winExpectations.some((word) => word === first)) {
    const all = phrases.map(([words]) => `"${words.join(" ")}"`);
    return line.expected(
      alternativesText([...all, '"n2 voted n1"', "the name of a check", ...winExpectations]),
    );
  }
  const { column } = line;
  const expectation = readExpectation(line, context.names);
  if (expectation === undefined || !isForWinning(expectation)) return undefined;
  if (isDrawn(expectation)) return line.wrong("a condition cannot choose nodes with any", column);
  return { kind: "holds", expectation };
}

/** `n2 voted n1` */
function readVote(line: LineScanner, all: readonly NodeId[]): WinCondition | undefined {
  const node = line.oneOf(all);
  if (node === undefined) return undefined;
  const candidate = line.oneOf(["voted"]) && line.oneOf(all);
  return candidate === undefined ? undefined : { kind: "voted", node, candidate };
}

function readPhrase(line: LineScanner): WinCondition | undefined {
  let left = phrases;
  for (let at = 0; ; at++) {
    const word = line.oneOf([...new Set(left.flatMap(([words]) => words[at] ?? []))]);
    if (word === undefined) return undefined;
    left = left.filter(([words]) => words[at] === word);
    const whole = left.find(([words]) => words.length === at + 1);
    if (whole !== undefined) return whole[1];
  }
}

function isForWinning(expectation: Expectation): expectation is WinExpectation {
  return winExpectations.some((kind) => kind === expectation.kind);
}

/** Whether the nodes are chosen at random. The player could not know which ones count. */
function isDrawn(expectation: WinExpectation): boolean {
  if (expectation.kind === "committed" || expectation.kind === "uncommitted") return false;
  const { of, except } = expectation.on;
  return [...of, ...except].some(({ kind }) => kind === "any");
}
