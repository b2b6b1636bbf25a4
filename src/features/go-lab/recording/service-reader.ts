import type { Finding } from "../../../rules/index.ts";
import { joinCoverage, withParts, noCoverage, type Coverage } from "../../message-checks/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { FaultFinder } from "../faults/fault-finder.ts";
import { GroupRecordRouter } from "../records/group-record-router.ts";
import type { GoLab } from "../lab/lab.ts";
import { RequestLedger } from "../records/request-ledger.ts";
import { isRawInsight } from "../records/insight-records.ts";
import { RecordingReader, type ReaderOptions } from "./recording-reader.ts";
import type { RawRecord } from "../records/records.ts";

const limits =
  "In a lab on top of Raft, Raft Lab checks your Raft, and notices if your service hangs or panics. Only the tester checks the replies of your service.";

/** The reader that fits the lab. In a sharded lab, `group` makes the trace; the first one by default. */
export function createRecordingReader(
  lab: GoLab,
  group: string | undefined,
  options: ReaderOptions & { readonly faults: FaultFinder },
): RecordingReader {
  if (lab.raftFolder === lab.folder) return new RecordingReader(options);
  const [first] = lab.groups;
  return new ServiceReader(options, first && (group ?? first), lab.edition >= 2021);
}

interface ServiceTest {
  readonly began: Extract<RawRecord, { readonly kind: "network" }>;
  readonly groups: GroupRecordRouter;
  readonly ledger: RequestLedger;
}

/**
 * Reads the recording of a lab on top of Raft. The events of one group make the trace. Each other group has
 * a reader of its own, which only reports findings.
 */
export class ServiceReader extends RecordingReader {
  readonly #common: Pick<ReaderOptions, "corrections" | "verdictOf">;
  readonly #faults: FaultFinder;
  readonly #shown: string | undefined;
  readonly #showsSnapshots: boolean;
  readonly #others: OtherFindings;
  readonly #names = new Set<string>();
  readonly #missing = new Set<string>();
  /** Undefined before the first test. */
  #test: ServiceTest | undefined;
  #tests = 0;
  /** The requests of each test that has failed or still runs, by its number. */
  readonly #ledgers: Map<number, ServiceTest>;
  #readers = new Map<string, RecordingReader>();
  #otherMessages = 0;
  #otherCoverage = noCoverage;

