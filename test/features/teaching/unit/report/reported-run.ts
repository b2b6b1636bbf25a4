import { Checker, checks } from "../../../../../src/rules/checks/index.ts";
import { commandOf, type Action } from "../../../../../src/cluster/index.ts";
import { History } from "../../../../../src/run/history/index.ts";
import type { NodeId } from "../../../../../src/raft/index.ts";
import type { Block, Report } from "../../../../../src/features/teaching/report/model.ts";
import {
  reportOfRun,
  type ReportOptions,
  type RunToReport,
} from "../../../../../src/features/teaching/report/report-of-run.ts";
import { fairWeather, Simulator } from "../../../../../src/sources/simulator/index.ts";
import { leaderIn } from "../../../../../src/trace/index.ts";

const timing = { electionTimeoutMillis: { min: 1200, max: 4800 }, heartbeatMillis: 600 };

/** A simulated cluster for which a report is made. */
export class ReportedRun {
  readonly history = new History();
  readonly simulator: Simulator;
  readonly #checker = new Checker(checks, (finding) => this.history.addFinding(finding));
  #actions = 0;

  constructor(size: number, seed: number) {
    const weather = { ...fairWeather, delay: { min: 100, max: 300 } };
    this.simulator = new Simulator({ seed, size, timing, weather });
    this.simulator.subscribe((event) => {
      this.history.take(event);
      this.#checker.take(event);
    });
  }

  get leader(): NodeId | undefined {
    return leaderIn(this.history.moment(this.history.count).view)?.id;
  }

  act(action: Action): this {
    this.simulator.act(`a${this.#actions++}`, action);
    return this;
  }

  run(millis: number, enough: () => boolean = () => false): this {
    this.simulator.runUntil(this.simulator.now + millis, enough);
    return this;
  }

  /** Runs until a node other than `before` leads, and the other nodes have heard of it. */
  elect(before?: NodeId): this {
    this.run(120_000, () => this.leader !== undefined && this.leader !== before);
    return this.run(2000);
  }

  submit(text: string): this {
    const found = commandOf(text);
    if (found.kind !== "command") throw new Error(`${text} is no command`);
    return this.act({ kind: "submit", node: null, command: found.command }).run(1500);
  }

  /** The report, by default without its pictures. */
  report(changes: Partial<RunToReport> = {}, options: Partial<ReportOptions> = {}): Report {
    const { history } = this;
    const { members } = this.simulator;
    const about = { date: Date.UTC(2026, 11, 19, 12), run: { kind: "live" } } as const;
    const { verdicts } = this.#checker;
    const run = { history, members, about, verdicts, files: null, problem: null, ...changes };
    return reportOfRun(run, {
      draw: ({ width }) => {
        return { svg: `<svg xmlns="http://www.w3.org/2000/svg"/>`, width, height: 100 };
      },
      ...options,
    });
  }
}

/** The default lab: a leader, entries, its crash, the next leader, more entries, and its return. */
export function defaultLab(): ReportedRun {
  const run = new ReportedRun(3, 9).elect().submit("x=1").submit("y=2");
  const first = run.leader ?? "";
  run.act({ kind: "crash", node: first }).elect(first).submit("z=3");
  return run.act({ kind: "restart", node: first }).run(4000);
}

/** The steps of the checklist: two leaders crash, elections fail, and a node catches up on one entry. */
export function standardLab(): ReportedRun {
  const run = new ReportedRun(3, 9).elect();
  const first = run.leader ?? "";
  run.act({ kind: "crash", node: first }).elect(first);
  const second = run.leader ?? "";
  run.act({ kind: "crash", node: second }).run(30_000);
  run.act({ kind: "restart", node: second }).elect().submit("x=1");
  return run.act({ kind: "restart", node: first }).run(4000);
}

export function appendixOf(report: Report): Report {
  return { ...report, sections: report.sections.filter(({ isInAppendix }) => isInAppendix) };
}

export function blocksOf<Kind extends Block["kind"]>(
  { sections }: Report,
  kind: Kind,
): readonly Extract<Block, { readonly kind: Kind }>[] {
  const isWanted = (block: Block): block is Extract<Block, { readonly kind: Kind }> =>
    block.kind === kind;
  return sections.flatMap(({ blocks }) => blocks.filter(isWanted));
}

/** Everything that a report says, in its order. */
export function textOf(report: Report): string {
  return JSON.stringify(report.sections, (key, value: unknown) => (key === "svg" ? "" : value));
}
