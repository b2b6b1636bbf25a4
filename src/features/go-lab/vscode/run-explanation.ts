import { shortened, type Member } from "../../../cluster/index.ts";
import { detailsOf, type Cause, type Diagnosis, type Finding } from "../../../rules/index.ts";
import type { History, TestSpan } from "../../../run/history/index.ts";
import type { MessageId, TraceEvent } from "../../../trace/index.ts";
import {
  causeHeading,
  causeTexts,
  diagnosisText,
  earlierCauseLabel,
  escapeMarkdown,
  evidenceHeading,
  evidenceTexts,
  formatSourceLocation,
  hasObservedFact,
  reasonsTexts,
  serviceFailureTexts,
  symptomTexts,
  timeText,
  violationTexts,
} from "../../../views/wording/index.ts";
import {
  areLinkEvents,
  formatLinkChanges,
  isSameNetworkChange,
} from "../../../views/presenter/index.ts";
import {
  createNameLookup,
  eventLineText,
  eventLookOf,
  messageFields,
  replaceIdsWithNames,
  type FormatContext,
} from "../../../views/wording/sentences/index.ts";

/** How many characters an explanation may have. Users paste it into questions. */
export const maxExplanationChars = 6000;

/** How many events an explanation lists at most, and how many events we search for them. */
const maxEvents = 40;
const maxScanned = 5000;
const scanBatchSize = 1024;
const maxMessages = 6;
const maxLeaders = 10;

/** How many other failed tests are listed, and how many characters each of them gets. */
const maxOthers = 5;
const maxOtherChars = 250;

export interface RunToExplain {
  readonly history: History;
  /** The members of the cluster before the first event. */
  readonly members: readonly Member[];
  /** The name of the test or the run. */
  readonly title: string;
  /** One for each failed test. The first one is explained. */
  readonly diagnoses?: readonly Diagnosis[] | undefined;
}

/**
 * Explains in Markdown what led to the first error of a run, or to its end. The text is written for
 * readers who have not seen the run.
 */
export function explainRunAsMarkdown(explained: RunToExplain): string {
  const { history, members, title, diagnoses = [] } = explained;
  const format = { nameOf: createNameLookup(members, history) };
  const [diagnosis, ...others] = diagnoses;
  const subject =
    diagnosis === undefined ? chooseSubject(history) : diagnosisSubject(diagnosis, history);
  const verdict =
    diagnosis === undefined
      ? verdictText(subject, title, format)
      : [...diagnosedText(diagnosis, subject), ...othersText(others)];
  const head = [`# ${escapeInline(title)}`, ...verdict];
  const leaders = leadersText(history, subject, format);
  const messages = messagesText(history, subject, format);
  const fixed = [...head, ...leaders, ...messages].join("\n\n");
  const heading = `## The last events before this moment`;
  const maxChars = maxExplanationChars - fixed.length - heading.length - 8;
  const events = eventsText(history, subject, format, maxChars);
  const section = events === "" ? [] : [`${heading}\n\n${events}`];
  const text = [...head, ...leaders, ...section, ...messages].join("\n\n");
  return `${shortened(text, maxExplanationChars - 1)}\n`;
}

/** What an explanation is about. */
interface Subject {
  readonly finding: Finding | undefined;
  /** The test in which it happened; undefined if the run was no test, or if its start was not kept. */
  readonly test: TestSpan | undefined;
  readonly verdict: Extract<TraceEvent, { readonly kind: "testEnded" }> | undefined;
  /** The moment after the event that is explained. */
  readonly seq: number;
}

/**
 * Chooses what to explain without a diagnosis: the first certain finding, else the newest hint, else the first
 * failed test, else the end of the run. The newest hint is the one about the tester's complaint.
 */
function chooseSubject(history: History): Subject {
  const { start, count, findings } = history;
  const { chapters } = history.timeline;
  const known = findings.filter(({ at }) => at.seq >= start.seq);
  const finding = known.find(({ certainty }) => certainty === "proved") ?? known.at(-1);
  const test =
    finding === undefined
      ? (chapters.find(({ end }) => end?.outcome === "failed") ?? chapters.at(-1))
      : chapters.findLast(({ seq }) => seq <= finding.at.seq + 1);
  const verdict = verdictOf(test, history);
  const end = verdict?.outcome === "failed" ? verdict.seq + 1 : count;
  return { finding, test, verdict, seq: finding === undefined ? end : finding.at.seq + 1 };
}

