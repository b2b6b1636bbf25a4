import { execFile } from "node:child_process";
import { realpath } from "node:fs/promises";
import { homedir } from "node:os";
import { delimiter, isAbsolute, join } from "node:path";
import { pathExists } from "../../../platform/node/index.ts";
import { minGoVersionForOverlays } from "./go-layout.ts";
import type { GoLab } from "./lab.ts";

export interface GoInstallation {
  readonly path: string;
  /** Such as `1.22.4`. */
  readonly version: string;
}

/** Finds `go` and its version. It tries `hint` first, then PATH, GOROOT and the usual folders. */
export function findGo(hint?: string): Promise<GoInstallation | undefined> {
  return firstGoOf(candidates(hint));
}

/** The Go that is installed in this folder, and no other. The folder may also be Go's `bin`. */
export function findGoInFolder(folder: string): Promise<GoInstallation | undefined> {
  // A relative path would name another program in each folder in which we run it.
  return firstGoOf(isAbsolute(folder) ? [join(folder, "bin", program), join(folder, program)] : []);
}

async function firstGoOf(paths: readonly string[]): Promise<GoInstallation | undefined> {
  for (const path of new Set(paths)) {
    const version = await versionOf(path);
    if (version !== undefined) return { path, version };
  }
  return undefined;
}

/** Whether a Go version is at least the one that go.mod asks for. */
function isEnough(version: string, minimum: string): boolean {
  const [have = [], want = []] = [version, minimum].map((each) => each.split(".").map(Number));
  for (const [at, number] of want.entries()) {
    const own = have[at] ?? 0;
    if (own !== number) return own > number;
  }
  return true;
}

/**
 * Whether a Go tries to build a lab whose go.mod asks for `minimum`. Since 1.21, Go refuses every newer
 * version. An older Go tries, but it cannot read a version with three numbers. Its last releases also refuse
 * 1.22, in which loop variables have another meaning.
 */
export function acceptsGoModVersion(version: string, minimum: string): boolean {
  if (isEnough(version, minimum)) return true;
  const isLenient = isEnough(version, minGoVersionForOverlays) && !isEnough(version, "1.21");
  return isLenient && minimum.split(".").length === 2 && !isEnough(minimum, "1.22");
}

/** The Go that can run the tests of a lab, or why no Go can. */
export type GoForLab =
  | { readonly kind: "found"; readonly go: GoInstallation }
  | { readonly kind: "missing" }
  | { readonly kind: "old"; readonly go: GoInstallation }
  /** Each server of the lab is a process of its own, and these processes do not run on Windows itself. */
  | { readonly kind: "windows" };

export async function findGoForLab({ shape, minimumGo }: GoLab, hint?: string): Promise<GoForLab> {
  if (shape === "processes" && process.platform === "win32") return { kind: "windows" };
  const go = await findGo(hint);
  if (go === undefined) return { kind: "missing" };
  return { kind: acceptsGoModVersion(go.version, minimumGo) ? "found" : "old", go };
}

const program = process.platform === "win32" ? "go.exe" : "go";

function candidates(hint: string | undefined): readonly string[] {
  const roots = [
    process.env["GOROOT"],
    "/usr/local/go",
    "/usr/lib/go",
    "/opt/homebrew/opt/go",
    "/snap/go/current",
    "C:\\Program Files\\Go",
    join(homedir(), "go"),
    join(homedir(), "sdk", "go"),
  ];
  const inPath = (process.env["PATH"] ?? "").split(delimiter);
  return [
    // A user may name the program or the folder that Go is installed in.
    ...(hint === undefined || hint === "" ? [] : [hint, join(hint, "bin", program)]),
    ...inPath.filter((folder) => folder !== "").map((folder) => join(folder, program)),
    ...roots.filter((root) => root !== undefined).map((root) => join(root, "bin", program)),
  ];
}

/** Go builds faster if it collects less garbage. Not for a command that also runs tests: they would inherit it. */
export const compilerEnvironment = { GOGC: "400" };

/** The variables that make the program `go` work with its own compiler and library. */
export async function toolchainEnvironmentOf(
  go: string,
): Promise<Readonly<Record<string, string>>> {
  // Without this, Go would download the version that a go.mod or a go.work asks for.
  const local = { GOTOOLCHAIN: "local" };
  if ((process.env["GOROOT"] ?? "") === "") return local;
  // The user's GOROOT may name another Go. A Go that lies beside its tools finds them by itself.
  const path = await realpath(go).catch(() => undefined);
  const hasTools = path !== undefined && (await pathExists(join(path, "..", "..", "pkg", "tool")));
  return hasTools ? { ...local, GOROOT: "" } : local;
}

async function versionOf(path: string): Promise<string | undefined> {
  const env = { ...process.env, ...(await toolchainEnvironmentOf(path)) };
  return await new Promise((done) => {
    execFile(path, ["version"], { env, cwd: homedir(), timeout: 10_000 }, (error, text) => {
      done(error === null ? /\bgo(\d+(?:\.\d+)*)/.exec(text)?.[1] : undefined);
    });
  });
}
