export { Outcomes, type ActionOutcome } from "./outcomes.ts";
export { sceneLayers, type Beat, type Commentary, type SceneLayer } from "./beat.ts";
export { Run, type RunListener, type RunOptions } from "./run.ts";
export { search } from "./search.ts";
export {
  feedEvents,
  inSteps,
  stopped,
  type Beginning,
  type Bookmark,
  type Control,
  type Description,
  type RunInput,
  type RunSource,
} from "./source.ts";
export { submit, type Submitted } from "./submit.ts";
export { RunWatcher } from "./run-watcher.ts";
export { Packer, Unpacker, type Pack } from "./packed-events.ts";
