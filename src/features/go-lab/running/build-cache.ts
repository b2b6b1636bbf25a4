import { rm } from "node:fs/promises";
import { makeTemporaryFolder } from "../../../platform/node/index.ts";
import { getOrInsert } from "../../../platform/index.ts";
import type { GoLab } from "../lab/lab.ts";
import type { RecordOptions } from "../request/recording.ts";
import { fingerprintSources, listBuildSources } from "./sources.ts";
import { buildTests, type TestProgram } from "./test-program.ts";
import { buildVirtual, type VirtualBuild } from "./virtual-program.ts";

interface Build {
  /** The parameters that the tests were built for. */
  readonly key: string;
  readonly sources: readonly string[];
  /** The state of the sources before Go read them. */
  readonly state: string;
  /** Undefined if `go test` must build and run the tests itself. */
  readonly program: TestProgram | undefined;
}

/**
 * Keeps the tests that Go has built, because Go links them anew each time `go test` runs. If a source file
 * has changed, the next run gets a new build. Call `close` after the last run.
 */
export class BuildCache {
  #latest: Promise<Build | undefined> = Promise.resolve(undefined);
  #folders: readonly string[] = [];
  readonly #virtual = new Map<string, Promise<VirtualBuild>>();
  readonly #virtualFolders: string[] = [];

  /** The tests as their source is now. Undefined if `go test` must build and run them itself. */
  async programFor(lab: GoLab, options: RecordOptions): Promise<TestProgram | undefined> {
    // Without a shell, we cannot keep what Go builds.
    if (process.platform === "win32") return undefined;
    // Runs that begin together wait for the same build.
    const next = this.#latest.then((latest) => this.#next(latest, lab, options));
    this.#latest = next.catch(() => undefined);
    return (await next)?.program;
  }

  /**
   * The tests for virtual time, as their source was at the first call. A later change must not count: the seed
   * that a search has found fails only in the program of that search.
   */
  virtualFor(lab: GoLab, options: RecordOptions): Promise<VirtualBuild> {
    const key = JSON.stringify([lab.folder, options.go, options.isRace === true]);
    return getOrInsert(this.#virtual, key, () => this.#buildVirtual(lab, options));
  }

  /** Removes the programs. */
  async close(): Promise<void> {
    await Promise.allSettled([this.#latest, ...this.#virtual.values()]);
    await this.#keep([]);
    await removeAll(this.#virtualFolders);
  }

  async #buildVirtual(lab: GoLab, options: RecordOptions): Promise<VirtualBuild> {
    const folder = await makeTemporaryFolder("build");
    this.#virtualFolders.push(folder);
    return buildVirtual(lab, folder, options);
  }

  async #next(
    latest: Build | undefined,
    lab: GoLab,
    options: RecordOptions,
  ): Promise<Build | undefined> {
    const { environment = {}, go, isRace, isVerbose, run, signal } = options;
    const key = JSON.stringify([lab, environment, go, isRace, isVerbose, run]);
    if (latest?.key === key && latest.state === (await fingerprintSources(latest.sources)))
      return latest;
    const config = { environment, go, signal, onOutput() {} };
    const sources = await listBuildSources(lab, config);
    if (sources === undefined) return undefined;
    const state = await fingerprintSources(sources);
    const folder = await makeTemporaryFolder("build");
    // A run may be about to start the program of the build before.
    await this.#keep([...this.#folders.slice(-1), folder]);
    const program = await buildTests(lab, folder, options, { ...config, buildFolder: folder });
    return signal?.aborted === true ? undefined : { key, sources, state, program };
  }

  async #keep(folders: readonly string[]): Promise<void> {
    const old = this.#folders.filter((folder) => !folders.includes(folder));
    this.#folders = folders;
    await removeAll(old);
  }
}

async function removeAll(folders: readonly string[]): Promise<void> {
  await Promise.all(folders.map((folder) => rm(folder, { recursive: true, force: true })));
}
