import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, sep } from "node:path";
import { errorText, pathExists } from "../../../platform/node/index.ts";
import type { GoLab } from "../lab/lab.ts";
import { linkGoRoot, userCacheFolder, savePatch } from "./patch-cache.ts";
import { MissingAnchor, patchIdentityText, patchLibrary } from "./library-patch.ts";
import { captureOutput } from "./capture-output.ts";
import { selfTestPatch, type VirtualGoProgress } from "./patch-self-test.ts";

export interface VirtualGoConfig {
  /** The path of the program `go`. */
  readonly go: string;
  readonly lab: Pick<GoLab, "module">;
  readonly isRace?: boolean | undefined;
  readonly environment?: Readonly<Record<string, string>> | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Is called only if this Go is new to us, and so the call takes long. */
  readonly onProgress?: ((progress: VirtualGoProgress) => void) | undefined;
}

/** The user's Go with a virtual clock and a seeded scheduler, or why it cannot have them. */
export type VirtualGo =
  | {
      readonly kind: "ready";
      /** Entries for `Replace` in the file for `go build -overlay`. */
      readonly replaced: Readonly<Record<string, string>>;
      /** Names the version of Go, the system and the patch, such as `go1.22.4-linux-amd64-3fa9c1`. */
      readonly identity: string;
      /** Variables that Go and the test program need with this overlay, besides the user's. */
      readonly environment: Readonly<Record<string, string>>;
    }
  | {
      readonly kind: "unavailable";
      /** One sentence. */
      readonly why: string;
      /** Is set if the sentence names the newest Go that fits. */
      readonly needsOtherGo?: true;
    };

/** The oldest and the newest Go 1.x whose runtime the patch knows. A newer Go is still tried. */
const [oldestMinor, newestMinor] = [19, 27];

/**
 * Makes virtual time from the user's own Go. With a new Go, system or patch, this takes half a minute,
 * because the patch must prove itself. It writes only to the user's cache and to a temporary folder.
 *
 * The test program then reads `RAFTLAB_SEED`, and writes its schedule to the file `RAFTLAB_SCHEDULE`. It
 * ends by itself if the test cannot go on.
 */
export async function virtualGoFor(config: VirtualGoConfig): Promise<VirtualGo> {
  const made = await make(config).catch((error: unknown) => {
    return unavailable("here", errorText(error));
  });
  if (config.signal?.aborted !== true) return made;
  return { kind: "unavailable", why: "The build of virtual time was stopped." };
}

async function make(config: VirtualGoConfig): Promise<VirtualGo> {
  const { go, lab, isRace = false, signal, onProgress = () => {} } = config;
  // Without this, Go would download the version that a go.mod asks for.
  const own = { ...config.environment, GOTOOLCHAIN: "local" };
  const { version, system, root, moduleCache } = await factsOf(go, own, signal);
  const withGo = `with Go ${version}${isRace ? " and -race" : ""}`;
  // A release candidate has a version such as 1.28rc1.
  const minor = Number.parseInt(version.split(".")[1] ?? "", 10);
  if (minor < oldestMinor) return unfit(withGo, `it needs Go 1.${oldestMinor} or newer`);
  const fast = await patchLibrary(root, true).catch((error: unknown) => {
    if (error instanceof MissingAnchor) return error;
    throw error;
  });
  if (fast instanceof MissingAnchor) {
    const flaw = `Raft Lab does not know this version of Go's ${fast.message}`;
    return minor === newestMinor ? unavailable(withGo, flaw) : unfit(withGo, flaw);
  }
  const identity = `go${version}-${system}-${digestOf(patchIdentityText(fast))}`;
  const folder = await userCacheFolder(identity, { ...process.env, ...own });
  // A Go that another Go has downloaded lies among the modules, and refuses to replace files there.
  const isDownloaded = moduleCache !== "" && root.startsWith(join(moduleCache, sep));
  const GOROOT = isDownloaded ? await linkGoRoot(root, folder, `go-${digestOf(root)}`) : root;
  const environment = { RAFTLAB_MODULE: lab.module, ...(isDownloaded && { GOROOT }) };
  const note = join(folder, isRace ? "proved-with-race" : "proved");
  // If only the shortcut does not fit this Go, the same runs are made more slowly.
  const variants = [
    { patch: () => Promise.resolve(fast), note },
    { patch: () => patchLibrary(root, false), note: `${note}-without-shortcut` },
  ];
  for (const variant of variants) {
    if (!(await pathExists(variant.note))) continue;
    const replaced = await savePatch(await variant.patch(), folder, GOROOT);
    return { kind: "ready", replaced, identity, environment };
  }
  let reason = "";
  for (const variant of variants) {
    signal?.throwIfAborted();
    const replaced = await savePatch(await variant.patch(), folder, GOROOT);
    const proof = { go, isRace, replaced, signal, onProgress };
    const flaw = await selfTestPatch({ ...proof, environment: { ...own, ...environment } });
    if (flaw === undefined) {
      await writeFile(variant.note, "");
      return { kind: "ready", replaced, identity, environment };
    }
    reason = flaw;
  }
  // If a Go that we know fails here, the cause is elsewhere, such as a missing C compiler for -race.
  return minor > newestMinor ? unfit(withGo, reason) : unavailable(withGo, reason);
}

function unavailable(where: string, reason: string): Extract<VirtualGo, { readonly why: string }> {
  return { kind: "unavailable", why: `Virtual time is not available ${where}: ${reason}.` };
}

function unfit(where: string, reason: string): VirtualGo {
  const advice = `(the newest supported Go is 1.${newestMinor})`;
  return { ...unavailable(`${where} ${advice}`, reason), needsOtherGo: true };
}

async function factsOf(
  go: string,
  environment: Readonly<Record<string, string>>,
  signal: AbortSignal | undefined,
) {
  const names = ["GOVERSION", "GOOS", "GOARCH", "GOROOT", "GOMODCACHE"];
  const { isOk, output } = await captureOutput(go, ["env", ...names], tmpdir(), {
    environment,
    signal,
  });
  // Warnings come before the values.
  const values = output.split(/\r?\n/).slice(-names.length - 1);
  const [fullVersion = "", os, architecture, root = "", moduleCache = ""] = values;
  const version = /go(\d{1,3}\.[\w.]{1,20})/.exec(fullVersion)?.[1];
  if (!isOk || version === undefined) throw new Error(`${go} does not report its version`);
  return { version, system: `${os}-${architecture}`, root, moduleCache };
}

function digestOf(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 6);
}
