import { html as template, render, type TemplateResult } from "lit";
import { seedOf } from "../../../../trace/index.ts";
import type { PanelModel } from "../../model.ts";
import { faultsText } from "../../cluster/link-look.ts";
import {
  isGoingOn,
  isOfOwnNodes,
  isPlayedLog,
  type FindingLine,
  type Picture,
} from "../../protocol/protocol.ts";
import {
  happenedNow,
  sentenceOf,
  sentenceText,
  type ClusterHeadline,
} from "../../cluster/sentence.ts";
import { shownDiagnosis } from "../../cluster/failure.ts";
import { diagnosisHead } from "../../heads/view/diagnosis-head.ts";
import type { Diagnosis } from "../../../../rules/index.ts";
import { headlineOf, sayIn, withFullStop, type Say } from "../../../wording/index.ts";
import { isWithFiles } from "../../inspector/model.ts";
import { faultsChip } from "./faults-chip.ts";
import { fitHeadline } from "./fit-headline.ts";
import { actionChip, chipContent } from "./status-chip.ts";
import { html } from "../../drawing/view/html.ts";
import { ownNodesHead } from "../../heads/view/own-nodes-head.ts";
import { keepForButton } from "../../drawing/view/rove.ts";
import { runsHead } from "../../heads/view/runs-head.ts";
import { recordingHead, runHead } from "../../heads/view/run-head.ts";
import { scenarioHead } from "../../heads/view/scenario-head.ts";
import { simulationHead } from "../../heads/view/simulation-head.ts";
import { termClass } from "../../../frame/view/index.ts";
import type { ViewContext, View } from "../../drawing/view/view.ts";

/** A screen reader gets a new text at most this often. */
const tellMillis = 1500;

/** The headline about the cluster's state now, and the name of the run. A diagnosis takes the place of both. */
export class StatusView implements View {
  readonly element = html("header", "status");
  readonly #shown = html("div", "status-line");
  /**
   * The text that is read aloud. It changes if something important happens, not with each committed
   * entry.
   */
  readonly #spoken = html("div", "visually-hidden");
  readonly #surroundings: ViewContext;
  #drawn = "";
  #inputs: readonly unknown[] = [];
  #fitted = "";
  #told = "";
  #isWaiting = false;
  /** Undefined until the user has chosen. */
  #openFold: string | null | undefined;
  #last: PanelModel | null = null;

