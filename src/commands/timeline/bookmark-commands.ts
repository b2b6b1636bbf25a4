import type { Bookmark } from "../../run/index.ts";
import type { PanelSession } from "../../views/presenter/index.ts";
import type { Refused } from "../host/command-results.ts";
import { bookmarkArgument } from "../host/arguments.ts";
import type { Host, NotificationAction } from "../host/host.ts";
import type { CommandContext } from "../lab/command.ts";
import type { Panel } from "../lab/panel.ts";

/** The greatest length of a note in characters. A note must be readable beside the timeline. */
const maxNoteLength = 2000;

/**
 * Sets a bookmark at the given moment, or else at the moment shown. If there is a bookmark already, it gets
 * the new note.
 */
export async function addBookmark(
  raw: unknown,
  { host, panel }: CommandContext,
): Promise<Bookmark | Refused | undefined> {
  const { session } = panel;
  if (session === undefined) return refuseWithoutRun(host);
  const given = bookmarkArgument(raw);
  // The cluster runs on while the user writes the note. The bookmark belongs to the moment at which the
  // user called the command.
  const seq = given.seq ?? session.seq;
  if (!session.isKept(seq)) return refuseUnknown(seq, host);
  const text = given.text ?? (await askNote(seq, session, host));
  if (text === undefined) return undefined;
  const bookmark = { seq, text: text.trim().slice(0, maxNoteLength) };
  session.bookmarks.set(bookmark);
  panel.refresh();
  return bookmark;
}

/**
 * Removes the bookmark at the given moment, or else at the moment shown. If that moment has none, the user
 * chooses a bookmark.
 */
export async function removeBookmark(
  raw: unknown,
  { host, panel }: CommandContext,
): Promise<Bookmark | Refused | undefined> {
  const { session } = panel;
  if (session === undefined) return refuseWithoutRun(host);
  const { bookmarks } = session;
  const given = bookmarkArgument(raw).seq;
  if (given !== null && bookmarks.at(given) === undefined) {
    return host.refuse(`There is no bookmark at event ${given}.`);
  }
  if (bookmarks.items.length === 0) return refuseWithoutBookmark(host);
  const here = given ?? (bookmarks.at(session.seq) === undefined ? null : session.seq);
  const seq = here ?? (await chosenBookmark("Remove Bookmark", session, host))?.seq;
  if (seq === undefined) return undefined;
  const removed = bookmarks.remove(seq);
  panel.refresh();
  return removed;
}

export function nextBookmark(_raw: unknown, context: CommandContext): Bookmark | Refused {
  return goBeside(1, context);
}

export function previousBookmark(_raw: unknown, context: CommandContext): Bookmark | Refused {
  return goBeside(-1, context);
}

/** Goes to the given bookmark, or to one that the user chooses. */
export async function goToBookmark(
  raw: unknown,
  { host, panel }: CommandContext,
): Promise<Bookmark | Refused | undefined> {
  const { session } = panel;
  if (session === undefined) return refuseWithoutRun(host);
  const { seq } = bookmarkArgument(raw);
  const named = seq === null ? undefined : session.bookmarks.at(seq);
  if (seq !== null && named === undefined) {
    return host.refuse(`There is no bookmark at event ${seq}.`);
  }
  if (session.bookmarks.items.length === 0) return refuseWithoutBookmark(host);
  const bookmark = named ?? (await chosenBookmark("Go to Bookmark", session, host));
  return bookmark && go(bookmark, session, panel, host);
}

function goBeside(direction: 1 | -1, { host, panel }: CommandContext): Bookmark | Refused {
  const { session } = panel;
  if (session === undefined) return refuseWithoutRun(host);
  const bookmark = session.bookmarks.adjacent(session.seq, direction);
  return bookmark === undefined ? refuseWithoutBookmark(host) : go(bookmark, session, panel, host);
}

function go(
  bookmark: Bookmark,
  session: PanelSession,
  panel: Panel,
  host: Host,
): Bookmark | Refused {
  if (!session.isKept(bookmark.seq)) return refuseUnknown(bookmark.seq, host);
  // Open the panel, because the user must see the moment.
  if (!panel.isOpen) panel.show();
  session.seek(bookmark.seq);
  panel.refresh();
  return bookmark;
}

async function askNote(
  seq: number,
  session: PanelSession,
  host: Host,
): Promise<string | undefined> {
  const answer = await host.askText({
    title: "Set Bookmark",
    prompt: `An optional note for the bookmark at ${timeOf(seq, session)}.`,
    placeholder: "Note",
    value: session.bookmarks.at(seq)?.text ?? "",
    validate: () => ({ isAcceptable: true, message: undefined }),
    button: null,
  });
  return answer?.text;
}

async function chosenBookmark(
  title: string,
  session: PanelSession,
  host: Host,
): Promise<Bookmark | undefined> {
  const items = session.bookmarks.items.map((bookmark) => ({
    label: bookmark.text === "" ? "No note" : bookmark.text,
    description: session.isKept(bookmark.seq)
      ? timeOf(bookmark.seq, session)
      : "its events are no longer kept",
    bookmark,
  }));
  const next = session.bookmarks.adjacent(session.seq, 1);
  const choice = await host.pickOne({
    title,
    placeholder: "Which bookmark?",
    items,
    active: items.find(({ bookmark }) => bookmark === next),
  });
  return choice?.bookmark;
}

function timeOf(seq: number, session: PanelSession): string {
  return session.timeText(session.timeAt(seq));
}

/** Refuses a command about a moment, because the panel has no run to show. */
export function refuseWithoutRun(host: Host): Refused {
  return host.refuse("There is no run to look at yet. Start a cluster first.", {
    label: "Start Raft Cluster",
    command: "raftLab.startCluster",
  });
}

function refuseWithoutBookmark(host: Host): Refused {
  const offer: NotificationAction = { label: "Set Bookmark", command: "raftLab.addBookmark" };
  return host.refuse("This run has no bookmarks yet.", offer);
}

function refuseUnknown(seq: number, host: Host): Refused {
  return host.refuse(`The run on the panel has no event ${seq}.`);
}
