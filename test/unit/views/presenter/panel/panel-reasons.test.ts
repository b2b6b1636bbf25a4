import assert from "node:assert/strict";
import { test } from "node:test";
import type { History, MessageJourney } from "../../../../../src/run/history/index.ts";
import type {
  MomentPicture,
  PanelPicture,
  PanelUpdate,
} from "../../../../../src/views/panel/index.ts";
import type { Simulator } from "../../../../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import { historyOf, simulateRun } from "../../../run/history/runs.ts";
import { PanelSession } from "../../../../../src/views/presenter/panel/panel-session.ts";
import { longTest } from "../../../../support/long-test.ts";
import { stoppedSource } from "../../../../support/sources.ts";

// Tests the explanations of the effects of a message and of the causes of an event, in the words of
// users.

type Session = InstanceType<typeof PanelSession>;

/** The names here differ from the ids, because a user may give a node any name. */
function sessionOf(): Session {
  const members = simulator.members.map((member) => ({
    ...member,
    name: member.id.replace("n", "server"),
  }));
  return new PanelSession({ history, members, source: () => stoppedSource });
}

function pictureAt(session: Session, seq: number): MomentPicture | PanelPicture {
  session.seek(seq);
  session.reset();
  const update: PanelUpdate | undefined = session.nextUpdate();
  assert(update?.kind === "opened");
  return update.picture;
}

/** A refused vote, and the request for it. */
interface Refusal {
  readonly events: readonly TraceEvent[];
  readonly history: History;
  readonly simulator: Simulator;
  /** The line that tells the refusal. */
  readonly line: number;
  readonly request: MessageJourney;
  /** The beginning of the reason for the refusal. */
  readonly start: string;
}

function refusal(): Refusal {
  for (let seed = 1; seed <= 100; seed++) {
    const { events, simulator } = simulateRun(seed);
    const history = historyOf(events);
    for (const event of events) {
      if (event.kind !== "sent" || event.message.kind !== "RequestVoteReply") continue;
      const { from, to, voteGranted } = event.message;
      const asked = events.findLast((each) => each.seq < event.seq && each.kind === "received");
      const request = asked?.kind === "received" ? history.journey(asked.id) : undefined;
      const isAnswer = request?.message.from === to && request.message.to === from;
      if (voteGranted || !isAnswer || request.message.kind !== "RequestVote") continue;
      const start = `${from} refuses to vote for ${to}: `.replaceAll("n", "server");
      return { events, history, simulator, line: event.seq + 1, request, start };
    }
  }
  return assert.fail("no vote was refused");
}

const { events, history, simulator, line, request, start } = refusal();

test("a message says what its receiver made of it once it has arrived, and not before", () => {
  const arrived = request.end?.seq ?? 0;
  const session = sessionOf();
  session.request({ kind: "select", selection: { kind: "message", id: request.id } });
  const whyAt = (seq: number) => {
    const { detail } = pictureAt(session, seq);
    assert(detail?.kind === "message");
    return detail.why;
  };
  assert.deepEqual(whyAt(arrived - 1), []);
  assert(whyAt(arrived).some(({ text }) => text.startsWith(start)));
  assert.deepEqual(whyAt(events.length), whyAt(arrived), "whatever came later");
});

test("the newest event says why it came about, where time stands still in the past", () => {
  const session = sessionOf();
  const { reason } = pictureAt(session, line);
  assert.equal(reason?.seq, line);
  const last = reason.why.at(-1);
  assert(last?.text.startsWith(start) === true, last?.text);
  assert.match(last.section, /^§5\.\d/);

  session.playOrPause();
  const playing = session.nextUpdate();
  assert(playing?.kind === "changed");
  assert.equal(playing.change.reason, null);
  session.playOrPause();
  const paused = session.nextUpdate();
  assert(paused?.kind === "changed");
  assert.deepEqual(paused.change.reason, reason);
  session.goLive();
  const live = session.nextUpdate();
  assert(live?.kind === "moved");
  assert.equal(live.picture.reason, null);
});

longTest("a reason is that of the line at which one stands, at any moment of the past", () => {
  const session = sessionOf();
  let found = 0;
  for (let seq = 10; seq < events.length; seq += 5) {
    const { reason, events: lines } = pictureAt(session, seq);
    if (reason === null) continue;
    found++;
    assert.equal(reason.seq, lines.findLast((each) => each.seq <= seq)?.seq);
  }
  assert(found > 10, `only ${found}`);
});
