import { highlightsIn, LabFolder } from "../../../../../src/sources/node-files/index.ts";

/** The spans of a file that are not muted, each as `KIND TERM-OR-ICON: TEXT`. */
export function marksIn(
  folder: LabFolder,
  file: string,
  kind: "log" | "labLog" | "nodeOutput",
  text: string,
): readonly string[] {
  const lines = text.split("\n");
  return highlightsIn({ file, kind, from: 0, lines }, folder.analysis()).flatMap(
    ({ line, spans }) =>
      spans
        .filter((span) => span.kind !== "muted" && span.kind !== "colourCode")
        .map(({ start, end, ...span }) => {
          const name = `${span.kind} ${span.term ?? span.leader ?? span.icon?.style ?? ""}`.trim();
          return `${name}: ${lines[line]?.slice(start, end)}`;
        }),
  );
}

export function printedMarks(text: string): readonly string[] {
  return marksIn(new LabFolder(), "a.log", "labLog", text);
}
