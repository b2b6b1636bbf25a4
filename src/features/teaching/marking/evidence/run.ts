import { firstSentence } from "../../../../platform/index.ts";
import { isSubmitted } from "../../../../cluster/index.ts";
import {
  emptyLog,
  entryAt,
  invariant,
  lastIndex,
  unreachable,
  type NodeId,
} from "../../../../raft/index.ts";
import { hasRaftosViolation } from "../../../../rules/index.ts";
import { OutageFinder, type History } from "../../../../run/history/index.ts";
import type { OpenedRun } from "../../../../sources/saved/index.ts";
import type { NodeView, TraceEvent } from "../../../../trace/index.ts";
import type { ClusterRequirementId } from "../task.ts";
import { checkEntryCount, type LackingNodes } from "./entry-count.ts";
import type { RequiredCounts } from "./entries.ts";
import { checkFailoverInRuns, FailoverFinder, type RunLeaders } from "./failover.ts";
import { isAboutLogs } from "./is-about-logs.ts";
import {
  requirementMet,
  requirementMissed,
  requirementUnchecked,
  type RequirementEvidence,
} from "./requirement-evidence.ts";
import { checkMajorityOutage } from "./majority.ts";
import { PartitionFinder } from "./partition.ts";

type SavedRun = Extract<OpenedRun, { readonly kind: "run" }>;

/** As much of a run as the marking reads. A run that is still going on has all this, too. */
type Run = Pick<SavedRun, "about" | "members" | "history" | "verdicts"> &
  Partial<Pick<SavedRun, "run">>;

/** A run, or a part of a cluster's history, and the path of its file. */
export interface RunInFile {
  readonly file: string;
  readonly opened: Run;
}

interface BrokenRule {
  readonly id: string;
  readonly text: string;
  readonly file: string;
}

/**
 * What the runs of one cluster show about each requirement. It takes their events one by one, each with constant
 * work, so it serves saved runs and a run that is still going on.
 */
export class RunEvidence {
  readonly #failover = new FailoverFinder();
  readonly #outages = new OutageFinder();
  readonly #partitions = new PartitionFinder();
  readonly #files = new WeakMap<History, string>();
  readonly #brokenEarlier: BrokenRule[] = [];
  #newest: RunInFile | undefined;

  /** Takes whole runs, oldest first. */
  static of(runs: readonly RunInFile[]): RunEvidence {
    const evidence = new RunEvidence();
    for (const run of runs) {
      const { history } = run.opened;
      evidence.begin(run, history.start.seq);
      for (const event of history.events(history.start.seq, history.count)) evidence.take(event);
    }
    return evidence;
  }

