import { fillText, placeholdersIn, type ClientCallSetup, type Setup } from "../../setup/index.ts";
import { isJsonObject } from "../../is-json-object.ts";
import { StartFailure } from "../../wire.ts";
import type { GrpcMethod, GrpcMethods } from "./grpc-methods.ts";
import { likelyCallsOf, type ProjectText } from "./likely-calls/index.ts";
import type { ListeningPort } from "./listening-ports.ts";

/** How a client writes and reads. */
export interface ClientCalls {
  /** The likeliest first. The setup gives one write, and at most one read. */
  readonly writes: readonly ClientCall[];
  readonly reads: readonly ClientCall[];
  /** False if the calls are only likely, so that trials must choose among them. */
  readonly areGiven: boolean;
}

export type ClientCall = Omit<ClientCallSetup, "call"> & {
  /** As the setup spells it, such as `PUT /kv/{key}`. */
  readonly name: string;
  /** The port with placeholders, if it is not the node's first one. */
  readonly port?: string | undefined;
} & (
    | { readonly kind: "grpc"; readonly method: GrpcMethod }
    | { readonly kind: "http"; readonly verb: string; readonly path: string }
    | { readonly kind: "xmlRpc"; readonly method: string; readonly request: readonly unknown[] }
  );

/**
 * The calls that the setup names, or else the likely ones of the project.
 *
 * @throws StartFailure if a call of the setup cannot be made
 */
export function clientCallsOf(
  { client, wire, nodes }: Pick<Setup, "client" | "wire" | "nodes">,
  methods: GrpcMethods,
  texts: readonly ProjectText[],
): ClientCalls {
  const unary = methods.all.filter((each) => !each.streamsRequests && !each.streamsReplies);
  const hasSecondPort = nodes.some(({ command, environment }) =>
    [...command, ...Object.values(environment)].flatMap(placeholdersIn).includes("port2"),
  );
  const httpPorts = [...(hasSecondPort ? [":{port2}"] : []), ...(wire === "http" ? [""] : [])];
  const { write, read } =
    client === undefined
      ? likelyCallsOf({ methods: unary, texts, httpPorts })
      : { write: [client.write], read: client.read === undefined ? [] : [client.read] };
  return {
    writes: write.map((call) => namedCall(call, unary, true)),
    reads: read.map((call) => namedCall(call, unary, false)),
    areGiven: client !== undefined,
  };
}

/** The name that the call has when one node sends it to another. */
export function messageNameOf(call: ClientCall): string {
  if (call.kind === "http") return call.path.split("?")[0] ?? "";
  return call.kind === "grpc" ? call.method.name : call.method;
}

/** The port of a node that a call goes to. */
export function portOfCall(
  { port: text }: ClientCall,
  endpoint: ListeningPort,
  port2: number,
): number {
  if (text === undefined) return endpoint.port;
  const own = { index: endpoint.node, id: "", host: endpoint.host, port: endpoint.port, port2 };
  const port = Number(fillText(text, { own, all: [], folder: "", project: "" }));
  if (Number.isInteger(port) && port > 0 && port < 65_536) return port;
  throw new StartFailure(
    `In "client", ${text} is not a port. Write for example :{port2} or :{index+8080}.`,
  );
}

/** Reads `SetVal`, `PUT /kv/{key}`, `XMLRPC put`, or each with a port: `:{port2}/SetVal`, `PUT :{port2}/kv/{key}`. */
function namedCall(
  { call, ...rest }: ClientCallSetup,
  methods: readonly GrpcMethod[],
  isWrite: boolean,
): ClientCall {
  const [start = "", verb, port] = /^(?:([A-Z]{3,7}) )?(?::([^/]{1,30}))?/.exec(call) ?? [];
  const path = call.slice(start.length);
  const ending = path.startsWith("/") ? path.slice(1) : path;
  const common = { ...rest, name: call, port };
  if (verb === "XMLRPC") {
    const request: unknown = rest.request ?? (isWrite ? ["{key}", "{value}"] : ["{key}"]);
    if (Array.isArray(request)) return { ...common, kind: "xmlRpc", method: ending, request };
    throw new StartFailure(
      `In "client", the "request" of ${call} must be the list of its arguments.`,
    );
  }
  if (verb !== undefined && path.startsWith("/")) return { ...common, kind: "http", verb, path };
  const [method, other] = methods.filter((each) =>
    ["/", "."].some((before) => each.path.endsWith(before + ending)),
  );
  if (method === undefined || other !== undefined) {
    const known = methods.map((each) => each.path.slice(1)).join(", ");
    throw new StartFailure(
      `In "client", write an HTTP call as in "PUT /kv/{key}"${known && `, or one of ${known}`}. "${call}" is not such a call.`,
    );
  }
  const request = rest.request ?? plainRequest(method, isWrite);
  const { fields } = method.request;
  if (!isJsonObject(request) || Object.keys(request).some((name) => !fields.has(name))) {
    throw new StartFailure(
      `In "client", give ${method.name} a "request" with its fields: ${[...fields.keys()].join(", ")}.`,
    );
  }
  return { ...common, kind: "grpc", method, request };
}

/** The request of a method that takes a key, or a key and a value, and nothing else. */
function plainRequest({ request }: GrpcMethod, isWrite: boolean): unknown {
  const entries = [...request.fields].map(([name, type]) => {
    if (type !== "string" && type !== "bytes") return undefined;
    if (/^key$/i.test(name)) return [name, "{key}"];
    return /^val(?:ue)?$/i.test(name) ? [name, isWrite ? "{value}" : ""] : undefined;
  });
  const known = entries.filter((entry) => entry !== undefined);
  const needed = isWrite ? ["{key}", "{value}"] : ["{key}"];
  const isWhole = needed.every((text) => known.some((entry) => entry[1] === text));
  return isWhole && known.length === entries.length ? Object.fromEntries(known) : undefined;
}
