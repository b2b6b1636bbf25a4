export { maxLinkDelayMillis, memberLimit, speedRange, type Action } from "./action.ts";
export type { Cluster, Listener, Member, Unsubscribe } from "./cluster.ts";
export {
  commandLimit,
  commandOf,
  commandOfObject,
  isCommand,
  membersOfCommand,
  nameOf,
  visible,
  type CommandText,
  type ObjectCommand,
} from "./command.ts";
export { isDeeperThan, isJson, memberTextsOf, objectText, reformat } from "./python-json.ts";
export { pythonToJson } from "./python-to-json.ts";
export { membersOfState, readingMembers } from "./members-of-state.ts";
export { Sessions, sessionMillis, type Session } from "./sessions.ts";
export { StateMachine, valuesIn } from "./state-machine.ts";
export {
  nextStepAfter,
  ClientSessions,
  type ClientActionOutcome,
  type ClientSession,
  type NextStep,
} from "./client-sessions.ts";
export { isolationOf, partitionGroups } from "./isolation.ts";
export { hasLeft, onMembershipEnded } from "./membership-end.ts";
export { nextMember } from "./next-member.ts";
export { errorName } from "./error-name.ts";
export { resultOf } from "./result-of.ts";
export { presets, type Preset, type PresetName } from "./presets.ts";
export { happeningOf, newestLeader, refusalOf, type Situation } from "./refusal.ts";
export { isStartEntry, startEntry } from "./start-entry.ts";
export { isSubmitted, submittedCount } from "./submitted-entries.ts";
export { typedCommand } from "./typed-command.ts";
export { shortened, valueText } from "./value-text.ts";
export { counted } from "./counted.ts";
export { storyFolderName } from "./cluster.ts";
