import { html as template, nothing, render, type TemplateResult } from "lit";
import type { PanelModel } from "../../model.ts";
import {
  isRunInProgress,
  traitsOf,
  type Could,
  type FindingLine,
  type PanelPicture,
} from "../../protocol/protocol.ts";
import {
  createHeadline,
  currentEventText,
  headlineText,
  type ClusterHeadline,
} from "../../cluster/headline.ts";
import { shownDiagnosis } from "../../cluster/shown-diagnosis.ts";
import { diagnosisHeader } from "../../programs/view/diagnosis-header.ts";
import type { Diagnosis } from "../../../../rules/index.ts";
import { diagnosisHeadline, withFullStop } from "../../../wording/index.ts";
import { hasNodeFiles } from "../../inspector/model.ts";
import { hasToolsInHeadline } from "../toolbar-tools.ts";
import { fitHeadline } from "./fit-headline.ts";
import { chipContent } from "./status-chip.ts";
import { html } from "../../drawing/view/html.ts";
import { ownNodesHeader } from "../../programs/view/own-nodes-header.ts";
import { isolateButtonKeys } from "../../drawing/view/roving-tabindex.ts";
import { recordingHeader, savedRunHeader } from "../../programs/view/run-header.ts";
import { scenarioHeader } from "../../headers/view/scenario-header.ts";
import { simulationHeader } from "../../headers/view/simulation-header.ts";
import { termColourStyle } from "../../../frame/view/index.ts";
import type { ViewContext, View } from "../../drawing/view/view.ts";
import { withCould } from "../../drawing/view/could.ts";

/** A screen reader gets a new text at most this often. */
const announceMillis = 1500;

/** The headline about the cluster's state now, and the name of the run. A diagnosis takes the place of both. */
export class StatusView implements View {
  readonly element = html("header", "status");
  readonly #shown = html("div", "status-line");
  /**
   * The text that is read aloud. It changes if something important happens, not with each committed
   * entry.
   */
  readonly #spoken = html("div", "visually-hidden");
  readonly #context: ViewContext;
  readonly #switches: HTMLElement;
  readonly #isEventListed: () => boolean;
  #drawn = "";
  #inputs: readonly unknown[] = [];
  #fitted = "";
  #size = "";
  #announced = "";
  #isWaiting = false;
  /** Undefined until the user has chosen. */
  #openFold: string | null | undefined;
  #last: PanelModel | null = null;

