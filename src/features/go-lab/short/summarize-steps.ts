import { unreachable, type Millis } from "../../../raft/index.ts";

export const routineEventVerbs = [
  "leads",
  "receives",
  "applies",
  "snapshots",
  "installs",
  "isCutOff",
  "crashes",
  "restarts",
  "reboots",
] as const;

/** Something that happens at one node in most runs. */
export interface RoutineEvent {
  readonly verb: (typeof routineEventVerbs)[number];
  readonly node: number;
  /** The term or the index, if the verb has one. */
  readonly number: number;
  readonly command: string;
}

interface Line {
  readonly time: Millis;
  readonly text: string;
  readonly act?: RoutineEvent;
}

/** Acts with one verb. `number` belongs to the first command. */
interface Clause extends Pick<RoutineEvent, "verb" | "number"> {
  readonly nodes: readonly number[];
  readonly commands: readonly string[];
}

/** Clauses about the same nodes, or else a finished text. */
interface Sentence extends Pick<Line, "time" | "text"> {
  readonly clauses: readonly Clause[];
}

const maxClauses = 3;
const maxSentences = 2;
const maxNamedCommands = 5;

/** Formats the lines of a round as few steps. No act moves past a fault, an election or an installed snapshot. */
export function summarizeSteps(lines: readonly Line[]): readonly string[] {
  const nonEmpty = lines.filter(({ text, act }) => text !== "" || act !== undefined);
  const single = runsOf(nonEmpty, (run, line) => isWork(run[0]) && isWork(line)).flatMap(summaryOf);
  const steps = runsOf(withJoinedClauses(withJoinedNodes(single)), continuesStep);
  return steps.map((step) => step.map(sentenceText).join(" "));
}

/** Splits items into runs of neighbours. */
function runsOf<Item>(
  items: readonly Item[],
  continues: (run: readonly [Item, ...Item[]], item: Item) => boolean,
) {
  const runs: [Item, ...Item[]][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run !== undefined && continues(run, item)) run.push(item);
    else runs.push([item]);
  }
  return runs;
}

const workVerbs: readonly RoutineEvent["verb"][] = ["receives", "applies", "snapshots"];

function isWork({ act }: Line): boolean {
  return act !== undefined && workVerbs.includes(act.verb);
}

/** Sums undisturbed work up: the commands, then the applied entries, then the last snapshot of each node. */
function summaryOf(run: readonly Line[]): readonly Sentence[] {
  const rank = ({ act }: Line) => (act === undefined ? 0 : workVerbs.indexOf(act.verb));
  const isReplaced = (line: Line) =>
    line.act?.verb === "snapshots" && run.findLast((other) => isSameAct(line, other)) !== line;
  const sorted = run
    .filter((line) => !isReplaced(line))
    .toSorted((one, other) => rank(one) - rank(other));
  return runsOf(sorted, ([first], line) => isSameAct(first, line)).map((alike) => {
    const [{ time, text, act }] = alike;
    const commands = alike.flatMap((each) => each.act?.command ?? []);
    return {
      time,
      text,
      clauses: act && text === "" ? [{ ...act, nodes: [act.node], commands }] : [],
    };
  });
}

function isSameAct(one: Line, other: Line): boolean {
  return one.act?.verb === other.act?.verb && one.act?.node === other.act?.node;
}

/** "Nodes 1 and 2 crash." Each sentence has at most one clause so far. */
function withJoinedNodes(sentences: readonly Sentence[]): readonly Sentence[] {
  const runs = runsOf(sentences, (run, sentence) => {
    const [[first], [next]] = [run[0].clauses, sentence.clauses];
    const isOtherNode = run.every((each) => subjectOf(each) !== subjectOf(sentence));
    return (
      first !== undefined &&
      next !== undefined &&
      isOtherNode &&
      clauseText(first) === clauseText(next)
    );
  });
  return runs.map((run) => {
    const nodes = run.flatMap(nodesOf).toSorted((one, other) => one - other);
    return { ...run[0], clauses: run[0].clauses.map((clause) => ({ ...clause, nodes })) };
  });
}

/** "Node 1 leads term 1, and is cut off." */
function withJoinedClauses(sentences: readonly Sentence[]): readonly Sentence[] {
  const runs = runsOf(sentences, (run, next) => {
    return (
      next.clauses.length > 0 && run.length < maxClauses && subjectOf(run[0]) === subjectOf(next)
    );
  });
  return runs.map((run) => ({ ...run[0], clauses: run.flatMap(({ clauses }) => clauses) }));
}

/** Routine work shares a step with what came before it, and so does what happens at the same moment. */
function continuesStep(step: readonly [Sentence, ...Sentence[]], next: Sentence): boolean {
  const [clause] = next.clauses;
  if (step.length >= maxSentences || clause?.verb === "leads") return false;
  const isRoutine =
    clause !== undefined && (workVerbs.includes(clause.verb) || clause.verb === "installs");
  return isRoutine || next.time - step[0].time < 1;
}

function nodesOf({ clauses }: Sentence): readonly number[] {
  return clauses[0]?.nodes ?? [];
}

function subjectOf(sentence: Sentence): string {
  const nodes = nodesOf(sentence);
  return `${nodes.length === 1 ? "Node" : "Nodes"} ${listed(nodes.map(String))}`;
}

function sentenceText(sentence: Sentence): string {
  const { text, clauses } = sentence;
  return clauses.length === 0
    ? text
    : `${subjectOf(sentence)} ${listed(clauses.map(clauseText), ", and ")}.`;
}

function clauseText({ verb, nodes, number, commands }: Clause): string {
  const isOne = nodes.length === 1;
  switch (verb) {
    case "leads":
      return `leads term ${number}`;
    case "receives":
      return `receives ${commandsText(commands)} from a client`;
    case "applies":
      return `applies ${commandsText(commands)} as ${entriesText(number, commands.length)}`;
    case "snapshots":
      return `${isOne ? "takes" : "take"} a snapshot up to entry ${number}`;
    case "installs":
      return `${isOne ? "installs" : "install"} the snapshot up to entry ${number}`;
    case "isCutOff":
      return "is cut off";
    case "crashes":
      return isOne ? "crashes" : "crash";
    case "restarts":
      return isOne ? "restarts" : "restart";
    case "reboots":
      return isOne ? "crashes and restarts" : "crash and restart";
    default:
      return unreachable(verb);
  }
}

function commandsText(commands: readonly string[]): string {
  return commands.length > maxNamedCommands
    ? `${commands.length} commands (${commands[0]} … ${commands.at(-1)})`
    : listed(commands);
}

function entriesText(first: number, count: number): string {
  if (count === 1) return `entry ${first}`;
  return `entries ${first} ${count === 2 ? "and" : "to"} ${first + count - 1}`;
}

function listed(items: readonly string[], and = " and "): string {
  return items.length < 2 ? items.join("") : items.slice(0, -1).join(", ") + and + items.at(-1);
}
