import { unreachable } from "../../../raft/index.ts";
import {
  isOnlyFailure,
  type Cause,
  type CauseParts,
  type Diagnosis,
  type SourceLocation,
  type SupportingLine,
} from "../../../rules/index.ts";
import { withFullStop } from "../full-stop.ts";

/** Says in one line which test has failed, and why. */
export function diagnosisText(diagnosis: Diagnosis): string {
  const { test, cause } = diagnosis;
  if (cause === null) {
    const unknown = `${test} failed, and the cause is not known.`;
    return [unknown, ...soundRaftTexts(diagnosis)].join(" ");
  }
  return `${test} failed. ${causeHeading(diagnosis)} ${causeText(cause)}`;
}

/** What stands before the cause. A broken rule is surely a mistake, but not surely why the test has failed. */
export function causeHeading(diagnosis: Diagnosis): string {
  const { cause, earlier, service, library } = diagnosis;
  const sound = soundRaftTexts(diagnosis);
  if (cause === null) return ["The cause is not known.", ...sound].join(" ");
  if (!hasObservedFact(cause)) return "The recording does not show the cause.";
  if (library !== undefined) {
    return cause.isHint
      ? `This may be a bug of ${library} itself:`
      : `${library} itself broke a rule:`;
  }
  if (sound[0] !== undefined) return sound[0];
  if (service?.raft === "broken") return "Look at your Raft first:";
  if (service?.raft === "brokenToo")
    return "Your Raft broke a rule, too, but this bug is in the service:";
  if (cause.isHint) return "A hint:";
  if (isOnlyFailure(cause)) return "The failure:";
  return earlier === undefined ? "The first mistake:" : "A mistake:";
}

/** In a lab on top of Raft, the student first needs to know in which file to search. */
function soundRaftTexts({ service }: Diagnosis): readonly string[] {
  if (service?.raft === "held") return ["No rule of Raft was broken in this run."];
  return service?.raft === "partlyJudged"
    ? ["No rule of Raft is known to be broken in this run."]
    : [];
}

export function symptomTexts({ service }: Diagnosis): readonly string[] {
  const symptom = service?.symptom;
  return symptom === undefined ? [] : [withFullStop(`What the clients saw: ${symptom}`)];
}

/** The requests that show a failure of a service, each with its attempts below it, and what was checked. */
export function serviceFailureTexts({ service }: Diagnosis): readonly string[] {
  const { requests = [], notes = [] } = service ?? {};
  const histories = requests.flatMap(({ text, steps }) => [
    text,
    ...steps.map((step) => `- ${step.text}`),
  ]);
  return [...histories, ...notes];
}

export function serviceFailureHeading({ service }: Diagnosis): string {
  const count = service?.requests.length ?? 0;
  if (count === 0) return "What was checked";
  return count === 1 ? "The call" : `The ${count} calls`;
}

export function earlierCauseLabel(cause: Cause): string {
  if (cause.isHint) return "An earlier hint:";
  return isOnlyFailure(cause) ? "An earlier failure:" : "An earlier mistake:";
}

function causePartsOf({ text, parts }: Cause): CauseParts {
  return parts ?? { fact: text };
}

function guessTexts({ parts }: Cause): readonly string[] {
  return parts?.guess === undefined ? [] : [`A guess from the source: ${parts.guess}`];
}

/** A cause for a text of one line: its fact, or else its guess. */
export function causeText(cause: Cause): string {
  const text = causePartsOf(cause).fact ?? guessTexts(cause).join("");
  return cause.repeats === 0 ? text : `${text} (${repeatCountText(cause.repeats)})`;
}

/** The first line of a diagnosis: what was seen, or the tester's complaint if the cause is not known. */
export function diagnosisHeadline(diagnosis: Diagnosis): string {
  const fact = diagnosis.cause === null ? null : causePartsOf(diagnosis.cause).fact;
  if (fact !== null) return withFullStop(fact);
  return testerComplaintText(diagnosis) ?? "The tester gave no reason.";
}

/** The lines below the fact: its details, why it happened, the advice, a guess, and how often it happened. */
export function reasonsTexts(cause: Cause): readonly string[] {
  const {
    details = [],
    cause: why,
    possibleCauses = [],
    advice,
    remarks = [],
  } = causePartsOf(cause);
  const { repeats, isHint } = cause;
  const again =
    repeats === 1
      ? "It happened at least 1 more time."
      : `It happened at least ${repeats} more times.`;
  return [
    ...details.map((text) => text.charAt(0).toUpperCase() + text.slice(1)),
    ...(why === undefined ? [] : [isHint ? `Perhaps ${why}` : `The cause: ${why}`]),
    ...(possibleCauses.length === 0 ? [] : [`Perhaps ${possibleCauses.join(", or ")}`]),
    ...(advice === undefined ? [] : [advice]),
    ...guessTexts(cause),
    ...remarks,
    ...(repeats === 0 ? [] : [again]),
  ].map((text) => withFullStop(text));
}

