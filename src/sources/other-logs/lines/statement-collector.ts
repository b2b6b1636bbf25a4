import type { Millis, Term } from "../../../raft/index.ts";
import { withoutWrongCounterTimes } from "./counter-unit.ts";
import { isNodeStatement } from "./line-counts.ts";
import { processOfSource } from "./prefix.ts";
import type { NodeHealthWarning, Statement, StatementAtLine } from "./statement.ts";
import { keepRepeatedSources } from "./repeated-sources.ts";
import { reorderToleranceMillis } from "./timestamps.ts";

/** Lines of one node that say the same. The first one is kept at once, and the last one when the series ends. */
interface Series {
  readonly first: Statement;
  last: StatementAtLine | null;
}

/** After a longer silence the node may have been paused or started again, so both lines are kept. */
const maxSilenceMillis: Millis = 10_000;
/** A program may repeat a complaint many times a second. Within this time, only the first line is kept. */
const repeatedWarningMillis: Millis = 5_000;
/** A closed connection shows the moment at which a node ended, so a later one is kept much sooner. */
const sameClosing: Millis = 200;

/**
 * Collects the statements of a log. A program may print a line for each heartbeat. Of such repeats only the
 * first and the last are kept, until something else happens in the cluster.
 */
export class StatementCollector {
  readonly #kept: StatementAtLine[] = [];
  readonly #series = new Map<string, Series>();
  /** The term of each student's node that is a candidate now. */
  readonly #candidacies = new Map<string | null, Term | null>();

  /** The complaints and settings of processes, in the order of their lines. They are not among the statements. */
  healthWarnings: StatementAtLine[] = [];
  /** The time at which each complaint was kept last. */
  readonly #complained = new Map<string, Millis>();
  readonly #peerNames = new Set<string>();
  #time: Millis = -Infinity;

  /** The statements that are kept for sure, in any order. */
  get soFar(): readonly StatementAtLine[] {
    return this.#kept;
  }

  add(placed: StatementAtLine): void {
    const { statement } = placed;
    // The log of another node may have been appended, which complains at the same times.
    if ((statement.time ?? NaN) < this.#time - reorderToleranceMillis) this.#complained.clear();
    this.#time = statement.time ?? this.#time;
    if (statement.said.kind === "hasTrouble") return this.#addHealthWarning(placed, statement.said);
    const { kind } = statement.said;
    if (kind === "isConfigured" || kind === "reconnects")
      return void this.healthWarnings.push(placed);
    if (kind === "namesPeer") return this.#addPeerNames(placed);
    if (statement.isOfStudent && this.#isKnownCandidacy(statement)) return;
    if ("isOfLeader" in statement.said) {
      this.add({ ...placed, statement: { ...statement, said: actsAsLeader } });
    }
    if (statement.isOfStudent && repeated.has(kind)) {
      const key = `${kind} ${statement.node} ${statement.source}`;
      const series = this.#series.get(key);
      if (series !== undefined && isRepeat(series.last?.statement ?? series.first, statement)) {
        const { line, length } = placed;
        series.last = { line, length, statement, repeats: (series.last?.repeats ?? -1) + 1 };
        return;
      }
      if (series !== undefined) this.#endSeries();
      this.#series.set(key, { first: statement, last: null });
    } else if (!aboutEntries.has(kind)) this.#endSeries();
    this.#kept.push(placed);
  }

  /** All kept statements, in the order of their lines. It also corrects the sources of the health warnings. */
  all(): readonly StatementAtLine[] {
    this.#endSeries();
    const lines = keepRepeatedSources([...this.healthWarnings, ...this.#kept]);
    const { length } = this.healthWarnings;
    this.healthWarnings = lines.slice(0, length);
    return withoutWrongCounterTimes(
      withoutStrangers(lines.slice(length)).toSorted((one, other) => one.line - other.line),
    );
  }

  #addHealthWarning(placed: StatementAtLine, { symptom, peer, isClosed }: NodeHealthWarning): void {
    const { time, node, source } = placed.statement;
    const key = `${symptom} ${peer} ${isClosed} ${node} ${source}`;
    const pause = Math.abs((time ?? 0) - (this.#complained.get(key) ?? -Infinity));
    if (time === null || pause < (isClosed ? sameClosing : repeatedWarningMillis)) return;
    this.#complained.set(key, time);
    this.healthWarnings.push(placed);
  }

  /** A leader may print the same peer many times a second. */
  #addPeerNames(placed: StatementAtLine): void {
    const key = JSON.stringify(placed.statement.said);
    if (!this.#peerNames.has(key)) this.healthWarnings.push(placed);
    this.#peerNames.add(key);
  }

  /** A candidate's tag stands on many lines. Each of them would seem to start an election. */
  #isKnownCandidacy({ node, ownTerm, said }: Statement): boolean {
    if (said.kind !== "stands") {
      if (endsCandidacy.has(said.kind)) this.#candidacies.delete(node);
      return false;
    }
    const [known, term] = [this.#candidacies.get(node), said.term ?? ownTerm];
    this.#candidacies.set(node, term);
    return said.isByTag === true && known === term;
  }

  #endSeries(): void {
    if (this.#series.size === 0) return;
    for (const { last } of this.#series.values()) if (last !== null) this.#kept.push(last);
    this.#series.clear();
  }
}

/** A journal also has the panics and failures of programs that are no nodes. */
function withoutStrangers(lines: readonly StatementAtLine[]): readonly StatementAtLine[] {
  const isCollected = ({ statement }: StatementAtLine) =>
    statement.source !== "" && !isNodeStatement(statement);
  if (!lines.some(isCollected)) return lines;
  const sources = new Set(
    lines.flatMap(({ statement }) => (isNodeStatement(statement) ? statement.source : [])),
  );
  const ofNodes = new Set(Array.from(sources, (source) => processOfSource(source).label));
  return lines.filter(
    (each) => !isCollected(each) || ofNodes.has(processOfSource(each.statement.source).label),
  );
}

/** A line with a leader's tag says this, too. It becomes a statement of its own. */
const actsAsLeader = { kind: "actsAsLeader", term: null } as const;

type Kind = Statement["said"]["kind"];
const repeated: ReadonlySet<Kind> = new Set(["actsAsLeader", "knowsLeader", "follows"]);
const endsCandidacy: ReadonlySet<Kind> = new Set(["leads", "actsAsLeader", "follows", "starts"]);
const aboutEntries: ReadonlySet<Kind> = new Set(["appends", "commits", "applies"]);

function isRepeat(before: Statement, next: Statement): boolean {
  const silence = Math.abs((next.time ?? 0) - (before.time ?? 0));
  return (
    silence <= maxSilenceMillis &&
    before.ownTerm === next.ownTerm &&
    before.isGuess === next.isGuess &&
    JSON.stringify(before.said) === JSON.stringify(next.said)
  );
}
