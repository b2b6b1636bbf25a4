import { unreachable } from "../../raft/index.ts";
import {
  isOnlyFailure,
  type Cause,
  type CauseParts,
  type Diagnosis,
  type SourceLocation,
  type SupportingLine,
} from "../../rules/index.ts";
import { withFullStop } from "./full-stop.ts";
import type { Translate } from "./translate.ts";

/** Says in one line which test has failed, and why. */
export function diagnosisText(diagnosis: Diagnosis, t: Translate): string {
  const { test, cause } = diagnosis;
  if (cause === null) {
    const unknown = t("{0} failed, and the cause is not known.", test);
    return [unknown, ...soundRaftTexts(diagnosis, t)].join(" ");
  }
  return t("{0} failed. {1} {2}", test, causeHeading(diagnosis, t), causeText(cause, t));
}

/** What stands before the cause. A broken rule is surely a mistake, but not surely why the test has failed. */
export function causeHeading(diagnosis: Diagnosis, t: Translate): string {
  const { cause, earlier, service, library } = diagnosis;
  const sound = soundRaftTexts(diagnosis, t);
  if (cause === null) return [t("The cause is not known."), ...sound].join(" ");
  if (!hasObservedFact(cause)) return t("The recording does not show the cause.");
  if (library !== undefined) {
    return cause.isHint
      ? t("This may be a bug of {0} itself:", library)
      : t("{0} itself broke a rule:", library);
  }
  if (sound[0] !== undefined) return sound[0];
  if (service?.raft === "broken") return t("Look at your Raft first:");
  if (service?.raft === "brokenToo")
    return t("Your Raft broke a rule, too, but this bug is in the service:");
  if (cause.isHint) return t("A hint:");
  if (isOnlyFailure(cause)) return t("The failure:");
  return earlier === undefined ? t("The first mistake:") : t("A mistake:");
}

/** In a lab on top of Raft, the student first needs to know in which file to search. */
function soundRaftTexts({ service }: Diagnosis, t: Translate): readonly string[] {
  if (service?.raft === "held") return [t("No rule of Raft was broken in this run.")];
  return service?.raft === "partlyJudged"
    ? [t("No rule of Raft is known to be broken in this run.")]
    : [];
}