  /** `shown` is the group for the trace; undefined if the lab has only one. */
  constructor(
    options: ReaderOptions & { readonly faults: FaultFinder },
    shown: string | undefined,
    showsSnapshots = false,
  ) {
    const others = new OtherFindings(options.onFinding);
    const ledgers = new Map<number, ServiceTest>();
    const passToLedgers = eventsToLedgers(ledgers, shown ?? "", 0);
    super({
      ...options,
      isOfService: true,
      onEvent: (event) => {
        options.onEvent(event);
        others.follow(event);
        passToLedgers(event);
      },
      onFinding: (found) => options.onFinding(shown === undefined ? found : named(found, shown)),
    });
    [this.#ledgers, this.#showsSnapshots] = [ledgers, showsSnapshots];
    const { corrections, verdictOf } = options;
    this.#common = { verdictOf, ...(corrections && { corrections }) };
    [this.#shown, this.#others, this.#faults] = [shown, others, options.faults];
  }

  override get messages(): number {
    return super.messages + this.#otherMessages;
  }

  override get coverage(): Coverage {
    const own = super.coverage;
    const all = joinCoverage([own, this.#otherCoverage]);
    // Each group has counted the same tests.
    const { tests, failedTests } = own.exercised;
    return { ...all, exercised: { ...all.exercised, tests, failedTests } };
  }

  override get isHopeless(): boolean {
    return super.isHopeless || [...this.#readers.values()].some((reader) => reader.isHopeless);
  }

  override get missing(): readonly string[] {
    if (this.#tests === 0) return super.missing;
    const gaps = [...super.missing, ...this.#missing];
    return [...new Set([...gaps, limits, ...this.#groupsText()])];
  }

  /** The requests of a failed test. If it has made several clusters, those of the last one. */
  ledgerOf(test: string): RequestLedger | undefined {
    return [...this.#ledgers.values()].findLast(({ began }) => began.test === test)?.ledger;
  }

  override takeRecord(record: RawRecord): void {
    if (record.kind === "network") {
      this.#endOthers(null);
      const groups = new GroupRecordRouter(this.#shown ?? "", this.#shown !== undefined);
      const ledger = new RequestLedger(groups, this.#shown ?? "", record.micros);
      this.#test = { began: record, groups, ledger };
      this.#ledgers.set(++this.#tests, this.#test);
    }
    if (record.kind === "testEnded") {
      this.#test?.ledger.take(record);
      if (!record.hasFailed) this.#ledgers.delete(this.#tests);
    }
    if (record.kind === "network" || record.kind === "testEnded" || record.kind === "full") {
      for (const reader of this.#readers.values()) reader.takeRecord(record);
      return super.takeRecord(record);
    }
    if (this.#test === undefined) return;
    const { process, micros } = record;
    for (const { group, happening } of this.#test.groups.take(record)) {
      const isInsight = isRawInsight(happening);
      if (!isInsight) this.#names.add(group);
      const seen = happening.kind === "applied" && { showsSnapshots: this.#showsSnapshots };
      const own = { ...happening, process, micros, ...seen };
      if (group === (this.#shown ?? "")) super.takeRecord(own);
      else if (!isInsight) this.#readerOf(group, this.#test.began).takeRecord(own);
    }
    for (const happened of this.#test.ledger.take(record)) {
      super.takeRecord({ kind: "service", happened, process, micros });
    }
  }

  override flush(): void {
    super.flush();
    for (const reader of this.#readers.values()) reader.flush();
  }

  override end(exitOutput: string | null): void {
    this.#endOthers(exitOutput);
    super.end(exitOutput);
  }

  #readerOf(group: string, began: RawRecord): RecordingReader {
    const known = this.#readers.get(group);
    if (known !== undefined) return known;
    const test = this.#tests;
    const reader = new RecordingReader({
      ...this.#common,
      isOfService: true,
      faults: this.#faults.forOtherGroup(),
      onEvent: eventsToLedgers(this.#ledgers, group, test - 1),
      onFinding: (found) => this.#others.add(named(found, group), test),
    });
    reader.takeRecord(began);
    this.#readers.set(group, reader);
    return reader;
  }

  #endOthers(exitOutput: string | null): void {
    for (const reader of this.#readers.values()) {
      reader.end(exitOutput);
      this.#otherMessages += reader.messages;
      this.#otherCoverage = joinCoverage([this.#otherCoverage, reader.coverage]);
    }
    this.#readers = new Map();
    for (const group of this.#test?.groups.remade ?? []) {
      this.#missing.add(
        `The tester made group ${group} again, with empty disks. The rest of that test does not check this group.`,
      );
    }
  }

  #groupsText(): readonly string[] {
    if (this.#shown === undefined) return [];
    const all = `These groups were checked: ${[...this.#names].join(", ") || "none"}.`;
    return this.#names.has(this.#shown)
      ? [`The run shows group ${this.#shown}. ${all}`]
      : [`The run shows no node, because the tests have no group ${this.#shown}. ${all}`];
  }
}

/** A reader's events come later than their records, when the next test may have begun. `before` tests lack the group. */
function eventsToLedgers(ledgers: ReadonlyMap<number, ServiceTest>, group: string, before: number) {
  let [test, began] = [before, 0];
  return (event: TraceEvent): void => {
    if (event.kind === "testBegan") [test, began] = [test + 1, event.time];
    ledgers.get(test)?.ledger.see(event, group, began);
  };
}

function named(finding: Finding, group: string): Finding {
  // A panic or a data race whose node is not known may be in any group.
  if (finding.node === undefined && finding.clues?.[0]?.kind === "line") return finding;
  const { fact = finding.text, possibleCauses } = finding.parts ?? {};
  return withParts(finding, {
    fact: `Group ${group}: ${fact}`,
    // The variables in the trace may be those of another group, so they must exclude no cause.
    possibleCauses: possibleCauses?.map((each) => ({ ...each, premises: [] })),
  });
}

/** The trace lacks the events of the other groups. So their findings move to its newest event in their test. */
class OtherFindings {
  readonly #onFinding: (finding: Finding) => void;
  #waiting: readonly { readonly finding: Finding; readonly test: number }[] = [];
  #last: TraceEvent | undefined;
  #tests = 0;

  constructor(onFinding: (finding: Finding) => void) {
    this.#onFinding = onFinding;
  }

  follow(event: TraceEvent): void {
    this.#last = event;
    if (event.kind !== "testBegan") return;
    this.#tests++;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const { finding, test } of waiting) this.add(finding, test);
  }

  /** `test` counts the tests from 1. */
  add(finding: Finding, test: number): void {
    if (this.#last !== undefined && test <= this.#tests) {
      this.#onFinding({ ...finding, at: this.#last, movedFrom: finding.at, because: [] });
    } else this.#waiting = [...this.#waiting, { finding, test }];
  }
}