  /** The events that follow are those of `run`, from the moment `seq` on. */
  begin(run: RunInFile, seq: number): void {
    if (this.#newest !== undefined) this.#brokenEarlier.push(...brokenIn(this.#newest));
    this.#newest = run;
    const { history } = run.opened;
    const { view } = history.moment(seq);
    this.#files.set(history, run.file);
    this.#failover.begin(run.file, view);
    this.#outages.begin(history, seq);
    this.#partitions.begin(run.file, view, seq === 0);
  }

  /** Takes the events in order. The run's history must have them already. */
  take(event: TraceEvent): void {
    invariant(this.#newest !== undefined, "a run begins before its events");
    this.#failover.take(event);
    this.#outages.take(this.#newest.opened.history, event);
    this.#partitions.take(event);
  }

  /** Undefined if no run has begun. */
  about(id: ClusterRequirementId, wanted: RequiredCounts): RequirementEvidence | undefined {
    const newest = this.#newest;
    if (newest === undefined) return undefined;
    const run = newest.opened;
    const locationOf = (file = newest.file) => ({ file, line: null });
    const named = (node: NodeId): string =>
      run.members.find((each) => each.id === node)?.name ?? node.replace(/^n(?=\d+$)/, "node");
    const leaders = this.#failover.found;
    const outage = this.#outages.found;
    switch (id) {
      case "leader":
        return leaders.first === null
          ? requirementMissed(noLeaderText(run), locationOf())
          : requirementMet(
              `${named(leaders.first)} was leader in the run.`,
              locationOf(leaders.ledIn),
            );
      case "crash":
        return checkFailoverInRuns(leaders, named, locationOf(leaders.crashedIn));
      case "majority": {
        const file = outage && this.#files.get(outage.lastAttempt.history);
        return { ...checkMajorityOutage(outage, named), place: locationOf(file) };
      }
      case "partition":
        return { ...this.#partitions.evidence, place: locationOf(this.#partitions.splitIn) };
      case "entries":
        return entriesEvidence(run, wanted, named, locationOf());
      case "agree":
      case "rules": {
        const broken = [...this.#brokenEarlier, ...brokenIn(newest)].find(
          (rule) => isAboutLogs(rule.id) === (id === "agree"),
        );
        // A saved run has only the whole text of a finding, which is too long for a table.
        if (broken !== undefined)
          return requirementMissed(firstSentence(broken.text), locationOf(broken.file));
        const unbroken = id === "agree" ? unbrokenAgreement(run) : unbrokenRules(run, leaders);
        return { ...unbroken, place: locationOf() };
      }
      default:
        return unreachable(id);
    }
  }
}

/** Of a student's own nodes we know only what their messages show. */
export function isRunOfOwnNodes({ about }: Run): boolean {
  return about?.run?.kind === "ownNodes";
}

/** If no node has begun a term, the first thing that the run could not check says why. */
function noLeaderText(run: Run): string {
  const [why] = run.run?.description.missing ?? [];
  const isSilent =
    isRunOfOwnNodes(run) && nodesAtEnd(run).every(({ currentTerm }) => currentTerm === 0);
  const text = "No leader was elected in the run";
  return isSilent && why !== undefined ? `${text}: ${firstSentence(why)}` : `${text}.`;
}

function isExcused({ about, history }: Run): boolean {
  return hasRaftosViolation(about?.run, history.findings);
}

function brokenIn({ file, opened: run }: RunInFile): readonly BrokenRule[] {
  const proved = run.history.findings
    .filter(({ certainty }) => certainty === "proved")
    .map(({ rule, code, text }) => ({ id: rule ?? code, text, file }));
  // Logs that disagree still count, as they do in the files of raftos.
  const counts = (id: string) => id === "node-keeps-running" || isAboutLogs(id);
  if (isExcused(run)) return proved.filter(({ id }) => counts(id));
  if (isRunOfOwnNodes(run)) return proved;
  const broken = [...run.verdicts].flatMap(([id, verdict]) =>
    verdict.kind === "broken" ? [{ id, text: verdict.finding.text, file }] : [],
  );
  // The recorder of a Go test saw more than the trace holds, such as what each node has saved.
  return run.about?.run?.kind === "recording" ? [...broken, ...proved] : broken;
}

function unbrokenAgreement(run: Run): RequirementEvidence {
  if (!isRunOfOwnNodes(run)) return requirementMet("The logs agree in the run.");
  return nodesAtEnd(run).filter(({ log }) => lastIndex(log) > 0).length < 2
    ? requirementUnchecked("The messages of the run show fewer than two logs to compare.")
    : requirementMet("The logs agree, as far as the messages of the run show them.");
}

function unbrokenRules(run: Run, { first }: RunLeaders): RequirementEvidence {
  if (!isRunOfOwnNodes(run)) return requirementMet("The run breaks no rule.");
  if (isExcused(run)) return requirementMet("raftos itself broke a rule, which costs no points.");
  return first === null
    ? requirementUnchecked("No leader was seen in the run, so the rules cannot be checked.")
    : requirementMet("The messages of the run show no broken rule.");
}

function nodesAtEnd({ history }: Run): readonly NodeView[] {
  return [...history.view.nodes.values()];
}

function entriesEvidence(
  run: Run,
  { nodes: minNodes, entries }: RequiredCounts,
  named: (node: NodeId) => string,
  place: { readonly file: string; readonly line: null },
): RequirementEvidence {
  const nodes = nodesAtEnd(run);
  if (run.history.isObserved && !isRunOfOwnNodes(run)) {
    return requirementUnchecked("A recorded test does not show the whole log of each node.", place);
  }
  if (nodes.length < minNodes) {
    const reason = `The run has only ${nodes.length} of ${minNodes} nodes.`;
    return { ...requirementMissed(reason, place), shortfall: { kind: "fewNodes" } };
  }
  const [log = emptyLog, ...others] = nodes.map((node) => node.log);
  let count = 0;
  const end = Math.min(lastIndex(log), ...others.map(lastIndex));
  for (let index = 1; index <= end; index++) {
    const entry = entryAt(log, index);
    const isEverywhere = others.every((other) => {
      // If an entry is no longer in the log of a node, the node has it in a snapshot.
      const theirs = entryAt(other, index);
      return !entry || !theirs || theirs.term === entry.term;
    });
    if (isEverywhere && (entry === undefined || isSubmitted(entry))) count++;
  }
  // The nodes may store entries in messages that we cannot read.
  if (count === 0 && isRunOfOwnNodes(run)) {
    return requirementUnchecked(
      "The messages of the run show no entry that every node holds.",
      place,
    );
  }
  // The leader of another program may never commit an entry that every node holds.
  const state = isRunOfOwnNodes(run) ? "stored" : "committed";
  return checkEntryCount({ count, lacking: lackingIn(nodes, named) }, entries, place, state);
}

function lackingIn(
  nodes: readonly NodeView[],
  named: (node: NodeId) => string,
): LackingNodes | undefined {
  const lastTermOf = ({ log }: NodeView) => entryAt(log, lastIndex(log))?.term ?? 0;
  const { log: newest } = nodes.reduce((one, other) =>
    (lastTermOf(other) - lastTermOf(one) || lastIndex(other.log) - lastIndex(one.log)) > 0
      ? other
      : one,
  );
  for (let index = 1; index <= lastIndex(newest); index++) {
    const entry = entryAt(newest, index);
    if (entry === undefined || !isSubmitted(entry)) continue;
    const without = nodes
      .filter(
        ({ log }) => index > lastIndex(log) || (entryAt(log, index) ?? entry).term !== entry.term,
      )
      .map(({ id, life }) => ({ name: named(id), isDown: life.kind !== "running" }));
    if (without.length > 0) return { index, nodes: without };
  }
  return undefined;
}
