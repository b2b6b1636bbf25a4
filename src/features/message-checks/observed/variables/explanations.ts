import type { LogIndex, Millis } from "../../../../raft/index.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { NodeNumber, ObservedVariables } from "../model/facts.ts";
import { endsWithComplaint, needsWithoutMessages } from "../model/detector-needs.ts";
import { indexText, variableWriteClue } from "../model/node-variables.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import type { Panic } from "../model/program-faults.ts";
import { logEndText } from "../model/sent-value-text.ts";
import { faultsIn, hasTesterComplaint } from "../model/test-end.ts";

// Programs that pass every test have these states, too. So each is named only after the failure that it explains.

/** The next request mends a follower's commitIndex. A fall that lasts this long is not mended. */
const lasting: Millis = 500;

interface Fall {
  readonly from: LogIndex;
  readonly time: Millis;
  readonly finding: ObservedFinding;
}

/** Explains a committed entry for which the tester has waited in vain. */
export const commitIndexNeverFalls: ObservedDetector = {
  id: "commit-never-goes-back",
  needs: needsWithoutMessages({
    variables: ["commitIndex"],
    ending: endsWithComplaint("noAgreement"),
  }),
  watch({ variables, services, past }) {
    /** The falls that their nodes have not made up for. */
    const falls = new Map<NodeNumber, Fall>();
    return (fact, found, at) => {
      if (fact.kind === "appeared") falls.delete(fact.node);
      const step = variables.stepIn(fact);
      const commit = step && variables.commitIn(step);
      if (step !== undefined && commit !== undefined) {
        const [{ node }, { name, from, to }] = [step, commit];
        if (to >= (falls.get(node)?.from ?? Infinity)) falls.delete(node);
        if (to > from || falls.has(node)) return;
        const text = `node ${node} commits entry ${from}, then lowers ${commit.text}, and does not commit entry ${from} again`;
        const hint = {
          text,
          advice: "commitIndex must never decrease",
          certainty: "likely",
        } as const;
        const blame = { about: "fall", call: null, node, at, clues: [variableWriteClue(name, at)] };
        falls.set(node, { from, time: fact.time, finding: { ...hint, ...blame } });
      }
      const calm = hasTesterComplaint(fact, "noAgreement") ? past.calm : undefined;
      if (calm === undefined) return;
      for (const [node, { from, time, finding }] of falls) {
        const hasLasted = calm.nodes.includes(node) && calm.until - time >= lasting;
        const isEntryAwaited = calm.nodes.some((each) => services.of(each).lastApplied < from);
        if (hasLasted && isEntryAwaited) found(finding);
      }
    };
  },
};

interface Outside {
  readonly node: NodeNumber;
  readonly value: number;
  readonly index: LogIndex;
  /** The last index that the variable may name beyond the log: nextIndex names the entry after it. */
  readonly beyond: number;
  readonly finding: ObservedFinding;
}

/** Explains a panic at an index. The variable must have been outside the log from its write to the panic. */
export const indexIsInLog: ObservedDetector = {
  id: "index-is-in-log",
  needs: needsWithoutMessages({
    variables: ["commitIndex"],
    ending: (end) => faultsIn(end, "panic").length > 0,
  }),
  watch(cluster) {
    const outside = new Map<string, Outside>();
    return (fact, found, at) => {
      if (fact.kind === "appeared") {
        for (const [key, { node }] of outside) if (node === fact.node) outside.delete(key);
      }
      for (const panic of faultsIn(fact, "panic")) {
        const cause = [...outside.values()].findLast((each) => explains(each, panic, cluster));
        if (cause !== undefined) found(cause.finding);
      }
      const step = cluster.variables.stepIn(fact);
      const shift = step?.now.indexShift;
      if (step === undefined || shift === undefined) return;
      const [{ node }, earlier] = [step, indexesIn(step.before)];
      for (const [position, { name, item, value, beyond }] of indexesIn(step.now).entries()) {
        if (value === earlier[position]?.value || item === node) continue;
        const [key, index] = [`${node} ${name} ${item}`, value + shift];
        outside.delete(key);
        if (!isOutside({ node, index, beyond }, cluster)) continue;
        const variable = item === undefined ? name : `${name} for node ${item}`;
        const end = logEndText({ index: cluster.logOf(node)?.lastIndex ?? 0 });
        const log = index < beyond ? "no entry comes before that" : `its log ${end}`;
        const text = `node ${node} sets ${variable} to ${indexText(value, index)}, but ${log}`;
        const blame = {
          about: "index",
          call: null,
          node,
          at,
          clues: [variableWriteClue(name, at, item)],
        };
        const finding = { text, certainty: "likely", ...blame } as const;
        outside.set(key, { node, value, index, beyond, finding });
      }
    };
  },
};

function indexesIn({ commitIndex, lastApplied, nextIndex }: ObservedVariables) {
  const { name = "", value: values = [] } = nextIndex ?? {};
  return [
    ...[commitIndex, lastApplied].flatMap((each) => {
      return each === undefined ? [] : [{ ...each, item: undefined, beyond: 0 }];
    }),
    ...values.map((value, item) => ({ name, item, value, beyond: 1 })),
  ];
}

function isOutside(
  { node, index, beyond }: Pick<Outside, "node" | "index" | "beyond">,
  cluster: ObservedCluster,
): boolean {
  return index < beyond || index > (cluster.logOf(node)?.lastIndex ?? Infinity) + beyond;
}

function explains(each: Outside, panic: Panic, cluster: ObservedCluster): boolean {
  const number = /out of range \[:?(-?\d{1,9})/.exec(panic.message)?.[1];
  const mayBeSameNode = (panic.node ?? each.node) === each.node;
  if (number === undefined || !mayBeSameNode || !isOutside(each, cluster)) return false;
  const [missed, position] = [Number(number), each.value - panic.snapshot];
  if (each.beyond > 0) return missed === position || missed === position - 1;
  // A loop up to commitIndex fails at the first entry that is missing.
  const last = cluster.logOf(each.node)?.lastIndex ?? 0;
  return missed >= position - (each.index - last) && missed <= position + 1;
}
