import type { ClientCallSetup } from "../../../setup/index.ts";
import type { GrpcMethod, RequestField } from "../grpc-methods.ts";
import { purposeOf, nameParts, type CallPurpose } from "./call-names.ts";
import { commandFormsIn, type CommandForms, type ReadOrWrite } from "./command-forms.ts";
import { handlerWritesIn, type HandlerWrite } from "./handler-writes.ts";
import { httpRoutesIn, type RequestEncoding, type HttpRoute } from "./http-routes.ts";
import { projectLinesOf, type FileLines, type ProjectText } from "./project-lines.ts";
import { requestShapesOf, fieldRoleOf, type RequestShape } from "./request-shapes.ts";

/** The calls with which a client may write and read, the likeliest first. */
export type LikelyCalls = Readonly<Record<ReadOrWrite, readonly ClientCallSetup[]>>;

export interface CallSources {
  /** The methods of gRPC that stream nothing. */
  readonly methods: readonly GrpcMethod[];
  readonly texts: readonly ProjectText[];
  /** Where a node may serve HTTP: an empty text for its own port, or `:{port2}`. */
  readonly httpPorts: readonly string[];
}

/** A call with a lower rank is tried earlier. */
interface Ranked {
  readonly setup: ClientCallSetup;
  readonly rank: number;
}

const maxCalls = { write: 40, read: 10, byHandler: 20 };

/** Gathers the calls that are worth a try. None of them is Raft's own, or sounds as if it destroys or manages. */
export function likelyCallsOf({ methods, texts, httpPorts }: CallSources): LikelyCalls {
  const files = projectLinesOf(texts);
  const forms = commandFormsIn(files);
  const routes = httpPorts.length > 0 ? httpRoutesIn(files) : [];
  const functions = xmlRpcFunctionsIn(files);
  const callsFor = (intent: ReadOrWrite) => {
    const ranked = [
      ...methods.flatMap((method) => grpcCalls(method, methods, intent, forms[intent])),
      ...httpPorts.flatMap((port) => [
        ...functions.flatMap((each) => xmlRpcCalls(each, port, intent, forms[intent])),
        ...routes.flatMap((route) => httpCalls(route, port, intent, forms[intent])),
      ]),
    ].toSorted((one, other) => one.rank - other.rank);
    return distinct(ranked.map(({ setup }) => setup)).slice(0, maxCalls[intent]);
  };
  const handlers = httpPorts.length > 0 ? handlerWritesIn(files) : [];
  return {
    write: withHandlerWrites(callsFor("write"), handlers, httpPorts),
    read: callsFor("read"),
  };
}

/**
 * Adds the calls that the handlers suggest after those that the names do, which a read may fit. A key and a
 * value for a handler that ignores them come last, because they would put an empty command into the log.
 */
function withHandlerWrites(
  byName: readonly ClientCallSetup[],
  handlers: readonly HandlerWrite[],
  ports: readonly string[],
): readonly ClientCallSetup[] {
  const byHandler = distinct(
    ports.flatMap((port) =>
      handlers.flatMap(({ verb, path, requests }) =>
        requests.map((request) => ({ call: `${verb} ${port}${path}`, request })),
      ),
    ),
  ).slice(0, maxCalls.byHandler);
  const isIgnored = ({ call }: ClientCallSetup) => {
    const own = handlers.filter(({ verb, path }) =>
      ports.some((port) => call.split("?")[0] === `${verb} ${port}${path}`),
    );
    return own.length > 0 && own.every(({ readsOnlyOwnFields }) => readsOnlyOwnFields);
  };
  const withKeys = byName.filter((each) => !isIgnored(each) && hasKey(each.call, each.request));
  const withoutKeys = byName.filter((each) => !hasKey(each.call, each.request));
  return distinct([...withKeys, ...withoutKeys, ...byHandler, ...byName]);
}

/** No read can ask for a command that has no key. */
export function hasKey(call: string, request: unknown): boolean {
  return JSON.stringify([call, request]).includes("{key}");
}

