import assert from "node:assert/strict";
import type { Action } from "../../../../src/cluster/index.ts";
import type { NodeId } from "../../../../src/raft/index.ts";
import type { Finding } from "../../../../src/rules/index.ts";
import { Run } from "../../../../src/run/index.ts";
import {
  openOwnNodes,
  type ClientOperation,
  type ClientOutcome,
  type OwnNodesControl,
  type OwnNodesResult,
  type OwnNodesSource,
  type OwnNodesWarning,
} from "../../../../src/features/own-nodes/index.ts";
import { readSetup, type Setup } from "../../../../src/features/own-nodes/setup/index.ts";
import type { EventOf, TraceEvent } from "../../../../src/trace/index.ts";
import { until } from "../../../support/until.ts";
import { raftsFolder } from "./small-rafts.ts";

/** What is known when the nodes have ended. */
export interface FinishedRun extends OwnNodesResult {
  readonly events: readonly TraceEvent[];
  readonly findings: readonly Finding[];
}

/** The setup of a `raft-nodes.jsonc` with this content. */
export function setupOf(file: object): Setup {
  const parsed = readSetup(JSON.stringify(file), raftsFolder);
  assert.ok(parsed.kind === "read", JSON.stringify(parsed));
  return parsed.setup;
}

/** Starts the nodes, plays the script, and ends the nodes. None of their processes may be left. */
export async function runNodes(
  setup: Setup,
  script: (nodes: RunningNodes) => Promise<void>,
  seed = 1,
): Promise<FinishedRun> {
  const warnings: OwnNodesWarning[] = [];
  const onWarning = (warning: OwnNodesWarning) => void warnings.push(warning);
  const source = await openOwnNodes(setup, { name: "test", seed, onWarning });
  const nodes = new RunningNodes(source, warnings);
  const findings: Finding[] = [];
  const stopping = new AbortController();
  const ended = new Run(source).start(stopping.signal, {
    onEvent: (event) => nodes.events.push(event),
    onFinding: (finding) => findings.push(finding),
  });
  try {
    await Promise.race([script(nodes), ended]);
  } finally {
    stopping.abort();
    await ended;
  }
  const processes = nodes.ids.flatMap((node) => nodes.processesOf(node));
  await until("the end of all processes", () => !processes.some(isAlive) || undefined);
  return { ...(await ended), events: nodes.events, findings };
}

export function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** The nodes of a run, as a script sees them. Each step waits for its effect, and never for a time. */
export class RunningNodes {
  readonly control: OwnNodesControl;
  readonly ids: readonly NodeId[];
  readonly warnings: readonly OwnNodesWarning[];
  readonly events: TraceEvent[] = [];

  constructor(source: OwnNodesSource, warnings: readonly OwnNodesWarning[]) {
    this.control = source.control;
    this.ids = source.members.map(({ id }) => id);
    this.warnings = warnings;
  }

  /** Waits until each node has started as often as `lives` says. */
  async ready(lives = 1): Promise<void> {
    const isReady = (node: NodeId) => this.processesOf(node).length >= lives;
    await this.until("the start of the nodes", () => this.ids.every(isReady));
  }

  /** The small Rafts print the ids of their processes. */
  processesOf(node: NodeId): readonly number[] {
    const lines = this.linesOf(node).filter((line) => line.startsWith("is ready as process "));
    return lines.map((line) => Number(line.split(" ").at(-1)));
  }

  linesOf(node: NodeId): readonly string[] {
    return this.eventsOf(node, "printed").map(({ text }) => text);
  }

  eventsOf<Kind extends TraceEvent["kind"]>(node: NodeId, kind: Kind): readonly EventOf<Kind>[] {
    return this.events.filter(
      (event): event is EventOf<Kind> => event.kind === kind && event.node === node,
    );
  }

  /** Waits until each of these nodes has printed a line that has the text. */
  async printed(text: string, ...nodes: readonly NodeId[]): Promise<void> {
    const hasPrinted = (node: NodeId) => this.linesOf(node).some((line) => line.includes(text));
    await this.until(`"${text}" from ${nodes.join(", ")}`, () => nodes.every(hasPrinted));
  }

  /** Ends the election timeout of a node that runs by hand. It must win, with the votes of `voters`. */
  async elect(node: NodeId, term: number, ...voters: readonly NodeId[]): Promise<void> {
    const pid = this.processesOf(node).at(-1);
    assert.ok(pid !== undefined);
    process.kill(pid, "SIGUSR1");
    await this.printed(`is the leader of term ${term}`, node);
    await this.printed(` in term ${term}`, ...voters);
  }

  async perform(action: Action): Promise<void> {
    const outcome = await this.control.perform(action);
    assert.equal(outcome.kind, "done", JSON.stringify(outcome));
  }

  /** Only these nodes can talk to each other. */
  connectOnly(...group: readonly NodeId[]): Promise<void> {
    return this.perform({ kind: "partition", groups: [group] });
  }

  /** Writes to the one key that scripts use. The node must confirm it. */
  async write(node: NodeId, value: string): Promise<void> {
    const outcome = await this.ask(node, { kind: "write", key: "1", value });
    assert.equal(outcome.kind, "ok", JSON.stringify(outcome));
  }

  async read(node: NodeId): Promise<string | null | undefined> {
    const outcome = await this.ask(node, { kind: "read", key: "1" });
    assert.ok(outcome.kind === "ok", JSON.stringify(outcome));
    return outcome.value;
  }

  ask(node: NodeId, operation: ClientOperation): Promise<ClientOutcome> {
    return this.control.ask(node, operation, AbortSignal.timeout(30_000));
  }

  /** If the wait is in vain, the error has the last lines of each node. */
  async until(what: string, holds: () => boolean): Promise<void> {
    try {
      await until(what, () => holds() || undefined);
    } catch (cause) {
      const lines = this.ids.map((node) => [node, ...this.linesOf(node).slice(-8)].join("\n  "));
      throw new Error([`waited in vain for ${what}`, ...lines].join("\n"), { cause });
    }
  }
}
