import { l10n } from "vscode";
import type { Bookmark } from "../../../run/index.ts";
import type { PanelSession } from "../../../views/presenter/index.ts";
import { timeText } from "../../../views/wording/index.ts";
import { bookmarkArgument } from "../ui/arguments.ts";
import { askText, pickOne } from "../ui/ask.ts";
import { refuse, type Offer, type Refused } from "../ui/notifications.ts";
import type { ClusterPanel } from "../window/panel.ts";
import type { Parts } from "../window/parts.ts";

type PanelOnly = Pick<Parts, "panel">;

/** The greatest length of a note in characters. A note must be readable beside the timeline. */
const longestNote = 2000;

/**
 * Sets a bookmark at the given moment, or else at the moment shown. If there is a bookmark already, it gets
 * the new note.
 */
export async function addBookmark(
  raw: unknown,
  { panel }: PanelOnly,
): Promise<Bookmark | Refused | undefined> {
  const { session } = panel;
  if (session === undefined) return refuseWithoutRun();
  const given = bookmarkArgument(raw);
  // The cluster runs on while the user writes the note. The bookmark belongs to the moment at which the
  // user called the command.
  const seq = given.seq ?? session.seq;
  if (!session.isKept(seq)) return refuseUnknown(seq);
  const text = given.text ?? (await askNote(seq, session));
  if (text === undefined) return undefined;
  const bookmark = { seq, text: text.trim().slice(0, longestNote) };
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
  { panel }: PanelOnly,
): Promise<Bookmark | Refused | undefined> {
  const { session } = panel;
  if (session === undefined) return refuseWithoutRun();
  const { bookmarks } = session;
  const given = bookmarkArgument(raw).seq;
  if (given !== null && bookmarks.at(given) === undefined) {
    return refuse(l10n.t("There is no bookmark at event {0}.", given));
  }
  if (bookmarks.items.length === 0) return refuseWithoutBookmark();
  const here = given ?? (bookmarks.at(session.seq) === undefined ? null : session.seq);
  const seq = here ?? (await chosenBookmark(l10n.t("Remove Bookmark"), session))?.seq;
  if (seq === undefined) return undefined;
  const removed = bookmarks.remove(seq);
  panel.refresh();
  return removed;
}

export function nextBookmark(_raw: unknown, parts: PanelOnly): Bookmark | Refused {
  return goBeside(1, parts);
}

export function previousBookmark(_raw: unknown, parts: PanelOnly): Bookmark | Refused {
  return goBeside(-1, parts);
}

/** Goes to the given bookmark, or to one that the user chooses. */
export async function goToBookmark(
  raw: unknown,
  { panel }: PanelOnly,
): Promise<Bookmark | Refused | undefined> {
  const { session } = panel;
  if (session === undefined) return refuseWithoutRun();
  const { seq } = bookmarkArgument(raw);
  const named = seq === null ? undefined : session.bookmarks.at(seq);
  if (seq !== null && named === undefined) {
    return refuse(l10n.t("There is no bookmark at event {0}.", seq));
  }
  if (session.bookmarks.items.length === 0) return refuseWithoutBookmark();
  const bookmark = named ?? (await chosenBookmark(l10n.t("Go to Bookmark"), session));
  return bookmark && go(bookmark, session, panel);
}

function goBeside(direction: 1 | -1, { panel }: PanelOnly): Bookmark | Refused {
  const { session } = panel;
  if (session === undefined) return refuseWithoutRun();
  const bookmark = session.bookmarks.beside(session.seq, direction);
  return bookmark === undefined ? refuseWithoutBookmark() : go(bookmark, session, panel);
}

function go(bookmark: Bookmark, session: PanelSession, panel: ClusterPanel): Bookmark | Refused {
  if (!session.isKept(bookmark.seq)) return refuseUnknown(bookmark.seq);
  // Open the panel, because the user must see the moment.
  if (!panel.isOpen) panel.show();
  session.seek(bookmark.seq);
  panel.refresh();
  return bookmark;
}

async function askNote(seq: number, session: PanelSession): Promise<string | undefined> {
  const answer = await askText({
    title: l10n.t("Set Bookmark"),
    prompt: l10n.t("An optional note for the bookmark at {0}.", timeOf(seq, session)),
    placeholder: l10n.t("Note"),
    value: session.bookmarks.at(seq)?.text ?? "",
    judge: () => ({ isAcceptable: true, message: undefined }),
    button: null,
  });
  return answer?.text;
}

async function chosenBookmark(title: string, session: PanelSession): Promise<Bookmark | undefined> {
  const items = session.bookmarks.items.map((bookmark) => ({
    label: bookmark.text === "" ? l10n.t("No note") : bookmark.text,
    description: session.isKept(bookmark.seq)
      ? timeOf(bookmark.seq, session)
      : l10n.t("its events are no longer kept"),
    bookmark,
  }));
  const next = session.bookmarks.beside(session.seq, 1);
  const choice = await pickOne({
    title,
    placeholder: l10n.t("Which bookmark?"),
    items,
    active: items.find(({ bookmark }) => bookmark === next),
  });
  return choice?.bookmark;
}

function timeOf(seq: number, session: PanelSession): string {
  return timeText(session.timeAt(seq), 1);
}

/** Refuses a command about a moment, because the panel has no run to show. */
export function refuseWithoutRun(): Refused {
  return refuse(l10n.t("There is no run to look at yet. Start a cluster first."), {
    label: l10n.t("Start Raft Cluster"),
    command: "raftLab.startCluster",
  });
}

function refuseWithoutBookmark(): Refused {
  const offer: Offer = { label: l10n.t("Set Bookmark"), command: "raftLab.addBookmark" };
  return refuse(l10n.t("This run has no bookmarks yet."), offer);
}

function refuseUnknown(seq: number): Refused {
  return refuse(l10n.t("The run on the panel has no event {0}.", seq));
}