function distinct(calls: readonly ClientCallSetup[]): readonly ClientCallSetup[] {
  return [...new Map(calls.map((call) => [JSON.stringify(call), call])).values()];
}

/** Whether the name and the request together ask for this. A read must never be a write in disguise. */
function suits(
  purpose: CallPurpose,
  intent: ReadOrWrite,
  { request, hasVerb }: RequestShape,
): boolean {
  if (purpose === intent) return true;
  if (purpose === "general") return intent === "write" || hasVerb;
  const hasKeyField = Object.values(request).includes("{key}");
  return purpose === "unknown" && hasKeyField && hasVerb;
}

function rankOf(purpose: CallPurpose, intent: ReadOrWrite): number {
  return purpose === intent ? 0 : 1;
}

function grpcCalls(
  { name, path, request }: GrpcMethod,
  all: readonly GrpcMethod[],
  intent: ReadOrWrite,
  forms: CommandForms,
): readonly Ranked[] {
  if (request.parts.some(isTerm)) return [];
  const purpose = purposeOf(name);
  const call = all.filter((other) => other.name === name).length > 1 ? path.slice(1) : name;
  // The setup names a method by the end of its path, and that must fit no other.
  const fitting = all.filter((other) =>
    ["/", "."].some((mark) => other.path.endsWith(mark + call)),
  );
  if (fitting.length > 1) return [];
  return requestShapesOf(request.parts, intent, forms)
    .filter((shape) => suits(purpose, intent, shape))
    .map((shape, at) => ({
      setup: { call, request: shape.request },
      rank: rankOf(purpose, intent) + at,
    }));
}

/** Only Raft's own requests have a term. */
function isTerm({ name }: RequestField): boolean {
  return nameParts(name).includes("term");
}

interface XmlRpcFunction {
  readonly name: string;
  readonly parameters: readonly string[];
}

/**
 * A server may expose every method of its node, also those that change its state from inside. So a function
 * is left out if the node alone calls it, unless it is registered by name.
 */
function xmlRpcFunctionsIn(files: readonly FileLines[]): readonly XmlRpcFunction[] {
  const lines = files.flatMap((file) => file.lines);
  if (!lines.some((line) => line.includes("XMLRPCServer"))) return [];
  const registered = new Set(
    lines.flatMap((line) => (line.includes("register_function") ? line.split(/\W/) : [])),
  );
  // Each is the callee of a call, such as `self.put` or `proxy.put`.
  const callees = new Set(
    lines.flatMap((line) =>
      line
        .split("(")
        .slice(0, -1)
        .map((before) => before.split(/[^\w.]/).at(-1) ?? ""),
    ),
  );
  const calledOutside = new Set(
    [...callees]
      .filter((each) => each.includes(".") && !each.startsWith("self."))
      .map((each) => each.split(".").at(-1)),
  );
  return lines.flatMap((line) => {
    const [, name = "", list = ""] = /^def ([a-zA-Z]\w*)\(([^)]*)\)/.exec(line.trim()) ?? [];
    const isOffered =
      registered.has(name) || calledOutside.has(name) || !callees.has(`self.${name}`);
    const parameters = list
      .split(",")
      .filter((each) => !each.includes("="))
      .map((each) => each.split(":")[0]?.trim() ?? "")
      .filter((each) => each !== "self");
    return name !== "" && isOffered ? [{ name, parameters }] : [];
  });
}

function xmlRpcCalls(
  { name, parameters }: XmlRpcFunction,
  port: string,
  intent: ReadOrWrite,
  forms: CommandForms,
): readonly Ranked[] {
  const purpose = purposeOf(name);
  if (parameters.some((each) => fieldRoleOf(each) === undefined)) return [];
  const call = `XMLRPC ${port && `${port}/`}${name}`;
  return requestShapesOf(untyped(parameters), intent, forms)
    .filter((shape) => suits(purpose, intent, shape))
    .map(({ request }, at) => ({
      setup: { call, request: parameters.map((each) => request[each] ?? "") },
      rank: rankOf(purpose, intent) + at,
    }));
}

