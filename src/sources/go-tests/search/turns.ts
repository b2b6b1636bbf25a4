import { invariant, type Millis } from "../../../raft/index.ts";
import type { Seed } from "../request/seed.ts";

/** Tests that are quicker than this get the same number of seeds. Slower ones get the same time. */
const turnMillis: Millis = 250;

/** The clients of the churn tests never wait, so virtual time saves nothing: a seed takes many seconds. */
const churn = /churn/i;
const churnMillis: Millis = 5000;

interface Account {
  readonly test: string;
  spent: Millis;
  seeds: number;
}

/**
 * Decides which test gets the next seed of one lane of a search, and with which faults. The lanes do not talk
 * to each other. So each begins with its own part of the tests, and soon every test has had a seed.
 */
export class Turns {
  readonly #accounts: readonly Account[];

  /** `lane` counts from 0. */
  constructor(tests: readonly string[], lane: number, lanes: number) {
    const isOwn = (at: number): boolean => at % lanes === lane;
    const own = tests.filter((_, at) => isOwn(at));
    const others = tests.filter((_, at) => !isOwn(at));
    this.#accounts = [
      ...own.filter((test) => !churn.test(test)).map((test) => accountOf(test, 0)),
      ...own.filter((test) => churn.test(test)).map((test) => accountOf(test, 0)),
      ...others.map((test) => accountOf(test, churn.test(test) ? churnMillis : 0)),
    ];
  }

  /** The test that has had the least time. Every second seed of a test has harsh faults. */
  get next(): { readonly test: string; readonly faults: Seed["faults"] } {
    const { test, seeds } = this.#neediest;
    return { test, faults: seeds % 2 === 0 ? "own" : "harsh" };
  }

  /** Ends the turn of `next`, which has taken this long. */
  spend(millis: Millis): void {
    const account = this.#neediest;
    account.spent += Math.max(millis, turnMillis);
    account.seeds++;
  }

  get #neediest(): Account {
    const least = Math.min(...this.#accounts.map(({ spent }) => spent));
    const account = this.#accounts.find(({ spent }) => spent === least);
    invariant(account !== undefined, "a search has a test");
    return account;
  }
}

function accountOf(test: string, spent: Millis): Account {
  return { test, spent, seeds: 0 };
}