/** The lines of a diagnosis that every host shows: the headline, and then the reasons. */
export function diagnosisTexts(diagnosis: Diagnosis): readonly string[] {
  const { cause } = diagnosis;
  return [diagnosisHeadline(diagnosis), ...(cause === null ? [] : reasonsTexts(cause))];
}

/** The same lines for a cause alone, such as an earlier mistake. */
export function causeTexts(cause: Cause): readonly string[] {
  const { fact } = causePartsOf(cause);
  return [...(fact === null ? [] : [withFullStop(fact)]), ...reasonsTexts(cause)];
}

/** Whether the recording shows anything. Otherwise there is no cause, or only a guess from the source. */
export function hasObservedFact(cause: Cause | null): boolean {
  return cause !== null && causePartsOf(cause).fact !== null;
}

export function repeatCountText(repeats: number): string {
  return repeats === 1 ? "and at least 1 more time" : `and at least ${repeats} more times`;
}

/** Names a location, and says how sure we are of it. */
export function formatSourceLocation(location: SourceLocation): string {
  const { file, line, precision, did, function: name } = location;
  const at = `${file}:${line}`;
  if (did?.kind === "returned" && precision === "function")
    return `answered in ${name}, which begins at ${at}`;
  if (did !== undefined) return actText(did, at, name);
  switch (precision) {
    case "exact":
      return name === "" ? `at ${at}` : `at ${at}, in ${name}`;
    case "probable":
      return name === "" ? `probably at ${at}` : `probably at ${at}, in ${name}`;
    case "function":
      return `look in ${name}, which begins at ${at}`;
    default:
      return unreachable(precision);
  }
}

function actText(did: NonNullable<SourceLocation["did"]>, at: string, name: string): string {
  switch (did.kind) {
    case "wrote":
      return `set ${did.name} to ${did.value} at ${at}, in ${name}`;
    case "leftUnset":
      return `${did.name} was not set in ${name}, which begins at ${at}`;
    case "returned":
      return `returned at ${at}, in ${name}`;
    case "applied":
      return `sent to the service at ${at}, in ${name}`;
    case "sent":
      return `sent the request at ${at}, in ${name}`;
    case "saved":
      return `saved at ${at}, in ${name}`;
    case "builtRequest":
      return `built the request at ${at}, in ${name}`;
    case "readReply":
      return `read the reply at ${at}, in ${name}`;
    case "readState":
      return `read the saved state at ${at}, in ${name}`;
    case "setLog":
      return `set the log at ${at}, in ${name}`;
    case "reached":
      return `got as far as ${at}, in ${name}`;
    default:
      return unreachable(did);
  }
}

/** Names a line that stands below its location. */
export function formatSupportingLine({ role, file, line, function: name }: SupportingLine): string {
  const at = `${file}:${line}`;
  switch (role) {
    case "condition":
      return `under the condition at ${at}`;
    case "else":
      return `in the else branch of ${at}`;
    case "write":
      return `through ${at}, in ${name}`;
    case "caller":
      return `called from ${at}, in ${name}`;
    case "unreached":
      return `but never reached ${at}`;
    default:
      return unreachable(role);
  }
}

export function evidenceHeading(): string {
  return "When the test failed:";
}

/** The facts about the end of the test, for a view that cannot fold them. Beside a sure cause they only distract. */
export function evidenceTexts({ cause, evidence = [] }: Diagnosis): readonly string[] {
  if (cause?.isHint === false) return [];
  return evidence.map(({ text, place: location }) =>
    location ? `${text} ${formatSourceLocation(location)}` : text,
  );
}

/** The tester's complaint; undefined if there is none. Its further lines are about goroutines, or repeat the first. */
export function testerComplaintText({ complaint }: Diagnosis): string | undefined {
  const [firstLine = ""] = complaint.split("\n", 1);
  return firstLine === "" ? undefined : `The test ended with: ${firstLine.trim()}`;
}

/** The tester's complaint, unless it is the headline. */
export function complaintBelowHeadline(diagnosis: Diagnosis): readonly string[] {
  const ending = testerComplaintText(diagnosis);
  return ending !== undefined && hasObservedFact(diagnosis.cause) ? [ending] : [];
}
