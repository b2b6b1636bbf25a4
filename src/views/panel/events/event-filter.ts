import type { Member } from "../../../cluster/index.ts";
import type { EventIcon, EventLine, PanelPicture } from "../protocol/protocol.ts";

/**
 * The lines that contain the text of the filter, in upper or lower case. The name of a node matches
 * only whole words, so that `node1` does not find `node10`.
 */
export function filteredEvents(
  lines: readonly EventLine[],
  filter: string,
  members: readonly Member[],
): readonly EventLine[] {
  const wanted = filter.trim().toLowerCase();
  if (wanted === "") return lines;
  const member = members.find(({ id, name, address }) =>
    [id, name, address].some((each) => each.toLowerCase() === wanted),
  );
  if (member === undefined) {
    return lines.filter(({ text, section }) => `${text} ${section}`.toLowerCase().includes(wanted));
  }
  const name = member.name.toLowerCase();
  return lines.filter(({ text }) => hasWord(text.toLowerCase(), name));
}

/** The lines without the details. The line that is explained stays, because the explanation stands below it. */
export function withoutDetails({
  events,
  reason,
}: Pick<PanelPicture, "events" | "reason">): readonly EventLine[] {
  return events.filter(({ isDetail, seq }) => isDetail !== true || seq === reason?.seq);
}

/** Adds the event of the shown moment to the lines if it is not among them. */
export function withEvent(
  lines: readonly EventLine[],
  event: EventLine | null,
): readonly EventLine[] {
  if (event === null || lines.some(({ seq }) => seq === event.seq)) return lines;
  const after = lines.findIndex(({ seq }) => seq > event.seq);
  return lines.toSpliced(after === -1 ? lines.length : after, 0, event);
}

function hasWord(text: string, word: string): boolean {
  for (let at = text.indexOf(word); at !== -1; at = text.indexOf(word, at + 1)) {
    if (!isPartOfWord(text[at - 1]) && !isPartOfWord(text[at + word.length])) return true;
  }
  return false;
}

function isPartOfWord(character: string | undefined): boolean {
  return character !== undefined && /[\p{L}\p{N}_]/u.test(character);
}

/** The name of the icon for an event: one of VS Code's, or our crown. */
export function iconOf(icon: EventIcon): string {
  const names: Readonly<Record<EventIcon, string>> = {
    crash: "circle-slash",
    start: "debug-restart",
    timeout: "watch",
    vote: "check",
    leader: "crown",
    send: "arrow-right",
    receive: "arrow-left",
    lost: "trash",
    store: "database",
    commit: "lock",
    apply: "pass",
    client: "inbox",
    refuse: "error",
    cut: "debug-disconnect",
    clock: "clock",
    term: "arrow-up",
    finding: "error",
    note: "info",
  };
  return names[icon];
}
