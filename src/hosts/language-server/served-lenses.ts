import type { CodeLens } from "vscode-languageserver";

/**
 * Remembers the lenses that the editor has, to tell whether it must ask again. A refresh makes VS Code ask every
 * provider about every editor in sight, and a running cluster causes several checks a second.
 */
export class ServedLenses {
  readonly #lensesOf: (uri: string) => Promise<CodeLens[] | null>;
  /** As JSON. A response that is still being made may already be outdated, so it counts too. */
  readonly #served = new Map<string, Promise<string | undefined>>();

  constructor(lensesOf: (uri: string) => Promise<CodeLens[] | null>) {
    this.#lensesOf = lensesOf;
  }

  serve(uri: string): Promise<CodeLens[] | null> {
    const lenses = this.#lensesOf(uri);
    this.#served.set(uri, jsonOf(lenses));
    return lenses;
  }

  forget(uri: string): void {
    this.#served.delete(uri);
  }

  /** True once after a change. The editor then asks about the documents in sight, and about the others when it shows them. */
  async takeChange(): Promise<boolean> {
    const changes = Array.from(this.#served, async ([uri, served]) => {
      if ((await served) === (await jsonOf(this.#lensesOf(uri)))) return false;
      if (this.#served.get(uri) === served) this.#served.delete(uri);
      return true;
    });
    return (await Promise.all(changes)).includes(true);
  }
}

/** Undefined if the request has failed. The editor is told of that in its response. */
function jsonOf(lenses: Promise<CodeLens[] | null>): Promise<string | undefined> {
  return lenses.then(JSON.stringify, () => undefined);
}
