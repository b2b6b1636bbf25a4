import { unreachable } from "../../../src/raft/index.ts";
import type { ScenarioLine } from "./line.ts";
import type { Stimulus } from "./schedule.ts";

/** Writes the stimuli in the language of scenarios, one line for each stimulus. */
export function toScenarioLines(stimuli: readonly Stimulus[]): readonly ScenarioLine[] {
  const commands = new Map<string, string>();
  const clients = new Map<string, string>();
  return stimuli.map((stimulus) => lineOf(stimulus, commands, clients));
}

function lineOf(
  stimulus: Stimulus,
  commands: Map<string, string>,
  clients: Map<string, string>,
): ScenarioLine {
  switch (stimulus.kind) {
    case "wait":
      return { verb: "other", text: `run ${stimulus.millis} ms` };
    case "finish":
      return { verb: "once", nodes: [stimulus.node] };
    case "deliver":
      return { verb: "deliver", from: [stimulus.from], to: [stimulus.to], number: stimulus.number };
    case "submit": {
      const command = named(commands, stimulus.command, (count) => `x=${count}`);
      const client =
        stimulus.session && named(clients, stimulus.session.client, (count) => `client${count}`);
      const as = stimulus.session === null ? null : `${client} ${stimulus.session.sequence}`;
      return { verb: "submit", commands: [command], node: stimulus.node, as };
    }
    case "read":
      return { verb: "other", text: `read ${stimulus.name ?? "x"} from ${stimulus.node}` };
    case "transfer":
      return { verb: "other", text: `transfer to ${stimulus.to}` };
    case "add":
      return { verb: "other", text: `add ${stimulus.as}` };
    case "wake":
    case "crash":
    case "restart":
    case "snapshot":
    case "remove":
      return { verb: stimulus.kind, nodes: [stimulus.node] };
    default:
      return unreachable(stimulus);
  }
}

/** Returns the name of a thing. Makes a new name when the thing is new. */
function named(names: Map<string, string>, thing: string, make: (count: number) => string): string {
  let name = names.get(thing);
  if (name === undefined) names.set(thing, (name = make(names.size + 1)));
  return name;
}
