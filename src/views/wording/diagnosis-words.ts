import { unreachable } from "../../raft/index.ts";
import type {
  Cause,
  CauseParts,
  Diagnosis,
  SupportingLine,
  SourcePlace,
} from "../../rules/index.ts";
import { withFullStop } from "./full-stop.ts";
import type { Say } from "./say.ts";

/** Says in one line which test has failed, and why. */
export function diagnosisText(diagnosis: Diagnosis, say: Say): string {
  const { test, cause } = diagnosis;
  if (cause === null) {
    const unknown = say("{0} failed, and the cause is not known.", test);
    return [unknown, ...soundRaftTexts(diagnosis, say)].join(" ");
  }
  return say("{0} failed. {1} {2}", test, causeHeading(diagnosis, say), causeText(cause, say));
}

/** What stands before the cause. A broken rule is surely a mistake, but not surely why the test has failed. */
export function causeHeading(diagnosis: Diagnosis, say: Say): string {
  const { cause, earlier, service, library } = diagnosis;
  const sound = soundRaftTexts(diagnosis, say);
  if (cause === null) return [say("The cause is not known."), ...sound].join(" ");
  if (!hasFact(cause)) return say("The recording does not show the cause.");
  if (library !== undefined) {
    return cause.isHint
      ? say("This may be a bug of {0} itself:", library)
      : say("{0} itself broke a rule:", library);
  }
  if (sound[0] !== undefined) return sound[0];
  if (service?.raft === "broken") return say("Look at your Raft first:");
  if (service?.raft === "brokenToo")
    return say("Your Raft broke a rule, too, but this bug is in the service:");
  if (cause.isHint) return say("A hint:");
  return earlier === undefined ? say("The first mistake:") : say("A mistake:");
}

/** In a lab on top of Raft, the student first needs to know in which file to search. */
function soundRaftTexts({ service }: Diagnosis, say: Say): readonly string[] {
  if (service?.raft === "held") return [say("No rule of Raft was broken in this run.")];
  return service?.raft === "partlyJudged"
    ? [say("No rule of Raft is known to be broken in this run.")]
    : [];
}

export function symptomTexts({ service }: Diagnosis, say: Say): readonly string[] {
  const symptom = service?.symptom;
  return symptom === undefined ? [] : [withFullStop(say("What the clients saw: {0}", symptom))];
}

/** The requests that show a failure of a service, each with its tries below it, and what was judged. */
export function serviceTexts({ service }: Diagnosis): readonly string[] {
  const { requests = [], notes = [] } = service ?? {};
  const stories = requests.flatMap(({ text, steps }) => [
    text,
    ...steps.map((step) => `- ${step.text}`),
  ]);
  return [...stories, ...notes];
}

export function serviceHeading({ service }: Diagnosis, say: Say): string {
  const count = service?.requests.length ?? 0;
  if (count === 0) return say("What was checked");
  return count === 1 ? say("The call") : say("The {0} calls", count);
}

export function earlierLabel({ isHint }: Cause, say: Say): string {
  return isHint ? say("An earlier hint:") : say("An earlier mistake:");
}

function causePartsOf({ text, parts }: Cause): CauseParts {
  return parts ?? { fact: text };
}

function guessTexts({ parts }: Cause, say: Say): readonly string[] {
  return parts?.guess === undefined ? [] : [say("A guess from the source: {0}", parts.guess)];
}

/** A cause for a text of one line: its fact, or else its guess. */
export function causeText(cause: Cause, say: Say): string {
  const text = causePartsOf(cause).fact ?? guessTexts(cause, say).join("");
  return cause.repeats === 0 ? text : `${text} (${repeatsText(cause.repeats, say)})`;
}

/** The first line of a diagnosis: what was seen, or the tester's complaint if the cause is not known. */
export function headlineOf(diagnosis: Diagnosis, say: Say): string {
  const fact = diagnosis.cause === null ? null : causePartsOf(diagnosis.cause).fact;
  if (fact !== null) return withFullStop(fact);
  return endingText(diagnosis, say) ?? say("The tester gave no reason.");
}

/** The lines below the fact: its details, why it happened, the advice, a guess, and how often it happened. */
export function reasonsTexts(cause: Cause, say: Say): readonly string[] {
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
      ? say("It happened at least 1 more time.")
      : say("It happened at least {0} more times.", repeats);
  return [
    ...details.map((text) => text.charAt(0).toUpperCase() + text.slice(1)),
    ...(why === undefined ? [] : [isHint ? say("Perhaps {0}", why) : say("The cause: {0}", why)]),
    ...(possibleCauses.length === 0 ? [] : [say("Perhaps {0}", possibleCauses.join(", or "))]),
    ...(advice === undefined ? [] : [advice]),
    ...guessTexts(cause, say),
    ...remarks,
    ...(repeats === 0 ? [] : [again]),
  ].map((text) => withFullStop(text));
}

