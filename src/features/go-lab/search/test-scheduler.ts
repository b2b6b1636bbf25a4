import { invariant, type Millis } from "../../../raft/index.ts";
import type { RunnableSeed } from "../request/seed.ts";

/** Tests that are quicker than this get the same number of seeds. Slower ones get the same time. */
const turnMillis: Millis = 250;

/** The clients of the churn tests never wait, so virtual time saves nothing: a seed takes many seconds. */
const churn = /churn/i;
const churnMillis: Millis = 5000;

interface Account {
  readonly test: string;
  spent: Millis;
  /** How many turns it has had. */
  count: number;
}

/** Shares the time of a search or a check among its tests. */
export class TestScheduler {
  readonly #accounts: Map<string, Account>;

  constructor(tests: readonly string[]) {
    this.#accounts = new Map(tests.map((test) => [test, { test, spent: 0, count: 0 }]));
  }

  /**
   * The workers of a search do not talk to each other. So each begins with its own part of the tests, and soon every
   * test has had a seed. `worker` counts from 0.
   */
  static ofWorker(tests: readonly string[], worker: number, workers: number): TestScheduler {
    const own = tests.filter((_, at) => at % workers === worker);
    const others = tests.filter((test) => !own.includes(test));
    const scheduler = new TestScheduler([
      ...own.filter((test) => !churn.test(test)),
      ...own,
      ...others,
    ]);
    for (const test of others) if (churn.test(test)) scheduler.spend(test, churnMillis);
    return scheduler;
  }

  get tests(): readonly string[] {
    return [...this.#accounts.keys()];
  }

  /** The test that has had the least time for its weight. A test with the weight 0 gets no turn. */
  neediest(weightOf: (test: string) => number = () => 1): Readonly<Account> | undefined {
    const share = ({ test, spent }: Account) => spent / weightOf(test);
    const open = [...this.#accounts.values()].filter(({ test }) => weightOf(test) > 0);
    return open.toSorted((one, other) => share(one) - share(other))[0];
  }

  /** A turn costs time at once, so that another worker does not take the same slow test meanwhile. */
  begin(test: string): void {
    const account = this.#accounts.get(test);
    if (account === undefined) return;
    account.spent += turnMillis;
    account.count++;
  }

  /** Ends a turn that has taken this long. */
  spend(test: string, millis: Millis): void {
    const account = this.#accounts.get(test);
    if (account !== undefined) account.spent += Math.max(millis - turnMillis, 0);
  }

  /** False if the test was not there. */
  remove(test: string): boolean {
    return this.#accounts.delete(test);
  }
}

/** Begins the next turn of a search. Every second seed of a test has harsh faults. */
export function scheduleNextSearchRun(
  scheduler: TestScheduler,
): Pick<RunnableSeed, "faults" | "test"> {
  const { test, count } = scheduler.neediest() ?? {};
  invariant(test !== undefined && count !== undefined, "a search has a test");
  scheduler.begin(test);
  return { test, faults: count % 2 === 0 ? "own" : "harsh" };
}
