import { homedir } from "node:os";
import { delimiter, isAbsolute, join } from "node:path";
import type { GoInstallation } from "../lab/go.ts";
import { runProcess } from "../lab/run-process.ts";

export type FoundDelve =
  | { readonly kind: "found"; readonly path: string; readonly version: string }
  /** `text` is one sentence for the user. It ends with `command`, which gets a Delve that fits. */
  | { readonly kind: "missing" | "unfit"; readonly text: string; readonly command: string };

/** Finds a `dlv` that fits this Go. It tries `hint` first, then PATH, GOBIN and GOPATH/bin. */
export async function findDelve(go: GoInstallation, hint?: string): Promise<FoundDelve> {
  let unfit: string | undefined;
  for (const path of new Set(await candidates(go, hint))) {
    const version = /^Version: (\d{1,3}\.\d{1,3}\.\d{1,3})/m.exec(
      await outputOf(path, "version"),
    )?.[1];
    if (version === undefined) continue;
    if (isDelveCompatible(version, go.version)) return { kind: "found", path, version };
    unfit ??= version;
  }
  // Delve 1.20 is the last one that was made for Go 1.19.
  const command = `go install github.com/go-delve/delve/cmd/dlv@v1.${Math.max(minorOf(go.version), 20)}`;
  if (unfit === undefined) {
    const text = `Debugging needs Go's debugger Delve. Install it with: ${command}`;
    return { kind: "missing", text, command };
  }
  const text = `Delve ${unfit} does not support Go ${go.version}. Install a compatible version with: ${command}`;
  return { kind: "unfit", text, command };
}

/** Each Delve refuses all but a few versions of Go. Since 1.20, it has the number of the newest of them. */
export function isDelveCompatible(delve: string, go: string): boolean {
  const own = minorOf(delve);
  const newest = delve === "1.25.0" ? 24 : own === 9 ? 19 : own;
  const oldest = own <= 22 ? 19 : own === 24 || own === 25 ? newest - 3 : own - 2;
  return oldest <= minorOf(go) && minorOf(go) <= newest;
}

function minorOf(version: string): number {
  return Number(version.split(".")[1]);
}

async function candidates(go: GoInstallation, hint = ""): Promise<readonly string[]> {
  // These two may also be stored in Go's own settings.
  const goBin = await outputOf(go.path, "env", "GOBIN");
  const goPath = await outputOf(go.path, "env", "GOPATH");
  const folders = [
    ...(process.env["PATH"] ?? "").split(delimiter),
    goBin,
    ...goPath.split(delimiter).map((folder) => join(folder, "bin")),
  ];
  const program = process.platform === "win32" ? "dlv.exe" : "dlv";
  const paths = folders.filter((each) => isAbsolute(each)).map((each) => join(each, program));
  return hint === "" ? paths : [hint, ...paths];
}

/** What a program prints; empty if it fails. */
async function outputOf(program: string, ...parameters: readonly string[]): Promise<string> {
  let output = "";
  const ended = await runProcess({
    program,
    parameters,
    folder: homedir(),
    // Without this, Go would download the version that a go.mod asks for.
    environment: { GOTOOLCHAIN: "local" },
    signal: AbortSignal.timeout(10_000),
    onOutput: (text) => void (output += text),
  }).catch(() => null);
  return ended?.code === 0 ? output.trim() : "";
}
