import {
  checkHistory,
  findVersionedViolation,
  type Operation,
  type VersionedOperation,
} from "../../../rules/linearizability/index.ts";
import type { ServiceRequest } from "./history.ts";

/** Some seconds at most. Only a test that has failed is searched. */
const budget = { steps: 1_000_000 };

/** The fewest requests that we find whose responses cannot all be true, in the order of their calls. */
export function findContradictingRequests(
  requests: readonly ServiceRequest[],
): readonly ServiceRequest[] | undefined {
  const keyed = requests.filter(({ clerk, method, response }) => {
    const isWrite = method === "Put" || method === "Append";
    return clerk !== 0 && (isWrite || (method === "Get" && response !== undefined));
  });
  const isVersioned = keyed.some(({ values, response }) => values[2] ?? response?.values[2]);
  return isVersioned ? versionedPart(keyed) : plainPart(keyed);
}

function spanOf({ clerk, values: [key = ""], order, response }: ServiceRequest) {
  return { client: String(clerk), key, call: order, ret: response?.order ?? null };
}

function plainPart(requests: readonly ServiceRequest[]) {
  const origins = new Map(requests.map((request) => [plainOperation(request), request]));
  // These stores return "" for a key without a value, as if it had been written before the test.
  const empty = [...new Set(requests.map((request) => spanOf(request).key))].map((key) => {
    return { op: "put", client: "", key, call: -2, ret: -1, value: "", result: null } as const;
  });
  const verdict = checkHistory([...empty, ...origins.keys()], budget);
  if (verdict.kind !== "violation") return undefined;
  return verdict.operations.flatMap((operation) => origins.get(operation) ?? []);
}

function plainOperation(request: ServiceRequest): Operation {
  const { method, values, response } = request;
  const span = spanOf(request);
  if (method === "Get")
    return { ...span, op: "get", value: null, result: response?.values[0] ?? "" };
  return { ...span, op: method === "Put" ? "put" : "append", value: values[1] ?? "", result: null };
}

const outcomes: Readonly<Record<string, VersionedOperation["outcome"]>> = {
  OK: "written",
  ErrVersion: "refused",
  ErrNoKey: "refused",
  ErrMaybe: "maybe",
};

function versionedPart(requests: readonly ServiceRequest[]) {
  const origins = new Map<VersionedOperation, ServiceRequest>();
  for (const request of requests) {
    const operation = versionedOperation(request);
    // An error such as ErrWrongLeader is no response that a clerk may give.
    if (operation === undefined) return [request];
    origins.set(operation, request);
  }
  return findVersionedViolation([...origins.keys()], budget)?.flatMap(
    (each) => origins.get(each) ?? [],
  );
}

function versionedOperation(request: ServiceRequest): VersionedOperation | undefined {
  const { method, values, response } = request;
  if (method === "Put") {
    const [[, value = "", version], [error = "ErrMaybe"]] = [values, response?.values ?? []];
    const outcome = Object.hasOwn(outcomes, error) ? outcomes[error] : undefined;
    return outcome && { ...spanOf(request), value, version: Number(version), outcome };
  }
  const [value = "", version, error] = response?.values ?? [];
  const read = { ...spanOf(request), outcome: "read" } as const;
  if (error === "ErrNoKey") return { ...read, value: "", version: 0 };
  return error === "OK" ? { ...read, value, version: Number(version) } : undefined;
}
