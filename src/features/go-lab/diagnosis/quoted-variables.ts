import { majorityOf, type NodeId } from "../../../raft/index.ts";
import type { CausePremise, Finding, IndexVariable } from "../../../rules/index.ts";
import {
  isAboutSafety,
  withoutExcludedCauses,
  idOf,
  type NodeNumber,
} from "../../message-checks/index.ts";
import {
  recogniseVariables,
  variablesAfter,
  type RecognisedVariables,
  type TraceEvent,
  type Variables,
} from "../../../trace/index.ts";
import { nodeNumberOf } from "./last-events.ts";

const quotable = ["nextIndex", "matchIndex", "commitIndex", "lastApplied"] as const;

/** A rule may notice a mistake some time after it was made. So many states of each node are kept for that. */
const keptStates = 1000;

interface State {
  /** The event after which the node had these variables. */
  readonly seq: number;
  readonly step: number | undefined;
  readonly variables: Variables;
  /** What we add to the program's indexes; undefined unless we are sure. */
  readonly indexShift: number | undefined;
}

/** Follows the variables of the nodes, and quotes those that a diagnosis is about. It makes no finding. */
export class QuotedVariables {
  /** The newest state comes last. */
  readonly #states = new Map<NodeId, State[]>();
  readonly #isUsed: (name: string) => boolean;

  /** `isUsed` says whether the program works with its variable of this name. Otherwise the value proves nothing. */
  constructor(isUsed: (name: string) => boolean = () => true) {
    this.#isUsed = isUsed;
  }

  take(event: TraceEvent): void {
    const { kind, seq, node } = event;
    if (kind === "testBegan") this.#states.clear();
    if (kind !== "variablesChanged" && kind !== "appeared" && kind !== "crashed") return;
    const states = this.#states.get(node) ?? [];
    const before = states.at(-1)?.variables ?? none;
    const variables = kind === "variablesChanged" ? variablesAfter(before, event.changes) : none;
    const indexShift = kind === "variablesChanged" ? event.indexShift : undefined;
    states.push({ seq, step: event.step, variables, indexShift });
    this.#states.set(node, states.length > 2 * keptStates ? states.slice(-keptStates) : states);
  }

  /** A sentence without its full stop; undefined if the finding is about no variable that we know. */
  about(finding: Finding): string | undefined {
    const { clues = [], node, at, parts } = finding;
    const id = node === undefined ? (at.kind === "sent" ? at.node : undefined) : idOf(node);
    // Such a finding quotes its variable itself.
    if (id === undefined || clues.some(({ kind }) => kind === "write")) return undefined;
    const named = clues.flatMap((clue) => ("variables" in clue ? (clue.variables ?? []) : []));
    const known = this.#at(id, at.seq);
    const meant = quotable.filter((meaning) => {
      const { name, value } = known[meaning] ?? {};
      if (name === undefined || !named.includes(meaning)) return false;
      const isAppliedIndex =
        meaning === "lastApplied" && at.kind === "applied" && at.first === value;
      const isInFact = isAppliedIndex || parts?.fact.includes(name) === true;
      // The fact of a stall says how far the node has come by its end.
      const isOutdated =
        !isAboutSafety(finding) &&
        typeof value === "number" &&
        this.#at(id, Infinity)[meaning]?.value !== value;
      return !isInFact && !isOutdated && this.#isKnownBefore(finding, id, name);
    });
    const values = valuesText(known, meant, peerOf(id, at));
    return values && `Just before that, on node ${nodeNumberOf(id)}, ${values}`;
  }

