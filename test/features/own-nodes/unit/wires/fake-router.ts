import type { Setup } from "../../../../../src/features/own-nodes/setup/index.ts";
import type { WireMessage, WireRouter } from "../../../../../src/features/own-nodes/wire.ts";

/** Keeps what a wire tells the router. A message waits until the test delivers it; its id is its position. */
export class FakeRouter implements WireRouter {
  readonly passed: WireMessage[] = [];
  readonly warnings: { node: number | null; topic: string; sentence: string }[] = [];
  readonly printed: string[] = [];

  pass(message: WireMessage): number {
    return this.passed.push(message) - 1;
  }

  warn(node: number | null, topic: string, sentence: string): void {
    this.warnings.push({ node, topic, sentence });
  }

  print(_node: number, line: string): void {
    this.printed.push(line);
  }

  deliver(id: number): boolean {
    return this.passed[id]?.deliver(id) === true;
  }

  /** Each message as `from>to name`. */
  get routes(): readonly string[] {
    return this.passed.map(({ from, to, name }) => `${from}>${to} ${name}`);
  }
}

export function threeNodes(...command: readonly string[]): Pick<Setup, "nodes" | "files"> {
  return { nodes: [0, 1, 2].map(() => ({ command, environment: {} })), files: {} };
}