function diagnosisSubject({ test: name, cause, seq }: Diagnosis, history: History): Subject {
  const finding = history.findings.find(({ at, code }) => {
    return at.seq + 1 === seq && code === cause?.check;
  });
  const test = history.timeline.chapters.findLast((each) => each.name === name && each.seq <= seq);
  return { finding, test, verdict: test && verdictOf(test, history), seq };
}

/** The cause comes before the tester's complaint, which is only its last effect. */
function diagnosedText(diagnosis: Diagnosis, { test, verdict }: Subject): readonly string[] {
  const { test: name, cause, earlier, complaint, lastEvents } = diagnosis;
  const time = verdict && timeText(verdict.time - (test?.from ?? 0), 100);
  const how =
    time === undefined
      ? `The test ${escapeInline(name)} failed.`
      : `The test ${escapeInline(name)} failed after ${time}.`;
  const ending = complaint === "" ? [] : ["The test ended with:", `> ${escapeInline(complaint)}`];
  // Students paste this text into forums, where their course forbids code. So it names the lines only.
  const formatLocations = ({ places }: Cause) =>
    listOf(places.map((location) => formatSourceLocation(location)));
  const formatCause = (label: string, mistake: Cause, paper = "") => {
    const [fact = "", ...reasons] = causeTexts(mistake);
    return [
      `**${label}** ${escapeInline(fact + paper)}`,
      ...reasons.map(escapeInline),
      ...formatLocations(mistake),
    ];
  };
  const second = earlier === undefined ? [] : formatCause(earlierCauseLabel(earlier), earlier);
  const facts = listOf(evidenceTexts(diagnosis));
  const calls = [
    ...violationTexts(diagnosis),
    ...symptomTexts(diagnosis),
    ...serviceFailureTexts(diagnosis),
  ].map(escapeInline);
  const evidence = [...calls, ...(facts.length === 0 ? [] : [evidenceHeading(), ...facts])];
  if (cause === null || !hasObservedFact(cause)) {
    const unknown = `**${causeHeading(diagnosis)}**`;
    const guess = cause
      ? [...reasonsTexts(cause).map(escapeInline), ...formatLocations(cause)]
      : [];
    return [how, unknown, ...ending, ...guess, ...listOf(lastEvents), ...second, ...evidence];
  }
  const label = cause.isHint ? "A hint:" : "What is wrong:";
  const paper = cause.section === "" ? "" : ` (Raft paper ${cause.section})`;
  const whose =
    (diagnosis.service ?? diagnosis.library) === undefined ? label : causeHeading(diagnosis);
  return [
    how,
    ...formatCause(whose, cause, paper),
    ...ending,
    ...listOf(lastEvents),
    ...second,
    ...evidence,
  ];
}

function othersText(others: readonly Diagnosis[]): readonly string[] {
  if (others.length === 0) return [];
  const texts = others.slice(0, maxOthers).map((each) => diagnosisText(each));
  const count = others.length === 1 ? "1 more test failed" : `${others.length} more tests failed`;
  return [`**${count}**`, ...listOf(texts.map((text) => shortened(text, maxOtherChars)))];
}

/** A list as one paragraph; no paragraph if the list is empty. */
function listOf(items: readonly string[]): readonly string[] {
  return items.length === 0 ? [] : [items.map((item) => `- ${escapeInline(item)}`).join("\n")];
}

function verdictOf(test: TestSpan | undefined, history: History): Subject["verdict"] {
  const { count } = history;
  const event =
    test === undefined
      ? history.events(count - scanBatchSize, count).findLast(({ kind }) => kind === "testEnded")
      : test.end && history.eventBefore(test.end.seq);
  return event?.kind === "testEnded" ? event : undefined;
}

function verdictText(
  { finding, verdict, test }: Subject,
  title: string,
  format: FormatContext,
): readonly string[] {
  const paragraphs: string[] = [];
  if (verdict !== undefined) {
    const name = escapeInline(test?.name ?? title);
    const [time, verdictMessage] = [
      timeText(verdict.time - (test?.from ?? 0), 100),
      escapeInline(verdict.text),
    ];
    const how =
      verdict.outcome === "passed"
        ? `The test ${name} passed after ${time}.`
        : `The test ${name} failed after ${time}.`;
    paragraphs.push(verdictMessage === "" ? how : `${how}\n\n> ${verdictMessage}`);
  }
  if (finding !== undefined) {
    const { section } = finding;
    const text = replaceIdsWithNames(finding.text, format);
    const paper = section === "" ? "" : ` (Raft paper ${section})`;
    const details = replaceIdsWithNames(detailsOf(finding), format);
    const label = finding.certainty === "likely" ? "A hint:" : "What is wrong:";
    paragraphs.push(`**${label}** ${escapeInline(text)}${paper}`);
    if (details !== "") paragraphs.push(escapeInline(details));
  }
  if (paragraphs.length === 0) paragraphs.push("No broken rule was found in this run.");
  return paragraphs;
}

