import assert from "node:assert/strict";
import { test } from "node:test";
import { linkLabel, linkState } from "../../../../../src/views/panel/cluster/link-status.ts";
import type {
  NodePicture,
  PanelPicture,
} from "../../../../../src/views/panel/protocol/protocol.ts";
import { nodeWithEntries, picture, wholeHeadline } from "../pictures.ts";

const leading = { role: "leader", currentTerm: 4 } as const;
const ids = ["n1", "n2", "n3", "n4", "n5"];

/** Five nodes that hold three entries. */
function nodes(more: Readonly<Record<string, Partial<NodePicture>>> = { n1: leading }) {
  return ids.map((id) => nodeWithEntries(id, 3, 3, { currentTerm: 4, ...more[id] }));
}

/** Cut links: `n1-n2` is cut both ways, `n1>n2` only from n1 to n2. */
function cuts(...links: readonly string[]): PanelPicture["cutLinks"] {
  return links.flatMap((link) => {
    const [from = "", to = ""] = link.split(/[->]/);
    return link.includes(">")
      ? [{ from, to }]
      : [
          { from, to },
          { from: to, to: from },
        ];
  });
}

/** Cuts all links between these groups. */
function apart(...groups: readonly (readonly string[])[]): PanelPicture["cutLinks"] {
  return groups.flatMap((group, at) =>
    groups.slice(at + 1).flatMap((other) => {
      return cuts(...group.flatMap((one) => other.map((another) => `${one}-${another}`)));
    }),
  );
}

test("a leader that is cut off with one other commits nothing", () => {
  const cutLinks = apart(["n1", "n2"], ["n3", "n4", "n5"]);
  assert.equal(
    wholeHeadline(picture(nodes(), { cutLinks })),
    "node1 leads term 4. The leader has no majority. node1 is cut off with node2. Committed up to index 3.",
  );
  assert.match(
    wholeHeadline(picture(nodes(), { cutLinks: apart(["n1"], ["n2", "n3", "n4", "n5"]) })),
    /node1 is cut off\./,
  );
});

test("a leader is not cut off with a node that is down", () => {
  const cutLinks = apart(["n1", "n2"], ["n3", "n4", "n5"]);
  const shown = nodes({ n1: leading, n2: { life: "crashed" } });
  assert.match(wholeHeadline(picture(shown, { cutLinks })), /node1 is cut off\. node2 is down/);
});

test("an old leader on the smaller side is called stale, beside the new one", () => {
  const cutLinks = apart(["n1", "n2"], ["n3", "n4", "n5"]);
  const newer = { currentTerm: 5 };
  const shown = nodes({ n1: leading, n3: { ...leading, ...newer }, n4: newer, n5: newer });
  assert.equal(
    wholeHeadline(picture(shown, { cutLinks })),
    "node3 leads term 5. node1 is a stale leader of term 4. One crash can stop all commits. Committed up to index 3.",
  );
});

test("where no side has a majority nobody can be elected", () => {
  const cutLinks = apart(["n1", "n2"], ["n3", "n4"], ["n5"]);
  assert.match(
    wholeHeadline(picture(nodes(), { cutLinks })),
    /cut off with node2\. Without a majority, nothing can be committed\./,
  );
  assert.equal(
    wholeHeadline(picture(nodes({}), { cutLinks })),
    "No leader. No node can reach a majority, so none can be elected.",
  );
});

test("a leader that reaches too few, though the cluster is in one piece, is not called cut off", () => {
  const cutLinks = cuts("n1-n2", "n1-n3", "n1-n4");
  assert.match(
    wholeHeadline(picture(nodes(), { cutLinks })),
    /Too few voters can answer node1\. node2 gets no messages/,
  );
});

test("cuts are not blamed if too few nodes are up for a majority", () => {
  const down = { life: "crashed" } as const;
  const shown = nodes({ n1: leading, n3: down, n4: down, n5: down });
  for (const cutLinks of [apart(["n1", "n2", "n3"], ["n4", "n5"]), cuts("n1-n5")])
    assert.equal(wholeHeadline(picture(shown, { cutLinks })), wholeHeadline(picture(shown)));
});

test("a link that is cut one way is told by who hears whom", () => {
  assert.match(
    wholeHeadline(picture(nodes(), { cutLinks: cuts("n1>n2") })),
    /node2 gets no messages from node1\. The cluster can survive at least 1 crash\./,
  );
  assert.match(
    wholeHeadline(picture(nodes(), { cutLinks: cuts("n2>n1") })),
    /node1 gets no replies from node2\./,
  );
  assert.doesNotMatch(wholeHeadline(picture(nodes(), { cutLinks: cuts("n2>n3") })), /hear/);
});

test("late and lost messages are told by where they are", () => {
  const noDelay = { min: 0, max: 0 };
  const late = { delay: { min: 300, max: 900 }, loss: 0 };
  const notesWith = (...disturbances: PanelPicture["disturbances"]) =>
    wholeHeadline(picture(nodes(), { disturbances })).replace(
      /^.*term 4\. | The cluster can survive.*/g,
      "",
    );
  assert.equal(
    notesWith({ from: null, to: null, ...late }),
    "Messages on all links: delayed by 300 to 900 ms.",
  );
  assert.equal(
    notesWith({ from: "n1", to: "n2", delay: noDelay, loss: 0.2 }),
    "Messages between node1 and node2: 20% lost.",
  );
  assert.equal(
    notesWith({ from: "n1", to: "n2", ...late }, { from: "n3", to: "n2", ...late }),
    "Messages on 2 links are late or lost.",
  );
  // One link is an exception from the rule for all others.
  assert.equal(
    notesWith({ from: null, to: null, ...late }, { from: "n1", to: "n2", delay: noDelay, loss: 0 }),
    "Messages on 10 links are late or lost.",
  );
});

test("a link says how it is, each way where the two differ", () => {
  const shown = picture(nodes(), { cutLinks: cuts("n1-n2", "n3>n4") });
  const label = (from: string, to: string) => {
    return linkLabel(shown, { from, to }, (id) => id.replace("n", "node"));
  };
  assert.equal(label("n1", "n2"), "Link between node1 and node2: cut: no messages get through");
  assert.equal(
    label("n3", "n4"),
    "Link from node3 to node4: cut: no messages get through; back: normal",
  );
  assert.equal(label("n4", "n5"), "Link between node4 and node5: normal");
  const states = [
    ["n1", "n2"],
    ["n3", "n4"],
    ["n4", "n5"],
  ].map(([from = "", to = ""]) => linkState(shown, { from, to }));
  assert.deepEqual(states, ["cut", "cutOneWay", "whole"]);
});

test("a cluster in which only the leader reaches the others does not survive every crash", () => {
  const cutLinks = apart(["n2"], ["n3"], ["n4"], ["n5"]);
  assert.match(wholeHeadline(picture(nodes(), { cutLinks })), /One crash can stop all commits\./);
});

test("a link that loses every message counts as cut", () => {
  const disturbances = [{ from: null, to: null, delay: { min: 0, max: 0 }, loss: 1 }];
  assert.match(
    wholeHeadline(picture(nodes(), { disturbances })),
    /has no majority\..* 100% lost\./,
  );
});
