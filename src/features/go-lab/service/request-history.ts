import type { Millis } from "../../../raft/index.ts";
import type { RequestHistory } from "../../../rules/index.ts";
import { truncateMiddle } from "../../../rules/linearizability/index.ts";
import { appliedTimeOf, entryOutcomeOf, lastAnsweredAttempt, stepDownOf } from "./entry-outcome.ts";
import type { ProposedEntry, RequestAttempt, ServiceHistory, ServiceRequest } from "./history.ts";

/** Of the attempts that became entries, a history lists the first ones and the last. */
const maxAttempts = 4;

/** The network alone does not take this long. */
const slowReply: Millis = 100;

/** What has become of a request until the test failed. Attempts that became no entry are only counted. */
export function requestHistoryOf(request: ServiceRequest, history: ServiceHistory): RequestHistory {
  const { time, response, omitted } = request;
  const attempts = request.attempts.filter((attempt) => attempt.time <= history.end);
  const last = (hasReturned(request, history) && lastAnsweredAttempt(request)) || attempts.at(-1);
  const proposing = attempts.filter((attempt) => attempt.entries.length > 0 && attempt !== last);
  const first = new Set(proposing.slice(0, maxAttempts - 1));
  const listed = attempts.filter((attempt) => first.has(attempt) || attempt === last);
  const steps = listed.map((attempt) => {
    const number = attempts.length + omitted > 1 ? `try ${attempt.number} ` : "";
    const text = `${number}at ${testTimeText(attempt.time)}: ${attemptText(attempt, history)}`;
    return { text, ...(attempt.seq !== undefined && { seq: attempt.seq }) };
  });
  const others = attempts.length + omitted - listed.length;
  if (others > 0)
    steps.push({
      text: othersText(
        others,
        proposing.length > first.size || (omitted > 0 && proposing.length > 0),
      ),
    });
  const text =
    response !== undefined && hasReturned(request, history)
      ? `${formatRequestWithResponse(request)} (${testTimeText(time)} to ${testTimeText(response.time)})`
      : `${requestText(request)} began at ${testTimeText(time)}, and has not returned`;
  return { text, steps };
}

export function hasReturned({ response }: ServiceRequest, { end }: ServiceHistory): boolean {
  return response !== undefined && response.time <= end;
}

function othersText(count: number, haveEntries: boolean): string {
  if (haveEntries) return `${count} more ${count === 1 ? "try is" : "tries are"} not listed`;
  return count === 1
    ? "no entry is known for 1 other try"
    : `no entry is known for ${count} other tries`;
}

function attemptText(attempt: RequestAttempt, history: ServiceHistory): string {
  const node = serverText(attempt);
  if (attempt.life === undefined) return `it did not reach ${node}`;
  const entries = attempt.entries.map((entry) => entryText(entry, attempt, history.end));
  const none = isWithoutEntry(attempt, history) ? "got it, and made no entry" : "got it";
  return `${node} ${entries.join(", and ") || none}; ${replyText(attempt, history.end)}`;
}

/** Whether the attempt has surely become no entry. */
export function isWithoutEntry(attempt: RequestAttempt, { hasStarts }: ServiceHistory): boolean {
  return hasStarts && attempt.entries.length === 0 && attempt.mayHaveEntry !== true;
}

function entryText(entry: ProposedEntry, attempt: RequestAttempt, end: Millis): string {
  const made = `${entry.isSure ? "" : "probably "}made it entry ${entry.index} in term ${entry.term}`;
  const outcome = entryOutcomeOf(entry, attempt.group);
  if (outcome === "unknown") return made;
  if (outcome === "committed") {
    // The time matters only if the response has not followed from it.
    const applied = appliedTimeOf(attempt, entry.index) ?? Infinity;
    const showsAppliedTime = applied <= end && (attempt.reply?.time ?? -1) < applied;
    return `${made}, which was committed${showsAppliedTime ? `, and applied there at ${testTimeText(applied)}` : ""}`;
  }
  const { time = Infinity } = stepDownOf(attempt, entry) ?? {};
  const down = time <= end ? `; the node stepped down at ${testTimeText(time)}` : "";
  return `${made}, which was ${outcome === "open" ? "not committed" : "replaced"}${down}`;
}

function replyText({ time, reply, returned, life }: RequestAttempt, end: Millis): string {
  const { until = Infinity } = life ?? {};
  if (reply === undefined || reply.time > Math.min(end, until)) {
    return until <= end ? `the node was shut down at ${testTimeText(until)}` : "it has not replied";
  }
  const when = reply.time - time > slowReply ? ` at ${testTimeText(reply.time)}` : "";
  const answered = `it answered${when} with {${reply.fields}}`;
  return returned?.isOk === false ? `${answered}, but the reply was lost` : answered;
}

export function serverText({ group, node }: Pick<RequestAttempt, "group" | "node">): string {
  return group.name === "" ? `node ${node}` : `node ${node} of group ${group.name}`;
}

/** Such as `clerk 3's Put("k", "v", 4)`. */
export function requestText({ clerk, method, values }: ServiceRequest): string {
  const hasKey = ["Get", "Put", "Append"].includes(method);
  const shown = values.map((value, at) =>
    hasKey && at < 2 ? quotedValue(value) : truncateMiddle(value),
  );
  return `${clerk === 0 ? "" : `clerk ${clerk}'s `}${method}(${shown.join(", ")})`;
}

/** Such as `clerk 3's Get("k") returned "v"`. */
export function formatRequestWithResponse(request: ServiceRequest): string {
  const values = request.response?.values ?? [];
  const [value, version, error] = values;
  const returned = `${requestText(request)} returned`;
  if (value === undefined) return returned;
  if (request.method !== "Get") return `${returned} ${values.map(truncateMiddle).join(", ")}`;
  if (error === undefined) return `${returned} ${quotedValue(value)}`;
  return `${returned} ${error === "OK" ? `${quotedValue(value)}, version ${version}` : truncateMiddle(error)}`;
}

/** The testers' values are often JSON, which has quotes of its own. */
export function quotedValue(value: string): string {
  return value === "" || /^[[{]/.test(value) ? truncateMiddle(value) : `"${truncateMiddle(value)}"`;
}

export function testTimeText(time: Millis): string {
  return `${(time / 1000).toFixed(3)} s`;
}
