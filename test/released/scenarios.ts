import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Checkout } from "./checkout.ts";
import { shortJson } from "./part.ts";

/** The texts of scenarios, by the names of their files. */
export type Scenarios = Readonly<Record<string, string>>;

/** A scenario that a user wrote must still be read, and must still pass. */
export async function scenarioFaults(
  checkout: Checkout,
  scenarios: Scenarios,
): Promise<readonly string[]> {
  const parseScenario = await checkout.load("parseScenario");
  const runScenario = await checkout.load("runScenario");
  return Object.entries(scenarios).flatMap(([name, text]) => {
    const parsed = parseScenario(text);
    if (parsed.kind !== "scenario") {
      return [`changed  scenario ${name} is not read any more: ${shortJson(parsed.problems[0])}`];
    }
    const { failures, findings } = runScenario(parsed.scenario);
    const first = failures[0] ?? findings[0];
    if (first === undefined) return [];
    return [`changed  scenario ${name} does not pass any more: ${shortJson(first)}`];
  });
}

/** A few scenarios of the checkout that together have every form of line. */
export function coveringScenarios(checkout: Checkout): Scenarios {
  const all = readdirSync(join(checkout.root, "scenarios"))
    .toSorted()
    .map((name) => ({ name, text: checkout.read(`scenarios/${name}`) }));
  const chosen: Record<string, string> = {};
  const seen = new Set<string>();
  const newForms = (text: string) =>
    new Set(
      text
        .split("\n")
        .map(formOf)
        .filter((form) => !seen.has(form)),
    );
  for (;;) {
    const { name, text } = all.reduce((best, each) =>
      newForms(each.text).size > newForms(best.text).size ? each : best,
    );
    const forms = newForms(text);
    if (forms.size === 0) return chosen;
    chosen[name] = text;
    for (const form of forms) seen.add(form);
  }
}

/** Units, and words that name nodes. They do not change the form of a line. */
const nameWords =
  /^(ms|all|up|down|leader|followers|connected|isolated|any|of|bytes|old|other|others|next|first|second|rest|ahead|behind|alone)$/;

/** The keywords and operators of a line, without its names, numbers and texts. */
function formOf(line: string): string {
  const [first = "", ...words] = line
    .replace(/#.*/, "")
    .replace(/"[^"]*"/g, '""')
    .trim()
    .split(/\s+/);
  if (first === "title" || first === "shows") return first;
  const keywords = words.filter(
    (word) => /^[a-zA-Z]{2,}$|^[<>=]+$|^""$/.test(word) && !nameWords.test(word),
  );
  return [first, ...new Set(keywords)].toSorted().join(" ");
}
