import assert from "node:assert/strict";
import { test } from "node:test";
import { createHeadline, headlineText } from "../../../../../src/views/panel/cluster/headline.ts";
import { labelledSides } from "../../../../../src/views/panel/cluster/partition.ts";
import type { PanelPicture } from "../../../../../src/views/panel/index.ts";
import { rowNotes } from "../../../../../src/views/panel/log-table/labels.ts";
import { logTableModel } from "../../../../../src/views/panel/log-table/model.ts";
import { nodeBadge } from "../../../../../src/views/panel/ring/node-badge.ts";
import { SampleCluster } from "../../../../support/sample-pictures.ts";

// All parts of the panel must say the same about one moment.

function pictureOf(cluster: SampleCluster): PanelPicture {
  const update = cluster.update();
  assert(update.kind === "opened");
  return update.picture;
}

function electedCluster(): { readonly cluster: SampleCluster; readonly leader: string } {
  const cluster = new SampleCluster(3, 7);
  cluster.elect();
  return { cluster, leader: cluster.leader ?? assert.fail() };
}

test("an entry is doomed once a committed entry excludes it, wherever the table's window is", () => {
  const { cluster, leader } = electedCluster();
  const shown = (columns: number) => {
    cluster.session.request({ kind: "look", first: null, columns });
    const picture = pictureOf(cluster);
    const row = logTableModel(picture).rows.find(({ key }) => key === leader) ?? assert.fail();
    const badge = nodeBadge(row.node, picture, undefined, picture.clock.time);
    const [note] = rowNotes(row);
    const signs = row.cells.map(({ isDoomed }) => (isDoomed ? "x" : ".")).join("");
    return [signs, badge?.kind === "entry" && badge.status, note];
  };
  cluster.act({ kind: "partition", groups: [[cluster.follower(0), cluster.follower(1)]] });
  cluster.submit(8, 10);
  assert.deepEqual(shown(9), [".........", "uncommitted", undefined]);
  cluster.run(60_000, () => cluster.leader !== leader);
  cluster.run(5000);
  assert.deepEqual(shown(9), [".xxxxxxxx", "doomed", "to be deleted"]);
  assert.deepEqual(shown(4), ["xxxx", "doomed", "to be deleted"]);
});

test("links that lose every message are cut for the headline, the ring and the entry's card", () => {
  const { cluster, leader } = electedCluster();
  const lost = { kind: "disturb", delay: { min: 0, max: 0 }, loss: 1 } as const;
  cluster.act({ ...lost, from: leader, to: null });
  cluster.act({ ...lost, from: null, to: leader });
  cluster.submit(1, 100);
  cluster.session.select({ kind: "entry", index: 2 });
  const picture = pictureOf(cluster);
  assert.match(headlineText(createHeadline(picture)), /has no majority/);
  assert.deepEqual(
    labelledSides(picture)
      .map(({ label }) => label)
      .toSorted(),
    ["majority: 2 of 3", "minority: 1 of 3"],
  );
  assert(picture.detail?.kind === "entry");
  assert.match(
    picture.detail.why.map(({ text }) => text).join(" "),
    /from the leader (is|are) cut/,
  );
});
