import assert from "node:assert/strict";
import { test } from "node:test";
import { lastIndex, lastTerm, type RaftState } from "../../../../../src/raft/index.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import type { PanelPicture } from "../../../../../src/views/panel/index.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { SampleRun } from "../../../../support/sample-pictures.ts";
import { simulateRun } from "../../../run/history/runs.ts";
import { longTest } from "../../../../support/long-test.ts";

// The changes are taken from the simulator's own nodes. The first click is on the node, and the second on its card.

const variables: Record<string, (state: RaftState) => unknown> = {
  role: ({ role }) => role.kind,
  term: ({ currentTerm }) => currentTerm,
  vote: ({ votedFor, currentTerm }) => votedFor && `${votedFor} ${currentTerm}`,
  log: ({ log }) => `${lastIndex(log)} ${lastTerm(log)}`,
  "commit index": ({ commitIndex }) => commitIndex,
};

const causeTexts: Partial<Record<TraceEvent["kind"], string>> = {
  woke: "its timer",
  timedOut: "a forced timeout",
  requested: "a client's entry",
  membershipRequested: "a change of members",
  saved: "its own write to disk",
  started: "its restart",
};

function pictureAfter(sample: SampleRun, request: unknown): PanelPicture {
  sample.session.request(request);
  const update = sample.update();
  assert(update.kind === "opened");
  return update.picture;
}

function checkChange(
  sample: SampleRun,
  node: string,
  variable: string,
  events: readonly TraceEvent[],
): string {
  const seq = (events.at(-1)?.seq ?? 0) + 1;
  sample.session.seek(seq);
  const card = pictureAfter(sample, { kind: "select", selection: { kind: "node", node } }).detail;
  assert(card?.kind === "node");
  const cause =
    card.causes?.find(({ name }) => name.split(", ").includes(variable)) ??
    assert.fail(`no cause of the ${variable}`);
  const input =
    events.find((event) => event.seq + 1 === cause.seq) ??
    assert.fail("the cause is of another step");
  assert.equal(input.node, node);
  const { detail, clock } = pictureAfter(sample, {
    kind: "explain",
    seq: cause.seq,
    travels: false,
  });
  if (input.kind === "received") {
    assert(detail?.kind === "message" && detail.flight.id === input.id && clock.seq === seq);
    assert(cause.text.startsWith(`${detail.flight.kind} from `));
    assert(
      detail.effects.some(([, effect]) => effect.includes("→")) ||
        (variable === "role" && detail.why.length > 0),
    );
  } else if (input.kind === "started") {
    assert.deepEqual([cause.text, detail?.kind, clock.seq], [causeTexts.started, "restart", seq]);
  } else assert.deepEqual([cause.text, clock.seq], [causeTexts[input.kind], cause.seq]);
  return `${variable} ${input.kind}`;
}

longTest(
  "from each change of a node's role, term, vote, log or commit index, its cause is two clicks away",
  () => {
    const seen = new Set<string>();
    for (let seed = 0; seed < caseCount(24); seed++) {
      const run = simulateRun(seed, 20, true, seed % 3 === 2, false, {
        isByUser: true,
        changesMembers: seed % 4 === 1,
      });
      const sample = new SampleRun(run.first);
      for (const event of run.events) sample.history.take(event);
      const last = new Map<string, RaftState>();
      for (const [at, { seq, states }] of run.stops.entries()) {
        const events = run.events.slice(run.stops[at - 1]?.seq, seq);
        for (const [node, state] of states) {
          const before = last.get(node) ?? state;
          last.set(node, state);
          for (const [name, valueOf] of Object.entries(variables))
            if (valueOf(before) !== valueOf(state))
              seen.add(checkChange(sample, node, name, events));
        }
      }
    }
    const wanted = [
      "role received",
      "role woke",
      "role started",
      "term received",
      "term woke",
      "term timedOut",
      "vote received",
      "log received",
      "log requested",
      "commit index received",
      "commit index started",
    ];
    assert.deepEqual(
      wanted.filter((each) => !seen.has(each)),
      [],
    );
  },
);

test("every deletion has a row, whose click opens the AppendEntries that caused it", () => {
  let count = 0;
  for (let seed = 0; seed < caseCount(60); seed++) {
    const run = simulateRun(seed, 60);
    const sample = new SampleRun(run.first);
    for (const event of run.events) sample.history.take(event);
    for (const { seq, node } of run.events.filter(({ kind }) => kind === "truncated")) {
      const { episodes } = pictureAfter(sample, { kind: "seek", seq: seq + 1 });
      const row = episodes?.find(
        ({ saidAt, text }) => saidAt === seq + 1 && text.includes(" deletes "),
      );
      assert(row?.opensMessage === true, `seed ${seed} at ${seq}`);
      const { detail } = pictureAfter(sample, { kind: "explain", seq: row.saidAt, travels: false });
      assert(
        detail?.kind === "message" &&
          detail.flight.kind === "AppendEntries" &&
          detail.flight.to === node,
      );
      const [theirs, own] = detail.receipt?.compared.slice(-2) ?? [];
      assert(own?.node === node && own.index === theirs?.index && own.term !== theirs.term);
      count++;
    }
  }
  assert(count > 0);
});
