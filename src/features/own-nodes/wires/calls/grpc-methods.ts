/** A method of gRPC, as a file of the project declares it. */
export interface GrpcMethod {
  /** As it is called: `/package.Service/Method`. */
  readonly path: string;
  readonly name: string;
  /** The file that declares it, relative to the project. */
  readonly file: string;
  readonly streamsRequests: boolean;
  readonly streamsReplies: boolean;
  readonly request: GrpcMessageType;
  readonly reply: GrpcMessageType;
  /** Equal for two declarations whose messages have the same fields. */
  readonly shape: string;
}

export interface GrpcMessageType {
  /** The name and the type of each field, such as `string` or `repeated Entry`. */
  readonly fields: ReadonlyMap<string, string>;
  readonly parts: readonly RequestField[];
  /** The fields with their defaults, as plain data. Undefined if the bytes are no such message. */
  decode(bytes: Uint8Array): unknown;
  /** Undefined if the values do not fit the fields. */
  encode(values: Readonly<Record<string, unknown>>): Uint8Array | undefined;
}

/** A field, as far as a client can fill it. A field of JSON takes `any` value. */
export type RequestField = { readonly name: string } & (
  | { readonly kind: "text" | "number" | "any" | "other" }
  | { readonly kind: "choice"; readonly choices: readonly string[] }
  | { readonly kind: "group"; readonly fields: readonly RequestField[] }
);

/** The methods of a project. A method that two files declare differently is not read: we might misread it. */
export class GrpcMethods {
  readonly #known = new Map<string, GrpcMethod>();
  readonly #disputed = new Map<string, readonly string[]>();
  readonly #problems: readonly string[];

  /**
   * @param sources The declarations of each kind of file. A later kind only fills the gaps of the earlier ones.
   * @param problems A sentence for each file that could not be read.
   */
  constructor(sources: readonly (readonly GrpcMethod[])[], problems: readonly string[]) {
    this.#problems = problems;
    for (const methods of sources) {
      for (const method of methods.filter(({ path }) => !this.#known.has(path))) {
        const { path, shape } = method;
        const rival = methods.find((other) => other.path === path && other.shape !== shape);
        if (rival !== undefined) this.#disputed.set(path, [rival.file, method.file]);
        else if (!this.#known.has(path)) this.#known.set(path, method);
      }
    }
  }

  get all(): readonly GrpcMethod[] {
    return [...this.#known.values()];
  }

  at(path: string): GrpcMethod | undefined {
    return this.#known.get(path);
  }

  /** Why a method is unknown, and what to do. */
  whyUnknown(path: string): string {
    const files = this.#disputed.get(path);
    const why =
      files === undefined
        ? (this.#problems[0] ?? `No .proto file of the project declares ${path.slice(0, 200)}.`)
        : `${files.join(" and ")} declare it differently.`;
    return `${why} Name the right file in "proto".`;
  }
}
