import type { Millis } from "../../../raft/index.ts";
import { joinCoverage, noCoverage } from "../../message-checks/index.ts";
import type { RecordedTest, RecordedTests } from "../request/recording.ts";
import type { SearchCount } from "../request/search.ts";
import type { SeedRunResult } from "./try-seed.ts";
import type { CompleteSeed } from "../request/seed.ts";

/** How many seeds had a hint, and the first of them. */
export interface HintedSeeds {
  readonly seeds: number;
  readonly first: CompleteSeed;
}

/** Adds up the seeds of a search. Its memory grows with the tests, not with the seeds. */
export class SeedTally {
  readonly #order: readonly string[];
  /** The seed of each test that has failed, or else its last one. */
  readonly #latest = new Map<string, SeedRunResult>();
  readonly #missing = new Set<string>();
  readonly #sums = { seeds: 0, judged: 0, unread: 0, withVariables: 0, harsh: 0, messages: 0 };
  #coverage = noCoverage;
  #hinted: HintedSeeds | undefined;

  constructor(tests: readonly string[]) {
    this.#order = tests;
  }

  add(tried: SeedRunResult): void {
    const { seed, isJudged, messages, missing } = tried;
    this.#sums.seeds++;
    this.#sums.judged += Number(isJudged);
    this.#sums.unread += Number(!tried.isRead);
    this.#sums.withVariables += Number(isJudged && tried.hasVariables);
    this.#sums.harsh += Number(seed.faults === "harsh");
    this.#sums.messages += messages;
    this.#coverage = joinCoverage([this.#coverage, tried.coverage]);
    // Under harsh faults a correct Raft, too, may have hints.
    if (tried.hasHint && seed.faults === "own") {
      this.#hinted = { seeds: (this.#hinted?.seeds ?? 0) + 1, first: this.#hinted?.first ?? seed };
    }
    if (this.#latest.get(seed.test)?.hasFailed !== true) this.#latest.set(seed.test, tried);
    // The count says how many recordings were cut short.
    if (isJudged)
      for (const each of missing.slice(0, maxMissing - this.#missing.size)) this.#missing.add(each);
  }

  countAfter(millis: Millis): SearchCount {
    const { messages: _, ...counts } = this.#sums;
    return { ...counts, millis, tests: this.#tried.map(({ seed }) => seed.test) };
  }

  /** Undefined if no seed had a hint. */
  get hinted(): HintedSeeds | undefined {
    return this.#hinted;
  }

  /** The failing seed of the first test that has one. */
  get failure(): SeedRunResult | undefined {
    return this.#tried.find(({ hasFailed }) => hasFailed);
  }

  /** The result of a search in which no seed has failed. */
  get passed(): RecordedTests {
    const { messages } = this.#sums;
    const missing = [...this.#missing];
    const tests = this.#tried.map(({ seed, millis }): RecordedTest => {
      return { name: seed.test, outcome: "passed", millis };
    });
    const coverage = this.#coverage;
    return { exitCode: 0, tests, messages, missing, coverage, findings: [], diagnoses: [] };
  }

  get #tried(): readonly SeedRunResult[] {
    return this.#order.flatMap((test) => this.#latest.get(test) ?? []);
  }
}

const maxMissing = 20;
