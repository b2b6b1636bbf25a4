import type { Action } from "../../../cluster/index.ts";
import { unreachable, type Millis } from "../../../raft/index.ts";
import type { RunDescription, RunSource } from "../../../run/index.ts";
import { createSourceJob } from "../../../run/node/index.ts";
import {
  openOwnNodes,
  runSeries,
  StartFailure,
  type OwnNodesControl,
  type OwnNodesResult,
  type OwnNodesWarning,
  type SeriesResult,
  type SeriesStep,
  type Setup,
} from "../index.ts";
import type { ActionId } from "../../../trace/index.ts";

export interface OwnNodesTask {
  readonly setup: Setup;
  readonly name: string;
  readonly seed: number;
}

export type OwnNodesRequest =
  | { readonly kind: "act"; readonly id: ActionId; readonly action: Action }
  | { readonly kind: "runSeries"; readonly seed: number }
  | { readonly kind: "cancelSeries" };

export type OwnNodesMessage =
  /** All events up to this time have been sent. */
  | { readonly kind: "time"; readonly time: Millis }
  | { readonly kind: "warning"; readonly warning: OwnNodesWarning }
  | { readonly kind: "folder"; readonly folder: string }
  | { readonly kind: "seriesStep"; readonly step: SeriesStep }
  | { readonly kind: "seriesEnded"; readonly result: SeriesResult }
  | { readonly kind: "ended"; readonly result: OwnNodesResult };

/** The panel's clock goes on by this much at a time while the nodes send nothing. */
const timeMillis = 100;
const guessMillis = 500;

/** Runs a student's own nodes and their router. Its result is null, or why the nodes could not start. */
export const ownNodesJob = createSourceJob<OwnNodesTask, OwnNodesMessage, NodesFailure | null>(
  async ({ setup, name, seed }, send, channel) => {
    const onWarning = (warning: OwnNodesWarning) => send({ kind: "warning", warning });
    const onFolder = (folder: string) => send({ kind: "folder", folder });
    const source = await openOwnNodes(setup, { name, seed, onWarning, onFolder }).catch(reasonOf);
    if ("lastLines" in source) return failed(source);
    const { description, members, control } = source;
    channel.onRequest(createRequestHandler(control, send, channel.signal));
    return {
      description,
      members,
      async feed(into, signal) {
        const sendTime = () => send({ kind: "time", time: control.readTime() });
        const describeGuesses = () => into.describe({ guesses: guessesOf(control) });
        const timers = [
          setInterval(sendTime, timeMillis),
          setInterval(describeGuesses, guessMillis),
        ];
        sendTime();
        try {
          send({ kind: "ended", result: await source.feed(into, signal) });
          return null;
        } catch (error) {
          return reasonOf(error);
        } finally {
          for (const timer of timers) clearInterval(timer);
          describeGuesses();
        }
      },
    };
  },
);

function createRequestHandler(
  control: OwnNodesControl,
  send: (message: OwnNodesMessage) => void,
  stopped: AbortSignal,
): (request: OwnNodesRequest) => void {
  let series = new AbortController();
  stopped.addEventListener("abort", () => series.abort());
  const onStep = (step: SeriesStep) => send({ kind: "seriesStep", step });
  return (request) => {
    switch (request.kind) {
      case "act":
        return control.act(request.id, request.action);
      case "runSeries":
        if (stopped.aborted) return undefined;
        series = new AbortController();
        return void runSeries(control, { seed: request.seed, onStep }, series.signal).then(
          (result) => send({ kind: "seriesEnded", result }),
        );
      case "cancelSeries":
        return series.abort();
      default:
        return unreachable(request);
    }
  };
}

/** Without their counts, which would make the panel draw its head again and again. */
function guessesOf(control: OwnNodesControl): NonNullable<RunDescription["guesses"]> {
  return control.guesses().map(({ name, kind, isCorrected }) => ({ name, kind, isCorrected }));
}

export type NodesFailure = Pick<StartFailure, "message" | "text" | "lastLines">;

/** The class of an error is lost on its way out of a thread, so a failure that is no bug travels as data. */
function reasonOf(error: unknown): NodesFailure {
  if (!(error instanceof StartFailure)) throw error;
  const { message, text, lastLines } = error;
  return { message, text, lastLines };
}

function failed(reason: NodesFailure): RunSource<NodesFailure> {
  return { description: { about: null, recorded: new Set() }, feed: () => Promise.resolve(reason) };
}
