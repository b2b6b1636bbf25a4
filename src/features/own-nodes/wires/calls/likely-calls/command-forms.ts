import type { FileLines } from "./project-lines.ts";

export type ReadOrWrite = "write" | "read";

/** How the project spells a command. */
export interface CommandForms {
  /** Such as `SET`. Undefined if the project has no such word. */
  readonly verb: string | undefined;
  /** A whole command, the likeliest first: `SET {key} {value}`, or an object with these three. */
  readonly commands: readonly unknown[];
}

/** A verb alone in quotes, or at the start of a command. `Set the timer` is prose. */
const quotedVerb = /["'`](set|put|write|get|read|SET|PUT|WRITE|GET|READ)(?:["'`]| [{<%$"'])/g;
const spelledWrite =
  /\b(SET|PUT|WRITE|set|put)([ :,|])[{<$]{0,2}(?:key|k|x|foo|%s)[}>]?([ =:,|])[^ =]/;
const spelledRead = /\b(GET|READ|get) [{<$]{0,2}(?:key|k|x|foo|%s)\b/;
const quotedOperation = /["'](op|operation|action|type|cmd|command)["']/;

/** Finds the commands of a project in its client, its state machine and its README. */
export function commandFormsIn(files: readonly FileLines[]): Record<ReadOrWrite, CommandForms> {
  const all = files.flatMap(({ lines }) => lines);
  // `PUT` and `GET` are also methods of HTTP.
  const lines = all.filter((line) => !/method|route|["'`]\/\w/i.test(line));
  const examples = all.map((line) => spelledWrite.exec(line)).filter((found) => found !== null);
  const verbs = commonestFirst([
    ...lines.flatMap((line) => Array.from(line.matchAll(quotedVerb), ([, verb = ""]) => verb)),
    ...examples.map(([, verb = ""]) => verb),
    ...all.flatMap((line) => spelledRead.exec(line)?.[1] ?? []),
  ]);
  const isReading = (verb: string) => /get|read/i.test(verb);
  const [write, read] = [verbs.find((verb) => !isReading(verb)), verbs.find(isReading)];
  const spelled = commonestFirst(
    examples.map(([, verb, first, second]) => `${verb}${first}{key}${second}{value}`),
  );
  const [operation = "op"] = commonestFirst(
    lines
      .filter((line) => /["'](?:set|put|write)["']/i.test(line))
      .flatMap((line) => quotedOperation.exec(line)?.[1] ?? []),
  );
  const verb = write ?? "SET";
  const splitsAtEquals = lines.some((line) => /split\(["']=["']/i.test(line));
  const texts = [
    `${verb} {key} {value}`,
    ...(splitsAtEquals ? ["{key}={value}", `${verb} {key}={value}`] : []),
  ];
  const object = { [operation]: verb, key: "{key}", value: "{value}" };
  const hasObjects = lines.some((line) => /["']key["']/.test(line));
  const getter = read ?? "GET";
  return {
    write: {
      verb: write,
      commands: [...new Set([...spelled.slice(0, 2), ...(hasObjects ? [object] : []), ...texts])],
    },
    read: {
      verb: read,
      commands: [`${getter} {key}`, ...(hasObjects ? [{ [operation]: getter, key: "{key}" }] : [])],
    },
  };
}

function commonestFirst(texts: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  return [...counts].toSorted(([, one], [, other]) => other - one).map(([text]) => text);
}
