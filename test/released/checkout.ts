import { spawnSync, type SpawnSyncReturns } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Checks from "../../src/rules/checks/index.ts";
import type * as Rules from "../../src/rules/index.ts";
import type * as ClusterFile from "../../src/sources/live/cluster-file.ts";
import type * as Live from "../../src/sources/live/index.ts";
import type * as NodePaths from "../../src/sources/live/node-paths.ts";
import type * as WalRecord from "../../src/sources/live/wal/wal-record.ts";
import type * as Saved from "../../src/sources/saved/index.ts";
import type * as Scenario from "../../src/sources/scenario/index.ts";
import type * as Trace from "../../src/trace/index.ts";
import { builtCommand } from "./built-command.mjs";

/** The types of the internals that the scripts call. If one changes, the type check says so at once. */
type Internals = typeof Checks &
  typeof Rules &
  typeof ClusterFile &
  typeof Live &
  typeof NodePaths &
  typeof WalRecord &
  typeof Saved &
  typeof Scenario &
  typeof Trace;

export interface RunOptions {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
}

/**
 * The version whose promises are checked. Its internals are found by the names that they export, so files
 * may move anywhere under src. A name that is not found, or found twice, throws.
 */
export class Checkout {
  readonly root: string;
  /** The text of each source file, by its path under src. */
  readonly #sources: ReadonlyMap<string, string>;
  #command: string | undefined;

  constructor(path: string) {
    this.root = resolve(path);
    const paths = readdirSync(join(this.root, "src"), { recursive: true, encoding: "utf8" })
      .filter((each) => each.endsWith(".ts"))
      .map((each) => each.replaceAll("\\", "/"));
    this.#sources = new Map(paths.map((each) => [each, this.read(`src/${each}`)]));
  }

  /** The text of a file, by its path in the checkout. */
  read(path: string): string {
    return readFileSync(join(this.root, path), "utf8");
  }

  /** Loads an export. If several files export this name, `under` names its folder in src. */
  async load<Name extends keyof Internals>(name: Name, under?: string): Promise<Internals[Name]>;
  async load(name: string, under?: string): Promise<unknown>;
  async load(name: string, under = ""): Promise<unknown> {
    const file = join(this.root, "src", this.#declaring(name, under));
    return (await import(pathToFileURL(file).href))[name];
  }

  /** The text of the source file that exports this name. */
  sourceOf(name: string): string {
    return this.read(`src/${this.#declaring(name, "")}`);
  }

  /** The text of the source file with this name. */
  sourceNamed(name: string): string {
    const found = [...this.#sources.keys()].filter((path) => basename(path) === name);
    return this.read(`src/${only(found, name)}`);
  }

  /** Runs the built command. `status` is null if it was killed or took over five minutes. */
  run(words: readonly string[], { cwd, env }: RunOptions = {}): SpawnSyncReturns<string> {
    this.#command ??= builtCommand(this.root);
    return spawnSync(process.execPath, [this.#command, ...words], {
      cwd,
      env: { ...process.env, ...env },
      encoding: "utf8",
      timeout: 300_000,
    });
  }

  #declaring(name: string, under: string): string {
    const declares = new RegExp(
      `^export (?:async )?(?:function\\*?|const|class|type|interface) ${name}\\b`,
      "m",
    );
    const found = [...this.#sources]
      .filter(([path, text]) => path.startsWith(under) && declares.test(text))
      .map(([path]) => path);
    return only(found, `file that exports ${name}`);
  }
}

function only([first, ...others]: readonly string[], what: string): string {
  if (first === undefined) throw new Error(`src has no ${what}`);
  if (others.length === 0) return first;
  throw new Error(`src has more than one ${what}: ${[first, ...others].join(", ")}`);
}
