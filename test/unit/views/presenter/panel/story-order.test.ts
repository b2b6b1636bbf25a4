import assert from "node:assert/strict";
import { test } from "node:test";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { SampleCluster } from "../../../../support/sample-pictures.ts";
import { pictureOf, rowsOf } from "../../../../support/sample-stories.ts";

/** Quick submits, with crashes and partitions between them, so that one commit often takes several entries along. */
function randomRun(seed: number): SampleCluster {
  const random = new RandomGenerator(seed);
  const cluster = new SampleCluster(3, seed);
  cluster.elect();
  for (let turn = 0; turn < 20; turn++) {
    const node = `n${1 + random.below(3)}`;
    const fault = random.below(12);
    if (fault === 0) cluster.act({ kind: "crash", node });
    if (fault === 1) cluster.act({ kind: "timeOut", node });
    if (fault > 8) cluster.act({ kind: "restart", node });
    cluster.submit(1, 60 + random.below(random.below(4) === 0 ? 4000 : 100));
  }
  cluster.run(5000);
  return cluster;
}

test("the story lists commits by index, live and in the past", () => {
  let together = 0;
  for (let seed = 0; seed < caseCount(60); seed++) {
    const cluster = randomRun(seed);
    const { history, session } = cluster;
    for (const share of [0.5, 0.8, 1]) {
      session.seek(Math.round(share * history.count));
      const update = cluster.update();
      assert(update.kind === "opened");
      const rows = (update.picture.episodes ?? []).filter(({ entry }) => entry?.isCommitted);
      const indexes = rows.map(({ seq }) => {
        const event = history.eventBefore(seq);
        return event?.kind === "appended" ? event.first : assert.fail();
      });
      const sorted = indexes.toSorted((one, other) => one - other);
      assert.deepEqual(indexes, sorted, `seed ${seed} at ${session.seq}`);
      together += rows.length - new Set(rows.map(({ saidAt }) => saidAt)).size;
    }
  }
  assert(together > 0, "no commit took several entries along");
});

test("elections without a majority keep their reason, and stand before the restart that ends them", () => {
  let lateVotes = 0;
  for (let seed = 0; seed < caseCount(120); seed++) {
    const cluster = new SampleCluster(5, seed);
    cluster.elect();
    const down = [cluster.leader ?? assert.fail(), cluster.follower(0), cluster.follower(1)];
    for (const node of down) cluster.act({ kind: "crash", node });
    cluster.run(20_000);
    cluster.act({ kind: "restart", node: down[0] ?? assert.fail() });
    cluster.elect();
    const rows = rowsOf(cluster);
    const restart = rows.findIndex((row) => row.includes("restarts"));
    const isRight = /^\d+ elections fail: no majority is up$/.test(rows[restart - 1] ?? "");
    assert(isRight, `seed ${seed}:\n${rows.join("\n")}`);
    const { list } = cluster.history.episodesAt(cluster.history.count);
    const at = list.findIndex(({ kind }) => kind === "restart");
    if (list[at - 1]?.kind === "elections" && list[at - 2]?.kind === "elections") lateVotes++;
  }
  assert(lateVotes > 0, "no election that began before the restart failed after it");
});

test("a step with only routine events is told by the last of them, and not by the resume that began it", () => {
  const cluster = new SampleCluster(2, 1);
  const { session, history } = cluster;
  cluster.elect();
  cluster.submit(1, 1);
  cluster.run(1000, () => [...history.view.nodes.values()].every(({ log }) => log.length === 2));
  cluster.act({ kind: "pause" });
  cluster.act({ kind: "resume" });
  cluster.run(1000);
  const resumed = history.events(0, history.count).find(({ kind }) => kind === "resumed");
  session.seek(resumed?.seq ?? assert.fail());
  session.stepWhole(1);
  assert.match(pictureOf(cluster).event?.text ?? "", /AppendEntriesReply: match 2$/);
});

test("a step is told by its news, and a single event as it is", () => {
  const cluster = new SampleCluster(9, 1);
  cluster.elect();
  const { session, history } = cluster;
  const start = history.count;
  cluster.submit(1, 4000);
  session.seek(start);
  session.stepWhole(1);
  session.stepWhole(1);
  assert.match(pictureOf(cluster).event?.text ?? "", /^node\d appends x=0 at index 2$/);
  session.step(-1);
  session.step(1);
  assert.match(pictureOf(cluster).event?.text ?? "", /AppendEntries/);
});
