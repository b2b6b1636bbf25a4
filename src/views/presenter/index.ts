export type { Bookmark } from "./bookmarks.ts";
export { explanationLimit, explanationOf } from "./explanation.ts";
export { eventText, levelOf, type Level } from "./event-text.ts";
export { findingLines } from "./finding-lines.ts";
export { FollowLines } from "./follow-lines.ts";
export { FollowPump, type Followed } from "./follow-pump.ts";
export { FollowSession } from "./follow-session.ts";
export { isOfLinks, isSameWork, linksText } from "./link-lines.ts";
export { PanelPump } from "./panel-pump.ts";
export { PanelSession, type Run, type SessionOptions } from "./panel-session.ts";
export type { OpenRun } from "./run-list.ts";
export { entryText, messageLabel } from "./panel-texts.ts";
export {
  answerText,
  configurationText,
  failureText,
  membershipText,
  ownerText,
  refusalText,
  roleText,
  transferText,
} from "./texts.ts";
export { stepTexts } from "./why.ts";
export { inEnglish, inNames, namesOf, type NameOf, type Words } from "./words.ts";
