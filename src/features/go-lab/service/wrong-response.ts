import type { ServiceExplanation } from "./explanation.ts";
import {
  appliedTimeOf,
  committedEntriesOf,
  entryOutcomeOf,
  lastAnsweredAttempt,
  type AttemptedEntry,
} from "./entry-outcome.ts";
import type { RequestAttempt, ServiceHistory, ServiceRequest } from "./history.ts";
import { findContradictingRequests } from "./operations.ts";
import {
  formatRequestWithResponse,
  hasReturned,
  isWithoutEntry,
  quotedValue,
  serverText,
  testTimeText,
} from "./request-history.ts";

type Part = readonly ServiceRequest[];

/** What the histories add to the contradiction. `wrong` is the request that has got the wrong response. */
type Insight = Partial<ServiceExplanation> & { readonly wrong: ServiceRequest };

const list = new Intl.ListFormat("en-GB");

/** The tester has rejected a history or a value. Undefined if we find no requests that contradict each other. */
export function explainWrongResponse(history: ServiceHistory): ServiceExplanation | undefined {
  const part = findContradictingRequests(history.requests) ?? [];
  const answered = part.filter(({ response }) => response !== undefined);
  const last = answered.toSorted((one, other) => responseOrder(one) - responseOrder(other)).at(-1);
  if (last === undefined) return undefined;
  const { wrong, ...insight } = retriedPut(part) ??
    repeatedWrite(part, last) ??
    unbackedResponse(part, last, history) ??
    forgottenWrite(part, last) ?? { wrong: last };
  return { ...responseOf(wrong), fact: contradictionText(part, wrong), requests: part, ...insight };
}

/** The tester has got a response from nodes that have no majority. */
export function explainMinorityResponse(
  history: ServiceHistory,
  method: string,
): ServiceExplanation | undefined {
  const wrong = history.requests
    .filter((each) => each.method === method && hasReturned(each, history))
    .toSorted((one, other) => responseOrder(one) - responseOrder(other))
    .at(-1);
  const insight = wrong && unbacked(wrong, history);
  if (wrong === undefined || insight === undefined) return undefined;
  const fact = `${formatRequestWithResponse(wrong)}, although it could reach only a minority`;
  return { ...responseOf(wrong), fact, requests: [wrong], ...insight };
}

function responseOrder({ response }: ServiceRequest): number {
  return response?.order ?? Infinity;
}

function responseOf(wrong: ServiceRequest) {
  const attempt = lastAnsweredAttempt(wrong);
  return {
    rule: "answers-are-linearizable",
    attempt,
    exit: attempt?.exit ?? wrong.response?.exit,
  } as const;
}

function contradictionText(part: Part, wrong: ServiceRequest): string {
  const others = part.filter((each) => each !== wrong);
  const callText = formatRequestWithResponse(wrong);
  if (others.length === 0) return `${callText}, which no write of this test explains`;
  if (others.length > 2 || others.some(({ response }) => response === undefined)) {
    return `${callText}, which does not fit ${others.length === 1 ? "another call" : `${others.length} other calls`} for that key`;
  }
  const areEarlier = others.every((each) => responseOrder(each) < wrong.order);
  const although = list.format(others.map(formatRequestWithResponse));
  return `${callText}, although ${although}${areEarlier ? " before it began" : ""}`;
}

/** Since 2025 a server keeps no table of duplicates. It refuses a Put that is sent again, and the clerk must know. */
function retriedPut(part: Part): Insight | undefined {
  for (const wrong of part.filter(({ response }) => response?.values[0] === "ErrVersion")) {
    const attempt = lastAnsweredAttempt(wrong);
    const earlier = committedEntriesOf(wrong).find((each) => each.attempt !== attempt);
    if (wrong.method !== "Put" || earlier === undefined || attempt === undefined) continue;
    return {
      wrong,
      reason: "answer-of-later-try",
      cause: `try ${earlier.attempt.number} of this Put was committed as ${entriesText([earlier])}, and the clerk got the answer to try ${attempt.number}`,
      advice:
        "After an attempt that may have taken effect, the clerk must turn ErrVersion into ErrMaybe",
      exit: wrong.response?.exit,
      isOfClerk: true,
    };
  }
  return undefined;
}

