import { paperTiming, rules, usualLimits, type RuleId } from "../../../src/raft/index.ts";
import { book, type Finding } from "../../../src/rules/index.ts";
import { formatLine, type ScenarioLine } from "./line.ts";
import type { WorldSettings } from "./schedule.ts";

/** The contents of a scenario. */
export interface ScenarioDraft {
  readonly world: WorldSettings;
  readonly lines: readonly ScenarioLine[];
  readonly finding: Finding;
  /** Says where the scenario comes from; becomes a comment in its text. */
  readonly origin: string;
}

/**
 * The text of the scenario's file. Leaves out settings of the world that scenarios cannot express.
 */
export function scenarioText({ world, lines, finding, origin }: ScenarioDraft): string {
  const { ignoring = [] } = world;
  // A lesson, whose nodes ignore a rule, expects the finding. A scenario that shows a bug must not
  // expect it.
  const breaks = ignoring.length === 0 ? [] : [`breaks  ${finding.code}`];
  const head = [
    `title  ${titleOf(finding, ignoring)}`,
    `shows  ${shown(finding, ignoring)}`,
    "",
    ...headingsOf(world),
    ...breaks,
  ];
  return `${[...head, "", `# ${origin}`, ...lines.map(formatLine)].join("\n")}\n`;
}

/**
 * A lesson has the finding as its title. A scenario that shows a bug has the check's claim, which
 * is true once the bug is mended.
 */
function titleOf(finding: Finding, ignoring: readonly RuleId[]): string {
  const said = ignoring.length === 0 ? claimOf(finding) : finding.text;
  return said.replace(/\.$/, "");
}

function claimOf({ rule, code }: Finding): string {
  return rule === null ? code : book[rule].claim;
}

function shown(finding: Finding, ignoring: readonly RuleId[]): string {
  const { section, text } = finding;
  const ignored = rules.filter(({ id }) => ignoring.includes(id));
  if (ignored.length === 0) return `It was not so (${section}): ${text}`;
  const lost = ignored.map(({ says, section: where }) => `${says.replace(/\.$/, "")} (${where}).`);
  return `${claimOf(finding)} That is lost without this rule: ${lost.join(" ")}`;
}

function headingsOf({
  size,
  seed,
  timing,
  extensions: { preVote, checkQuorum, lease },
  snapshots,
  limits = usualLimits,
  ignoring = [],
}: WorldSettings): readonly string[] {
  const { min, max } = timing.electionTimeoutMillis;
  const beyond = { preVote, checkQuorum, lease: lease !== undefined };
  const extensions = Object.entries(beyond).flatMap(([name, isOn]) => (isOn ? [name] : []));
  const { entries } = limits.message;
  const isDefault = timing === paperTiming;
  return [
    `nodes   ${size}`,
    ...(seed === 1 ? [] : [`seed    ${seed}`]),
    ...(isDefault
      ? []
      : [`timing  election ${min}..${max} ms heartbeat ${timing.heartbeatMillis} ms`]),
    ...(extensions.length === 0 ? [] : [`extensions ${extensions.join(" ")}`]),
    ...(snapshots === undefined
      ? []
      : [`snapshots every ${snapshots.entries} entries keep ${snapshots.keep}`]),
    ...(entries === usualLimits.message.entries
      ? []
      : [`messages of ${entries} ${entries === 1 ? "entry" : "entries"}`]),
    "by hand",
    ...(ignoring.length === 0 ? [] : [`without ${ignoring.join(" ")}`]),
  ];
}
