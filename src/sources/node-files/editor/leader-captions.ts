import { resultOf } from "../../../cluster/index.ts";
import { getOrInsert } from "../../../platform/index.ts";
import {
  isComment,
  nodeInName,
  readOutputLine,
  sanitizeForDisplay,
  type ParsedOutputLine,
} from "../../file-text/index.ts";
import {
  readLogDocument,
  textOfLine,
  type Document,
  type LogDocument,
} from "../documents/documents.ts";
import type { TextPart } from "../documents/line-use.ts";
import { cutIntoParts } from "../pastes/text-parts.ts";
import { numberOfNode, findFramingText } from "../../other-logs/index.ts";

/** The `LEADER` lines that a script of the lab has printed below one prompt, heading or title. */
interface LeaderLines {
  readonly lines: LeaderLine[];
  /** Why they may not be the history of one node. */
  doubt: keyof typeof doubts | undefined;
}

interface LeaderLine {
  readonly line: number;
  readonly said: Extract<ParsedOutputLine["said"], { readonly kind: "leader" | "leads" }>;
}

const doubts = {
  joined: "these lines may be of several nodes · print each file alone to see its leaders",
  excerpt: "some lines may be missing · print the whole file to see its leaders",
} as const;

/** The scripts print a few lines for each election. A longer text is the log of another program. */
const maxTextLength = 1_000_000;
const maxTitleLength = 40;
const maxNamedLeaders = 4;

/** Says above the `LEADER` lines of each node which leaders they name, and how they end. */
export function leaderCaptionsOf(
  document: Document | undefined,
): readonly { text: string; line: number; isStatus: true }[] {
  return (document === undefined ? [] : leaderLinesOf(document)).flatMap(({ lines, doubt }) =>
    lines[0] === undefined
      ? []
      : { text: doubt ? doubts[doubt] : summaryOf(lines), line: lines[0].line, isStatus: true },
  );
}

const knownLines = new WeakMap<Document, readonly LeaderLines[]>();

export function leaderLinesOf(document: Document): readonly LeaderLines[] {
  const text = document.kind === "labLog" ? (document.lines?.text ?? "") : document.text;
  const mayHaveLines = ["log", "nodeOutput", "labLog"].includes(document.kind);
  if (!mayHaveLines || text.length > maxTextLength || !/^(?:LEADER |Leader is now: )/m.test(text))
    return [];
  return getOrInsert(knownLines, document, () => {
    const read = readLogDocument({ file: document.file, node: "", text }, undefined);
    const log = document.kind === "log" ? document : resultOf(read);
    const groups: LeaderLines[] = [];
    for (const part of (log.cut ?? resultOf(cutIntoParts(log, []))).parts)
      addPart(groups, log, part);
    return groups;
  });
}

function addPart(groups: LeaderLines[], log: LogDocument, { heading, from, to }: TextPart): void {
  const isEllipsis = heading?.coverage === "end" && heading.names.length === 0 && !heading.command;
  if (!isEllipsis) groups.push({ lines: [], doubt: doubtBelow(heading) });
  let mayBeNextNode = false;
  for (let line = from; line < to; line++) {
    const whole = textOfLine(log, line);
    const framing = findFramingText(whole);
    const { said, role } = readOutputLine(whole, 0, framing?.start ?? whole.length);
    const group = groups.at(-1);
    if (role === null && (said.kind === "leader" || said.kind === "leads")) {
      if (mayBeNextNode && group?.lines.length) group.doubt = "joined";
      mayBeNextNode = false;
      group?.lines.push({ line, said });
      continue;
    }
    const namesNode = whole.length <= maxTitleLength && nodeInName.test(whole);
    const isCaption = framing !== undefined && framing.heading === undefined && !isComment(whole);
    // Without a blank line, a title looks like a remark between the lines of one node.
    const isTitle = namesNode && (textOfLine(log, line - 1).trim() === "" || whole.endsWith(":"));
    if (isCaption || isTitle) groups.push({ lines: [], doubt: undefined });
    else mayBeNextNode ||= namesNode;
  }
}

function doubtBelow(heading: TextPart["heading"]): LeaderLines["doubt"] {
  const { names = [], coverage, command } = heading ?? {};
  if (names.length > 1 || /[*?{]/.test(command?.text ?? "")) return "joined";
  return coverage === "filtered" || coverage === "start" ? "excerpt" : undefined;
}

/** A node prints its own address, too, so "saw" is true where "followed" may not be. */
function summaryOf(lines: readonly LeaderLine[]): string {
  const leaders = lines
    .flatMap(({ said }) => (said.kind === "leader" ? (said.address ?? []) : []))
    .filter((leader, at, all) => leader !== all[at - 1])
    // The lab's figures call a node by its port.
    .map((leader) => sanitizeForDisplay(leader.replace(/^(?:127\.0\.0\.1|localhost):/, "")));
  const seen =
    leaders.length > maxNamedLeaders
      ? `saw ${leaders.length} leaders in turn, the last one ${leaders.at(-1)}`
      : `saw leader ${leaders.join(", then ")}`;
  const clauses = [...(leaders.length === 0 ? [] : [seen]), ...endOf(lines)];
  const hasLeader = lines.some(({ said }) => said.kind === "leads" || said.address !== null);
  return hasLeader ? clauses.join(" · ") : "saw no leader";
}

/** Only the winner prints its own number. It may print its address afterwards. */
function endOf(lines: readonly LeaderLine[]): readonly string[] {
  const at = lines.findLastIndex(({ said }) => said.kind === "leads");
  const [win, last] = [lines[at]?.said, lines.at(-1)?.said];
  const lost = last?.kind === "leader" && last.address === null;
  if (win?.kind !== "leads") return lost ? ["lost it, and ends without a leader"] : [];
  const won = `node ${win.number} won an election`;
  if (lost) return [`${won}, but ends without a leader`];
  const leadsOn = lines
    .slice(at + 1)
    .every(
      ({ said }) =>
        said.kind === "leader" && numberOfNode(said.address ?? "")?.value === win.number,
    );
  return [leadsOn ? `${won}, and ends as leader` : won];
}
