/** Reads the text of a result as a student does, and returns the statements that contradict or repeat another. */
export function findContradictions(result: string): readonly string[] {
  const items = result.split("\n\n").filter((block) => /^\d+\. /.test(block));
  const mistakes = items.flatMap((item) =>
    /^\d+\. Mistake in/.test(item) ? (/\w\.go:\d+, in/.exec(item) ?? []) : [],
  );
  return [
    ...items.flatMap((item) => [...inTable(item), ...inVariables(item), ...inSummary(item)]),
    ...(new Set(mistakes).size < mistakes.length ? ["one line is the mistake of two items"] : []),
  ];
}

function stepsOf(item: string): readonly string[] {
  return [...item.matchAll(/^[ >]+\d+\. (.*)$/gm)].map(([, text = ""]) => text);
}

/** What a node has applied since its last crash is in its row, unless the row does not say. */
function inTable(item: string): readonly string[] {
  const [head = [], ...rows] = [...item.matchAll(/^ +((?:entry|node \d) {2}.*)$/gm)].map(
    ([, row = ""]) => row.split(/ {2,}/),
  );
  const applied = new Map<string, (readonly [string, number])[]>();
  for (const sentence of stepsOf(item).flatMap((step) => step.split(". "))) {
    const nodes = /^Nodes? ([\d, and]*\d)/.exec(sentence)?.[1]?.match(/\d/g) ?? [];
    for (const [, commands, first] of sentence.matchAll(
      /crash|applies ([A-Z][A-Z\d, and]*) as entr\w+ (\d+)/g,
    )) {
      const entries = commands
        ?.split(/, | and /)
        .map((each, at) => [each, Number(first) + at] as const);
      for (const node of nodes)
        applied.set(node, entries ? [...(applied.get(node) ?? []), ...entries] : []);
    }
  }
  return rows.flatMap((row, node) =>
    (applied.get(String(node)) ?? []).flatMap(([command, index]) => {
      const cell = row[head.indexOf(String(index))]?.split(" ")[0] ?? "?";
      return [command, "?", "snapshot"].includes(cell)
        ? []
        : [`node ${node} applies ${command} as entry ${index}, but its row has ${cell}`];
    }),
  );
}

function inVariables(item: string): readonly string[] {
  const quote = /Just before that.*/.exec(item)?.[0] ?? "";
  const written = /set (\w+) to /.exec(item)?.[1];
  const matchIndex: readonly number[] = JSON.parse(
    /matchIndex was (\[.*?\])/.exec(quote)?.[1] ?? "[]",
  );
  const committed = Number(/set commitIndex to (\d+)/.exec(item)?.[1]);
  const followers = matchIndex.filter((index) => index >= committed).length;
  const hasMajority = followers > 0 && 2 * (followers + 1) > matchIndex.length;
  return [
    ...(quote.includes(` ${written} was`) ? [`${written} is quoted beside its write`] : []),
    ...(hasMajority && item.includes("without a majority in matchIndex")
      ? ["matchIndex has a majority"]
      : []),
  ];
}

function inSummary(item: string): readonly string[] {
  const steps = stepsOf(item);
  const marked = steps.find((step) => /^(?:Mistake|Failure): /.test(step));
  const [, label, name] = /^\d+\. (Mistake|Failure) in (\w+)/.exec(item) ?? [];
  const [, shown, runs] = /In (\d+) of (\d+) /.exec(item) ?? [];
  const faults = {
    "the heading and the step have different labels": label && marked && !marked.startsWith(label),
    "the heading names another function": name && item.split(`in ${name}`).length < 3,
    "a panic, a hang or a send is called the mistake":
      /Mistake: .*\n.*(?:Where it failed|sent to the service)/.test(item),
    "the marked step is repeated":
      marked && item.split(marked.slice("Mistake: N".length)).length > 2,
    "a marked step has an unknown cause": marked && /cause is not (?:known|certain)/.test(item),
    "a failure has no failure": steps.length > 0 && item.includes("No failure was traced"),
    "it has failed more often than it has run": Number(shown) > Number(runs),
  };
  return Object.entries(faults).flatMap(([fault, isThere]) => (isThere ? [fault] : []));
}
