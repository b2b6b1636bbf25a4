import type { Cause, Diagnosis, SourceLocation } from "../../../rules/index.ts";
import type { History } from "../../../run/history/index.ts";
import type { EventOf, MessageId, NodeEvent, TraceEvent } from "../../../trace/index.ts";
import { nodeNumberOf } from "../diagnosis/last-events.ts";

/** Where the debugger stops first. Nodes are counted from 0, and statements as in `CodePosition`. */
export type DebugLocation = StepLocation & { readonly shown?: DiagnosisTargetLine };

/** The first location of a diagnosis. The debugger goes on to it if it runs in the step, or else says why not. */
export interface DiagnosisTargetLine extends Pick<SourceLocation, "file" | "line" | "precision"> {
  /** An earlier step will do, too: a request is often filled in before its goroutine starts. */
  readonly isAssignment: boolean;
  /** The step that shows the mistake, if the location is an earlier step that has set a variable. */
  readonly laterStep?: number | undefined;
}

type StepLocation =
  | { readonly kind: "start" }
  /** The step that begins with this statement. A clerk works for no node. */
  | { readonly kind: "step"; readonly node: number | null; readonly step: number }
  /** The handler of the call that has this number in the recording. */
  | { readonly kind: "handler"; readonly node: number; readonly call: number }
  /** The step that follows this one in its goroutine. */
  | { readonly kind: "nextStep"; readonly node: number; readonly step: number }
  /** The first call of the node after this statement. `method` is null if any call will do. */
  | {
      readonly kind: "call";
      readonly node: number;
      readonly after: number;
      readonly method: string | null;
    }
  /** The last work of a kind up to a statement, or else the last step. Null stands for any node, or no limit. */
  | {
      readonly kind: "last";
      readonly node: number | null;
      readonly until: number | null;
      readonly work: NodeActivityFilter;
    };

export type NodeActivityFilter =
  | { readonly kind: "step" }
  | { readonly kind: "apply" }
  | { readonly kind: "handler"; readonly method: string }
  /** The debugger stops at the line itself, and not at the start of its step. */
  | ({ readonly kind: "line" } & Pick<SourceLocation, "file" | "line">);

type Past = Pick<History, "events" | "journey">;

/**
 * The start of the step that has led to a moment of a run in virtual time. A moment is a number of events, so
 * that of an event is its `seq` plus 1. Undefined if the tester or the network has done it.
 */
export function locationOfMoment(past: Past, moment: number): DebugLocation | undefined {
  const event = eventBefore(past, moment);
  if (event?.kind === "dropped") return locationOfMessage(past, event.id);
  if (event?.kind === "printed" && event.node === null && event.step !== undefined) {
    return { kind: "step", node: null, step: event.step };
  }
  if (event === undefined || event.node === null) return undefined;
  const [node, after] = [nodeNumberOf(event.node), event.statement];
  if (event.kind === "appeared") return { kind: "call", node, after: after ?? 0, method: "Make" };
  if (event.kind === "crashed" || after === undefined) return undefined;
  const call = clientCallOf(event);
  // The tests of rsm call Submit without the network, and such a call has a negative number.
  if (call !== undefined && call > 0) return { kind: "handler", node, call };
  if (call === undefined && event.kind === "requested") {
    return { kind: "call", node, after, method: "Start" };
  }
  if (event.kind === "received") return locationOfArrival(past, event.id, node, after);
  if (event.step !== undefined) return { kind: "step", node, step: event.step };
  return { kind: "last", node, until: after, work: workOf(event) };
}

/** The number of the call with which a client has reached the service, or which the service has answered. */
function clientCallOf(event: NodeEvent): number | undefined {
  const id =
    event.kind === "requested"
      ? event.requests[0]?.id
      : event.kind === "answered"
        ? event.action
        : "";
  return id?.startsWith("client-") ? Number(id.slice("client-".length)) : undefined;
}

/** The start of the step that has sent a message. */
export function locationOfMessage(past: Past, id: MessageId): DebugLocation | undefined {
  const sent = sendingOf(past, id);
  return sent && locationOfMoment(past, sent.seq + 1);
}

/** Variables, and then `=`, `:=`, `+=`, `++` or the like. */
const assignment = /^[\w.*]+(?:\[[^\]]*\][\w.]*)*(?:, [^=]{1,80}=| ?[:+-]?=|\+\+|--)(?!=)/;

