import {
  RaftNode,
  type Input,
  type Message,
  type Millis,
  type RaftState,
} from "../../raft/index.ts";
import {
  clockOf,
  explain,
  inputOf,
  Replay,
  type Explanation,
  type MessageOf,
  type Moment,
  type NodeEvent,
  type TraceEvent,
} from "../../trace/index.ts";

/** One step of a node. `seq` is the number of the event that gave the node its input. */
interface Step {
  readonly seq: number;
  readonly now: Millis;
  readonly before: RaftState;
  readonly input: Input;
  readonly after: RaftState;
}

/**
 * Explains why the last of `events` happened: which rules decided the step that it belongs to. It must be an
 * event of a node. `events` begin at the moment `from`.
 */
export function explainLast(
  event: NodeEvent,
  events: readonly TraceEvent[],
  from: Moment,
  messageOf: MessageOf,
): readonly Explanation[] {
  const step = stepBehind(event, stepsOf(event, events, from, messageOf));
  return step === undefined ? [] : explain(step.before, step.input, step.after, step.now);
}

function stepBehind(event: NodeEvent, steps: readonly Step[]): Step | undefined {
  switch (event.kind) {
    // A message leaves only when the disk has saved its step. Other steps may have followed by then.
    case "sent":
      return steps.findLast((step) => sends(step, event.message));
    // These events are recorded directly after their step, so it is the last one.
    case "termChanged":
    case "roleChanged":
    case "voted":
    case "leaderKnown":
    case "truncated":
    case "appended":
    case "committed":
    case "compacted":
    case "configurationChanged":
    case "transferEnded":
    case "membershipEnded":
      return steps.at(-1);
    default:
      return steps.findLast(({ seq }) => seq === event.seq);
  }
}

/** All steps of the event's node since the node last started. */
function stepsOf(
  { node }: NodeEvent,
  events: readonly TraceEvent[],
  { states, inFlight }: Moment,
  messageOf: MessageOf,
): readonly Step[] {
  const replay = new Replay({ states, inFlight, messageOf });
  let steps: Step[] = [];
  for (const event of events) {
    const isOwn = event.node === node;
    const input = isOwn ? inputOf(event, (id) => replay.message(id)) : undefined;
    const before = replay.stateOf(node);
    replay.take(event);
    const after = replay.stateOf(node);
    if (isOwn && event.kind === "started") steps = [];
    if (input === undefined || before === undefined || after === undefined) continue;
    steps.push({ seq: event.seq, now: clockOf(event), before, input, after });
  }
  return steps;
}

/** True if the node asked in this step for the message to be sent. */
function sends({ before, input, now }: Step, message: Message): boolean {
  const wanted = JSON.stringify(message);
  return RaftNode.at(before)
    .step(input, now)
    .some((effect) => {
      if (effect.kind !== "send" || effect.message.to !== message.to) return false;
      return effect.message.kind === message.kind && JSON.stringify(effect.message) === wanted;
    });
}
