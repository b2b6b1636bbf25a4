import { unreachable } from "../../../src/raft/index.ts";
import type { Line } from "./line.ts";
import type { Deed } from "./schedule.ts";

/** Writes the deeds in the language of scenarios, one line for each deed. */
export function linesOf(deeds: readonly Deed[]): readonly Line[] {
  const commands = new Map<string, string>();
  const clients = new Map<string, string>();
  return deeds.map((deed) => lineOf(deed, commands, clients));
}

function lineOf(deed: Deed, commands: Map<string, string>, clients: Map<string, string>): Line {
  switch (deed.kind) {
    case "wait":
      return { verb: "other", text: `run ${deed.millis} ms` };
    case "finish":
      return { verb: "once", nodes: [deed.node] };
    case "deliver":
      return { verb: "deliver", from: [deed.from], to: [deed.to], number: deed.number };
    case "submit": {
      const command = named(commands, deed.command, (count) => `x=${count}`);
      const client =
        deed.session && named(clients, deed.session.client, (count) => `client${count}`);
      const as = deed.session === null ? null : `${client} ${deed.session.sequence}`;
      return { verb: "submit", commands: [command], node: deed.node, as };
    }
    case "read":
      return { verb: "other", text: `read ${deed.name ?? "x"} from ${deed.node}` };
    case "transfer":
      return { verb: "other", text: `transfer to ${deed.to}` };
    case "add":
      return { verb: "other", text: `add ${deed.as}` };
    case "wake":
    case "crash":
    case "restart":
    case "snapshot":
    case "remove":
      return { verb: deed.kind, nodes: [deed.node] };
    default:
      return unreachable(deed);
  }
}

/** Returns the name of a thing. Makes a new name when the thing is new. */
function named(names: Map<string, string>, thing: string, make: (count: number) => string): string {
  let name = names.get(thing);
  if (name === undefined) names.set(thing, (name = make(names.size + 1)));
  return name;
}
