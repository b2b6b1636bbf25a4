import { emptyLog, paperTiming, type NodeId } from "../../../../src/raft/index.ts";
import {
  emptyView,
  viewAfter,
  type ClusterHappening,
  type ClusterView,
  type NodeHappening,
} from "../../../../src/trace/index.ts";

export const members = [1, 2, 3].map((number) => {
  return { id: `n${number}`, name: `node${number}`, address: `127.0.0.1:${7999 + number}` };
});

export type Happening = ClusterHappening | readonly [NodeId, NodeHappening];

/** A cluster of three nodes in term 3, led by node2, after these events. */
export function viewOf(...happenings: Happening[]): ClusterView {
  const saved = { currentTerm: 2, votedFor: null, log: emptyLog };
  const started = members.map(({ id }): Happening => {
    const ids = members.map((member) => member.id);
    return [
      id,
      { kind: "started", members: ids, timing: paperTiming, seed: 1, saved, action: null },
    ];
  });
  const elected: Happening[] = [
    ...members.map(({ id }): Happening => [id, { kind: "termChanged", term: 3 }]),
    ["n2", { kind: "voted", candidate: "n2", term: 3 }],
    ["n2", { kind: "roleChanged", role: "leader", term: 3 }],
    ["n2", { kind: "committed", index: 7 }],
  ];
  return [...started, ...elected, ...happenings].reduce((view, happening, seq) => {
    return "kind" in happening
      ? viewAfter(view, { seq, time: 0, node: null, ...happening })
      : viewAfter(view, { seq, time: 0, node: happening[0], ...happening[1] });
  }, emptyView);
}

export const crashed = { kind: "crashed", unsaved: 0, action: null } as const;
