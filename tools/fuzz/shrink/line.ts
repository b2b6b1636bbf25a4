import { unreachable, type NodeId } from "../../../src/raft/index.ts";

/** A line of a scenario that is played by hand. docs/scenarios.md describes them. */
export type ScenarioLine =
  | { readonly verb: NodesVerb; readonly nodes: readonly NodeId[] }
  | {
      readonly verb: "deliver";
      readonly from: readonly NodeId[];
      readonly to: readonly NodeId[];
      /** The number of the message on its link; null for all messages on their way. */
      readonly number: number | null;
    }
  | { readonly verb: "elect"; readonly node: NodeId; readonly by: readonly NodeId[] }
  | {
      readonly verb: "submit";
      readonly commands: readonly string[];
      readonly node: NodeId;
      /** The client and the number of its command; null if the client never repeats the command. */
      readonly as: string | null;
    }
  | { readonly verb: "other"; readonly text: string };

/**
 * Verbs that take one node or several. `once` stands for `sync … once`, which finishes only the
 * oldest task.
 */
export type NodesVerb =
  | "wake"
  | "sync"
  | "once"
  | "crash"
  | "restart"
  | "snapshot"
  | "remove"
  | "talk";

export function formatLine(line: ScenarioLine): string {
  switch (line.verb) {
    case "once":
      return `sync ${line.nodes.join(" ")} once`;
    case "deliver": {
      const number = line.number === null ? "" : ` number ${line.number}`;
      return `deliver ${line.from.join(" ")} to ${line.to.join(" ")}${number}`;
    }
    case "elect":
      return `elect ${line.node} by ${line.by.join(" ")}`;
    case "submit": {
      const commands = line.commands.map((command) => `"${command}"`).join(" ");
      return `submit ${commands} to ${line.node}${line.as === null ? "" : ` as ${line.as}`}`;
    }
    case "other":
      return line.text;
    case "wake":
    case "sync":
    case "crash":
    case "restart":
    case "snapshot":
    case "remove":
    case "talk":
      return `${line.verb} ${line.nodes.join(" ")}`;
    default:
      return unreachable(line);
  }
}

/** Joins two lines into one; undefined if they do not go together. */
export function mergeLines(one: ScenarioLine, other: ScenarioLine): ScenarioLine | undefined {
  if (one.verb === "submit" && other.verb === "submit") {
    const isOneClient = one.node === other.node && one.as === null && other.as === null;
    return isOneClient ? { ...one, commands: [...one.commands, ...other.commands] } : undefined;
  }
  if (one.verb === "deliver" && other.verb === "deliver") {
    if (one.number !== null || other.number !== null) return undefined;
    if (isSame(one.from, other.from)) return { ...one, to: union(one.to, other.to) };
    return isSame(one.to, other.to) ? { ...one, from: union(one.from, other.from) } : undefined;
  }
  if (!("nodes" in one) || !("nodes" in other) || one.verb !== other.verb) return undefined;
  return one.verb === "talk" ? undefined : { ...one, nodes: union(one.nodes, other.nodes) };
}

export function union(one: readonly NodeId[], other: readonly NodeId[]): readonly NodeId[] {
  return [...new Set([...one, ...other])];
}

function isSame(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  return one.join() === other.join();
}