  /** `switches` are Details and the menu. `isEventListed` tells whether the story shows the event of the moment. */
  constructor(context: ViewContext, switches: HTMLElement, isEventListed: () => boolean) {
    this.#context = context;
    this.#switches = switches;
    this.#isEventListed = isEventListed;
    this.#spoken.setAttribute("role", "status");
    this.#spoken.setAttribute("aria-live", "polite");
    this.element.append(this.#shown, this.#spoken);
    this.element.addEventListener("keydown", isolateButtonKeys);
  }

  /** Call this after the toolbar has drawn the switches for the new width, because they take room from the title. */
  resize(): void {
    const { width, height } = this.element.getBoundingClientRect();
    const size = `${width} ${height}`;
    if (size !== this.#size) this.#fit();
    this.#size = size;
  }

  draw(model: PanelModel): void {
    if (model.picture === null) return;
    this.#last = model;
    // The classes of the stage decide which chips and notes show.
    const layout = `${this.element.parentElement?.className} ${this.#isEventListed()}`;
    const [before, inputs] = [this.#inputs, [layout, ...inputsOf(model, model.picture)]];
    this.#inputs = inputs;
    if (inputs.length === before.length && inputs.every((input, at) => input === before[at]))
      return;
    this.#drawModel(model);
    // Under load, only digits change. They are equally wide, so nothing needs to be measured.
    const shape = [layout, this.#shown.textContent].join().replace(/\d/g, "0");
    if (shape !== this.#fitted) this.#fit();
    this.#fitted = shape;
  }

  #fit(): void {
    const headline = this.#shown.querySelector(".headline");
    if (headline !== null) fitHeadline(headline);
  }

  #drawModel({ picture, refusal }: PanelModel): void {
    if (picture === null) return;
    const diagnosis = shownDiagnosis(picture);
    const warning = refusal ?? picture.source.debugging?.departure ?? null;
    if (diagnosis === undefined) this.#drawStatus(picture, warning);
    else this.#drawDiagnosis(diagnosis, picture, warning);
  }

  /** A sentence about the cluster would name other nodes than the diagnosis, and seem to blame them. */
  #drawDiagnosis(diagnosis: Diagnosis, picture: PanelPicture, refusal: string | null): void {
    const { source, runs, members, findings, clock, event } = picture;
    const isThere = clock.seq === diagnosis.seq || event === null;
    this.#speak(isThere ? diagnosisHeadline(diagnosis) : withFullStop(event.text));
    const parts = [source, runs, members, findings.length, refusal];
    const key = JSON.stringify([diagnosis.test, this.#openFold, ...parts]);
    if (key === this.#drawn) return;
    this.#drawn = key;
    const open = (name: string | null) => {
      this.#openFold = name;
      if (this.#last !== null) this.#drawModel(this.#last);
    };
    const context = { ...this.#context, picture };
    render(
      template`${diagnosisHeader(diagnosis, { name: this.#openFold, open }, context)} ${refusalLine(refusal)}`,
      this.#shown,
    );
  }

  #drawStatus(picture: PanelPicture, refusal: string | null): void {
    const { source, clock, findings, reason, runs, beat } = picture;
    // The sentence about the cluster may answer a lesson's question.
    const isAsking = beat !== null && beat.choices.length > 0 && source.lesson !== undefined;
    const headline: ClusterHeadline = isAsking
      ? { title: "The run waits for your guess.", notes: [] }
      : createHeadline(picture);
    const event = isAsking ? null : currentEventText(picture, headline);
    const why = reason?.why.map(({ text }) => text) ?? [];
    const shownEvent = this.#isEventListed() ? null : event;
    const parts = [source, clock.position, findings.length, refusal, event, shownEvent, why, runs];
    const could = picture.entryTally?.last?.could;
    const seen = [headline, could, ...parts, clock.seq === clock.count, beat?.at];
    const key = JSON.stringify(seen);
    if (key === this.#drawn) return;
    this.#drawn = key;
    // The user's own run has a present, which the past must not be taken for.
    const past = source.hasControl && clock.position === "past" ? "Past" : null;
    const mayBreakRules = source.isObserved || source.without.length > 0;
    render(
      template`${this.#header(picture)}
        <div class="headline" ?data-own=${source.hasControl} ?data-tall=${mayBreakRules}>
          <div class="say">${titleLine(headline, this.#cancelEntries)} ${notesLine({ ...headline, could }, refusal, shownEvent, past)}</div>
          <div class="chips">${this.#chips(picture)}${hasToolsInHeadline(picture) ? this.#switches : null}</div>
        </div>`,
      this.#shown,
    );
    const isPaused = source.state === "paused" && clock.position === "live";
    const happened = event ? [`${event}.`] : isPaused ? ["The cluster is paused."] : [];
    this.#speak([...happened, headlineText(headline), ...why].join(" "));
  }

  /** Describes the run, unless it is the user's own cluster. */
  #header(picture: PanelPicture): TemplateResult | null {
    const { source } = picture;
    const { about, file, lesson, verdict, hasControl } = source;
    if (file !== undefined) return savedRunHeader(source, file, this.#context);
    if (about?.kind === "ownNodes") return ownNodesHeader(source, about, this.#context);
    if (lesson !== undefined) return scenarioHeader(picture, lesson, this.#context);
    if (verdict !== undefined) return recordingHeader(source, verdict, this.#context);
    return hasControl ? simulationHeader(picture, this.#context) : null;
  }

  #speak(text: string): void {
    if (text === this.#announced) return;
    this.#announced = text;
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    setTimeout(() => {
      this.#isWaiting = false;
      this.#spoken.textContent = this.#announced;
    }, announceMillis);
  }

  #chips(picture: PanelPicture): readonly TemplateResult[] {
    const { source, findings } = picture;
    const certain = findings.filter(({ isHint }) => isHint !== true);
    const isLikely = certain.length === 0;
    const counted = isLikely ? findings : certain;
    const count = counted.length;
    const [first] = counted;
    return [
      ...(source.hasControl ? [] : [sourceChip(source)]),
      first === undefined
        ? (this.#editedChip(source) ?? quietChip(picture))
        : template`<button class="chip has-findings" title=${"Go to the first finding"} @click=${() => this.#goTo(first)}>
            ${chipContent(
              "error",
              isLikely
                ? count === 1
                  ? "1 hint"
                  : `${count} hints`
                : count === 1
                  ? "1 finding"
                  : `${count} findings`,
            )}</button>`,
    ];
  }

  #editedChip(source: PanelPicture["source"]): TemplateResult | undefined {
    const count = source.edited?.length ?? 0;
    if (count === 0) return undefined;
    const text = count === 1 ? "1 file differs" : `${count} files differ`;
    if (!isRunInProgress(source)) return chip("warning", text, "chip has-findings");
    return template`<button class="chip has-findings" title=${`Check ${source.edited?.join(", ") ?? ""}`}
      @click=${() => this.#context.send({ kind: "run", command: "checkCluster" })}
    >${chipContent("warning", text)}</button>`;
  }

  readonly #cancelEntries = (): void => {
    // The button goes away, and the box gets the entry back.
    this.element.parentElement?.querySelector<HTMLElement>(".submit-text")?.focus();
    this.#context.send({ kind: "cancelEntries" });
  };

  #goTo({ seq, check }: FindingLine): void {
    this.#context.select({ kind: "finding", seq, check });
    this.#context.send({ kind: "seek", seq });
  }
}

function refusalLine(refusal: string | null): TemplateResult | null {
  return refusal === null ? null : template`<span class="refusal" role="alert">${refusal}</span>`;
}

function chip(icon: string, text: string, look = "chip"): TemplateResult {
  return template`<span class=${look}>${chipContent(icon, text)}</span>`;
}

/** Says that there is no finding. That is no good news while no node is known to have a term. */
function quietChip({ source, nodes }: PanelPicture): TemplateResult {
  if (traitsOf(source).isReadFromMessages && nodes.every(({ currentTerm }) => currentTerm === 0)) {
    return chip("question", "nothing to check yet");
  }
  // A guessed reading that fails its test shows no node.
  if (!traitsOf(source).areRolesKnown && nodes.length === 0)
    return chip("question", "nothing known");
  // The run says nothing about the files, which another program may have changed.
  if (hasNodeFiles(source)) return chip("check", "no rule broken", "chip is-quiet");
  // The result above may warn of something that breaks no rule.
  return chip(
    "check",
    traitsOf(source).areRolesKnown ? "no findings" : "no broken rule seen",
    "chip is-quiet",
  );
}

function sourceChip(source: PanelPicture["source"]): TemplateResult {
  if (source.about?.kind === "logs") return chip("output", "From logs");
  if (source.file !== undefined) return chip("archive", "Saved run");
  if (!source.isObserved) return chip("beaker", "Simulated");
  return isRunInProgress(source) ? chip("record", "Recording") : chip("archive", "Recorded");
}

function titleLine({ title, term, waiting }: ClusterHeadline, cancel: () => void): TemplateResult {
  if (waiting !== undefined) {
    return template`<div class="say-title has-waiting"><span class="waiting-cause">${title}</span>
      <span class="waiting-entries" id="waiting-entries" title=${waiting}>${waiting}</span>
      <button class="tool is-button" aria-describedby="waiting-entries" @click=${cancel}>${"Cancel"}</button></div>`;
  }
  const end =
    term === undefined
      ? null
      : template`<span class="term-chip" .style=${termColourStyle(term)}>${`term ${term}`}</span>`;
  return template`<div class="say-title">${title} ${end}</div>`;
}

function notesLine(
  { alarm, caveat, notes, could }: ClusterHeadline & { readonly could: Could | undefined },
  refusal: string | null,
  event: string | null,
  past: string | null,
): TemplateResult {
  const warning = caveat === undefined ? null : template`<b>${caveat}</b>`;
  // What does not fit is left out from the end, and a link to a future must stay.
  const isLinkFirst = could !== undefined && notes[0]?.includes(could.text) === true;
  return template`<div class="say-notes" title=${notes.join(" ")} data-past=${past ?? nothing}>
    ${refusalLine(refusal)} ${alarm === undefined ? null : template`<b>${alarm}</b>`}
    ${isLinkFirst ? null : warning}
    ${event === null ? null : template`<span class="status-event">${withFullStop(event)}</span>`}
    ${notes.map((note) => template`<span>${withCould(note, could)}</span> `)}
    ${isLinkFirst ? warning : null}
  </div>`;
}

/** All that the header shows depends on these values. Heartbeats change none of them. */
function inputsOf(model: PanelModel, picture: PanelPicture): readonly unknown[] {
  const {
    source,
    clock,
    members,
    nodes,
    facts,
    cutLinks,
    disturbances,
    entryTally,
    replaced,
    findings,
    runs,
    beat,
    event,
    reason,
    plan,
  } = picture;
  const isSteady = source.hasControl && clock.position === "live" && findings.length === 0;
  if (!isSteady) return [model];
  const ofRun = [source, members, runs, beat, event, reason, plan];
  const ofNodes = nodes.flatMap(
    ({
      life,
      role,
      currentTerm,
      lastLogIndex,
      lastLogTerm,
      commitIndex,
      ballots,
      configuration,
      isChangingMembers,
    }) => [
      life,
      role,
      currentTerm,
      lastLogIndex,
      lastLogTerm,
      commitIndex,
      ballots,
      isChangingMembers,
      Object.values(configuration).join(" "),
    ],
  );
  return [model.refusal, ...ofRun, facts, cutLinks, disturbances, entryTally, replaced, ...ofNodes];
}
