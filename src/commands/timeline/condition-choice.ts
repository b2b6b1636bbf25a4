import type { Member } from "../../cluster/index.ts";
import type { WaitCondition } from "../../run/history/index.ts";
import { unreachable, type NodeId, type Term } from "../../raft/index.ts";
import { matchesMember } from "../cluster/node-choice.ts";
import type { ConditionArgument } from "../host/arguments.ts";
import type { Host } from "../host/host.ts";

/** The conditions that Run Until can wait for. Programs use these names. */
const conditionKinds = [
  "election",
  "leader",
  "commit",
  "crash",
  "restart",
  "finding",
  "term",
  "role",
] as const satisfies readonly WaitCondition["kind"][];

/** Reads the condition that a program wants to wait for. Returns a text if something is wrong with it. */
export function parseWaitCondition(
  { until, term, index, node }: ConditionArgument,
  members: readonly Member[],
): WaitCondition | string {
  const kind = conditionKinds.find((each) => each === until);
  switch (kind) {
    case undefined:
      return `Run Until can wait for one of these: ${conditionKinds.join(", ")}.`;
    case "term":
      return term === null ? "Which term? Give its number as “term”." : { kind, term };
    case "role": {
      const member = members.find((each) => matchesMember(node ?? "", each));
      return member === undefined
        ? "Which node? Give its name as “node”."
        : { kind, node: member.id };
    }
    case "commit":
      return { kind, index };
    default:
      return { kind };
  }
}

/** The condition as a part of a sentence. */
export function conditionText(condition: WaitCondition, members: readonly Member[]): string {
  switch (condition.kind) {
    case "election":
      return "a node becomes a candidate";
    case "leader":
      return "a node becomes the leader";
    case "commit":
      return condition.index === null
        ? "an entry is committed"
        : `entry ${condition.index} is committed`;
    case "crash":
      return "a node crashes";
    case "restart":
      return "a node starts";
    case "finding":
      return "a rule is broken";
    case "term":
      return `term ${condition.term} begins`;
    case "role": {
      const member = members.find(({ id }) => id === condition.node);
      return `${member?.name ?? condition.node} changes its role`;
    }
    default:
      return unreachable(condition);
  }
}

/**
 * Asks the user for a condition. If a node is selected, the list offers a change of its role. `term` is the
 * newest term.
 */
export async function pickWaitCondition(
  selected: NodeId | null,
  members: readonly Member[],
  term: Term,
  host: Host,
): Promise<WaitCondition | undefined> {
  const simple: readonly WaitCondition[] = [
    { kind: "election" },
    { kind: "leader" },
    { kind: "commit", index: null },
    { kind: "crash" },
    { kind: "restart" },
    { kind: "finding" },
  ];
  const itemOf = (condition: WaitCondition) => ({
    label: capital(conditionText(condition, members)),
    condition,
    asks: null,
  });
  const node = members.find(({ id }) => id === selected);
  const items = [
    ...(node === undefined ? [] : [itemOf({ kind: "role", node: node.id })]),
    ...simple.map((condition) => itemOf(condition)),
    { label: "A term begins…", condition: null, asks: "term" } as const,
    ...(node === undefined
      ? [{ label: "A node changes its role…", condition: null, asks: "node" } as const]
      : []),
  ];
  const choice = await host.pickOne({
    title: "Run Until",
    placeholder: "What should happen?",
    items,
    active: undefined,
  });
  if (choice === undefined || choice.condition !== null) return choice?.condition ?? undefined;
  return choice.asks === "term" ? askTerm(term + 1, host) : askNode(members, host);
}

async function askTerm(next: Term, host: Host): Promise<WaitCondition | undefined> {
  const isTerm = (text: string) => /^\d{1,15}$/.test(text.trim()) && Number(text) >= next;
  const answer = await host.askText({
    title: "Run Until",
    prompt: `Which term? The next one is ${next}.`,
    placeholder: String(next),
    value: String(next),
    validate: (text) => ({ isAcceptable: isTerm(text), message: undefined }),
    button: null,
  });
  return answer && { kind: "term", term: Number(answer.text) };
}

async function askNode(members: readonly Member[], host: Host): Promise<WaitCondition | undefined> {
  const items = members.map(({ id, name, address }) => ({ label: name, description: address, id }));
  const title = "Run Until";
  const choice = await host.pickOne({
    title,
    placeholder: "Which node?",
    items,
    active: undefined,
  });
  return choice && { kind: "role", node: choice.id };
}

function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
