/** Entry of the bundle for bookmarks, pictures, Run Until, copying and Show Another Run; loaded on use. */
export {
  addBookmark,
  goToBookmark,
  nextBookmark,
  previousBookmark,
  removeBookmark,
} from "./bookmark-commands.ts";
export { copyEntry, copyNodeState } from "./copy-commands.ts";
export { exportPicture } from "./export-picture.ts";
export { runUntil } from "./run-until.ts";
export { showOtherRun } from "./show-other-run.ts";
