import type { Millis } from "../../../raft/index.ts";
import type { CompleteSeed } from "./seed.ts";

/** Seeds run in virtual time until one fails, until `seeds` have run, or until `millis` have passed. */
export interface SeedSearchOptions {
  /** May be `Infinity`, and so may `millis`. */
  readonly seeds: number;
  readonly millis: Millis;
  /** How many seeds run at the same time; by default, `defaultWorkerCount`. */
  readonly atOnce?: number | undefined;
  /** The number of the first seed. By default it is drawn, so that a second search tries other seeds. */
  readonly first?: number | undefined;
  /** Where `searchJob` is served. Without it, the caller's thread reads all recordings, which is slower. */
  readonly thread?: { readonly module: string; readonly job: string } | undefined;
}

/** How far a search has come. */
export interface SearchCount {
  /** The seeds that have run to their end, the failing one too. */
  readonly seeds: number;
  /** The rules have got the whole recording of this many. The others passed the tester, at least. */
  readonly judged: number;
  /** This many were not recorded, to save time. The tester alone has checked them. */
  readonly unread: number;
  /** This many of the `judged` ones had the nodes' own variables in their recording. */
  readonly withVariables: number;
  /** This many had harsh faults. */
  readonly harsh: number;
  /** The time since the first seed began. The build is not counted. */
  readonly millis: Millis;
  /** The tests of which at least one seed has run. */
  readonly tests: readonly string[];
}

/** Something that the user must know about a run in virtual time. */
export interface VirtualNotice {
  readonly about:
    /** Virtual time is unavailable, so the tests run in real time. */
    | "realTime"
    /** A loop that never waits has stopped virtual time, so only real time can check its test. */
    | "neverWaits"
    /** The seed was made with another Go, system or patch. */
    | "otherGo"
    /** The run is the same as the last one of this seed that failed, or it differs. */
    | "sameRun"
    | "otherRun"
    /** There is no earlier run to compare it with. */
    | "firstRun"
    /** The tester has passed the seed, but a rule is broken. */
    | "brokenRule"
    /** The tester has counted too many messages, which the seed's own delays may have caused. */
    | "counted"
    /** The seed has passed, which proves nothing. A search is the next step. */
    | "seedPassed"
    /** A search has found no failure, which proves nothing. A real run is the next step. */
    | "nothingFound"
    /** The seed has harsh faults, so only safety is checked. */
    | "harsh"
    /** The tester differs from those that we know, which costs only speed. */
    | "otherTester"
    /** The nodes share package variables, which they do not in real time. */
    | "packageVariables";
  /** Whole sentences. They name no button and no flag: each host offers the next step in its own way. */
  readonly text: string;
}

/** The first two steps come only with a Go that is new to us; `fraction` is of both together. */
export interface BuildProgress {
  readonly step: "building" | "proving" | "tests";
  readonly fraction: number;
}

export type VirtualRunMessage =
  | ({ readonly kind: "building" } & BuildProgress)
  /** Comes a few times a second. */
  | { readonly kind: "searching"; readonly count: SearchCount; readonly perSecond: number }
  /** This seed runs now, and is recorded. After a search, it is the one that has failed. */
  | { readonly kind: "seed"; readonly seed: CompleteSeed }
  /** With `needsOtherGo`, the notice says that virtual time does not fit this Go. */
  | { readonly kind: "notice"; readonly notice: VirtualNotice; readonly needsOtherGo?: true };

/** What a result says about virtual time. */
export interface VirtualOutcome {
  /** The seed of the recorded run. Null after a search without a failure, and in real time. */
  readonly seed: CompleteSeed | null;
  /** Null if no search has run. */
  readonly search: SearchCount | null;
  /** All notices that were sent as messages, in their order. */
  readonly notices: readonly VirtualNotice[];
}
