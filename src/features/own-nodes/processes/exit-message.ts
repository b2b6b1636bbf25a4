import { stat } from "node:fs/promises";
import { resolve } from "node:path";
import { unknownTakenPortText } from "../taken-port.ts";
import type { ProcessLaunchConfig } from "./launch.ts";

/** Why a program could not start. `failure` is the system's code, such as ENOENT. */
export async function formatSpawnFailure(
  failure: string,
  launch: ProcessLaunchConfig,
): Promise<string> {
  const [program = ""] = launch.words;
  const folder = await stat(launch.folder).catch(() => undefined);
  if (folder?.isDirectory() !== true) return `The folder ${launch.folder} does not exist.`;
  const file = await stat(resolve(launch.folder, program)).catch(() => undefined);
  const isPath = /[/\\]/.test(program);
  const interpreter = `put its interpreter first, as in "python3 ${program}"`;
  if (file?.isDirectory() === true) return `"${program}" is a folder, not a program.`;
  if (failure === "EACCES") {
    return `"${program}" is not executable. Run "chmod +x ${program}", or ${interpreter}.`;
  }
  if (process.platform === "win32" && /^(?:npm|npx|mvn|gradle)$|\.(?:bat|cmd)$/i.test(program)) {
    return `"${program}" is a script that needs a shell. Name the program that it starts, such as node or java.`;
  }
  if (file === undefined && failure === "ENOENT") {
    return isPath
      ? `The program "${program}" was not found in ${launch.folder}. Build it first, or correct the command.`
      : `The program "${program}" was not found. Install it, or give its full path in the command.`;
  }
  if (failure !== "ENOENT")
    return `"${program}" could not start (${failure}). If it is a script, ${interpreter}.`;
  return isPath
    ? `The first line of "${program}" names an interpreter that was not found. Correct that line, or ${interpreter}.`
    : `The program "${program}" was not found. For the file of this name, write "./${program}", or ${interpreter}.`;
}

/** How a process has ended by itself, with the cause if its last lines show a common one. */
export function formatProcessExit(
  { code, signal }: { readonly code?: unknown; readonly signal?: unknown },
  lastLines: readonly string[],
): string {
  const how =
    typeof code === "number"
      ? `The process ended with exit code ${code}.`
      : `The process was ended by ${typeof signal === "string" ? `the signal ${signal}` : "another program"}.`;
  const cause = causeIn(lastLines.join("\n"));
  if (cause !== undefined) return `${how} ${cause}`;
  return code === 0 ? `${how} A node must keep running until it is stopped.` : how;
}

/** Whether these lines show a common reason why a program cannot start. */
export function showsStartupError(lastLines: readonly string[]): boolean {
  return causeIn(lastLines.join("\n")) !== undefined;
}

const portTaken =
  /address (?:already )?in use|EADDRINUSE|AddrInUse|is in use by another|failed to bind|only one usage of each socket/i;

function causeIn(text: string): string | undefined {
  if (portTaken.test(text)) return unknownTakenPortText();
  const [, missing] =
    /(?:No module named|Cannot find (?:module|package)) '([^'\n]{1,200})'/.exec(text) ?? [];
  if (missing?.includes("_pb2") === true) {
    return `Python did not find ${missing}. Generate it from your .proto file with grpc_tools.protoc.`;
  }
  if (missing !== undefined) {
    return `The module ${missing} was not found. Install it, or name the interpreter that has it in the command.`;
  }
  return /^usage:/im.test(text) ? "It seems to expect other arguments." : undefined;
}