/** The line that a diagnosis shows first, in the step that has broken the rule. */
export function locationOfDiagnosis(past: Past, diagnosis: Diagnosis): DebugLocation {
  const { cause, seq, service } = diagnosis;
  if (service?.answer !== undefined && cause?.check === "answers-are-linearizable") {
    const { file, line, precision } = service.answer.place;
    const work: NodeActivityFilter =
      precision === "exact" ? { kind: "line", file, line } : { kind: "step" };
    return { kind: "last", node: null, until: service.answer.statement, work };
  }
  const [location] = cause?.places ?? [];
  if (cause === null || location === undefined) return stepOfDiagnosis(past, diagnosis);
  const [{ file, line, precision, code }, { node }] = [location, cause];
  const shown = { file, line, precision, isAssignment: assignment.test(code) };
  const [write, event] = [writeOf(past, cause, seq), eventBefore(past, seq)];
  if (node !== null && location.did?.kind === "wrote") {
    const until = write?.statement ?? event?.statement ?? null;
    return { kind: "last", node, until, work: { kind: "line", file, line }, shown };
  }
  if (node === null || write === undefined) return { ...stepOfDiagnosis(past, diagnosis), shown };
  const isOwn = event?.node != null && nodeNumberOf(event.node) === node;
  const laterStep = isOwn ? event.step : undefined;
  return { kind: "step", node, step: write.step, shown: { ...shown, laterStep } };
}

/** The start of the step that shows the mistake. A panic, a hang or a stall stops at its line. */
function stepOfDiagnosis(past: Past, { cause, seq }: Diagnosis): DebugLocation {
  const event = eventBefore(past, seq);
  const [node, location] = [cause?.node ?? null, cause?.places[0]];
  const isOfStack = location?.precision === "exact" && location.did === undefined;
  const isOwn =
    event?.node != null && (node ?? nodeNumberOf(event.node)) === nodeNumberOf(event.node);
  const own = isOwn && !isOfStack ? locationOfMoment(past, seq) : undefined;
  if (own !== undefined) return own;
  // A panic comes after the last event. After a stall, the tester's shutdown is of no interest.
  const until = isOfStack ? null : lastMessageBefore(past, seq);
  const work: NodeActivityFilter = location
    ? { kind: "line", file: location.file, line: location.line }
    : { kind: "step" };
  return { kind: "last", node, until, work };
}

/**
 * The statement that has set a variable, if the diagnosis quotes its line. The message that shows the mistake is
 * often the work of a later step: a node counts a wrong vote, and another goroutine sends its first heartbeat.
 */
function writeOf(past: Past, { node, places }: Cause, moment: number) {
  const location = places.find(({ did, precision }) => did !== undefined || precision === "exact");
  if (node === null || location?.did?.kind !== "wrote") return undefined;
  const { name, value } = location.did;
  const quoted = location.related?.find(({ role }) => role === "write") ?? location;
  for (const event of past.events(moment - maxSkipped, moment).toReversed()) {
    if (event.kind !== "variablesChanged" || nodeNumberOf(event.node) !== node) continue;
    const hasValue = event.changes.some((change) => change[0] === name && change[1] === value);
    const write = event.writes?.findLast((each) => {
      return each.name === name && each.file === quoted.file && each.line === quoted.line;
    });
    if (hasValue && write !== undefined) return write;
  }
  return undefined;
}

/** In a recording, the id of a reply is that of its request plus 1. */
function locationOfArrival(past: Past, id: MessageId, node: number, after: number): DebugLocation {
  const sent = sendingOf(past, id);
  if (sent !== undefined && isReply(sent)) {
    const step = sendingOf(past, id - 1)?.step;
    if (step !== undefined) return { kind: "nextStep", node, step };
    return { kind: "last", node, until: after, work: { kind: "step" } };
  }
  // Two requests may arrive before the first handler begins. Only the reply tells them apart.
  const step = sendingOf(past, id + 1)?.step;
  if (step !== undefined) return { kind: "step", node, step };
  return { kind: "call", node, after, method: sent?.original?.method ?? null };
}

/** Since 2026 another goroutine sends the reply of a handler. The tester notes what is applied. */
function workOf(event: NodeEvent): NodeActivityFilter {
  if (event.kind === "sent" && isReply(event) && event.original !== undefined) {
    return { kind: "handler", method: event.original.method };
  }
  return { kind: event.kind === "applied" || event.kind === "restored" ? "apply" : "step" };
}

function isReply({ message }: EventOf<"sent">): boolean {
  return message.kind.endsWith("Reply");
}

function eventBefore(past: Past, moment: number): TraceEvent | undefined {
  return past.events(moment - 1, moment)[0];
}

function sendingOf(past: Past, id: MessageId): EventOf<"sent"> | undefined {
  const moment = past.journey(id)?.sentSeq;
  const event = moment === undefined ? undefined : eventBefore(past, moment);
  return event?.kind === "sent" ? event : undefined;
}

/** How many events before a diagnosis are searched for its write, or for the last message. */
const maxSkipped = 1000;

function lastMessageBefore(past: Past, moment: number): number | null {
  const events = past.events(moment - maxSkipped, moment);
  const last = events.findLast((each) => each.kind === "sent" || each.kind === "received");
  return last?.statement ?? null;
}