/** An Append is in a value twice, or a Put has overwritten a later write with its second entry. */
function repeatedWrite(part: Part, wrong: ServiceRequest): Insight | undefined {
  const [read, version] = wrong.response?.values ?? [];
  if (wrong.method !== "Get" || read === undefined || version !== undefined) return undefined;
  const write = part.find(({ method, values: [, value = ""] }) => {
    const sources = part.filter((each) => each.values[1]?.includes(value));
    return method === "Append" && value !== "" && read.split(value).length - 1 > sources.length;
  });
  if (write !== undefined) {
    const fact = `clerk ${wrong.clerk}'s Get returned a value that has ${quotedValue(write.values[1] ?? "")} more than once, although it was appended once`;
    return { wrong, fact, ...repetitionOf(write, lastAnsweredAttempt(wrong)) };
  }
  const put = part.find((each) => {
    const isRead = each.method === "Put" && read.startsWith(each.values[1] ?? "");
    return isRead && part.length > 1 && hasWriteBetween(committedEntriesOf(each), part);
  });
  return put && { wrong, ...repetitionOf(put, lastAnsweredAttempt(wrong)) };
}

function hasWriteBetween([first, ...later]: readonly AttemptedEntry[], part: Part): boolean {
  const last = later.at(-1);
  if (first === undefined || last === undefined) return false;
  const writes = part.filter(({ method }) => method !== "Get").flatMap(committedEntriesOf);
  return writes.some(({ entry, attempt }) => {
    const isInGroup = attempt.group === first.attempt.group && attempt.group === last.attempt.group;
    return isInGroup && first.entry.index < entry.index && entry.index < last.entry.index;
  });
}

function repetitionOf(write: ServiceRequest, reader: RequestAttempt | undefined): Partial<Insight> {
  const entries = committedEntriesOf(write);
  const [first, last] = [entries[0], entries.at(-1)];
  if (first === undefined || last === undefined) return {};
  if (first === last) {
    const perhaps = [
      `the service has executed ${entriesText(entries)} twice, for example after a snapshot`,
    ];
    return { perhaps, job: "apply" };
  }
  const became = `that one ${write.method} became ${entriesText(entries)}`;
  // The groups differ only if the key has moved, and we do not check how it moves.
  if (entries.some(({ attempt }) => attempt.group !== first.attempt.group))
    return { reason: "repeated-in-other-group", cause: became };
  if (entries.some(({ attempt }) => attempt.fields() !== first.attempt.fields())) {
    const advice =
      "Its tries have different fields, so check that a retry keeps the number of its request";
    return { reason: "retry-differs", cause: became, advice, job: "apply" };
  }
  // The state of the reader goes back to its last snapshot before the second entry.
  const load = reader?.life?.loads.findLast(({ index }) => index < last.entry.index);
  if (reader === undefined || load === undefined || load.index < first.entry.index) {
    const advice =
      "When the service applies an entry, it must skip a request that it has executed before";
    return { reason: "repeat-not-skipped", cause: became, advice, job: "apply" };
  }
  return {
    reason: "repeated-after-snapshot",
    cause: `${became}, and between them ${serverText(reader)} loaded a snapshot up to entry ${load.index}`,
    perhaps: [
      "the snapshot lacks the table of duplicates",
      "the service does not check for duplicates at all",
    ],
    job: "snapshot",
  };
}

