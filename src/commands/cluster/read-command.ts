import { memberTextsOf, valueText } from "../../cluster/index.ts";
import { lastIndex, slice, type NodeId } from "../../raft/index.ts";
import { leaderIn } from "../../trace/index.ts";
import type { FormatContext } from "../../views/wording/sentences/index.ts";
import type { Confirmed, Refused, ValueRead } from "../host/command-results.ts";
import { readArgument } from "../host/arguments.ts";
import type { Host } from "../host/host.ts";
import type { PickItem } from "../host/prompts.ts";
import { abandonPausedPlan, type RunningCluster } from "../lab/running-cluster.ts";
import type { ClusterCall } from "./cluster-call.ts";
import { isRunningNode, pickNode, resolveNodeId } from "./node-choice.ts";
import { reportActionFailure } from "./perform-action.ts";

/** The names to choose from are taken from this many of the newest entries. */
const maxScannedEntries = 1000;

/** At most this many characters of a value are shown. */
const maxShownLength = 200;

/** What the user wants to read. If `name` is null, all values are meant; if `node` is null, the leader. */
interface ReadRequest {
  readonly name: string | null;
  readonly node: NodeId | null;
}

/** Reads a value from a node. The response includes everything that was acknowledged before. */
export async function readValue(
  raw: unknown,
  { running, host }: ClusterCall,
): Promise<ValueRead | Confirmed | Refused | undefined> {
  const request = await askRead(raw, running, host);
  if (request === undefined) return undefined;
  const { node, name } = request;
  const title = "Reading: waiting for the leader to confirm the latest value";
  const isOfFollower = node !== null && running.watch.view.nodes.get(node)?.role === "follower";
  abandonPausedPlan(running);
  const outcome = await host.withProgressIfLong(title, (signal) =>
    running.perform({ kind: "read", node, name }, signal),
  );
  if (outcome.kind === "answered" && outcome.answer.kind === "confirmed") {
    const confirmed = { node: outcome.node, value: outcome.answer.value ?? null };
    host.notify("information", confirmedText(name ?? "", confirmed, running.format), []);
    return confirmed;
  }
  if (outcome.kind !== "answered" || outcome.answer.kind !== "read") {
    return reportActionFailure(outcome, running, host);
  }
  const { index, value } = outcome.answer;
  const read = { node: outcome.node, name, index, value };
  host.notify("information", readText(read, isOfFollower, running.format), []);
  return read;
}

/**
 * Finds out what to read. If the argument names a value but no node, the leader is meant. If it names no
 * value, the user chooses the value and the node.
 */
async function askRead(
  raw: unknown,
  running: RunningCluster,
  host: Host,
): Promise<ReadRequest | undefined> {
  const argument = readArgument(raw);
  const named = argument.node === null ? null : resolveNodeId(argument.node, running);
  if (argument.name !== undefined) return { name: argument.name, node: named };
  const title = named === null ? "Read Value" : `Read Value from ${running.format.nameOf(named)}`;
  const choice = await host.pickOrType<NameItem>({
    title,
    // The entries of a student's own nodes have a form of their own, and a read names one key.
    ...(running.isOwnProgram
      ? { placeholder: "Which key? Type its name.", items: [] }
      : {
          placeholder: "Which key? Choose one, or type another.",
          items: [...recentKeyItems(running), { label: "All values", name: null }],
        }),
    typed: (name) => ({ label: name, name }),
  });
  if (choice === undefined) return undefined;
  const { name } = choice;
  if (named !== null) return { name, node: named };
  const node = await pickNode({ title, running, among: isRunningNode }, host);
  return node === undefined ? undefined : { name, node };
}

interface NameItem extends PickItem {
  readonly name: string | null;
}

/** The names in the newest committed entries, the newest first. */
function recentKeyItems({ watch }: RunningCluster): readonly NameItem[] {
  const { nodes } = watch.view;
  const sourceNode = leaderIn(watch.view) ?? [...nodes.values()][0];
  if (sourceNode === undefined) return [];
  const last = Math.min(sourceNode.commitIndex, lastIndex(sourceNode.log));
  const entries = slice(sourceNode.log, Math.max(1, last - maxScannedEntries + 1), last);
  const names = entries.flatMap((entry) =>
    entry.kind === "command" ? [...(memberTextsOf(entry.command)?.keys() ?? [])] : [],
  );
  return [...new Set(names.toReversed())].map((name) => ({ label: name, name }));
}

function readText(
  { node, name, index, value }: ValueRead,
  isOfFollower: boolean,
  { nameOf }: FormatContext,
): string {
  const from = isOfFollower ? `${nameOf(node)}, which asked the leader first` : nameOf(node);
  if (name !== null && value === null) {
    return `${name} is not set (read at entry ${index}, from ${from})`;
  }
  const shown = valueText(value ?? "{}", maxShownLength);
  return name === null
    ? `The values are ${shown} (read at entry ${index}, from ${from})`
    : `${name} is ${shown} (read at entry ${index}, from ${from})`;
}

/** Another program may answer with an old value, so the text only quotes it. */
function confirmedText(
  name: string,
  { node, value }: Required<Confirmed>,
  { nameOf }: FormatContext,
): string {
  return value === null
    ? `${nameOf(node)} says that ${name} is not set.`
    : `${nameOf(node)} says that ${name} is ${valueText(value, maxShownLength)}.`;
}
