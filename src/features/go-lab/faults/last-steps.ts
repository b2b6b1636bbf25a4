import type {
  NodeNumber,
  FieldValue,
  ObservedCall,
  ObservedFact,
} from "../../message-checks/index.ts";
import type { StackFrame } from "../output/goroutines.ts";
import { numberedNodesText, type TestEndObservation } from "./test-end-observation.ts";

type FactOf<Kind> = Extract<ObservedFact, { readonly kind: Kind }>;

/** Null for a message that is neither a command nor a snapshot. */
type Applied = FactOf<"applied" | "restored"> | null;

const maxValueLength = 40;
const maxFields = 12;

/** Follows one test, and says what the tester and the network last gave to each node, and got from it. */
export class LastSteps {
  readonly #applied = new Map<NodeNumber, Applied>();
  /** The calls whose handlers are running. */
  readonly #handled = new Set<ObservedCall>();
  readonly #calls = new Map<string, number>();
  #accepted: FactOf<"started"> | undefined;
  /** The calls of `Start` after the last one that has accepted a command. */
  #refusals = 0;

  take(fact: ObservedFact): void {
    switch (fact.kind) {
      case "called":
        this.#calls.set(fact.call.method, (this.#calls.get(fact.call.method) ?? 0) + 1);
        return;
      case "arrived":
        this.#handled.add(fact.call);
        return;
      case "answered":
        this.#handled.delete(fact.call);
        return;
      case "crashed":
        for (const call of this.#handled) if (call.to === fact.node) this.#handled.delete(call);
        return;
      case "appeared":
        this.#applied.delete(fact.node);
        return;
      case "applied":
      case "restored":
        this.#applied.set(fact.node, fact);
        return;
      case "started":
        if (fact.isLeader) [this.#accepted, this.#refusals] = [fact, 0];
        else this.#refusals++;
        return;
      default:
    }
  }

  /** The node has sent an `ApplyMsg` that is neither a command nor a snapshot. */
  takeInvalid(node: NodeNumber): void {
    this.#applied.set(node, null);
  }

  /** The request whose handler is on this stack; undefined unless only one request fits. */
  requestIn(
    frames: readonly StackFrame[],
    node: NodeNumber | undefined,
  ): { readonly node: NodeNumber; readonly text: string } | undefined {
    const handler = frames.at(-1)?.name ?? "";
    const [call, other] = [...this.#handled].filter(({ to, method }) => {
      return to === (node ?? to) && handler.endsWith(`).${method}`);
    });
    if (call === undefined || other !== undefined) return undefined;
    const fields = Object.entries(call.values).map(([name, each]) => `${name}: ${valueText(each)}`);
    const shown = fields.length > maxFields ? [...fields.slice(0, maxFields), "…"] : fields;
    const text = `node ${call.to} was handling ${call.method} {${shown.join(", ")}} from node ${call.from}`;
    return { node: call.to, text };
  }

  /** The number of calls is given only if the tester's `complaint` is about it. */
  factsFor(complaint: string): readonly TestEndObservation[] {
    const isAboutCalls = complaint.includes("RPC");
    const texts = [
      ...this.#appliedTexts,
      ...this.#startTexts,
      ...(isAboutCalls ? [this.#callsText] : []),
    ];
    return texts.map((text) => ({ text }));
  }

  get #appliedTexts(): readonly string[] {
    const byNode = [...this.#applied].toSorted(([one], [other]) => one - other);
    return [...Map.groupBy(byNode, ([, message]) => appliedText(message))].map(([text, nodes]) => {
      return `the last ApplyMsg of ${numberedNodesText(nodes.map(([node]) => node))} had ${text}`;
    });
  }

  get #startTexts(): readonly string[] {
    const refusals = counted(this.#refusals, "call");
    if (this.#accepted === undefined) {
      return this.#refusals === 0 ? [] : [`Start returned false for ${refusals}, and never true`];
    }
    const { node, command, index, term } = this.#accepted;
    const later = this.#refusals === 0 ? "" : `; after that, it returned false for ${refusals}`;
    return [
      `Start last returned true on node ${node}, with index ${index} and term ${term} for the command ${cut(command)}${later}`,
    ];
  }

  get #callsText(): string {
    const parts = [...this.#calls]
      .toSorted(([, one], [, other]) => other - one)
      .map(([method, count]) => `${counted(count, "call")} of ${method}`);
    return `in the whole test, ${parts.length === 0 ? "no call between nodes was recorded" : `the nodes made ${parts.join(", ")}`}`;
  }
}

function appliedText(message: Applied): string {
  if (message === null) return "neither CommandValid nor SnapshotValid set";
  if (message.kind === "applied") {
    const command = message.isSummary === true ? "" : ` and Command ${cut(message.command)}`;
    return `CommandIndex ${message.index}${command}`;
  }
  const { index, term, snapshot } = message;
  const size = snapshot === undefined ? "" : `, with ${counted(snapshot.size, "byte")} of data`;
  return `SnapshotIndex ${index} and SnapshotTerm ${term}${size}`;
}

function valueText(value: FieldValue): string {
  if (Array.isArray(value)) return counted(value.length, "item");
  return typeof value === "object" && value !== null ? "{…}" : cut(String(value));
}

function counted(count: number, thing: string): string {
  return `${count} ${thing}${count === 1 ? "" : "s"}`;
}

function cut(text: string): string {
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text;
}
