import { counted } from "../../../cluster/index.ts";
import {
  sanitizeForDisplay,
  type Details,
  type Findings,
  type ProblemKind,
} from "../../text/index.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import { lineQuote, type LabLog } from "../runs/document.ts";
import type { NodeStatement } from "../runs/node-statement.ts";
import { possibleBordersIn } from "../runs/possible-borders.ts";
import { unidentifiedNodesIn } from "../runs/unidentified-nodes.ts";
import { statementText } from "../lines/statement-text.ts";
import { locationOfLogLine, related } from "./locations.ts";

/** Lines that break a rule, if they mean what they were read as. */
export interface Breach {
  readonly at: NodeStatement;
  /** The other lines without which the rule is not broken. */
  readonly others: readonly NodeStatement[];
  /** What seems to happen, as a part of a sentence: `S0 and S1 both lead in term 1`. */
  readonly claim: string;
  /**
   * Why other lines do not confirm the reading, as a part of a sentence; null if they confirm it. It matters
   * only if a line is a guess.
   */
  readonly doubt: string | null;
  /** True if the rule is broken only if no lines are missing, and a gap shows that some are. */
  readonly isInGap?: boolean;
  /** The finding, if the evidence is strong enough. */
  readonly details: () => Omit<Details, "range">;
}

/** A form of line is probably misread if it breaks a rule this often, and at every third opportunity or more. */
const minRepeats = 6;

interface Hint {
  readonly kind: ProblemKind;
  readonly breach: Breach;
  readonly doubt: string;
  more: number;
}

/**
 * Weighs the evidence of all rules in the same way. A finding needs certain lines, or guesses that other lines
 * confirm. An error also needs nodes whose identity is certain. Weaker evidence gives a hint,
 * once for each file and rule.
 */
export class LogVerdicts {
  readonly #found: Findings;
  readonly #hints = new Map<string, Hint>();
  /** The logs in which runs may be mixed. Then the other runs of the log may be split wrongly, too. */
  readonly #mixed = new Set<LabLog>();

  constructor(found: Findings, clusters: readonly LoggedCluster[]) {
    this.#found = found;
    for (const { mayBeSeveralRuns, statements } of clusters) {
      if (mayBeSeveralRuns) for (const { log } of statements) this.#mixed.add(log);
    }
  }

  /** `chances` is the number of times that the rule could have been broken in this cluster. */
  *weigh(
    kind: ProblemKind,
    cluster: LoggedCluster,
    breaches: readonly Breach[],
    chances: number,
  ): Generator<void, void> {
    const mayBeError = kind.severity === "error" && breaches.length > 0;
    const unidentified = yield* unidentifiedNodesIn(mayBeError ? cluster.statements : []);
    // The tester's lines are certain borders.
    const needsBorders = mayBeError && cluster.test === null;
    const mayBeApart = yield* possibleBordersIn(needsBorders ? cluster.statements : []);
    const guessed = breaches.filter(restsOnGuess).length;
    const isMisread = guessed >= minRepeats && 3 * guessed >= chances;
    for (const breach of breaches) {
      const crossesBorder = breach.others.some((other) => mayBeApart(other, breach.at));
      const mayBeMixed =
        crossesBorder ||
        cluster.mayBeSeveralRuns ||
        (cluster.test === null && this.#mixed.has(breach.at.log));
      const doubt = mayBeMixed
        ? (cluster.contradiction?.text ?? "these lines may be from different runs")
        : (doubtAbout(breach, kind, cluster, isMisread) ?? doubtAboutNodes(breach, unidentified));
      const { file, range } = locationOfLogLine(breach.at);
      if (doubt === null) {
        this.#found.add(file, kind, () => ({ range, ...breach.details() }));
        continue;
      }
      const key = `${kind.rule} ${file}`;
      const known = this.#hints.get(key);
      const severity = kind.severity === "error" && !isMisread ? "warning" : "information";
      const weak = { rule: kind.rule, severity, certainty: "likely" } as const;
      if (known === undefined) this.#hints.set(key, { kind: weak, breach, doubt, more: 0 });
      else known.more++;
    }
  }

  /** Reports the hints. Call it after the last cluster. */
  finish(): void {
    for (const hint of this.#hints.values()) {
      const { at, others } = hint.breach;
      this.#found.add(at.log.file, hint.kind, () => ({
        range: locationOfLogLine(at).range,
        ...hintTexts(hint),
        because: others.map((each) => related(each, readingText(each))),
      }));
    }
  }
}

function restsOnGuess({ at, others }: Breach): boolean {
  return at.isGuess || others.some(({ isGuess }) => isGuess);
}

function doubtAbout(
  breach: Breach,
  { severity }: ProblemKind,
  { test }: LoggedCluster,
  isMisread: boolean,
): string | null {
  if (breach.isInGap === true)
    return "lines are missing or not understood there, which may explain it";
  if (!restsOnGuess(breach)) return null;
  if (isMisread) return "this happens so often that the lines are more likely misread";
  if (breach.doubt !== null) return breach.doubt;
  return severity === "error" && test?.hasPassed === true ? "the test has passed" : null;
}

function doubtAboutNodes({ at, others }: Breach, unidentified: ReadonlySet<string>): string | null {
  const line = [at, ...others].find(({ node }) => unidentified.has(node));
  return line === undefined ? null : `no line shows which node ${sanitizeForDisplay(line.node)} is`;
}

function hintTexts({ breach, doubt, more }: Hint): Pick<Details, "fact" | "explanation"> {
  const elsewhere = more === 0 ? "" : ` (and ${counted(more, "more case", "more cases")})`;
  const advice = breach.at.isGuess ? " If that is wrong, describe it in raft-lines.json." : "";
  return {
    fact: `It seems that ${breach.claim}${elsewhere}, but ${doubt}.`,
    explanation: `${readingText(breach.at)}${advice}`,
  };
}

function readingText(statement: NodeStatement): string {
  const { said, node, ownTerm } = statement;
  const quote = lineQuote(statement);
  const line = quote === null ? "This line" : `The line "${sanitizeForDisplay(quote.trim(), 120)}"`;
  return `${line} was read as: ${statementText(said, sanitizeForDisplay(node), ownTerm)}`;
}
