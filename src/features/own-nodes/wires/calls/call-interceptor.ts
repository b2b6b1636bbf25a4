import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { makeTemporaryFolder } from "../../../../platform/node/index.ts";
import type { WireName } from "../../setup/index.ts";
import { bareHost, isDistinctLoopback, localHosts, type ListeningPort } from "./listening-ports.ts";

/** Python runs a module of this name at its start. Its `http.client`, `xmlrpc` and aiohttp use no proxy. */
const forPython = `# Raft Lab routes this node's connections to the other nodes through its router.
import importlib.machinery, json, os, socket, sys

doors = json.loads(os.environ.get("RAFT_LAB_DOORS", "{}"))

def through_door(connect):
    def detour(self, address):
        if isinstance(address, tuple) and self.type == socket.SOCK_STREAM:
            door = doors.get(("%s %s" % address[:2]).lower())
            if door:
                address = ("::ffff:127.0.0.1" if self.family == socket.AF_INET6 else "127.0.0.1", door)
        return connect(self, address)
    return detour

socket.socket.connect = through_door(socket.socket.connect)
socket.socket.connect_ex = through_door(socket.socket.connect_ex)

# This file hides the one that Python would have run.
others = [path for path in sys.path if path != os.path.dirname(__file__)]
hidden = importlib.machinery.PathFinder.find_spec("sitecustomize", others)
if hidden and hidden.loader:
    import importlib.util
    hidden.loader.exec_module(importlib.util.module_from_spec(hidden))
`;

/** Node's `http` and `fetch` use no proxy. All their connections begin in this one method. */
const forNode = `// Raft Lab routes this node's connections to the other nodes through its router.
const { Socket } = require("node:net");
const doors = JSON.parse(process.env.RAFT_LAB_DOORS || "{}");
const { connect } = Socket.prototype;
Socket.prototype.connect = function (...given) {
  const [first, second] = Array.isArray(given[0]) ? given[0] : given;
  const host = typeof second === "string" ? second : undefined;
  const options = typeof first === "object" && first !== null ? first : { port: first, host };
  const door = doors[((options.host || "localhost") + " " + options.port).toLowerCase()];
  if (!door || options.path) return connect.apply(this, given);
  const listeners = given.flat().filter((each) => typeof each === "function");
  return connect.call(this, { ...options, host: "127.0.0.1", port: door, family: 4 }, ...listeners);
};
`;

/**
 * Why the calls of a program would go past our relays if it dials the true addresses, as a sentence. Undefined
 * for most programs in Python and for Node. `code` has the files of the project.
 */
export function whyNotInterceptable(
  wire: WireName,
  command: readonly string[],
  code: readonly SourceFileText[],
): string | undefined {
  if (runsInNodeJs(command)) return undefined;
  const name = programNameOf(command);
  const isPython =
    /^(?:python[\d.]{0,6}|py|uv|poetry|pipenv|flask)(?:\.exe|\.cmd)?$/.test(name) ||
    name.endsWith(".py");
  if (!isPython) return "Programs in Go, for example, use no proxy for this computer.";
  if (wire === "grpc") {
    // Python's gRPC connects in C, so only the proxy leads it to us.
    const file = code.find(
      ({ path, text }) => path.endsWith(".py") && /(?:http|grpc|no)_proxy/i.test(text),
    );
    return file && `${file.path} seems to turn off gRPC's proxy.`;
  }
  const script = command.findIndex((word) => word === "-m" || word.endsWith(".py"));
  const option = command.slice(0, script + 1).find((word) => /^-[bBdOPqsuv]{0,9}[IES]/.test(word));
  return option && `With ${option}, Python skips the file that routes its calls through Raft Lab.`;
}

export function runsInNodeJs(command: readonly string[]): boolean {
  return /^(?:node|npm|npx|tsx|ts-node)(?:\.exe|\.cmd)?$/.test(programNameOf(command));
}

function programNameOf(command: readonly string[]): string {
  return command[0]?.split(/[/\\]/).at(-1)?.toLowerCase() ?? "";
}

export interface SourceFileText {
  readonly path: string;
  readonly text: string;
}

/** Makes a program whose addresses are fixed call our relays: by a proxy, or by a file that runs before it. */
export class CallInterceptor {
  readonly #schemes: readonly string[];
  #folder: string | undefined;

  constructor(wire: WireName) {
    // Java's gRPC asks for the proxy of HTTPS, also for a plain connection.
    this.#schemes = wire === "grpc" ? ["http", "https"] : ["http"];
  }

  /**
   * @param relayTo The node's relay for each endpoint that it may call.
   * @param own The environment that the setup gives to the node.
   * @param ids The id of each node, which may serve as its host name.
   */
  async environment(
    proxyPort: number,
    relayTo: ReadonlyMap<ListeningPort, number>,
    own: Readonly<Record<string, string>>,
    ids: readonly string[],
  ): Promise<Readonly<Record<string, string>>> {
    const folder = await this.#written();
    const proxy = `http://127.0.0.1:${proxyPort}`;
    const relays = [...relayTo].flatMap(([{ node, host, port }, relay]) =>
      [
        bareHost(host),
        ids[node]?.toLowerCase(),
        ...(isDistinctLoopback(host) ? [] : localHosts),
      ].map((each) => [`${each} ${port}`, relay]),
    );
    const after = (name: string, options: string) =>
      `${own[name] ?? process.env[name] ?? ""} ${options}`.trim();
    // An empty list of exceptions makes Java use its proxy for loopback, too.
    const forJava = this.#schemes.map(
      (scheme) => `-D${scheme}.proxyHost=127.0.0.1 -D${scheme}.proxyPort=${proxyPort}`,
    );
    return {
      grpc_proxy: proxy,
      http_proxy: proxy,
      HTTP_PROXY: proxy,
      no_grpc_proxy: "",
      no_proxy: "",
      NO_PROXY: "",
      RAFT_LAB_DOORS: JSON.stringify(Object.fromEntries(relays)),
      PYTHONPATH: folder,
      NODE_OPTIONS: after("NODE_OPTIONS", `--require ${JSON.stringify(join(folder, "doors.cjs"))}`),
      JAVA_TOOL_OPTIONS: after("JAVA_TOOL_OPTIONS", `${forJava.join(" ")} -Dhttp.nonProxyHosts=`),
    };
  }

  /** Never rejects. */
  async remove(): Promise<void> {
    if (this.#folder === undefined) return;
    await rm(this.#folder, { recursive: true, force: true, maxRetries: 5 }).catch(() => {});
  }

  async #written(): Promise<string> {
    if (this.#folder !== undefined) return this.#folder;
    this.#folder = await makeTemporaryFolder("doors");
    await writeFile(join(this.#folder, "sitecustomize.py"), forPython);
    await writeFile(join(this.#folder, "doors.cjs"), forNode);
    return this.#folder;
  }
}
