import { checkHistory, type SearchBudget } from "./check-history.ts";
import type { Operation } from "./operation.ts";

/**
 * An operation on a store whose keys have versions, as in MIT's labs since 2025. A put takes effect only if it
 * names the key's version, and then adds 1 to it. A key without a value has the version 0.
 */
export interface VersionedOperation extends Pick<Operation, "client" | "key" | "call" | "ret"> {
  /** What a get has returned, or what a put has asked for. */
  readonly value: string;
  readonly version: number;
  /** `maybe`: the put may have taken effect, as after `ErrMaybe` or without a response. */
  readonly outcome: "read" | "written" | "refused" | "maybe";
}

type Part = readonly VersionedOperation[];

/** A few operations that cannot all be true, in the order of their calls; undefined if we find none. */
export function findVersionedViolation(history: Part, budget: SearchBudget): Part | undefined {
  const keys = [...Map.groupBy(history, ({ key }) => key).values()];
  // The search can show these, too, but it needs more operations for that.
  const part =
    firstFound(keys, wrongValueIn) ??
    firstFound(keys, olderVersionIn) ??
    firstFound(keys, skippedPutIn) ??
    wrongOrderIn(history, budget);
  return part?.toSorted((one, other) => one.call - other.call);
}

/** Exactly one put makes each version, so each get of that version returns the value of that put. */
function wrongValueIn(operations: Part): Part | undefined {
  const puts = operations.filter(({ outcome }) => outcome !== "read");
  const putsFor = Map.groupBy(puts, ({ version }) => version + 1);
  const firstGets = new Map<number, VersionedOperation>();
  for (const get of operations) {
    if (get.outcome !== "read" || get.version === 0) continue;
    const rivals = putsFor.get(get.version) ?? [];
    const other = rivals.find(({ outcome }) => outcome === "written") ?? firstGets.get(get.version);
    const sources = rivals.filter(({ value }) => value === get.value);
    const areAllRefused = sources.every(({ outcome }) => outcome === "refused");
    if (areAllRefused && sources.length > 0) return [...sources, get];
    if (other !== undefined && other.value !== get.value) return [other, get];
    if (sources.length === 0) return [get];
    if (other === undefined) firstGets.set(get.version, get);
  }
  return undefined;
}

/** A version never falls. */
function olderVersionIn(operations: Part): Part | undefined {
  const seen = operations.filter(isSeen);
  const after = (each: VersionedOperation) => each.version + Number(each.outcome === "written");
  const byReturn = seen.toSorted((one, other) => (one.ret ?? 0) - (other.ret ?? 0));
  let newest: VersionedOperation | undefined;
  let at = 0;
  for (const later of seen.toSorted((one, other) => one.call - other.call)) {
    for (let each = byReturn[at]; each && (each.ret ?? 0) < later.call; each = byReturn[++at]) {
      if (newest === undefined || after(each) > after(newest)) newest = each;
    }
    if (newest !== undefined && after(newest) > later.version) return [newest, later];
  }
  return undefined;
}

/** With the values set aside, a put is a compare-and-set of the version. */
function wrongOrderIn(history: Part, budget: SearchBudget): Part | undefined {
  const origins = new Map(history.map((each) => [onVersions(each), each]));
  const verdict = checkHistory([...origins.keys()], budget);
  if (verdict.kind !== "violation") return undefined;
  return verdict.operations.flatMap((operation) => origins.get(operation) ?? []);
}

function onVersions({ client, key, call, ret, version, outcome }: VersionedOperation): Operation {
  const from = version === 0 ? null : String(version);
  if (outcome === "read") return { op: "get", client, key, call, ret, value: null, result: from };
  const put = { op: "cas", client, key, call, value: { from, to: String(version + 1) } } as const;
  if (outcome === "maybe") return { ...put, ret: null, result: null };
  return { ...put, ret, result: outcome === "written" };
}

/**
 * A put that names the key's version takes effect. So the key cannot have that version both before and after it.
 * This holds for `ErrMaybe`, too: either the put has taken effect, or another one was faster.
 */
function skippedPutIn(operations: Part): Part | undefined {
  const byVersion = Map.groupBy(operations, ({ version }) => version);
  return firstFound(operations, (put) => {
    const { version, call, ret } = put;
    if (isSeen(put) || ret === null) return undefined;
    const seen = (byVersion.get(version) ?? []).filter(isSeen);
    const made = (byVersion.get(version - 1) ?? []).filter((each) => each.outcome === "written");
    const before = [...made, ...seen].find((each) => (each.ret ?? Infinity) < call);
    const after = seen.find((each) => each.call > ret);
    if (after === undefined) return undefined;
    return version === 0 ? [put, after] : before && [before, put, after];
  });
}

/** Whether the key had the operation's version at some time during it. */
function isSeen({ outcome }: VersionedOperation): boolean {
  return outcome === "read" || outcome === "written";
}

function firstFound<Item>(items: readonly Item[], partIn: (item: Item) => Part | undefined) {
  for (const item of items) {
    const part = partIn(item);
    if (part !== undefined) return part;
  }
  return undefined;
}
