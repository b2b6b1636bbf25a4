import { html, nothing } from "lit";
import type { Diagnosis, RequestHistory } from "../../../../rules/index.ts";
import { counterexampleView } from "../../../counterexample/view/index.ts";
import {
  causeTexts,
  complaintBelowHeadline,
  diagnosisText,
  earlierCauseLabel,
  formatCounterexample,
  formatSourceLocation,
  reasonsTexts,
  serviceFailureHeading,
  symptomTexts,
  testerComplaintText,
  unobservedStateNote,
} from "../../../wording/index.ts";
import { canBeDebugged, virtualSeedOf } from "../../protocol/source-info.ts";
import { traitsOf } from "../../protocol/run-traits.ts";
import { debugButton } from "../../drawing/view/debug-button.ts";
import {
  codeLink,
  momentLink,
  renderRelatedLines,
  renderSourceLocation,
  type DiagnosisViewContext,
} from "./diagnosis-links.ts";
import {
  nodesFileLink,
  renderGuessedMessageKinds,
  renderOwnNodesSummary,
  warningLines,
} from "./own-nodes-header.ts";
import { describeSavedRun, renderSeed, unrecordedText } from "./run-header.ts";

/** A part of a diagnosis that is out of sight until the user opens it. */
export interface DiagnosisFold {
  readonly name: string;
  readonly title: string;
  /** The title has a sign, because the content may change how the user reads the diagnosis. */
  readonly icon?: "info" | "warning";
  readonly content: unknown;
}

/** All that is known about a failure besides its fact and its line. No fold is empty. */
export function diagnosisFolds(
  diagnosis: Diagnosis,
  context: DiagnosisViewContext,
): readonly DiagnosisFold[] {
  return [
    counterexample,
    why,
    calls,
    earlierMistake,
    ending,
    otherTests,
    warnings,
    notChecked,
    aboutRun,
  ].flatMap((foldOf) => foldOf(diagnosis, context) ?? []);
}

type FoldOf = (diagnosis: Diagnosis, context: DiagnosisViewContext) => DiagnosisFold | undefined;

const counterexample: FoldOf = (diagnosis, context) => {
  const { harm } = diagnosis;
  if (harm === undefined) return undefined;
  const content = counterexampleView(formatCounterexample(harm, diagnosis), (location) =>
    codeLink(location, location.text, context),
  );
  return { name: "story", title: "What happened", content };
};

const why: FoldOf = ({ cause }, context) => {
  if (cause === null) return undefined;
  const [first, ...others] = cause.places;
  const texts = reasonsTexts(cause);
  if (texts.length + others.length + (first?.related?.length ?? 0) === 0) return undefined;
  const content = html`${paragraphs(texts)} ${first && renderRelatedLines(first, context)}
  ${others.map((location) => [renderSourceLocation(location, context), renderRelatedLines(location, context)])}`;
  return { name: "why", title: "Why", content };
};

const calls: FoldOf = (diagnosis, context) => {
  const { service } = diagnosis;
  if (service === undefined) return undefined;
  const stepOf = ({ text, seq }: RequestHistory["steps"][number]) =>
    html`<li>
      ${text} ${(seq !== undefined && momentLink({ seq, cause: null }, "Show", context)) || nothing}
    </li>`;
  const histories = service.requests.map(
    ({ text, steps }) =>
      html`<div>
        <b>${text}</b>
        <ul>
          ${steps.map(stepOf)}
        </ul>
      </div>`,
  );
  const content = html`${paragraphs(symptomTexts(diagnosis))} ${histories}
  ${service.notes.map((text) => html`<p class="muted">${text}</p>`)}`;
  return { name: "calls", title: serviceFailureHeading(diagnosis), content };
};

