/**
 * The commands and faults of one run of the short test. `virtual/go/short` plays them. A seed carries its script
 * as text, such as `N3wS1cR2P1`, so a letter must keep its meaning.
 */
export type FaultScript = readonly ScriptStep[];

export interface ScriptStep {
  readonly kind: ScriptStepKind;
  readonly value: number;
}

export type ScriptStepKind = keyof typeof letters;

/**
 * The value of a fault names nodes by bits: 1 is the newest leader or awaited candidate, 2 the one before it, and
 * so on. With 0, it is the node of the event that the script has just waited for.
 */
const letters = {
  /** The first step: the number of nodes. */
  cluster: "N",
  /** The services take a snapshot each time they have applied this many entries. */
  snapshots: "E",
  /** A message takes up to this many milliseconds more. */
  travel: "T",
  /** A lost call fails after up to this many milliseconds, in place of 100. */
  longDelays: "W",

  untilCandidate: "v",
  untilWin: "w",
  /** The value counts the replies. */
  untilReplies: "r",
  /** A node answers another method than before, such as InstallSnapshot after AppendEntries. */
  untilNewReply: "n",
  untilCommit: "c",
  untilAllApplied: "a",
  /** In milliseconds. */
  pause: "p",
  /** In milliseconds since the run began. */
  untilTime: "u",

  /** The value counts the commands. */
  submit: "S",

  /** These three first end the earlier faults, as `heal` does. */
  partition: "P",
  slowPartition: "Z",
  crash: "D",

  cutFromLeader: "L",
  loseReplies: "X",
  holdReplies: "Y",
  holdNextRequest: "Q",
  holdNextReply: "A",
  restart: "R",
  /** Waits until a node saves twice in a row. The value counts such moments. */
  restartBetweenSaves: "K",

  /** A later call of `Start` is paused before its lock or send with this number, counted from 1. */
  pauseInStart: "B",
  /** The next goroutine of these nodes that sends on applyCh is paused before that. */
  pauseBeforeApply: "C",
  /** Waits until so many different lines have come to a lock or a send, and pauses the goroutine at the last. */
  pauseAtLine: "F",
  /** The paused goroutines go on. Without this step, each does so after 3 s. */
  resume: "U",

  heal: "H",
  /** The held messages of these nodes arrive; with 0, all of them. */
  release: "G",
  /** Waits until one of these nodes sends a request. The messages that are held for it arrive at once. */
  releaseAtSend: "J",
} as const;

export function scriptStep(kind: ScriptStepKind, value = 0): ScriptStep {
  return { kind, value };
}

export function scriptText(script: FaultScript): string {
  return script.map(({ kind, value }) => `${letters[kind]}${value === 0 ? "" : value}`).join("");
}

/** Undefined if the text is no script. */
export function parseFaultScript(text: string): FaultScript | undefined {
  const script = [...text.matchAll(/([a-z])(\d{0,5})/gi)].flatMap(([, letter, value]) => {
    const kind = Object.keys(letters)
      .filter(isKind)
      .find((each) => letters[each] === letter);
    return kind === undefined ? [] : [scriptStep(kind, Number(value))];
  });
  const hasOneCluster = /^N[35](?!\d)[^N]*$/.test(text);
  return hasOneCluster && scriptText(script) === text ? script : undefined;
}

function isKind(name: string): name is ScriptStepKind {
  return name in letters;
}
