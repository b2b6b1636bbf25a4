import type { Millis } from "../../../raft/index.ts";
import { shortTest, type EndedRun, type ShortRuns } from "../../../rules/lab-check/index.ts";
import { scriptIn, scriptText, type FaultScript } from "../request/script.ts";
import { seedText, shortSeed, type WholeSeed } from "../request/seed.ts";
import { aimedScript, drawnScript } from "../short/drawn-script.ts";
import {
  mostRounds,
  type PlayedRound,
  type Round,
  type RoundPlayer,
} from "../short/play-rounds.ts";
import { plotsIn } from "../short/plots.ts";
import type { ScriptScope } from "../short/script-scope.ts";
import { shrunkRound } from "../short/shrink-round.ts";
import { sentencesOf } from "../short/story.ts";

export interface HuntOrder {
  /** The first of `mostRounds` seeds. */
  readonly number: number;
  readonly scope: ScriptScope;
  /** A script that has failed before. Without it, each seed draws its own. */
  readonly script?: string | undefined;
  /** The first turn of a check plays the plots unchanged. They cost least, and their stories are the clearest. */
  readonly isOpening?: boolean;
  /** The harms and the broken rules that need no further diagnosis. */
  readonly known: readonly string[];
}

/** What a hunt needs from its lane. A run is undefined if it has no result. */
export interface HuntTools {
  readonly identity: string;
  readonly play: RoundPlayer;
  /** Lets the rules read a seed. */
  readonly read: (seed: WholeSeed) => Promise<EndedRun | undefined>;
  /** Records a seed that has failed. */
  readonly diagnose: (seed: WholeSeed) => Promise<EndedRun | undefined>;
  readonly sayFailed: (seed: WholeSeed) => void;
}

const shrinkMillis: Millis = 8000;

/** A broken rule gets this many processes of aimed rounds. */
const aimedTurns = 4;

/** One turn of the short test in a check: many rounds, of which one is shrunk or read by the rules. */
export class ShortHunt {
  readonly #order: HuntOrder;
  readonly #tools: HuntTools;

  constructor(order: HuntOrder, tools: HuntTools) {
    this.#order = order;
    this.#tools = tools;
  }

  async run(): Promise<ShortRuns> {
    const { number: first, scope, script: text = "", isOpening = false } = this.#order;
    const given = scriptIn(text);
    const plots = given === undefined ? plotsIn(scope) : [];
    const scriptAt = (at: number) =>
      given ?? (isOpening ? plots[at % plots.length] : undefined) ?? drawnScript(first + at, scope);
    const played = await this.#tools.play(
      roundsOf((at) => ({ number: first + at, script: scriptAt(at) })),
    );
    const misfit = played.map(misfitIn).find((each) => each !== "");
    if (misfit !== undefined) return { kind: "unfit", why: misfit };
    // Only the first round of a process is surely the same when it runs alone.
    const chosen = played.find(({ harm }) => harm !== "") ?? played[0];
    const ended = chosen?.harm ? await this.#harmed(chosen, plots) : await this.#read(chosen);
    if (typeof ended === "string") return { kind: "unfit", why: ended };
    const stalled = played
      .filter(({ story }) => story.end === "stalled")
      .map((each) => seedText(this.#seedOf(each)));
    const hasLostHarm = Boolean(chosen?.harm) && ended.length === 0;
    return { kind: "ran", harmless: Math.max(played.length - 1, 0), stalled, ended, hasLostHarm };
  }

  async #harmed(round: PlayedRound, plots: readonly FaultScript[]): Promise<Proof> {
    if (!this.#order.known.includes(round.harm)) return await this.#proved(round, plots);
    const seed = seedText(this.#seedOf(round));
    const failure = {
      seed,
      isRefused: true,
      isDoubtful: false,
      symptom: round.harm,
      seconds: 0,
      diagnosis: null,
    };
    return [{ test: shortTest, way: "harsh", isJudged: false, isPlain: true, failure }];
  }

  /** Harm counts only if a recorded run of its own shows it again. */
  async #proved(round: PlayedRound, plots: readonly FaultScript[]): Promise<Proof> {
    const { play, diagnose, sayFailed } = this.#tools;
    sayFailed(this.#seedOf(round));
    const shrunk = await shrunkRound(round, play, shrinkMillis, plots);
    if (shrunk === undefined) return [];
    if (misfitIn(shrunk) !== "") return misfitIn(shrunk);
    const run = await diagnose(this.#seedOf(shrunk));
    if (run?.failure?.diagnosis?.harm === undefined) return [];
    return [{ ...run, failure: { ...run.failure, symptom: round.harm } }];
  }

  async #read(round: PlayedRound | undefined): Promise<Proof> {
    const run = round && (await this.#tools.read(this.#seedOf(round)));
    if (round === undefined || run === undefined) return [];
    const cause = run.failure?.diagnosis?.cause;
    const proof = cause ? await this.#aimedAt(round, 1000 * cause.seconds) : [];
    return typeof proof === "string" ? proof : [run, ...proof];
  }

  /** A rule is broken at this moment, but no harm has come of it. Other faults from then on may bring some. */
  async #aimedAt(round: PlayedRound, moment: Millis): Promise<Proof> {
    for (let turn = 0; turn < aimedTurns; turn++) {
      const aimed = roundsOf((at) => {
        const script = aimedScript(
          round,
          moment,
          round.number + turn * mostRounds + at,
          this.#order.scope,
        );
        return { number: round.number, script };
      });
      const last = (await this.#tools.play(aimed)).at(-1);
      if (last?.harm) return await this.#proved(last, []);
    }
    return [];
  }

  #seedOf({ number, script }: Round): WholeSeed {
    return { ...shortSeed(number, scriptText(script)), identity: this.#tools.identity };
  }
}

/** The runs to be booked, or why the test does not fit. */
type Proof = readonly EndedRun[] | string;

function roundsOf(make: (at: number) => Round): readonly Round[] {
  return Array.from({ length: mostRounds }, (_, at) => make(at));
}

/**
 * A failure without any fault more likely shows that our service differs from the student's tester. Two leaders do
 * not rest on the service: two timeouts at one moment are enough for them.
 */
function misfitIn({ misfit, story }: PlayedRound): string {
  if (misfit !== "" || story.end === "passed" || story.end === "twoLeaders" || story.faults > 0)
    return misfit;
  const how = story.end === "open" ? "The program ends." : sentencesOf(story).at(-1);
  return `it fails without any fault ("${how}")`;
}