const earlierMistake: FoldOf = ({ earlier }, context) => {
  if (earlier === undefined) return undefined;
  const { picture, send } = context;
  const { seq, places } = earlier;
  const [fact, ...reasons] = causeTexts(earlier);
  const content = html`<p><b>${earlierCauseLabel(earlier)}</b> ${fact}</p>
    ${paragraphs(reasons)}
    ${places.slice(0, 1).map((location) => renderSourceLocation(location, context))}
    <p class="diagnosis-links">
      ${momentLink({ seq, cause: earlier }, "Go to That Moment", context)}
      ${canBeDebugged(picture.source) ? debugButton(seq, send) : nothing}
    </p>`;
  return { name: "earlier", title: "Earlier mistake", icon: "warning", content };
};

const ending: FoldOf = (diagnosis, context) => {
  const { lastEvents, evidence = [] } = diagnosis;
  const complaint = complaintBelowHeadline(diagnosis);
  if (complaint.length + lastEvents.length + evidence.length === 0) return undefined;
  const facts = evidence.map(
    ({ text, place }) =>
      html`${text} ${place && codeLink(place, formatSourceLocation(place), context)}`,
  );
  const content = html`${paragraphs(complaint)} ${list("The last events", lastEvents)}
  ${list("When the test failed", facts)}`;
  return { name: "ending", title: "How it ended", content };
};

const otherTests: FoldOf = (shown, context) => {
  const { picture } = context;
  const others = picture.source.diagnoses?.filter((each) => each !== shown) ?? [];
  if (others.length === 0) return undefined;
  const title = others.length === 1 ? "1 more test failed" : `${others.length} more tests failed`;
  const content = others.map(
    (each) =>
      html`<p>
        ${diagnosisText(each)} ${each.cause === null ? testerComplaintText(each) : nothing}
        ${momentLink(each, `Show ${each.test}`, context)}
      </p>`,
  );
  return { name: "others", title, content };
};

const warnings: FoldOf = (_, { picture }) => {
  const { warnings: all = [] } = picture.source;
  if (all.length === 0) return undefined;
  const title = all.length === 1 ? "1 warning" : `${all.length} warnings`;
  return { name: "warnings", title, icon: "warning", content: all.map(warningLines) };
};

const notChecked: FoldOf = (_, { picture: { source } }) => {
  if (source.summary !== undefined) {
    const content = renderOwnNodesSummary(source.summary);
    return { name: "missing", title: "What works", content };
  }
  const all = [
    ...(source.missing ?? []),
    ...(traitsOf(source).isReadFromMessages ? [unobservedStateNote()] : []),
  ];
  if (all.length === 0) return undefined;
  const title = `Not checked (${all.length})`;
  return { name: "missing", title, content: paragraphs([...new Set(all)]) };
};

const aboutRun: FoldOf = (_, context) => {
  const { picture } = context;
  const { about, file, remarks = [], guesses = [] } = picture.source;
  const isLiveOwn = about?.kind === "ownNodes" && file === undefined;
  const what = isLiveOwn
    ? html`${"Your own nodes"} · ${about.wire} · ${nodesFileLink(picture.source, context)}`
    : html`${file === undefined ? "Recorded test" : describeSavedRun(about, file)}${renderSeed(about)}`;
  const unrecorded = unrecordedText(about);
  const content = html`${paragraphs(remarks)}
    <p class="muted">${what}</p>
    ${unrecorded === undefined ? nothing : html`<p class="muted">${unrecorded}</p>`}
    ${
      guesses.length === 0
        ? nothing
        : html`<h3>How messages are read</h3>
            ${renderGuessedMessageKinds(guesses)}`
    }`;
  if (remarks.length > 0) {
    const title = remarks.length === 1 ? "1 note" : `${remarks.length} notes`;
    return { name: "run", title, icon: "info", content };
  }
  const title = virtualSeedOf(about) === undefined ? "This run" : "Seed";
  return { name: "run", title, content };
};

function paragraphs(texts: readonly string[]): unknown {
  return texts.map((text) => html`<p>${text}</p>`);
}

function list(title: string, items: readonly unknown[]): unknown {
  if (items.length === 0) return nothing;
  return html`<h3>${title}</h3>
    <ul>
      ${items.map((item) => html`<li>${item}</li>`)}
    </ul>`;
}
