import { emptyLog, entryAt, lastIndex, type Entry, type NodeId } from "../../../raft/index.ts";
import type { BookRuleId } from "../../../rules/index.ts";
import type { OpenedRun } from "../../../sources/saved/index.ts";
import type { NodeView } from "../../../trace/index.ts";
import type { ClusterRequirementId } from "../task.ts";
import { countFound, type LackingNodes } from "./count.ts";
import type { Wanted } from "./entries.ts";
import { met, missed, partly, untold, type RequirementEvidence } from "./found.ts";
import { partitionIn } from "./partition.ts";

type Run = Extract<OpenedRun, { readonly kind: "run" }>;

/** Judges each requirement by a saved run. `file` is the path of the run. */
export function foundInRun(
  run: Run,
  file: string,
  wanted: Wanted,
): Readonly<Record<ClusterRequirementId, RequirementEvidence>> {
  const place = { file, line: null };
  const named = (node: NodeId): string => {
    return run.members.find(({ id }) => id === node)?.name ?? node.replace(/^n(?=\d+$)/, "node");
  };
  const leaders = leadersOf(run);
  const broken = brokenIn(run);
  const rule = (
    isAbout: (id: string) => boolean,
    otherwise: RequirementEvidence,
  ): RequirementEvidence => {
    const found = broken.find(({ id }) => isAbout(id));
    return { ...(found === undefined ? otherwise : missed(found.text)), place };
  };
  return {
    leader:
      leaders.first === null
        ? missed("No leader was elected in the saved run.", place)
        : met(`${named(leaders.first)} was leader in the saved run.`, place),
    crash: crashFound(leaders, named, place),
    partition: { ...partitionIn(run.history), place },
    entries: entriesFound(run, wanted, named, place),
    agree: rule((id) => aboutLogs.has(id), unbrokenAgreement(run)),
    rules: rule((id) => !aboutLogs.has(id), unbrokenRules(run, leaders)),
  };
}

/** Of a student's own nodes we know only what their messages show. */
function isOfOwnNodes({ about }: Run): boolean {
  return about?.run?.kind === "ownNodes";
}

function brokenIn(run: Run): readonly { readonly id: string; readonly text: string }[] {
  const proved = run.history.findings
    .filter(({ certainty }) => certainty === "proved")
    .map(({ rule, code, text }) => ({ id: rule ?? code, text }));
  if (isOfOwnNodes(run)) return proved;
  const broken = [...run.verdicts].flatMap(([id, verdict]) =>
    verdict.kind === "broken" ? [{ id, text: verdict.finding.text }] : [],
  );
  // The recorder of a Go test saw more than the trace holds, such as what each node has saved.
  return run.about?.run?.kind === "recording" ? [...broken, ...proved] : broken;
}

function unbrokenAgreement(run: Run): RequirementEvidence {
  if (!isOfOwnNodes(run)) return met("The logs agree in the saved run.");
  return nodesAtEnd(run).filter(({ log }) => lastIndex(log) > 0).length < 2
    ? untold("The messages of the saved run show fewer than two logs to compare.")
    : met("The logs agree, as far as the messages of the saved run show them.");
}

function unbrokenRules(run: Run, { first }: Leaders): RequirementEvidence {
  if (!isOfOwnNodes(run)) return met("The saved run breaks no rule.");
  return first === null
    ? untold("No leader was seen in the saved run, so the rules cannot be judged.")
    : met("The messages of the saved run show no broken rule.");
}

function nodesAtEnd({ history }: Run): readonly NodeView[] {
  return [...history.moment(history.count).view.nodes.values()];
}

/** These checks compare the data that nodes hold. All other checks are about how a node acts. */
const aboutLogs: ReadonlySet<string> = new Set<BookRuleId>([
  "log-matching",
  "same-state",
  "state-machine-safety",
  "commits-agree",
]);

