import { fillText, type ClientCallSetup, type ClientSetup } from "../../setup/index.ts";
import { isJsonObject } from "../../is-json-object.ts";
import { StartFailure } from "../../wire.ts";
import type { GrpcMethod, GrpcMethods } from "./grpc-methods.ts";
import type { ListeningPort } from "./places.ts";

/** How a client writes and reads. */
export interface ClientCalls {
  readonly write: ClientCall;
  readonly read: ClientCall | undefined;
  /** True if the calls come from the `.proto` file, and not from the setup. */
  readonly isGuessed: boolean;
}

export type ClientCall = Omit<ClientCallSetup, "call"> & {
  /** The port with placeholders, if it is not the node's first one. */
  readonly port?: string | undefined;
} & (
    | { readonly kind: "grpc"; readonly method: GrpcMethod }
    | { readonly kind: "http"; readonly verb: string; readonly path: string }
  );

/**
 * The calls that the setup names, or else those that the `.proto` file leaves no doubt about.
 *
 * @throws StartFailure if a call of the setup cannot be made
 */
export function clientCallsOf(
  client: ClientSetup | undefined,
  methods: GrpcMethods,
): ClientCalls | undefined {
  const unary = methods.all.filter((each) => !each.streamsRequests && !each.streamsReplies);
  if (client === undefined) return guessedCalls(unary);
  const write = namedCall(client.write, unary, true);
  return { write, read: client.read && namedCall(client.read, unary, false), isGuessed: false };
}

/** The port of a node that a call goes to. */
export function portOfCall(
  { port: text }: ClientCall,
  place: ListeningPort,
  port2: number,
): number {
  if (text === undefined) return place.port;
  const own = { index: place.node, id: "", host: place.host, port: place.port, port2 };
  const port = Number(fillText(text, { own, all: [], folder: "", project: "" }));
  if (Number.isInteger(port) && port > 0 && port < 65_536) return port;
  throw new StartFailure(
    `In "client", ${text} is not a port. Write for example :{port2} or :{index+8080}.`,
  );
}

/** Reads `SetVal`, `PUT /kv/{key}`, or either with a port: `:{port2}/SetVal`, `PUT :{port2}/kv/{key}`. */
function namedCall(
  { call, ...rest }: ClientCallSetup,
  methods: readonly GrpcMethod[],
  isWrite: boolean,
): ClientCall {
  const [start = "", verb, port] = /^(?:([A-Z]{3,7}) )?(?::([^/]{1,30}))?/.exec(call) ?? [];
  const path = call.slice(start.length);
  if (verb !== undefined && path.startsWith("/"))
    return { ...rest, kind: "http", verb, path, port };
  const ending = path.startsWith("/") ? path.slice(1) : path;
  const [method, other] = methods.filter((each) =>
    ["/", "."].some((before) => each.path.endsWith(before + ending)),
  );
  if (method === undefined || other !== undefined) {
    const known = methods.map((each) => each.path.slice(1)).join(", ");
    throw new StartFailure(
      `In "client", write a call of HTTP as in "PUT /kv/{key}"${known && `, or one of ${known}`}. "${call}" is not such a call.`,
    );
  }
  const request = rest.request ?? plainRequest(method, isWrite);
  const { fields } = method.request;
  if (!isJsonObject(request) || Object.keys(request).some((name) => !fields.has(name))) {
    throw new StartFailure(
      `In "client", give ${method.name} a "request" with its fields: ${[...fields.keys()].join(", ")}.`,
    );
  }
  return { ...rest, kind: "grpc", method, request, port };
}

function guessedCalls(methods: readonly GrpcMethod[]): ClientCalls | undefined {
  const only = (
    name: RegExp,
    requestOf: (method: GrpcMethod) => unknown,
  ): ClientCall | undefined => {
    const [call, other] = methods
      .filter((method) => name.test(method.name))
      .map((method) => ({ kind: "grpc" as const, method, request: requestOf(method) }))
      .filter(({ request }) => request !== undefined);
    return other === undefined ? call : undefined;
  };
  const write =
    only(/^(?:client)?(?:set|put|write)(?:val|value|key|keyvalue|kv)?$/i, (each) =>
      plainRequest(each, true),
    ) ?? only(/^serveclient$/i, (each) => commandRequest(each, ["SET", "{key}", "{value}"]));
  const read =
    only(/^(?:client)?(?:get|read)(?:val|value|key|keyvalue|kv)?$/i, (each) =>
      plainRequest(each, false),
    ) ?? only(/^serveclient$/i, (each) => commandRequest(each, ["GET", "{key}"]));
  return write && { write, read, isGuessed: true };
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

/** A widespread assignment prescribes `ServeClient` with `SET key value` and `GET key`, in one field or three. */
function commandRequest({ request }: GrpcMethod, words: readonly string[]): unknown {
  const names = [...request.fields.keys()];
  if ([...request.fields.values()].some((type) => type !== "string")) return undefined;
  if (names.length === 1) return Object.fromEntries(names.map((name) => [name, words.join(" ")]));
  if (!/^[a-z_]{1,20},key,value$/i.test(names.join())) return undefined;
  return Object.fromEntries(names.map((name, at) => [name, words[at] ?? ""]));
}