  /**
   * Whether a variable had its value before the wrong act, too. A rule may notice a write only in a later message,
   * and the variables are read only when the node unlocks, so they may be newer or older than the act.
   */
  #isKnownBefore({ places = [], at }: Finding, id: NodeId, name: string): boolean {
    const states = this.#lifeAt(id, at.seq).filter(({ seq }) => seq <= at.seq);
    const lastChangeOf = (variable: string) =>
      states.findLast(
        ({ variables }, index) =>
          variables.get(variable) !== states[index - 1]?.variables.get(variable),
      );
    const change = lastChangeOf(name);
    const isReply = at.kind === "sent" && at.message.kind.endsWith("Reply");
    const isSetByHandler = isReply && at.step !== undefined && change?.step === at.step;
    if (change === undefined || isSetByHandler) return false;
    return places.every(({ did }) => {
      if (did?.kind !== "wrote") return true;
      return did.name !== name && change.seq <= (lastChangeOf(did.name)?.seq ?? Infinity);
    });
  }

  /** A diagnosis must not suggest a cause that the variables beside it exclude. */
  narrowed(finding: Finding): Finding {
    const { node, at } = finding;
    if (node === undefined) return finding;
    const term = at.kind === "sent" ? at.message.term : this.#termAfter(at);
    if (term === undefined) return finding;
    // A finding may have waited. A stall lasts, but what came after a single wrong act does not explain it.
    const until = isAboutSafety(finding) ? at.seq : Infinity;
    const states = this.#lifeAt(idOf(node), at.seq).filter(({ seq }) => seq <= until);
    return withoutExcludedCauses(finding, (premise) => {
      if (!("index" in premise)) return false;
      return this.#hasReached(node, states, term, premise) === !premise.isReached;
    });
  }

  #termAfter({ kind, node, seq }: TraceEvent): number | undefined {
    return kind === "variablesChanged" ? this.#at(node, seq).currentTerm?.value : undefined;
  }

  /** The states between the node's last start before this event and its next crash. */
  #lifeAt(id: NodeId, event: number): readonly State[] {
    const states = this.#states.get(id) ?? [];
    const begin = states.findLastIndex(({ seq, variables }) => variables === none && seq <= event);
    const end = states.findIndex(({ seq, variables }) => variables === none && seq > event);
    return states.slice(begin + 1, end === -1 ? undefined : end);
  }

  /** Undefined if the variables do not tell. */
  #hasReached(
    node: NodeNumber,
    states: readonly State[],
    term: number,
    { variable, index }: Extract<CausePremise, { readonly index: number }>,
  ): boolean | undefined {
    // The tester may have killed the node by now.
    const shift = this.#states
      .get(idOf(node))
      ?.findLast(({ variables }) => variables !== none)?.indexShift;
    const recognised = states.map(({ variables }) => recogniseVariables(variables));
    const name = recognised.at(-1)?.[variable]?.name;
    if (name !== undefined && !this.#isUsed(name)) return undefined;
    const values = recognised
      .filter(({ currentTerm }) => currentTerm?.value === term)
      .flatMap((known) => {
        return (
          (variable === "matchIndex" ? majorityMatchIn(known, node) : known[variable]?.value) ?? []
        );
      });
    if (shift === undefined || values.length === 0) return undefined;
    return values.some((value) => value + shift >= index);
  }

  /** A sentence about each leader after this number of events. */
  ofLeaders(count: number): readonly string[] {
    return [...this.#states.keys()].flatMap((id) => {
      const known = this.#at(id, count - 1);
      const values = known.role?.value === "leader" ? valuesText(known, quotable) : undefined;
      return values === undefined ? [] : [`at the end, on node ${nodeNumberOf(id)}, ${values}`];
    });
  }

  #at(id: NodeId, seq: number): RecognisedVariables {
    const state = this.#states.get(id)?.findLast((each) => each.seq <= seq);
    return recogniseVariables(state?.variables ?? none);
  }
}

const none: Variables = new Map();

/** The highest index that a majority holds by the leader's matchIndex. The leader itself holds every entry. */
function majorityMatchIn(
  { role, matchIndex }: RecognisedVariables,
  leader: NodeNumber,
): number | undefined {
  if (role?.value !== "leader" || matchIndex === undefined) return undefined;
  const followers = matchIndex.value.filter((_, node) => node !== leader);
  return followers.toSorted((one, other) => other - one)[majorityOf(matchIndex.value.length) - 2];
}

/** The other end of the message, if the event sends one from the node or to it. */
function peerOf(id: NodeId, event: TraceEvent): NodeNumber | undefined {
  if (event.kind !== "sent") return undefined;
  const { from, to } = event.message;
  if (from === id) return nodeNumberOf(to);
  return to === id ? nodeNumberOf(from) : undefined;
}

/** The values are the program's own, so that the student finds them in a print. */
function valuesText(
  known: RecognisedVariables,
  meant: readonly IndexVariable[],
  peer?: NodeNumber,
): string | undefined {
  const isLeader = (known.role?.value ?? "leader") === "leader";
  const parts = meant.flatMap((meaning) => {
    const { name, value } = known[meaning] ?? {};
    if (value === undefined) return [];
    if (typeof value === "number") return [`${name} was ${value}`];
    if (!isLeader) return [];
    // All of matchIndex decides what is committed.
    const own = peer === undefined || meaning === "matchIndex" ? undefined : value[peer];
    if (own !== undefined) return [`${name} for node ${peer} was ${own}`];
    return [`${name} was [${value.join(", ")}]`];
  });
  return parts.length === 0 ? undefined : new Intl.ListFormat("en-GB").format(parts);
}