/** The lines of a diagnosis that every host shows: the headline, and then the reasons. */
export function diagnosisTexts(diagnosis: Diagnosis, say: Say): readonly string[] {
  const { cause } = diagnosis;
  return [headlineOf(diagnosis, say), ...(cause === null ? [] : reasonsTexts(cause, say))];
}

/** The same lines for a cause alone, such as an earlier mistake. */
export function causeTexts(cause: Cause, say: Say): readonly string[] {
  const { fact } = causePartsOf(cause);
  return [...(fact === null ? [] : [withFullStop(fact)]), ...reasonsTexts(cause, say)];
}

/** Whether the recording shows anything. Otherwise there is no cause, or only a guess from the source. */
export function hasFact(cause: Cause | null): boolean {
  return cause !== null && causePartsOf(cause).fact !== null;
}

export function repeatsText(repeats: number, say: Say): string {
  return repeats === 1
    ? say("and at least 1 more time")
    : say("and at least {0} more times", repeats);
}

/** Names a place, and says how sure we are of it. */
export function placeText(place: SourcePlace, say: Say): string {
  const { file, line, precision, did, function: name } = place;
  const at = `${file}:${line}`;
  if (did?.kind === "returned" && precision === "function")
    return say("answered in {0}, which begins at {1}", name, at);
  if (did !== undefined) return actText(did, at, name, say);
  switch (precision) {
    case "exact":
      return name === "" ? say("at {0}", at) : say("at {0}, in {1}", at, name);
    case "probable":
      return name === "" ? say("probably at {0}", at) : say("probably at {0}, in {1}", at, name);
    case "function":
      return say("look in {0}, which begins at {1}", name, at);
    default:
      return unreachable(precision);
  }
}

function actText(did: NonNullable<SourcePlace["did"]>, at: string, name: string, say: Say): string {
  switch (did.kind) {
    case "wrote":
      return say("set {0} to {1} at {2}, in {3}", did.name, did.value, at, name);
    case "leftUnset":
      return say("{0} was not set in {1}, which begins at {2}", did.name, name, at);
    case "returned":
      return say("returned at {0}, in {1}", at, name);
    case "applied":
      return say("sent to the service at {0}, in {1}", at, name);
    case "sent":
      return say("sent the request at {0}, in {1}", at, name);
    case "saved":
      return say("saved at {0}, in {1}", at, name);
    case "builtRequest":
      return say("built the request at {0}, in {1}", at, name);
    case "readReply":
      return say("read the reply at {0}, in {1}", at, name);
    case "readState":
      return say("read the saved state at {0}, in {1}", at, name);
    case "setLog":
      return say("set the log at {0}, in {1}", at, name);
    case "reached":
      return say("got as far as {0}, in {1}", at, name);
    default:
      return unreachable(did);
  }
}

/** Names a line that stands below its place. */
export function relatedText(
  { role, file, line, function: name }: SupportingLine,
  say: Say,
): string {
  const at = `${file}:${line}`;
  switch (role) {
    case "condition":
      return say("under the condition at {0}", at);
    case "else":
      return say("in the else branch of {0}", at);
    case "write":
      return say("through {0}, in {1}", at, name);
    case "caller":
      return say("called from {0}, in {1}", at, name);
    case "unreached":
      return say("but never reached {0}", at);
    default:
      return unreachable(role);
  }
}

export function evidenceHeading(say: Say): string {
  return say("When the test failed:");
}

/** The facts about the end of the test, for a view that cannot fold them. Beside a sure cause they only distract. */
export function evidenceTexts({ cause, evidence = [] }: Diagnosis, say: Say): readonly string[] {
  if (cause?.isHint === false) return [];
  return evidence.map(({ text, place }) => (place ? `${text} ${placeText(place, say)}` : text));
}

/** The tester's complaint; undefined if there is none. Its further lines are about goroutines, or repeat the first. */
export function endingText({ complaint }: Diagnosis, say: Say): string | undefined {
  const [words = ""] = complaint.split("\n", 1);
  return words === "" ? undefined : say("The test ended with: {0}", words.trim());
}

/** The tester's complaint, unless it is the headline. */
export function laterEndingTexts(diagnosis: Diagnosis, say: Say): readonly string[] {
  const ending = endingText(diagnosis, say);
  return ending !== undefined && hasFact(diagnosis.cause) ? [ending] : [];
}
