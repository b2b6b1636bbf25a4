import type { Call, SentValues } from "./facts.ts";
import type { LogEnd } from "./rebuilt-log.ts";

type Field = keyof SentValues;

/** The value that the program has sent, so that the student finds it in a print. */
export function sentValue({ request }: Call, field: Field): number | undefined {
  return request.sent?.[field] ?? paperValue(request, field);
}

function paperValue(request: SentValues & { readonly term: number }, field: Field) {
  return request[field];
}

/** Such as `PrevLogTerm -1`. If the program counts in its own way, the entry that it means is added. */
export function sentFieldText(call: Call, field: Field): string {
  const [sent, meant = 0] = [sentValue(call, field), paperValue(call.request, field)];
  const entry = meant > 0 && sent !== meant ? ` (entry ${meant})` : "";
  return `${field.charAt(0).toUpperCase()}${field.slice(1)} ${sent}${entry}`;
}

export function sentPreviousText(call: Call): string {
  return `${sentFieldText(call, "prevLogIndex")} and ${sentFieldText(call, "prevLogTerm")}`;
}

export function loggedEntryText({ index, term }: LogEnd): string {
  return `entry ${index} of term ${term}`;
}

/** Continues "its log". An empty log has no entry 0 that it could end with. */
export function logEndText({ index, term }: { index: number; term?: number }): string {
  if (index === 0) return "is empty";
  return `ends with ${term === undefined ? `entry ${index}` : loggedEntryText({ index, term })}`;
}
