import { rules, type RuleId } from "../../raft/index.ts";
import type { Played, Refused, Simulated } from "../host/command-results.ts";
import { ruleArgument } from "../host/arguments.ts";
import type { Host } from "../host/host.ts";
import type { PickItem } from "../host/prompts.ts";
import type { CommandContext } from "../lab/command.ts";
import { omittedRuleExperiments } from "./experiments.ts";
import { isRule } from "./simulation-choices.ts";
import { startSimulation } from "./start-simulation.ts";

/**
 * Shows what goes wrong without a rule of Raft. If the user can cause the violation, this starts a simulation that
 * says how. Otherwise it plays the rule's scenario.
 */
export async function leaveOutRule(
  raw: unknown,
  context: CommandContext,
): Promise<Simulated | Played | Refused | undefined> {
  const { host } = context;
  const rule = ruleArgument(raw) ?? (await askRule(host));
  if (rule === undefined) return undefined;
  if (!isRule(rule)) return host.refuse(`There is no rule ${rule}.`);
  if (omittedRuleExperiments()[rule].moves !== undefined) {
    return startSimulation({ size: 5, without: [rule] }, context);
  }
  return await host.playScenario(`without-${rule}`);
}

interface RuleItem extends PickItem {
  /** Missing in the heading of a group. */
  readonly id?: RuleId;
}

async function askRule(host: Host): Promise<RuleId | undefined> {
  const all = omittedRuleExperiments();
  const group = (label: string, hasMoves: boolean): readonly RuleItem[] => [
    { label, isHeading: true },
    ...rules
      .filter(({ id }) => (all[id].moves !== undefined) === hasMoves)
      .map(({ id, section }) => {
        const { name, violation } = all[id];
        return { id, label: name, description: section, detail: `Without it, ${violation}` };
      }),
  ];
  const chosen = await host.pickOne({
    title: "Leave Out a Rule of Raft",
    placeholder: "Which rule should the nodes ignore?",
    items: [...group("Try it yourself", true), ...group("Watch it happen", false)],
    active: undefined,
  });
  return chosen?.id;
}
