import { html, nothing } from "lit";
import type { Diagnosis, RequestStory } from "../../../../rules/index.ts";
import { counterexampleView } from "../../../counterexample/view/index.ts";
import {
  causeTexts,
  diagnosisText,
  earlierLabel,
  endingText,
  laterEndingTexts,
  placeText,
  reasonsTexts,
  serviceHeading,
  symptomTexts,
  unseenText,
  formatCounterexample,
} from "../../../wording/index.ts";
import { canBeDebugged, isOfOwnNodes, virtualSeedOf } from "../../protocol/protocol.ts";
import { debugButton } from "../../drawing/view/debug-button.ts";
import {
  codeLink,
  momentLink,
  placeLine,
  relatedLines,
  type DiagnosisScene,
} from "./diagnosis-parts.ts";
import { guessList, nodesFileLink, summaryPart, warningLines } from "./own-nodes-head.ts";
import { savedText, seedPart, unrecordedText } from "./run-head.ts";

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
  scene: DiagnosisScene,
): readonly DiagnosisFold[] {
  return [
    story,
    why,
    calls,
    earlierMistake,
    ending,
    otherTests,
    warnings,
    notJudged,
    aboutRun,
  ].flatMap((foldOf) => foldOf(diagnosis, scene) ?? []);
}

type FoldOf = (diagnosis: Diagnosis, scene: DiagnosisScene) => DiagnosisFold | undefined;

const story: FoldOf = ({ harm }, scene) => {
  if (harm === undefined) return undefined;
  const { say } = scene;
  const content = counterexampleView(formatCounterexample(harm, say), (place) =>
    codeLink(place, place.text, scene),
  );
  return { name: "story", title: say("What happened"), content };
};

const why: FoldOf = ({ cause }, scene) => {
  if (cause === null) return undefined;
  const [first, ...others] = cause.places;
  const texts = reasonsTexts(cause, scene.say);
  if (texts.length + others.length + (first?.related?.length ?? 0) === 0) return undefined;
  const content = html`${paragraphs(texts)} ${first && relatedLines(first, scene)}
  ${others.map((place) => [placeLine(place, scene), relatedLines(place, scene)])}`;
  return { name: "why", title: scene.say("Why"), content };
};

const calls: FoldOf = (diagnosis, scene) => {
  const { service } = diagnosis;
  if (service === undefined) return undefined;
  const { say } = scene;
  const stepOf = ({ text, seq }: RequestStory["steps"][number]) =>
    html`<li>
      ${text}
      ${(seq !== undefined && momentLink({ seq, cause: null }, say("Show"), scene)) || nothing}
    </li>`;
  const stories = service.requests.map(
    ({ text, steps }) =>
      html`<div>
        <b>${text}</b>
        <ul>
          ${steps.map(stepOf)}
        </ul>
      </div>`,
  );
  const content = html`${paragraphs(symptomTexts(diagnosis, say))} ${stories}
  ${service.notes.map((text) => html`<p class="muted">${text}</p>`)}`;
  return { name: "calls", title: serviceHeading(diagnosis, say), content };
};

const earlierMistake: FoldOf = ({ earlier }, scene) => {
  if (earlier === undefined) return undefined;
  const { picture, say, send } = scene;
  const { seq, places } = earlier;
  const [fact, ...reasons] = causeTexts(earlier, say);
  const content = html`<p><b>${earlierLabel(earlier, say)}</b> ${fact}</p>
    ${paragraphs(reasons)} ${places.slice(0, 1).map((place) => placeLine(place, scene))}
    <p class="diagnosis-links">
      ${momentLink({ seq, cause: earlier }, say("Go to That Moment"), scene)}
      ${canBeDebugged(picture.source) ? debugButton(seq, say, send) : nothing}
    </p>`;
  return { name: "earlier", title: say("Earlier mistake"), icon: "warning", content };
};

const ending: FoldOf = (diagnosis, scene) => {
  const { say } = scene;
  const { lastEvents, evidence = [] } = diagnosis;
  const complaint = laterEndingTexts(diagnosis, say);
  if (complaint.length + lastEvents.length + evidence.length === 0) return undefined;
  const facts = evidence.map(
    ({ text, place }) => html`${text} ${place && codeLink(place, placeText(place, say), scene)}`,
  );
  const content = html`${paragraphs(complaint)} ${list(say("The last events"), lastEvents)}
  ${list(say("When the test failed"), facts)}`;
  return { name: "ending", title: say("How it ended"), content };
};

const otherTests: FoldOf = (shown, scene) => {
  const { picture, say } = scene;
  const others = picture.source.diagnoses?.filter((each) => each !== shown) ?? [];
  if (others.length === 0) return undefined;
  const title =
    others.length === 1 ? say("1 more test failed") : say("{0} more tests failed", others.length);
  const content = others.map(
    (each) =>
      html`<p>
        ${diagnosisText(each, say)} ${each.cause === null ? endingText(each, say) : nothing}
        ${momentLink(each, say("Show {0}", each.test), scene)}
      </p>`,
  );
  return { name: "others", title, content };
};

const warnings: FoldOf = (_, { picture, say }) => {
  const { warnings: all = [] } = picture.source;
  if (all.length === 0) return undefined;
  const title = all.length === 1 ? say("1 warning") : say("{0} warnings", all.length);
  return { name: "warnings", title, icon: "warning", content: all.map(warningLines) };
};

const notJudged: FoldOf = (_, { picture: { source }, say }) => {
  if (source.summary !== undefined) {
    const content = summaryPart(source.summary, say);
    return { name: "missing", title: say("What works"), content };
  }
  const all = [...(source.missing ?? []), ...(isOfOwnNodes(source) ? [unseenText(say)] : [])];
  if (all.length === 0) return undefined;
  const title = say("Not checked ({0})", all.length);
  return { name: "missing", title, content: paragraphs([...new Set(all)]) };
};

const aboutRun: FoldOf = (_, scene) => {
  const { picture, say } = scene;
  const { about, file, remarks = [], guesses = [] } = picture.source;
  const isLiveOwn = about?.kind === "ownNodes" && file === undefined;
  const what = isLiveOwn
    ? html`${say("Your own nodes")} · ${about.wire} · ${nodesFileLink(picture.source, scene)}`
    : html`${file === undefined ? say("Recorded test") : savedText(about, file, say)}${seedPart(about, say)}`;
  const unrecorded = unrecordedText(about, say);
  const content = html`${paragraphs(remarks)}
    <p class="muted">${what}</p>
    ${unrecorded === undefined ? nothing : html`<p class="muted">${unrecorded}</p>`}
    ${
      guesses.length === 0
        ? nothing
        : html`<h3>${say("How messages are read")}</h3>
            ${guessList(guesses, say)}`
    }`;
  if (remarks.length > 0) {
    const title = remarks.length === 1 ? say("1 note") : say("{0} notes", remarks.length);
    return { name: "run", title, icon: "info", content };
  }
  const title = virtualSeedOf(about) === undefined ? say("This run") : say("Seed");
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
