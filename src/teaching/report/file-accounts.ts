import { leadershipsIn, type AccountDocument, type FolderView } from "../../sources/files/index.ts";
import type { Words } from "../../views/presenter/index.ts";
import { excerptOf, type ToldLine } from "./accounts.ts";
import type { AccountExcerpt, Table } from "./model.ts";
import { withoutPaths } from "./without-paths.ts";

/** All accounts together may have `mostLines` lines. But each of them may always have `fewestLines`. */
const mostLines = 60;
const fewestLines = 8;

/**
 * The accounts of the nodes, read from the files in a folder. If all lines have times, the accounts are
 * merged into one, in order of time. The scripts of the lab print no times, so their output is shown node by
 * node.
 */
export function accountsIn({ accounts }: FolderView, words: Words): readonly AccountExcerpt[] {
  const { say } = words;
  const told = accounts
    .map((account) => ({ account, lines: linesOf(account, words) }))
    .filter(({ lines }) => lines.length > 0);
  const haveTimes = told.every(({ lines }) => lines.every(({ date }) => date !== ""));
  if (told.length === 0) return [];
  if (haveTimes) {
    const lines = told
      .flatMap(({ lines: own }) => own)
      .toSorted((one, other) => (one.date < other.date ? -1 : one.date > other.date ? 1 : 0));
    const caption = say("What the nodes tell, in order of time");
    return [{ kind: "account", caption, lines: excerptOf(lines, mostLines, words) }];
  }
  const most = Math.max(fewestLines, Math.floor(mostLines / told.length));
  return told.map(({ account, lines }) => {
    const caption = say("What {0} says", account.file);
    const unnamed = lines.map((line) => ({ ...line, node: "" }));
    return { kind: "account", caption, lines: excerptOf(unnamed, most, words) };
  });
}

interface DatedLine extends ToldLine {
  /** Date and time, copied from the file; empty if the file has none. */
  readonly date: string;
}

function linesOf({ node, text, lines }: AccountDocument, { say }: Words): readonly DatedLine[] {
  return lines.lines.flatMap(({ term, role, said }, at) => {
    const whole = text.slice(lines.starts[at], lines.starts[at + 1]).trim();
    const line = said.kind === "stopped" ? withoutPaths(whole) : whole;
    if (line === "") return [];
    const isImportant = importantKinds.has(said.kind) || line.endsWith("becomes candidate");
    if (term === null || role === null) {
      return [{ date: "", time: "", node, standing: "", text: line, isImportant }];
    }
    const [date = "", , , ...words] = line.split(" | ");
    const standing = say("term {0}, {1}", term, role);
    return [{ date, time: date.slice(11), node, standing, text: words.join(" | "), isImportant }];
  });
}

const importantKinds: ReadonlySet<AccountDocument["lines"]["lines"][number]["said"]["kind"]> =
  new Set(["leads", "wrote", "stopped"] as const);

/** A table of the leader of each term. It is made from accounts that name the term in each line. */
export function leadersTable({ accounts }: FolderView, { say }: Words): readonly Table[] {
  const rows = accounts
    .flatMap(({ node, facts, text, lines }) => {
      return [...facts.ledAt].map(([term, line]) => {
        const start = lines.starts[line] ?? 0;
        return { term, node, since: text.slice(start, start + "2026-11-25 12:20:31.250".length) };
      });
    })
    .toSorted((one, other) => one.term - other.term || (one.since < other.since ? -1 : 1));
  if (rows.length === 0) return [];
  const shown = rows.slice(-24);
  const columns = [
    { title: say("Term"), looks: "number" },
    { title: say("Leader") },
    { title: say("Since") },
  ] as const;
  const caption =
    shown.length === rows.length ? say("Leaders") : say("The last {0} leaders", shown.length);
  return [
    {
      kind: "table",
      caption,
      columns,
      rows: shown.map(({ term, node, since }) => [String(term), node, since]),
    },
  ];
}

/** Tables of the leaders in the logs of other programs: one table for each test, region or range. */
export function leadersInLogs({ labLogs }: FolderView, { say }: Words): readonly Table[] {
  return leadershipsIn(labLogs)
    .filter(({ reigns }) => reigns.length > 0)
    .slice(-mostTables)
    .map(({ name, reigns }) => {
      const shown = reigns.slice(-24);
      const leaders =
        shown.length === reigns.length ? say("Leaders") : say("The last {0} leaders", shown.length);
      return {
        kind: "table",
        caption: name === "" ? leaders : `${name}: ${leaders}`,
        columns: [
          { title: say("Term"), looks: "number" },
          { title: say("Leader") },
          { title: say("Where"), looks: "code" },
        ],
        rows: shown.map(({ term, leader, file, line }) => [
          String(term),
          leader,
          `${file}:${line + 1}`,
        ]),
      };
    });
}

const mostTables = 8;
