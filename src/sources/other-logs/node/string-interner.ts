import type { Statement } from "../index.ts";

/**
 * Lets the statements of a log share their names. The engine keeps a whole line in memory for as long as a
 * part of it is used, such as a node's id. That would take more than all statements together.
 */
export class StringInterner {
  readonly #texts = new Map<string, string>();

  of(statement: Statement): Statement {
    const { time, offset, source, group, program, node, ownTerm, isOfStudent, isGuess, said } =
      statement;
    // With a spread, each of these many objects would take more memory.
    const interned = {
      time,
      offset,
      source: this.#name(source),
      group: this.#name(group),
      node: this.#nameOrNull(node),
      program,
      ownTerm,
      isOfStudent,
      isGuess,
      said: this.#said(this.#withAliases(said)),
    };
    return statement.isRoleChange ? { ...interned, isRoleChange: true } : interned;
  }

  #withAliases(said: Statement["said"]): Statement["said"] {
    if (!("aliases" in said)) return said;
    const aliases = said.aliases.map(([id, name]) => [this.#name(id), this.#name(name)] as const);
    return { ...said, aliases };
  }

  #said(said: Statement["said"]): Statement["said"] {
    if ("candidate" in said && said.candidate !== null) {
      return { ...said, candidate: this.#name(said.candidate) };
    }
    if (said.kind === "hasTrouble") return { ...said, peer: this.#nameOrNull(said.peer) };
    if (said.kind === "names")
      return { ...said, nodes: said.nodes.map((node) => this.#name(node)) };
    if ("voter" in said) return { ...said, voter: this.#nameOrNull(said.voter) };
    if ("leader" in said && typeof said.leader === "string") {
      return { ...said, leader: this.#name(said.leader) };
    }
    return said;
  }

  #nameOrNull(text: string | null): string | null {
    return text === null ? null : this.#name(text);
  }

  #name(text: string): string {
    if (text === "") return text;
    const known = this.#texts.get(text);
    if (known !== undefined) return known;
    this.#texts.set(text, text);
    return text;
  }
}
