/** A Raft program that the trial can run: how a node is started, and how it is asked whether it leads. */
export interface RealProgram {
  readonly name: string;
  readonly executable: string;
  readonly portsPerNode: number;
  /** How long a follower waits for its leader, at least. Pauses and rests are measured by it. */
  readonly timeoutMillis: number;
  /** The only variables of a node's environment. They are for switching off what would leave the machine. */
  readonly environment?: Readonly<Record<string, string>>;
  /** The words after the executable. They must bind the node to 127.0.0.1. */
  argumentsOf(node: RealNodeConfig, all: readonly RealNodeConfig[]): readonly string[];
  /** What an operator does after each start of a node, such as unsealing it. */
  afterStart?(node: RealNodeConfig, all: readonly RealNodeConfig[]): Promise<void>;
  /** Resolves when all nodes vote. The first fault comes after that. */
  formed?(all: readonly RealNodeConfig[]): Promise<void>;
  /** Asks the node's own API. Rejects if the node does not respond. */
  ask(node: RealNodeConfig): Promise<ApiResponse>;
}

export interface RealNodeConfig {
  readonly name: string;
  readonly ports: readonly number[];
  /** The node's working folder. It is removed after the run. */
  readonly folder: string;
}

export interface ApiResponse {
  readonly isLeader: boolean;
  /** Null if the API has no terms. */
  readonly term: number | null;
}

/** The value at this path of a JSON value, or undefined. */
export function valueAtPath(json: unknown, ...path: readonly string[]): unknown {
  return path.reduce<unknown>(
    (value, key) =>
      typeof value === "object" && value !== null ? Reflect.get(value, key) : undefined,
    json,
  );
}

/** Sends a request to a node on loopback, and decodes the response. */
export async function askLoopback(
  port: number | undefined,
  path: string,
  request: RequestInit = {},
): Promise<unknown> {
  const response = await fetch(`http://127.0.0.1:${port}${path}`, {
    signal: AbortSignal.timeout(1000),
    redirect: "error",
    ...request,
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`);
  return JSON.parse(text);
}