/** A write that the log lacks, or a read from a node that has not applied the newer write. */
function unbackedResponse(
  part: Part,
  last: ServiceRequest,
  history: ServiceHistory,
): Insight | undefined {
  const reader = lastAnsweredAttempt(last);
  const lags = part.flatMap(committedEntriesOf).some(({ entry, attempt }) => {
    const applied = reader && appliedTimeOf(reader, entry.index);
    return attempt.group === reader?.group && (applied ?? Infinity) > (reader.reply?.time ?? 0);
  });
  // A right service may read without the log, so a Get is a suspect only if its node lags behind.
  const writes = part.filter(({ method }) => method !== "Get");
  const lost = writes.filter((each) => committedEntriesOf(each).length === 0);
  const hasOwnEntry = (reader?.entries.length ?? 0) > 0;
  for (const wrong of [...lost, ...(lags || hasOwnEntry ? [last] : [])]) {
    const insight = unbacked(wrong, history);
    if (insight !== undefined) return { wrong, ...insight };
  }
  return undefined;
}

/** Says why the response to a request has no committed entry behind it; undefined if it has one, or may have. */
function unbacked(request: ServiceRequest, history: ServiceHistory) {
  const { method, attempts, response } = request;
  const attempt = lastAnsweredAttempt(request);
  if (response === undefined || attempt?.reply === undefined) return undefined;
  const [node, entry] = [serverText(attempt), attempt.entries.at(-1)];
  if (entry === undefined) {
    // A right service answers a retry from its table of duplicates, if an earlier attempt is committed.
    const isLost = (each: RequestAttempt) =>
      isWithoutEntry(each, history) ||
      (each.entries.length > 0 &&
        each.entries.every((own) =>
          ["open", "replaced"].includes(entryOutcomeOf(own, each.group)),
        ));
    if (!isWithoutEntry(attempt, history) || !attempts.every(isLost)) return undefined;
    const cause = `${node} answered this ${method}, but it became no ${attempts.some(({ entries }) => entries.length > 0) ? "committed " : ""}entry`;
    const advice =
      "A leader may be cut off without knowing it, so a read needs the log or a majority, too";
    return { reason: "answered-without-entry", cause, ...(method === "Get" && { advice }) };
  }
  const outcome = entryOutcomeOf(entry, attempt.group);
  const isEarly = (appliedTimeOf(attempt, entry.index) ?? Infinity) > attempt.reply.time;
  if (!entry.isSure || outcome === "unknown" || (outcome === "committed" && !isEarly))
    return undefined;
  if (isEarly)
    return {
      reason: "answered-before-apply",
      cause: `${node} answered this ${method} before it had applied its entry ${entry.index}`,
    };
  return {
    reason: "answered-for-replaced-entry",
    cause: `${node} answered this ${method}, although another leader had replaced its entry ${entry.index}`,
    advice: "Before it replies, the service must check that the entry at that index is its own",
  };
}

/** The node that has answered knows the write only from a snapshot. */
function forgottenWrite(part: Part, wrong: ServiceRequest): Insight | undefined {
  const reader = lastAnsweredAttempt(wrong);
  const load = reader?.life?.loads.findLast(({ time }) => time <= (reader.reply?.time ?? 0));
  if (reader === undefined || load === undefined) return undefined;
  const covered = part
    .filter((each) => each !== wrong)
    .flatMap(committedEntriesOf)
    .filter(({ entry, attempt }) => attempt.group === reader.group && entry.index <= load.index);
  if (covered.length === 0) return undefined;
  const loaded = `at ${testTimeText(load.time)}, ${serverText(reader)} loaded a snapshot that covers ${entriesText(covered)}`;
  return {
    wrong,
    perhaps: [`the service has lost a part of its state: ${loaded}`],
    job: "snapshot",
  };
}

function entriesText(entries: readonly AttemptedEntry[]): string {
  const isSpread = entries.some(({ attempt }) => attempt.group !== entries[0]?.attempt.group);
  const names = entries.map(({ entry, attempt }) => {
    return `${entry.index}${isSpread ? ` of group ${attempt.group.name}` : ""}`;
  });
  const doubt = entries.every(({ entry }) => entry.isSure) ? "" : " (judging by its key and value)";
  return `${entries.length === 1 ? "entry" : "entries"} ${list.format(names)}${doubt}`;
}
