import type { Picture } from "../protocol.ts";
import type { Say } from "../../wording/index.ts";
import type { Tool } from "./tool.ts";

/** The buttons that act on the shown moment. Every kind of run has them. */
export function momentTools({ bookmarks }: Picture, say: Say): readonly Tool[] {
  const hasBookmarks = bookmarks.length > 0;
  return [
    {
      command: "runUntil",
      icon: "target",
      title: say("Run Until…"),
      key: "U",
      isEnabled: true,
      isMinor: true,
    },
    {
      command: "addBookmark",
      icon: "bookmark",
      title: say("Set Bookmark"),
      key: "M",
      isEnabled: true,
      isMinor: true,
    },
    {
      command: "nextBookmark",
      icon: "arrow-right",
      title: say("To the Next Bookmark"),
      key: "J",
      isEnabled: hasBookmarks,
      isRare: true,
    },
    {
      command: "previousBookmark",
      icon: "arrow-left",
      title: say("To the Previous Bookmark"),
      key: "Shift+J",
      isEnabled: hasBookmarks,
      isRare: true,
    },
    {
      command: "goToBookmark",
      icon: "list-unordered",
      title: say("Go to Bookmark…"),
      key: "",
      isEnabled: hasBookmarks,
      isRare: true,
    },
  ];
}
