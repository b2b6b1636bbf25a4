import {
  lastIndex,
  slice,
  type Configuration,
  type Entry,
  type RaftState,
} from "../../../src/raft/index.ts";
import type { TraceEvent } from "../../../src/trace/index.ts";
import { isMajority, votersOf } from "../simulated-truth.ts";
import { nodesIn, numbersIn, type Oracle } from "./oracle.ts";

/** The simulator's own nodes, between two steps. */
export interface NodesAt {
  readonly seq: number;
  /** The running nodes. */
  readonly states: ReadonlyMap<string, RaftState>;
  readonly commitIndex: number;
}

/** A user's request, and what Raft Lab has told them about it. */
export interface Told {
  readonly text: string;
  /** The node that the user has named, and the command of their entry. */
  readonly node: string | undefined;
  readonly command: string | undefined;
  /** From the request to the notification. */
  readonly during: readonly NodesAt[];
  readonly events: readonly TraceEvent[];
  readonly now: NodesAt;
  /** The entries that are committed in the end, after all faults were repaired. */
  readonly committed: ReadonlyMap<number, Entry>;
}

/** Each sentence about the fate of a request. A notification must match at least one, and all that match must hold. */
export const notificationOracles: readonly (readonly [RegExp, Oracle<Told>])[] = [
  [
    /^Your entry is committed, as entry/,
    ({ text, command, now, committed }) => {
      const [index = 0, term] = numbersIn(text);
      const entry = committed.get(index);
      return index <= now.commitIndex && entry?.term === term && hasCommand(entry, command);
    },
  ],
  [
    /was not stored\.|No leader accepted the request/,
    (told) => !isEverCommitted(told) && appendedCommands(told).length === 0,
  ],
  [
    /was never committed, and was replaced on/,
    (told) => !isEverCommitted(told) && !holdsCommand(stateOf(told, nodesIn(told.text)[0]), told),
  ],
  [
    /^node\d+ is not the leader, and does not know who is/,
    (told) => wasSo(told, ({ role }) => role.kind !== "leader" && believedLeader(role) === null),
  ],
  [
    /^node\d+ is not the leader, and believes that/,
    (told) => wasSo(told, ({ role }) => believedLeader(role) === nodesIn(told.text)[1]),
  ],
  [
    /stopped before it could reply|^node\d+ is not running|^The cluster has no node/,
    ({ text, node = "", during }) =>
      during.some(({ states }) => !states.has(nodesIn(text)[0] ?? node)),
  ],
  [
    /left the cluster before it could reply/,
    (told) => {
      const [node = ""] = nodesIn(told.text);
      const lacksNode = (configuration: Configuration | undefined) =>
        configuration !== undefined &&
        ![...votersOf(configuration), ...configuration.learners].includes(node);
      const decided = [...told.committed.values()]
        .slice(0, told.now.commitIndex)
        .findLast((entry) => entry.kind === "configuration");
      return lacksNode(decided?.configuration) || wasSo(told, (state) => lacksNode(newest(state)));
    },
  ],
  [
    /The client does not resend|No leader has confirmed the entry since|^The entry is not confirmed/,
    (told) => {
      const asked = requestsOf(told);
      const isConfirmed = told.events.some(
        (event) =>
          event.kind === "answered" &&
          event.answer.kind === "committed" &&
          asked.includes(event.action),
      );
      return !isConfirmed && (asked.length === 1 || !told.text.includes("does not resend"));
    },
  ],
  [
    /^The leader is not accepting entries right now/,
    (told) => someLeader(told, ({ role }) => role.kind === "leader" && role.transfer !== null),
  ],
  [/There is no leader/, ({ now }) => leadersAt(now).length === 0],
  [
    /once a majority of the nodes is running/,
    ({ now: { states } }) =>
      [...states.values()].every((state) => !isMajority(newest(state), [...states.keys()])),
  ],
  [
    /^The read failed: the node had no leader/,
    (told) => {
      // A node that crashes while it saves a new term leaves no state with that term.
      const hasNewTerm = told.events.some(
        ({ kind, node }) => kind === "termChanged" && node === told.node,
      );
      return (
        hasNewTerm ||
        wasSo(
          told,
          ({ role }) => role.kind !== "leader" && believedLeader(role) === null,
          told.node,
        )
      );
    },
  ],
  [
    /^The read failed: node\d+ did not confirm/,
    (told) => {
      const [named] = nodesIn(told.text);
      const follows = ({ id, role }: RaftState) =>
        (role.kind === "leader" ? id : believedLeader(role)) === named;
      return wasSo(told, follows, told.node);
    },
  ],
  [
    /\(read at entry \d+, from node\d+/,
    ({ text, now, during }) => {
      const index = Number(/read at entry (\d+)/.exec(text)?.[1]);
      return index >= (during[0]?.commitIndex ?? Infinity) && index <= now.commitIndex;
    },
  ],
  [
    /, which asked the leader first/,
    ({ node, events }) =>
      events.some(
        (event) =>
          event.kind === "sent" && event.node === node && event.message.kind === "ReadIndex",
      ),
  ],
  [
    /^The leader gave up the transfer/,
    ({ events, node, during }) =>
      events.some((event) => {
        if (event.kind !== "transferRequested" || event.to !== node) return false;
        // Had the leader heard of an election, it would not lead without a transfer afterwards.
        return during.some(({ seq, states }) => {
          const role = states.get(event.node)?.role;
          return seq > event.seq && role?.kind === "leader" && role.transfer === null;
        });
      }),
  ],
  [
    /^A newer leadership transfer replaced this one/,
    ({ events }) => events.filter(({ kind }) => kind === "transferRequested").length > 1,
  ],
  [
    /is already the leader|^No voter would be left/,
    (told) =>
      someLeader(told, (leader) => {
        const { voters = [] } = newest(leader) ?? {};
        if (told.text.startsWith("No voter")) return voters.every((id) => id === told.node);
        const isNoVoter = told.text.includes("not a voter") && !voters.includes(told.node ?? "");
        return leader.id === told.node || isNoVoter;
      }),
  ],
  [
    /^The leader must first finish/,
    (told) =>
      someLeader(told, (leader) => {
        const { role, configurations, commitIndex } = leader;
        const isCommitted = (configurations.at(-1)?.index ?? 0) <= commitIndex;
        const isJoint = newest(leader)?.outgoing.length !== 0;
        const hasTask = role.kind === "leader" && (role.change !== null || role.transfer !== null);
        return hasTask || isJoint || !isCommitted;
      }),
  ],
  [
    /^The leader stepped down before/,
    (told) => {
      const asked = removalRequest(told);
      return told.during.some(({ seq, states }) => {
        const role = states.get(asked?.node ?? "")?.role;
        return seq > (asked?.seq ?? Infinity) && role !== undefined && role.kind !== "leader";
      });
    },
  ],
  [/Later leaders keep the change/, (told) => removalEntries(told).some(({ isKept }) => isKept)],
  [/The change is lost/, (told) => !removalEntries(told).some(({ isKept }) => isKept)],
  [
    /a later leader commits it/,
    (told) => {
      const entries = removalEntries(told);
      return (
        entries.some(({ isDecided }) => !isDecided) &&
        !entries.some(({ isDecided, isKept }) => isDecided && isKept)
      );
    },
  ],
];

function stateOf({ now }: Told, node = ""): RaftState | undefined {
  return now.states.get(node);
}

/** A node's answer tells its state when it got the request. By default, the node is the first one in the text. */
function wasSo(
  { text, during }: Told,
  holds: (state: RaftState) => boolean,
  node = nodesIn(text)[0],
): boolean {
  return during.flatMap(({ states }) => states.get(node ?? "") ?? []).some(holds);
}

function leadersAt({ states }: NodesAt): readonly RaftState[] {
  return [...states.values()].filter(({ role }) => role.kind === "leader");
}

function someLeader({ during }: Told, holds: (leader: RaftState) => boolean): boolean {
  return during.flatMap(leadersAt).some(holds);
}

function believedLeader(role: RaftState["role"]): string | null {
  return role.kind === "follower" ? role.leaderId : null;
}

function newest({ configurations }: RaftState): Configuration | undefined {
  return configurations.at(-1)?.configuration;
}

function hasCommand(entry: Entry | undefined, command: string | undefined): boolean {
  return entry?.kind === "command" && entry.command === command;
}

function holdsCommand(state: RaftState | undefined, { command }: Told): boolean {
  if (state === undefined) return false;
  const { log } = state;
  return slice(log, log.start + 1, lastIndex(log)).some((entry) => hasCommand(entry, command));
}

function isEverCommitted({ committed, command }: Told): boolean {
  return [...committed.values()].some((entry) => hasCommand(entry, command));
}

function appendedCommands({ events, command }: Told): readonly Entry[] {
  return events
    .flatMap((event) => (event.kind === "appended" ? event.entries : []))
    .filter((entry) => hasCommand(entry, command));
}

/** The ids under which the client has sent its command. */
function requestsOf({ events, command }: Told): readonly string[] {
  return events
    .flatMap((event) => (event.kind === "requested" ? event.requests : []))
    .filter((request) => request.command === command)
    .map(({ id }) => id);
}

function removalRequest({ events, node = "" }: Told): TraceEvent | undefined {
  return events.find(
    (event) => event.kind === "membershipRequested" && event.remove.includes(node),
  );
}

/** The configurations without the node that the asked leader has appended in its term, and their fates. */
function removalEntries(told: Told) {
  const { during, committed, now, node = "" } = told;
  const asked = removalRequest(told);
  const leader = during
    .find(({ seq }) => seq > (asked?.seq ?? Infinity))
    ?.states.get(asked?.node ?? "");
  if (leader === undefined) return [];
  const { id, currentTerm: term } = leader;
  const indexes = during
    .flatMap(({ states }) => states.get(id) ?? [])
    .filter(({ role, currentTerm }) => role.kind === "leader" && currentTerm === term)
    .flatMap(({ configurations }) => configurations.slice(-1))
    .filter(({ configuration: { voters, learners } }) => ![...voters, ...learners].includes(node))
    .map(({ index }) => index);
  const newestCommittedTerm = committed.get(now.commitIndex)?.term ?? 0;
  return [...new Set(indexes)].map((index) => ({
    isKept: committed.get(index)?.term === term,
    // After a commit of a newer term, no entry of this term can follow.
    isDecided: index <= now.commitIndex || newestCommittedTerm > term,
  }));
}
