import { lastAnsweredAttempt } from "./entry-outcome.ts";
import type { RequestAttempt, ServiceHistory, ServiceRequest } from "./history.ts";
import { quotedValue, testTimeText } from "./request-history.ts";

/** The last changes say most. */
const maxGroups = 4;

/** In a sharded lab: which groups have answered for the key of these requests, until the last of them. */
export function servingGroupsText(
  requests: readonly ServiceRequest[],
  history: ServiceHistory,
): string | undefined {
  const { method, values: [key] = [] } = requests[0] ?? {};
  if (key === undefined || !["Get", "Put", "Append"].includes(method ?? "")) return undefined;
  const until = Math.max(...requests.map(({ response }) => response?.time ?? history.end));
  const firsts = history.requests
    .filter(({ values, response }) => values[0] === key && (response?.time ?? Infinity) <= until)
    .flatMap((request) => lastAnsweredAttempt(request) ?? [])
    .filter(({ group }) => group.name !== "")
    .toSorted((one, other) => replyTime(one) - replyTime(other))
    .filter(({ group }, at, all) => group.name !== all[at - 1]?.group.name);
  const turns = firsts.slice(-maxGroups).map((attempt) => {
    return `group ${attempt.group.name} from ${testTimeText(replyTime(attempt))}`;
  });
  return turns.length === 0
    ? undefined
    : `The key ${quotedValue(key)} was served by ${turns.join(", then by ")}.`;
}

function replyTime({ reply }: RequestAttempt): number {
  return reply?.time ?? 0;
}
