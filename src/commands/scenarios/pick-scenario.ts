import type { Host } from "../host/host.ts";
import type { PickItem } from "../host/prompts.ts";
import { firstSentence } from "../../platform/index.ts";
import { byTitle, scenarioGroups, type ListedScenario } from "./scenario-groups.ts";

export interface OfferedScenario extends ListedScenario {
  /** What the scenario teaches. */
  readonly shows: string;
}

interface ScenarioItem<Listed> extends PickItem {
  readonly scenario: Listed | null;
}

/**
 * Lets the user choose one of their own scenarios, or one that comes with Raft Lab. Returns null if they
 * want to look for another file. The lesson in the paper's words has no file, so it is started here.
 */
export async function pickScenario<Listed extends OfferedScenario>(
  own: readonly Listed[],
  bundled: readonly Listed[],
  host: Host,
): Promise<Listed | null | undefined> {
  const { lessons, figures, rules, events, tests } = scenarioGroups(bundled);
  const paper = {
    label: "The same in the paper's words",
    detail: "After the tour: the whole panel, the paper's terms and its sections.",
    scenario: null,
  };
  const items: readonly ScenarioItem<Listed>[] = [
    ...group("In the workspace", own.toSorted(byTitle).map(withName)),
    ...group("Lessons", [...lessons.map(withSentence), paper]),
    ...group("Figures from the paper", figures.map(withSentence)),
    ...group("What happens without a rule", rules.map(withName)),
    ...group("What can happen to a cluster", events.map(withName)),
    ...group("Tests from other projects", tests.map(withName)),
    separator(""),
    { label: "Another File…", scenario: null },
  ];
  const title = "Play Lesson";
  const placeholder = "Which lesson?";
  const active = items.find(({ isHeading }) => isHeading !== true);
  const chosen = await host.pickOne({ title, placeholder, items, active });
  if (chosen !== paper) return chosen?.scenario;
  await host.execute("raftLab.startTour", { inPapersWords: true });
  return undefined;
}

/** Reads the lines `title` and `shows` of a scenario. Either may be missing. */
export function scenarioHeadings(text: string): Partial<OfferedScenario> {
  const lines = text.matchAll(/^[ \t]*(title|shows)[ \t]+(\S.*)$/gm);
  return Object.fromEntries([...lines].map(([, heading, prose]) => [heading, prose]));
}

function group<Listed>(
  name: string,
  items: readonly ScenarioItem<Listed>[],
): readonly ScenarioItem<Listed>[] {
  return items.length === 0 ? [] : [separator(name), ...items];
}

/** Shows the first sentence of what the scenario teaches, on a second line. */
function withSentence<Listed extends OfferedScenario>(scenario: Listed): ScenarioItem<Listed> {
  return { label: scenario.title, detail: firstSentence(scenario.shows), scenario };
}

function withName<Listed extends OfferedScenario>(scenario: Listed): ScenarioItem<Listed> {
  return { label: scenario.title, description: `${scenario.name}.raft`, scenario };
}

function separator(label: string): ScenarioItem<never> {
  return { label, isHeading: true, scenario: null };
}