function leadersText(
  history: History,
  { seq, test }: Subject,
  { nameOf }: FormatContext,
): readonly string[] {
  const leaders = history.timeline.marks.items.flatMap(({ event }) => {
    const isLater = event.seq >= seq || event.seq < (test?.seq ?? 0);
    if (isLater || event.kind !== "roleChanged" || event.role !== "leader") return [];
    const time = timeText(event.time, 10);
    return [`${nameOf(event.node)} in term ${event.term}, elected at ${time}`];
  });
  if (leaders.length === 0) return ["No leader had been elected by then."];
  return [`Leaders so far: ${leaders.slice(-maxLeaders).join("; ")}.`];
}

/** Lists the newest events that matter, oldest first, as many as fit into `maxChars` characters. */
function eventsText(
  history: History,
  { seq, test }: Subject,
  format: FormatContext,
  maxChars: number,
): string {
  const messageOf = (id: MessageId) => history.journey(id)?.message;
  const first = Math.max(history.start.seq, test?.seq ?? 0, seq - maxScanned);
  const lines: string[] = [];
  let left = maxChars;
  for (const group of groupLinkEvents(newestFirst(history, first, seq))) {
    const [newest] = group;
    const text = areLinkEvents(group)
      ? formatLinkChanges(group, format)
      : eventLineText(newest, messageOf, format);
    const line = `- ${timeText(newest.time)}: ${escapeInline(text)}`;
    left -= line.length + 1;
    if (left < 0 || lines.length === maxEvents) break;
    lines.push(line);
  }
  return lines.toReversed().join("\n");
}

/** The events between two moments that are worth a line, newest first. The last one always is. */
function* newestFirst(history: History, first: number, last: number): Iterable<TraceEvent> {
  const messageOf = (id: MessageId) => history.journey(id)?.message;
  for (let to = last; to > first; to -= scanBatchSize) {
    for (const event of history.events(Math.max(first, to - scanBatchSize), to).toReversed()) {
      const isListed = eventLookOf(event, messageOf).isListed && !isLostAtOnce(event, history);
      if (isListed || event.seq + 1 === last) yield event;
    }
  }
}

type Group = readonly [TraceEvent, ...TraceEvent[]];

/** Puts links that the tester cuts or heals in one go into one group. Other events stand alone. */
function* groupLinkEvents(events: Iterable<TraceEvent>): Iterable<Group> {
  let group: [TraceEvent, ...TraceEvent[]] | undefined;
  for (const event of events) {
    if (group !== undefined && isSameNetworkChange(event, group[0])) {
      group.push(event);
    } else {
      if (group !== undefined) yield group;
      group = [event];
    }
  }
  if (group !== undefined) yield group;
}

/** Whether a message was lost as soon as it was sent. Then one line for the loss is enough. */
function isLostAtOnce(event: TraceEvent, history: History): boolean {
  if (event.kind !== "sent") return false;
  const end = history.journey(event.id)?.end;
  return end !== undefined && end !== null && end.how !== "received" && end.time === event.time;
}

/** Lists the messages that prove the finding, with the field names of the student's program. */
function messagesText(
  history: History,
  { finding }: Subject,
  format: FormatContext,
): readonly string[] {
  if (finding === undefined) return [];
  const ids = [...finding.because, finding.at].flatMap((event) =>
    event.kind === "sent" || event.kind === "received" ? [event.id] : [],
  );
  const lines = [...new Set(ids)].slice(-maxMessages).flatMap((id) => {
    const journey = history.journey(id);
    if (journey === undefined) return [];
    const { message, original, sent } = journey;
    const fields = (original?.fields ?? messageFields(message, format)).map(
      ([name, value]) => `${name} ${shortened(value, 60)}`,
    );
    const [from, to] = [format.nameOf(message.from), format.nameOf(message.to)];
    const what = `${original?.method ?? message.kind}, ${from} → ${to}, ${timeText(sent)}`;
    return [`- ${escapeInline(`${what}: ${fields.join(", ")}`)}`];
  });
  if (lines.length === 0) return [];
  return [`## The messages that show this\n\n${lines.join("\n")}`];
}

/** Escapes a text of the student or the tester, so that Markdown shows it as it is, in one line. */
function escapeInline(text: string): string {
  return escapeMarkdown(text.replaceAll(/\s+/g, " "), "source");
}