/** The leaders of a run. A field is null if there was no such leader. */
interface Leaders {
  readonly first: NodeId | null;
  /** Another node that became leader later. */
  readonly other: NodeId | null;
  /** The leader that crashed, and the next leader after it. */
  readonly crashed: NodeId | null;
  readonly next: NodeId | null;
}

function leadersOf({ history }: Run): Leaders {
  const { start, count } = history;
  const { nodes } = history.moment(start.seq).view;
  const leading = new Set<NodeId>();
  for (const { id, role } of nodes.values()) if (role === "leader") leading.add(id);
  let [first = null] = leading;
  let other: NodeId | null = null;
  let crashed: NodeId | null = null;
  for (const event of history.events(start.seq, count)) {
    if (event.kind === "testBegan") {
      // Each test has a new cluster.
      leading.clear();
      [first, other, crashed] = [null, null, null];
    } else if (event.kind === "roleChanged" && event.role === "leader") {
      const { node } = event;
      leading.add(node);
      first ??= node;
      if (node !== first) other = node;
      if (crashed !== null && node !== crashed) return { first, other, crashed, next: node };
    } else if (event.kind === "roleChanged") leading.delete(event.node);
    else if (event.kind === "crashed" || event.kind === "failed") {
      if (leading.delete(event.node)) crashed = event.node;
    }
  }
  return { first, other, crashed, next: null };
}

function crashFound(
  { first, other, crashed, next }: Leaders,
  named: (node: NodeId) => string,
  place: { readonly file: string; readonly line: null },
): RequirementEvidence {
  if (crashed !== null) {
    const begins = `${named(crashed)} crashed as leader in the saved run`;
    if (next !== null) return met(`${begins}, and ${named(next)} was elected next.`, place);
    return partly(1 / 2, `${begins}, but no other node became leader after it.`, place);
  }
  if (first === null || other === null) {
    return missed("No leader crashed in the saved run.", place);
  }
  const change = `${named(other)} became leader after ${named(first)} in the saved run`;
  return partly(1 / 2, `${change}, but no node crashed while it was leader.`, place);
}

function entriesFound(
  run: Run,
  { nodes: least, entries }: Wanted,
  named: (node: NodeId) => string,
  place: { readonly file: string; readonly line: null },
): RequirementEvidence {
  const nodes = nodesAtEnd(run);
  if (run.history.isObserved && !isOfOwnNodes(run)) {
    return untold("A recorded test does not show the whole log of each node.", place);
  }
  if (nodes.length < least) {
    const reason = `The saved run has only ${nodes.length} of ${least} nodes.`;
    return { ...missed(reason, place), shortfall: { kind: "fewNodes" } };
  }
  const [log = emptyLog, ...others] = nodes.map((node) => node.log);
  let count = 0;
  for (let index = 1; index <= lastIndex(log); index++) {
    const entry = entryAt(log, index);
    const isEverywhere = others.every((other) => {
      // If an entry is no longer in the log of a node, the node has it in a snapshot.
      const theirs = entryAt(other, index);
      return index <= lastIndex(other) && (!entry || !theirs || theirs.term === entry.term);
    });
    if (isEverywhere && (entry === undefined || isOfClient(entry))) count++;
  }
  // The nodes may store entries in messages that we cannot read.
  if (count === 0 && isOfOwnNodes(run)) {
    return untold("The messages of the saved run show no entry that every node holds.", place);
  }
  return countFound({ count, lacking: lackingIn(nodes, named) }, entries, place);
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
    if (entry === undefined || !isOfClient(entry)) continue;
    const without = nodes
      .filter(
        ({ log }) => index > lastIndex(log) || (entryAt(log, index) ?? entry).term !== entry.term,
      )
      .map(({ id, life }) => ({ name: named(id), isDown: life.kind !== "running" }));
    if (without.length > 0) return { index, nodes: without };
  }
  return undefined;
}

function isOfClient(entry: Entry): boolean {
  return entry.kind === "command" && entry.command !== "{}";
}
