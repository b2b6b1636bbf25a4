import { isDeletedWith } from "../../file-text/index.ts";
import type { EntrySection } from "./entry-section.ts";
import type { TextPart } from "../documents/line-use.ts";

/**
 * Gives the logs without a name a path, from the command that has printed them: the second log of `cat run*.log` is
 * `run2.log`. Empty unless there are several. A log that no command has printed gets none.
 */
export function pathsOfNameless(
  nameless: readonly EntrySection[],
): ReadonlyMap<EntrySection, string> {
  const printed = nameless.filter(
    ({ part, coverage }) => part.heading?.command !== undefined && coverage !== "filtered",
  );
  if (printed.length < 2) return new Map();
  return new Map(
    [...Map.groupBy(printed, ({ part }) => part)].flatMap(([{ files }, sections]) => {
      const source = files.join(" ").replace(/^\//, "");
      const pattern = wildcard.test(source) ? source : `${source} *`;
      return sections.map((each, at) => [each, pattern.replace(wildcard, `${at + 1}`)] as const);
    }),
  );
}

const wildcard = /[*?]|\[[\w-]{1,20}\]|\$\{?\w{1,20}\}?/;

/**
 * Numbers the runs of these logs. A new run begins where the commands between two logs delete all printed files. A node
 * that alone loses its file stays in its run. Empty if a file is unknown.
 */
export function runsOf(
  sections: readonly EntrySection[],
  parts: readonly TextPart[],
): readonly number[] {
  const files = [...new Set(sections.flatMap(({ part }) => part.files))];
  if (sections.some(({ part }) => part.heading === undefined)) return [];
  const deleting = parts.filter(({ deleted }) => deleted.length > 0);
  let run = 0;
  return sections.map(({ part }, at) => {
    const after = sections[at - 1]?.part.from ?? Infinity;
    const deleted = deleting
      .filter(({ from }) => after < from && from <= part.from)
      .flatMap((each) => each.deleted);
    const isDeleted = (file: string) => deleted.some((path) => isDeletedWith(path, file));
    return deleted.length > 0 && files.every(isDeleted) ? ++run : run;
  });
}