  constructor(surroundings: ViewContext) {
    this.#surroundings = surroundings;
    this.#spoken.setAttribute("role", "status");
    this.#spoken.setAttribute("aria-live", "polite");
    this.element.append(this.#shown, this.#spoken);
    this.element.addEventListener("keydown", keepForButton);
    new ResizeObserver(() => this.#fit()).observe(this.element);
  }

  draw(model: PanelModel): void {
    if (model.picture === null) return;
    this.#last = model;
    // The classes of the stage decide which chips and notes show.
    const layout = this.element.parentElement?.className;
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
    const headline = this.#shown.querySelector(".headline[data-fixed]");
    if (headline !== null) fitHeadline(headline);
  }

  #drawModel({ picture, strings, refusal }: PanelModel): void {
    if (picture === null) return;
    const diagnosis = shownDiagnosis(picture);
    const warning = refusal ?? picture.source.debugging?.departure ?? null;
    if (diagnosis === undefined) this.#drawStatus(picture, warning, sayIn(strings));
    else this.#drawDiagnosis(diagnosis, picture, warning, sayIn(strings));
  }

  /** A sentence about the cluster would name other nodes than the diagnosis, and seem to blame them. */
  #drawDiagnosis(diagnosis: Diagnosis, picture: Picture, refusal: string | null, say: Say): void {
    const { source, runs, members, findings, clock, event } = picture;
    const isThere = clock.seq === diagnosis.seq || event === null;
    this.#speak(isThere ? headlineOf(diagnosis, say) : withFullStop(event.text));
    const parts = [source, runs, members, findings.length, refusal];
    const key = JSON.stringify([diagnosis.test, this.#openFold, ...parts]);
    if (key === this.#drawn) return;
    this.#drawn = key;
    const open = (name: string | null) => {
      this.#openFold = name;
      if (this.#last !== null) this.#drawModel(this.#last);
    };
    const scene = { ...this.#surroundings, picture, say };
    render(
      template`${runsHead(runs, say, scene)}
        ${diagnosisHead(diagnosis, { name: this.#openFold, open }, scene)} ${refusalLine(refusal)}`,
      this.#shown,
    );
  }

  #drawStatus(picture: Picture, refusal: string | null, say: Say): void {
    const { source, clock, findings, reason, runs, beat } = picture;
    // The sentence about the cluster may answer a lesson's question.
    const isAsking = beat !== null && beat.choices.length > 0 && source.lesson !== undefined;
    const headline: ClusterHeadline = isAsking
      ? { title: say("The run waits for your guess."), notes: [] }
      : sentenceOf(picture, say);
    const event = isAsking ? null : happenedNow(picture, headline);
    const why = reason?.why.map(({ text }) => text) ?? [];
    const faults = faultsText(picture, say);
    const parts = [source, clock.position, findings.length, refusal, event, why, runs, faults];
    const seen = [headline, ...parts, clock.seq === clock.count];
    const key = JSON.stringify(seen);
    if (key === this.#drawn) return;
    this.#drawn = key;
    const mayBreakRules = source.isObserved || source.without.length > 0;
    render(
      template`${runsHead(runs, say, this.#surroundings)} ${this.#head(picture, say)}
        <div class="headline" ?data-fixed=${source.hasControl} ?data-tall=${mayBreakRules}>
          <div class="say">${titleLine(headline, say)} ${notesLine(headline, refusal, event)}</div>
          <div class="chips">${this.#chips(picture, say)}</div>
        </div>`,
      this.#shown,
    );
    const happened = event ? [`${event}.`] : [];
    this.#speak([...happened, sentenceText(headline, say), ...why].join(" "));
  }

  /** Describes the run, unless it is the user's own cluster. */
  #head(picture: Picture, say: Say): TemplateResult | null {
    const { source, runs } = picture;
    const { about, file, lesson, verdict, hasControl } = source;
    if (file !== undefined) return runHead(source, file, say, this.#surroundings);
    if (about?.kind === "ownNodes") return ownNodesHead(source, about, say, this.#surroundings);
    if (lesson !== undefined) return scenarioHead(picture, lesson, say, this.#surroundings);
    if (verdict !== undefined) return recordingHead(source, verdict, say, this.#surroundings);
    const seed = hasControl ? seedOf(source.about) : null;
    return seed === null ? null : simulationHead(source, seed, runs, say, this.#surroundings);
  }

  #speak(text: string): void {
    if (text === this.#told) return;
    this.#told = text;
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    setTimeout(() => {
      this.#isWaiting = false;
      this.#spoken.textContent = this.#told;
    }, tellMillis);
  }

  #chips(picture: Picture, say: Say): readonly TemplateResult[] {
    const { source, clock, findings } = picture;
    const certain = findings.filter(({ isHint }) => isHint !== true);
    const isLikely = certain.length === 0;
    const counted = isLikely ? findings : certain;
    const count = counted.length;
    const [first] = counted;
    const isPast = clock.position === "past";
    return [
      isPast ? this.#pastChip(source, say) : sourceChip(source, say, this.#surroundings),
      ...faultsChip(picture, say, this.#surroundings),
      first === undefined
        ? (this.#editedChip(source, say) ?? quietChip(picture, say))
        : template`<button class="chip has-findings" title=${say("Go to the first finding")} @click=${() => this.#goTo(first)}>
            ${chipContent(
              "error",
              isLikely
                ? count === 1
                  ? say("1 hint")
                  : say("{0} hints", count)
                : count === 1
                  ? say("1 finding")
                  : say("{0} findings", count),
            )}</button>`,
    ];
  }

  #editedChip(source: Picture["source"], say: Say): TemplateResult | undefined {
    const count = source.edited?.length ?? 0;
    if (count === 0) return undefined;
    const text = count === 1 ? say("1 file differs") : say("{0} files differ", count);
    if (!isGoingOn(source)) return chip("warning", text, "chip has-findings");
    return template`<button class="chip has-findings" title=${say("Check {0}", source.edited?.join(", ") ?? "")}
      @click=${() => this.#surroundings.send({ kind: "run", command: "checkCluster" })}
    >${chipContent("warning", text)}</button>`;
  }

  /**
   * Says that the panel shows the past, and leads back to live. A simulation has no present, so it
   * is called simulated.
   */
  #pastChip(source: Picture["source"], say: Say): TemplateResult {
    const isSimulated = source.lesson !== undefined || source.isGuided;
    const icon = isSimulated ? "beaker" : "history";
    const state = isSimulated ? say("Simulated") : say("Past");
    const action = isGoingOn(source) ? say("Return to live") : say("Go to the end");
    return actionChip(
      { look: "past", icon, state, action, command: "goLive" },
      this.#surroundings.send,
    );
  }

  #goTo({ seq, check }: FindingLine): void {
    this.#surroundings.select({ kind: "finding", seq, check });
    this.#surroundings.send({ kind: "seek", seq });
  }
}

function refusalLine(refusal: string | null): TemplateResult | null {
  return refusal === null ? null : template`<span class="refusal" role="alert">${refusal}</span>`;
}

function chip(icon: string, text: string, look = "chip"): TemplateResult {
  return template`<span class=${look}>${chipContent(icon, text)}</span>`;
}

/** Says that there is no finding. That is no good news while no node is known to have a term. */
function quietChip({ source, nodes }: Picture, say: Say): TemplateResult {
  if (isOfOwnNodes(source) && nodes.every(({ currentTerm }) => currentTerm === 0)) {
    return chip("question", say("nothing to check yet"));
  }
  // A guessed reading that fails its test shows no node.
  if (isPlayedLog(source) && nodes.length === 0) return chip("question", say("nothing known"));
  // The run says nothing about the files, which another program may have changed.
  if (isWithFiles(source)) return chip("check", say("no rule broken"), "chip is-quiet");
  // The answer above may warn of something that breaks no rule.
  return chip(
    "check",
    isPlayedLog(source) ? say("no broken rule seen") : say("no findings"),
    "chip is-quiet",
  );
}

function sourceChip(source: Picture["source"], say: Say, { send }: ViewContext): TemplateResult {
  if (isPlayedLog(source)) return chip("output", say("End of the logs"));
  if (source.file !== undefined) return chip("archive", say("Saved run"));
  if (source.hasControl) {
    if (source.state === "running") return chip("broadcast", say("Live"), "chip is-quiet");
    return source.state === "paused"
      ? actionChip(
          {
            look: "paused",
            icon: "debug-pause",
            state: say("Paused"),
            action: say("Resume"),
            command: "resumeCluster",
          },
          send,
        )
      : chip("debug-stop", say("Stopped"), "chip strong");
  }
  if (!source.isObserved) return chip("beaker", say("Simulated"));
  return isGoingOn(source) ? chip("record", say("Recording")) : chip("archive", say("Recorded"));
}

function titleLine({ title, term }: ClusterHeadline, say: Say): TemplateResult {
  const end =
    term === undefined
      ? null
      : template`<span class="term-chip ${termClass(term)}">${say("term {0}", term)}</span>`;
  return template`<div class="say-title">${title} ${end}</div>`;
}

function notesLine(
  { alarm, notes }: ClusterHeadline,
  refusal: string | null,
  event: string | null,
): TemplateResult {
  return template`<div class="say-notes" title=${notes.join(" ")}>
    ${refusalLine(refusal)} ${alarm === undefined ? null : template`<b>${alarm}</b>`}
    ${event === null ? null : template`<span class="status-event">${withFullStop(event)}</span>`}
    ${notes.map((note) => template`<span>${note}</span> `)}
  </div>`;
}

/** All that the header shows depends on these values. Heartbeats change none of them. */
function inputsOf(model: PanelModel, picture: Picture): readonly unknown[] {
  const {
    source,
    clock,
    members,
    nodes,
    cutLinks,
    disturbances,
    entryTally,
    replaced,
    findings,
    runs,
    beat,
    event,
    reason,
  } = picture;
  const isSteady = source.hasControl && clock.position === "live" && findings.length === 0;
  if (!isSteady) return [model];
  const ofPage = [model.strings, model.refusal];
  const ofRun = [source, members, runs, beat, event, reason];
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
    }) => [
      life,
      role,
      currentTerm,
      lastLogIndex,
      lastLogTerm,
      commitIndex,
      ballots,
      Object.values(configuration).join(" "),
    ],
  );
  return [...ofPage, ...ofRun, cutLinks, disturbances, entryTally, replaced, ...ofNodes];
}
