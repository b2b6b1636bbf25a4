import { getOrInsert } from "../../platform/index.ts";
import {
  rulesOfSending,
  rulesOfStep,
  type FigureRule,
  type NodeStep,
  type TraceEvent,
} from "../../trace/index.ts";
import { firstIndexAfter, SlidingList } from "./sliding-list.ts";

/** Remembers which events followed which rules of Figure 2. */
export class FiredRules {
  /** For each rule, the `seq` of every event that followed it. */
  readonly #events = new Map<FigureRule, SlidingList<number>>();

  /** `step` is the step of the node that began with this event. Undefined if the event was no input. */
  take(event: TraceEvent, step: NodeStep | undefined): void {
    for (const rule of rulesOf(event, step)) {
      const events = getOrInsert(this.#events, rule, () => new SlidingList());
      events.push(event.seq);
    }
  }

  /** The rules that the events between two moments followed. */
  between(from: number, to: number): readonly FigureRule[] {
    return [...this.#events].flatMap(([rule, { items }]) => {
      const next = items[firstIndexAfter(items, (seq) => seq >= from)];
      return next !== undefined && next < to ? [rule] : [];
    });
  }

  /** For each rule, the number of kept events that followed it. */
  get counts(): ReadonlyMap<FigureRule, number> {
    return new Map([...this.#events].map(([rule, { items }]) => [rule, items.length]));
  }

  /** The first event that followed the rule, beginning with the event `from`. */
  next(rule: FigureRule, from: number): number | undefined {
    const items = this.#events.get(rule)?.items ?? [];
    return items[firstIndexAfter(items, (seq) => seq >= from)];
  }

  /** The newest event that followed the rule. */
  newest(rule: FigureRule): number | undefined {
    return this.#events.get(rule)?.newest;
  }

  /** A copy with only the events before the moment `seq`. */
  upTo(seq: number): FiredRules {
    const rules = new FiredRules();
    for (const [rule, { items }] of this.#events) {
      const count = firstIndexAfter(items, (each) => each >= seq);
      if (count > 0) rules.#events.set(rule, new SlidingList(items.slice(0, count)));
    }
    return rules;
  }

  forgetBefore(seq: number): void {
    for (const events of this.#events.values()) {
      events.forgetFirst(firstIndexAfter(events.items, (each) => each >= seq));
    }
  }
}

function rulesOf(event: TraceEvent, step: NodeStep | undefined): readonly FigureRule[] {
  if (event.kind === "sent") return rulesOfSending(event.message);
  if (event.kind === "applied") return ["apply-committed"];
  return step === undefined ? [] : rulesOfStep(step);
}
