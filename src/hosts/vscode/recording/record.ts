import { l10n, type TestRun } from "vscode";
import type { Finding } from "../../../rules/index.ts";
import { Exploration, momentWorthSeeing } from "../../../run/history/index.ts";
import type { RecordingPicture } from "../../../views/panel/index.ts";
import { PanelSession } from "../../../views/presenter/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { TestRecorded } from "../ui/api.ts";
import { recordInThread, type Recorded } from "./node/record-in-thread.ts";
import type { Repeat } from "./node/recorder-worker.ts";
import type { Explored } from "../window/panel.ts";
import type { Parts } from "../window/parts.ts";
import { Throttle } from "../ui/throttle.ts";
import { runPattern } from "./go-tests.ts";
import type { Problems } from "./problems.ts";
import { TestReport } from "./test-report.ts";
import type { LabTest } from "./test-tree.ts";

/** The tests to record, all of one lab, and how to run them. */
export interface Order {
  readonly tests: readonly [LabTest, ...LabTest[]];
  readonly isRace: boolean;
  /** Null to run the tests once. */
  readonly repeat: Repeat | null;
  readonly go: string;
}

export interface Recorder extends Pick<Parts, "extension" | "panel"> {
  readonly problems: Problems;
  readonly run: TestRun;
  readonly signal: AbortSignal;
  /** Shows the progress in a few words. */
  readonly tell: (message: string) => void;
  /** Keeps a recording in memory, so that its problems can show it again. */
  readonly keep: (explored: Explored) => void;
}

/** How many events of a recording are kept. The panel can travel through these. */
const keptEvents = 200_000;

/** If the build takes longer than this, the user is told that Go builds the test. */
const longBuildMillis = 2000;

/** While events arrive, the panel is refreshed at most once in this time. */
const restMillis = 33;

/** Runs tests and shows on the panel what the nodes do. Answers undefined if the run was stopped. */
export async function record(order: Order, recorder: Recorder): Promise<TestRecorded | undefined> {
  const { extension, problems, run, signal, tell } = recorder;
  const { tests, isRace, repeat, go } = order;
  const report = await TestReport.of(run, tests);
  problems.forget(tests);
  const show = new Show(order, recorder);
  // The very first build compiles Go's own library, which takes a minute or more.
  const building = setTimeout(() => {
    if (!show.hasBegun && repeat === null) tell(l10n.t("Go is building the test"));
  }, longBuildMillis);
  const task = {
    folder: tests[0].lab.folder,
    run: runPattern(tests.map(({ name }) => name)),
    isRace,
    go,
    repeat,
    keep: keptEvents,
  };
  let recorded: Recorded | undefined;
  try {
    recorded = await recordInThread({
      module: extension.asAbsolutePath("dist/recorder-worker.cjs"),
      task,
      signal,
      onOutput: (text) => report.print(text),
      onEvent: (event) => show.take(event),
      onFinding: (finding) => show.find(finding),
      onLater: (beginning) => show.begin(new Exploration({ keep: keptEvents, ...beginning })),
      onPassed: (runs) => tell(l10n.t("{0} runs passed", runs)),
    });
  } finally {
    clearTimeout(building);
    show.end(recorded?.result.exitCode ?? null);
  }
  for (const text of recorded?.result.missing ?? []) report.print(`Raft Lab: ${text}\n`);
  report.end(recorded?.result ?? null);
  return recorded && { ...recorded.result, run: recorded.run };
}

/** A recording on the panel, during the test and afterwards. */
class Show {
  readonly #order: Order;
  readonly #recorder: Recorder;
  #exploration = new Exploration({ keep: keptEvents });
  #explored: Explored | undefined;
  #test: LabTest;
  #outcome: RecordingPicture["outcome"] = null;
  /** What the tester said about the test that ended last; empty if the test passed. */
  #complaint = "";
  readonly #refreshing: Throttle;

  constructor(order: Order, recorder: Recorder) {
    this.#order = order;
    this.#recorder = recorder;
    this.#test = order.tests[0];
    this.#refreshing = new Throttle(restMillis, () => {
      if (recorder.panel.guest === this.#explored) recorder.panel.refresh();
    });
  }

  get hasBegun(): boolean {
    return this.#explored !== undefined;
  }

  /** Begins with an exploration that lacks the first events of the run. */
  begin(exploration: Exploration): void {
    this.#exploration = exploration;
  }

  take(event: TraceEvent): void {
    this.#exploration.take(event);
    if (event.kind === "testBegan") this.#enter(event.name);
    if (event.kind === "testEnded") this.#complaint = event.text;
    if (this.#explored === undefined) this.#open();
    else this.#refreshing.ask();
  }

  find(finding: Finding): void {
    this.#exploration.note(finding);
    const explored = this.#explored ?? this.#open();
    void this.#recorder.problems.add(finding, this.#test, explored);
  }

  end(exitCode: number | null): void {
    this.#outcome = exitCode === null ? "unfinished" : exitCode === 0 ? "passed" : "failed";
    const { panel } = this.#recorder;
    const isFollowed = panel.guest === this.#explored && panel.session?.isPast === false;
    if (isFollowed && exitCode !== null) panel.session?.seek(momentWorthSeeing(this.#exploration));
    this.#refreshing.ask();
  }

  #enter(name: string): void {
    this.#complaint = "";
    this.#test = this.#order.tests.find((each) => each.name === name) ?? this.#test;
    if (this.#order.repeat === null) this.#recorder.tell(name);
  }

  #open(): Explored {
    const explored: Explored = {
      exploration: this.#exploration,
      members: [],
      bundle: { PanelSession },
      source: () => this.#source,
      date: Date.now(),
    };
    this.#explored = explored;
    this.#recorder.keep(explored);
    this.#recorder.panel.explore(explored);
    return explored;
  }

  get #source(): RecordingPicture {
    // The other lines are about Go's routines, or repeat the first.
    const [complaint = ""] = this.#complaint.split("\n", 1);
    const about = complaint === "" ? {} : { complaint };
    return { kind: "recording", test: this.#test.name, outcome: this.#outcome, ...about };
  }
}
