import type { Millis } from "../../raft/index.ts";
import type { Beat } from "../../run/index.ts";
import type { StepStart } from "./run-scenario.ts";
import type { ScenarioOutcome } from "./run.ts";

/** In the simple picture, a message takes about a second, unless the way to the beat would take too long. */
const [slowness, maxPlayMillis] = [90, 4000];

/**
 * The captions, questions and answers among the steps that a run has reached. A last beat at the end of the run
 * says what the scenario shows. A scenario that fails asks nothing, because its answers may be wrong. It also stays on
 * the panel, which shows the failure.
 */
export function scenarioBeats(
  starts: readonly StepStart[],
  { failures, findings, events, millis }: ScenarioOutcome,
  shows: string,
): readonly Beat[] {
  const hasFailed = failures.length + findings.length > 0;
  const beats: Beat[] = [];
  let shown: Pick<Beat, "drawn" | "details"> = {};
  let coming: Pick<Beat, "chapter" | "marks"> = {};
  const add = (seq: number, time: Millis, content: Omit<Beat, "seq" | "time">): void => {
    const elapsed = time - (beats.at(-1)?.time ?? 0);
    const pace = shown.drawn && { playMillis: Math.min(elapsed * slowness, maxPlayMillis) };
    beats.push({ seq, time, ...shown, ...pace, ...coming, ...content });
    coming = {};
  };
  for (const [at, { step, seq, time }] of starts.entries()) {
    if (step.kind === "chapter") coming = { ...coming, chapter: step.title };
    if (step.kind === "mark") {
      const { nodes, label } = step;
      coming = { ...coming, marks: [...(coming.marks ?? []), { nodes, label }] };
    }
    if (step.kind === "caption") add(seq, time, { text: step.text });
    if (step.kind === "invite") add(seq, time, { text: step.text, isInvitation: true });
    if (hasFailed) continue;
    if (step.kind === "draw") shown = { drawn: step.parts };
    if (step.kind === "detail") shown = { ...shown, details: step.parts };
    if (step.kind === "answer") add(seq, time, { text: step.why, isAnswer: true });
    if (step.kind === "ask") {
      const { question: text, choices } = step;
      const answer = answerAfter(starts, at);
      const right = choices.findIndex((choice) => choice.text === answer);
      add(seq, time, { text, question: { choices, right } });
    }
  }
  if (beats.length > 0) add(events, millis, { text: shows });
  return beats;
}

function answerAfter(starts: readonly StepStart[], ask: number): string | undefined {
  for (let at = ask; at < starts.length; at++) {
    const step = starts[at]?.step;
    if (step?.kind === "answer") return step.right.text;
  }
  return undefined;
}

/** The beats between the moments `from` and `to`. A question is kept only together with its answer. */
export function beatsWithin(beats: readonly Beat[], from: number, to: number): readonly Beat[] {
  const kept = beats.filter(({ seq }) => from <= seq && seq <= to);
  const asking = kept.filter(({ question, isAnswer }) => question !== undefined || isAnswer);
  const [first, last] = [asking[0], asking.at(-1)];
  return kept.filter(
    (beat) => !(beat === first && beat.isAnswer) && !(beat === last && beat.question),
  );
}
