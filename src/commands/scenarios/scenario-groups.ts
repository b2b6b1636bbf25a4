/** A scenario in the list of those that come with the extension. */
export interface ListedScenario {
  /** The name of its file, without `.raft`. */
  readonly name: string;
  readonly title: string;
}

export interface ScenarioGroups<Listed> {
  /** One scenario for each term of the paper, in the order in which readers need them. */
  readonly lessons: readonly Listed[];
  readonly figures: readonly Listed[];
  /** Each leaves out a rule of the paper, and shows what goes wrong. */
  readonly rules: readonly Listed[];
  /** Each shows what can happen to a cluster that keeps all rules. */
  readonly events: readonly Listed[];
  /** Tests that other systems are known for. */
  readonly tests: readonly Listed[];
}

/** The lessons. Each has the name of the term that it explains. A test checks that their files exist. */
export const lessons: readonly string[] = [
  "leader-election",
  "split-vote",
  "heartbeats",
  "terms",
  "log-replication",
  "commit",
  "majority",
  "crash-and-restart",
  "network-partition",
  "conflicting-logs",
  "client-retries",
  "reads",
  "snapshot",
  "membership-change",
  "leader-hands-over",
];

export function byTitle(one: ListedScenario, other: ListedScenario): number {
  return one.title.localeCompare(other.title);
}

/** `(MIT 6.5840: InitialElection3A)` */
const testOfAnother = /\((MIT 6\.5840|hashicorp\/raft): /;

export function scenarioGroups<Listed extends ListedScenario>(
  all: readonly Listed[],
): ScenarioGroups<Listed> {
  const others = all.filter(({ name }) => !lessons.includes(name)).toSorted(byTitle);
  const kindOf = ({ name, title }: Listed): keyof ScenarioGroups<Listed> => {
    if (name.startsWith("without-")) return "rules";
    if (testOfAnother.test(title)) return "tests";
    return name.startsWith("figure-") ? "figures" : "events";
  };
  const of = (kind: keyof ScenarioGroups<Listed>): readonly Listed[] =>
    others.filter((each) => kindOf(each) === kind);
  return {
    lessons: lessons.flatMap((lesson) => all.filter(({ name }) => name === lesson)),
    figures: of("figures"),
    rules: of("rules"),
    events: of("events"),
    tests: of("tests"),
  };
}