export function symptomTexts({ service }: Diagnosis, t: Translate): readonly string[] {
  const symptom = service?.symptom;
  return symptom === undefined ? [] : [withFullStop(t("What the clients saw: {0}", symptom))];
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

export function serviceFailureHeading({ service }: Diagnosis, t: Translate): string {
  const count = service?.requests.length ?? 0;
  if (count === 0) return t("What was checked");
  return count === 1 ? t("The call") : t("The {0} calls", count);
}

export function earlierCauseLabel(cause: Cause, t: Translate): string {
  if (cause.isHint) return t("An earlier hint:");
  return isOnlyFailure(cause) ? t("An earlier failure:") : t("An earlier mistake:");
}

function causePartsOf({ text, parts }: Cause): CauseParts {
  return parts ?? { fact: text };
}

function guessTexts({ parts }: Cause, t: Translate): readonly string[] {
  return parts?.guess === undefined ? [] : [t("A guess from the source: {0}", parts.guess)];
}

/** A cause for a text of one line: its fact, or else its guess. */
export function causeText(cause: Cause, t: Translate): string {
  const text = causePartsOf(cause).fact ?? guessTexts(cause, t).join("");
  return cause.repeats === 0 ? text : `${text} (${repeatCountText(cause.repeats, t)})`;
}

/** The first line of a diagnosis: what was seen, or the tester's complaint if the cause is not known. */
export function diagnosisHeadline(diagnosis: Diagnosis, t: Translate): string {
  const fact = diagnosis.cause === null ? null : causePartsOf(diagnosis.cause).fact;
  if (fact !== null) return withFullStop(fact);
  return testerComplaintText(diagnosis, t) ?? t("The tester gave no reason.");
}

/** The lines below the fact: its details, why it happened, the advice, a guess, and how often it happened. */
export function reasonsTexts(cause: Cause, t: Translate): readonly string[] {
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
      ? t("It happened at least 1 more time.")
      : t("It happened at least {0} more times.", repeats);
  return [
    ...details.map((text) => text.charAt(0).toUpperCase() + text.slice(1)),
    ...(why === undefined ? [] : [isHint ? t("Perhaps {0}", why) : t("The cause: {0}", why)]),
    ...(possibleCauses.length === 0 ? [] : [t("Perhaps {0}", possibleCauses.join(", or "))]),
    ...(advice === undefined ? [] : [advice]),
    ...guessTexts(cause, t),
    ...remarks,
    ...(repeats === 0 ? [] : [again]),
  ].map((text) => withFullStop(text));
}

/** The lines of a diagnosis that every host shows: the headline, and then the reasons. */
export function diagnosisTexts(diagnosis: Diagnosis, t: Translate): readonly string[] {
  const { cause } = diagnosis;
  return [diagnosisHeadline(diagnosis, t), ...(cause === null ? [] : reasonsTexts(cause, t))];
}

/** The same lines for a cause alone, such as an earlier mistake. */
export function causeTexts(cause: Cause, t: Translate): readonly string[] {
  const { fact } = causePartsOf(cause);
  return [...(fact === null ? [] : [withFullStop(fact)]), ...reasonsTexts(cause, t)];
}

/** Whether the recording shows anything. Otherwise there is no cause, or only a guess from the source. */
export function hasObservedFact(cause: Cause | null): boolean {
  return cause !== null && causePartsOf(cause).fact !== null;
}

export function repeatCountText(repeats: number, t: Translate): string {
  return repeats === 1 ? t("and at least 1 more time") : t("and at least {0} more times", repeats);
}

/** Names a location, and says how sure we are of it. */
export function formatSourceLocation(location: SourceLocation, t: Translate): string {
  const { file, line, precision, did, function: name } = location;
  const at = `${file}:${line}`;
  if (did?.kind === "returned" && precision === "function")
    return t("answered in {0}, which begins at {1}", name, at);
  if (did !== undefined) return actText(did, at, name, t);
  switch (precision) {
    case "exact":
      return name === "" ? t("at {0}", at) : t("at {0}, in {1}", at, name);
    case "probable":
      return name === "" ? t("probably at {0}", at) : t("probably at {0}, in {1}", at, name);
    case "function":
      return t("look in {0}, which begins at {1}", name, at);
    default:
      return unreachable(precision);
  }
}

function actText(
  did: NonNullable<SourceLocation["did"]>,
  at: string,
  name: string,
  t: Translate,
): string {
  switch (did.kind) {
    case "wrote":
      return t("set {0} to {1} at {2}, in {3}", did.name, did.value, at, name);
    case "leftUnset":
      return t("{0} was not set in {1}, which begins at {2}", did.name, name, at);
    case "returned":
      return t("returned at {0}, in {1}", at, name);
    case "applied":
      return t("sent to the service at {0}, in {1}", at, name);
    case "sent":
      return t("sent the request at {0}, in {1}", at, name);
    case "saved":
      return t("saved at {0}, in {1}", at, name);
    case "builtRequest":
      return t("built the request at {0}, in {1}", at, name);
    case "readReply":
      return t("read the reply at {0}, in {1}", at, name);
    case "readState":
      return t("read the saved state at {0}, in {1}", at, name);
    case "setLog":
      return t("set the log at {0}, in {1}", at, name);
    case "reached":
      return t("got as far as {0}, in {1}", at, name);
    default:
      return unreachable(did);
  }
}

/** Names a line that stands below its location. */
export function formatSupportingLine(
  { role, file, line, function: name }: SupportingLine,
  t: Translate,
): string {
  const at = `${file}:${line}`;
  switch (role) {
    case "condition":
      return t("under the condition at {0}", at);
    case "else":
      return t("in the else branch of {0}", at);
    case "write":
      return t("through {0}, in {1}", at, name);
    case "caller":
      return t("called from {0}, in {1}", at, name);
    case "unreached":
      return t("but never reached {0}", at);
    default:
      return unreachable(role);
  }
}

export function evidenceHeading(t: Translate): string {
  return t("When the test failed:");
}

/** The facts about the end of the test, for a view that cannot fold them. Beside a sure cause they only distract. */
export function evidenceTexts(
  { cause, evidence = [] }: Diagnosis,
  t: Translate,
): readonly string[] {
  if (cause?.isHint === false) return [];
  return evidence.map(({ text, place: location }) =>
    location ? `${text} ${formatSourceLocation(location, t)}` : text,
  );
}

/** The tester's complaint; undefined if there is none. Its further lines are about goroutines, or repeat the first. */
export function testerComplaintText({ complaint }: Diagnosis, t: Translate): string | undefined {
  const [firstLine = ""] = complaint.split("\n", 1);
  return firstLine === "" ? undefined : t("The test ended with: {0}", firstLine.trim());
}

/** The tester's complaint, unless it is the headline. */
export function complaintBelowHeadline(diagnosis: Diagnosis, t: Translate): readonly string[] {
  const ending = testerComplaintText(diagnosis, t);
  return ending !== undefined && hasObservedFact(diagnosis.cause) ? [ending] : [];
}
