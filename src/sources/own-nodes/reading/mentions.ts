import type { SourceFunction } from "./source-functions.ts";

/** A library calls functions with these names, so the project need not. */
const entryPoint = /^(?:main|run|handle|do_[A-Z]{3,6}|__\w{1,20}__|\w{1,20}_received)$/;

/** Counts the names in a project's source, to tell which functions nobody calls. */
export class Mentions {
  /** How often each name stands anywhere but in its own definition. */
  readonly #counts = new Map<string, number>();
  /** Texts such as `"on_"`, from which a program may build the name of a function. */
  readonly #prefixes = new Set<string>();

  /** Takes a file, and the functions that it defines. */
  add(text: string, defined: readonly SourceFunction[]): void {
    const code = text.split("\n").filter((line) => !/^(?:#|\/\/)/.test(line.trimStart()));
    for (const line of code) {
      for (const [name] of line.matchAll(/\w+/g)) this.#count(name, 1);
      for (const [, prefix = ""] of line.matchAll(/["'`:](\w{2,20})(?:[{%$#]|["'`] ?\+)/g)) {
        this.#prefixes.add(prefix);
      }
    }
    for (const { name } of defined) this.#count(name, -1);
  }

  mayBeCalled({ name, head }: SourceFunction): boolean {
    const isRegistered =
      head.startsWith("@") || head.includes(`${name}"`) || head.includes(`${name}'`);
    if (isRegistered || entryPoint.test(name) || (this.#counts.get(name) ?? 0) > 0) return true;
    return [...this.#prefixes].some((prefix) => name.startsWith(prefix));
  }

  #count(name: string, by: number): void {
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + by);
  }
}
