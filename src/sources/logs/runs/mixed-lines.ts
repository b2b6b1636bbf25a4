import { getOrInsert } from "../../../platform/index.ts";
import { everyGroup, type PlacedStatement, type Statement } from "../lines/statement.ts";
import { replicaSet } from "../programs/mongodb.ts";
import type { LabLog } from "./document.ts";

// Most lines of Consul, Nomad, Vault and MongoDB do not name their node. If the logs of several nodes are merged
// without labels, as by `sort`, such a line may be from any of them. It then belongs to nobody.

/** The lines of a known program that nothing assigns to a node. `log` is a whole file, or one of its parts. */
export function linesOfNobody(
  log: Pick<LabLog, "statements" | "troubles">,
): ReadonlySet<PlacedStatement> {
  const labels = new Map<string, Label>();
  const nameless: PlacedStatement[] = [];
  for (const lines of [log.statements, log.troubles]) {
    for (const placed of lines) {
      const { statement } = placed;
      if (!isOfOneGroup(statement)) continue;
      getOrInsert(labels, statement.source, () => new Label()).take(statement);
      if (statement.node === null) nameless.push(placed);
    }
  }
  const mixed = new Set([...labels].flatMap(([source, label]) => (label.isMixed() ? source : [])));
  return new Set(nameless.filter(({ statement }) => mixed.has(statement.source)));
}

/** The log without the lines of nobody. The names that these lines pair are true, whoever has printed them. */
export function withoutLinesOfNobody(log: LabLog): LabLog {
  const lost = linesOfNobody(log);
  if (lost.size === 0) return log;
  const kept = log.statements.filter((each) => !lost.has(each));
  // `sort` puts lines of JSON in the order of their first field, which may be the level.
  if (kept.every(({ statement }) => statement.time !== null))
    kept.sort((one, other) => secondOf(one) - secondOf(other));
  const [first, ...rest] = kept;
  const pairs = log.statements.flatMap(({ statement: { said } }) =>
    "aliases" in said ? (said.aliases ?? []) : [],
  );
  const aliases = [...new Map(pairs.map((pair) => [pair.join(), pair])).values()];
  const named = first && {
    ...first,
    statement: { ...first.statement, said: { ...first.statement.said, aliases } },
  };
  return {
    ...log,
    whole: log.whole ?? log,
    statements: named === undefined ? [] : [named, ...rest],
    troubles: log.troubles.filter((each) => !lost.has(each)),
    holes: [],
    hidesStarts: [...lost].some(({ statement }) => isStart(statement)),
  };
}

/** Some programs print whole seconds in some lines, and fractions in others. */
function secondOf({ statement }: PlacedStatement): number {
  return Math.floor((statement.time ?? 0) / 1000);
}

/** In a program with many Raft groups, one process has another name in each. */
function isOfOneGroup({ isOfStudent, group }: Statement): boolean {
  return !isOfStudent && (group === "" || group === replicaSet || group === everyGroup);
}

function isStart({ said }: Statement): boolean {
  return said.kind === "starts" || (said.kind === "follows" && said.term === 0);
}

/** The lines with the same text in front, which may be none. */
class Label {
  /** The node that has named itself last. A journal may have one of each program. */
  readonly #current = new Map<Statement["program"], string>();
  readonly #writers = new Set<string>();
  /** The nodes that a line speaks of as another node than its own. */
  readonly #others = new Set<string | null | undefined>();
  #hasStarted = false;
  #takeTurns = false;

  take(statement: Statement): void {
    const { node, program, said } = statement;
    this.#hasStarted ||= isStart(statement) || said.kind === "isCalled";
    if (node === null) {
      if (said.kind === "refuses") this.#others.add(said.candidate);
      if (said.kind === "names") this.#others.add(said.former?.leader);
      if (said.kind === "hasTrouble") this.#others.add(said.peer);
      if (said.kind === "knowsLeader" && statement.group === replicaSet)
        this.#others.add(said.leader);
      return;
    }
    // A node may start again with a new address or id.
    const isRenamed = this.#hasStarted && !this.#writers.has(node);
    this.#takeTurns ||= (this.#current.get(program) ?? node) !== node && !isRenamed;
    this.#current.set(program, node);
    this.#writers.add(node);
    this.#hasStarted = false;
  }

  isMixed(): boolean {
    return this.#takeTurns || [...this.#writers].some((node) => this.#others.has(node));
  }
}
