import assert from "node:assert/strict";
import { test } from "node:test";
import { submittedCount } from "../../../../../src/cluster/index.ts";
import {
  compacted,
  logOf,
  simpleConfiguration,
  type Entry,
} from "../../../../../src/raft/index.ts";
import { timerText } from "../../../../../src/views/panel/cluster/node-status.ts";
import type { PanelPicture } from "../../../../../src/views/panel/index.ts";
import { SampleCluster } from "../../../../support/sample-pictures.ts";
import { wholeHeadline } from "../../panel/pictures.ts";

function pictureOf(cluster: SampleCluster): PanelPicture {
  const update = cluster.update();
  assert(update.kind === "opened");
  return update.picture;
}

/** The headline, and the label of each node that is down. */
function textOf(cluster: SampleCluster): string {
  const picture = pictureOf(cluster);
  const labels = picture.nodes
    .filter(({ life }) => life !== "running")
    .map((node) => timerText(node, picture, 0));
  return [wholeHeadline(picture), ...labels].join(" ");
}

/** Two leaders append an empty and a submitted entry each. The first leader is down. */
function twoLeaders() {
  const cluster = new SampleCluster(3, 4);
  cluster.elect();
  const [first, elected] = [cluster.leader ?? "", cluster.history.count];
  cluster.submit(1, 3000);
  cluster.act({ kind: "crash", node: first });
  cluster.elect();
  cluster.submit(1, 100);
  const waiting = cluster.history.count;
  cluster.run(3000);
  return { cluster, first, elected, waiting };
}

test("the headline speaks only of submitted entries, now and in the past", () => {
  const { cluster, elected, waiting } = twoLeaders();
  assert.match(textOf(cluster), / x=2 is committed at index 4\..* keeps log up to 2$/);
  cluster.session.seek(waiting);
  assert.match(textOf(cluster), /term \d\. x=2 is on node\d, and needs 1 more copy\./);
  cluster.session.seek(elected);
  assert.match(textOf(cluster), /leads term \d\. .* No submitted entries yet\./);
  assert.deepEqual(pictureOf(cluster).logTable.commands, ["no-op"]);
});

test("the length of a whole log comes with the number of its submitted entries", () => {
  const { cluster, first } = twoLeaders();
  cluster.act({ kind: "restart", node: first });
  cluster.run(10);
  assert.match(cluster.session.textOf(first) ?? "", /2 entries \(1 submitted\)/);
  const started = pictureOf(cluster).events.findLast(({ icon }) => icon === "start");
  assert.match(started?.text ?? "", /with 2 entries \(1 submitted\)$/);
});

test("of another program the panel gives indexes, and counts submitted entries only for raftos", () => {
  const { cluster, elected } = twoLeaders();
  const textWith = (wire: string) => {
    cluster.source = {
      ...cluster.source,
      isObserved: true,
      about: { kind: "ownNodes", name: "lab", wire },
    };
    return textOf(cluster);
  };
  assert.match(textWith("grpc"), /Committed up to index 4\..* had log up to 2$/);
  assert.match(textWith("raftos"), /Committed up to index 4\./);
  cluster.session.seek(elected);
  assert.match(textWith("grpc"), /Committed up to index 1\./);
  assert.match(textWith("raftos"), /No submitted entries yet\./);
});

const command: Entry = { kind: "command", term: 1, command: '{"x": 1}' };

test("an empty entry and a change of the members are not submitted", () => {
  const members = {
    kind: "configuration",
    term: 1,
    configuration: simpleConfiguration(["n1"]),
  } as const;
  const log = logOf([{ kind: "noOp", term: 1 }, command, members, { ...command, command: "{}" }]);
  assert.equal(submittedCount(log), 1);
});

test("no count is given of entries that only a snapshot has, or of a very long log", () => {
  const log = logOf([command, command]);
  assert.equal(submittedCount(compacted(log, 1)), null);
  assert.equal(submittedCount(log, 3), null);
  assert.equal(submittedCount(logOf(Array.from({ length: 2001 }, () => command))), null);
});