function httpCalls(
  route: HttpRoute,
  port: string,
  intent: ReadOrWrite,
  forms: CommandForms,
): readonly Ranked[] {
  const { path } = route;
  const named = purposeOf(path.replace("{key}", "").replace("{value}", ""));
  const purpose = named === "unknown" && path === "/{key}" ? "general" : named;
  const base = rankOf(purpose, intent) + (route.isInCode ? 0 : 2);
  const defaultVerbs = intent === "write" ? ["POST", "PUT"] : ["GET", "POST"];
  const possible =
    intent === "write" && purpose === "write" ? [...defaultVerbs, "GET"] : defaultVerbs;
  const verbs = possible.filter((verb) => route.verbs.size === 0 || route.verbs.has(verb));
  return verbs.flatMap((verb, verbRank) => {
    const isPlainRead = verb === "GET" && intent === "read";
    const shapes = httpShapes(route, intent, forms).filter((shape) =>
      suits(purpose, intent, {
        ...shape,
        hasVerb: shape.hasVerb || (isPlainRead && purpose === "general"),
      }),
    );
    const encodings = new Set<RequestEncoding>(
      verb === "GET" ? ["query", "json"] : [...route.encodings, "json", "query", "form"],
    );
    const call = `${verb} ${port}${path}`;
    const isValueBody = intent === "write" && path.includes("{key}") && !path.includes("{value}");
    const ranked = shapes.flatMap(({ request }, shapeRank) =>
      [...encodings].flatMap((encoding, encodingRank) => {
        const setup = encoded(call, request, encoding);
        const rank = base + verbRank / 2 + shapeRank + 1.5 * encodingRank;
        return setup === undefined ? [] : [{ setup, rank }];
      }),
    );
    if (!isValueBody || shapes.length === 0 || verb === "GET") return ranked;
    // A handler that stores the body as it is would also store our JSON, so the bare value comes first there.
    const rank = base + (route.fields.size === 0 ? -0.5 : 0.75);
    return [...ranked, { setup: { call, request: "{value}" }, rank }];
  });
}

function httpShapes(
  route: HttpRoute,
  intent: ReadOrWrite,
  forms: CommandForms,
): readonly RequestShape[] {
  const { path } = route;
  const names = [...route.fields];
  const shape = (request: RequestShape["request"]) => [{ request, hasVerb: false }];
  if (path.includes("{value}")) return intent === "write" ? shape({}) : [];
  if (path.includes("{key}")) {
    const holder = names.find((name) => fieldRoleOf(name) === "value") ?? "value";
    return shape(intent === "write" ? { [holder]: "{value}" } : {});
  }
  // A name near the route may be a field of the request, or one inside its command.
  const commands = names.filter((name) => fieldRoleOf(name) === "command").map((name) => [name]);
  const lists = [
    names,
    ...commands,
    ["key", "value"],
    ...(names.length === 0 ? [["command"]] : []),
  ];
  return lists.flatMap((list) => requestShapesOf(untyped(list), intent, forms));
}

function untyped(names: readonly string[]): readonly RequestField[] {
  return names.map((name) => ({ name, kind: "any" }));
}

/** Undefined if the request has an object, which a query or a form cannot hold. */
function encoded(
  call: string,
  request: RequestShape["request"],
  encoding: RequestEncoding,
): ClientCallSetup | undefined {
  const fields = Object.entries(request);
  if (fields.length === 0) return { call };
  if (encoding === "json") return { call, request };
  if (fields.some(([, value]) => typeof value !== "string")) return undefined;
  const pairs = fields.map(([name, value]) => `${name}=${String(value).replaceAll(" ", "%20")}`);
  return encoding === "query"
    ? { call: `${call}?${pairs.join("&")}` }
    : { call, request: pairs.join("&") };
}
