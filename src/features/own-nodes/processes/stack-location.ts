import { readFile, realpath, stat } from "node:fs/promises";
import { isAbsolute, join, relative, resolve, sep } from "node:path";
import type { SourceLocation } from "../../../rules/index.ts";
import type { ProcessLaunchConfig } from "./launch.ts";

interface Frame {
  /** Where the file may be, from the node's folder. */
  readonly paths: readonly string[];
  readonly line: number;
  readonly name: string;
}

const pythonFrame = /^ {1,8}File "([^"]{1,500})", line (\d{1,7})(?:, in (\S{1,200}))?/;
const javaFrame = /^\tat ([\w.$<>]{1,300})\((\w{1,100}\.(?:java|kt|scala)):(\d{1,7})\)/;
const scriptFrame =
  /^ {4}at (?:(?:async )?(\S{1,200}) \()?(?:file:\/\/)?([^()]{1,500}):(\d{1,7}):\d{1,5}\)?$/;
const goFrame = /^\t(.{1,500}\.go):(\d{1,7})(?: |$)/;
const rustFrame = /panicked at (\S{1,500}\.rs):(\d{1,7}):/;

/** More lines than this between two frames, or after the last one, mean that the frame is of an older error. */
const maxLinesBetweenFrames = 8;

const packageFolders = new Set(["site-packages", "dist-packages", "node_modules", "vendor"]);
const largestFile = 1_000_000;

/** The innermost line of the student's own code in the stack that ends these lines. Never rejects. */
export async function findOwnCodeInStack(
  lines: readonly string[],
  { folder, roots = [] }: Pick<ProcessLaunchConfig, "folder" | "roots">,
): Promise<SourceLocation | undefined> {
  const realRoots = await Promise.all(roots.map((root) => realpath(root).catch(() => root)));
  for (const { paths, line, name } of lastStackIn(lines)) {
    for (const each of paths) {
      const path = await realpath(resolve(folder, each)).catch(() => undefined);
      if (path === undefined) continue;
      const file = realRoots.map((root) => relative(root, path)).find(isOwn);
      if (file === undefined) continue;
      const code = await lineOf(path, line);
      return { file: file.split(sep).join("/"), line, precision: "exact", function: name, code };
    }
  }
  return undefined;
}

function isOwn(file: string): boolean {
  const isForeign = (part: string) => part.startsWith(".") || packageFolders.has(part);
  return !isAbsolute(file) && !file.split(sep).some(isForeign);
}

async function lineOf(path: string, line: number): Promise<string> {
  const found = await stat(path).catch(() => undefined);
  if (found?.isFile() !== true || found.size > largestFile) return "";
  const text = await readFile(path, "utf8").catch(() => "");
  return text.split("\n")[line - 1]?.trim().slice(0, 200) ?? "";
}

/** The innermost frame comes first. Python prints it last, and the other languages first. */
function lastStackIn(lines: readonly string[]): readonly Frame[] {
  const frames: Frame[] = [];
  let between = 0;
  for (const line of lines.toReversed()) {
    if (line.startsWith("Traceback (") || between++ > maxLinesBetweenFrames) break;
    const frame = frameIn(line);
    if (frame === undefined) continue;
    between = 0;
    if (pythonFrame.test(line)) frames.push(frame);
    else frames.unshift(frame);
  }
  return frames;
}

function frameIn(text: string): Frame | undefined {
  const [, script, scriptLine, name = ""] = pythonFrame.exec(text) ?? [];
  if (script !== undefined) return { paths: [script], line: Number(scriptLine), name };
  const [, method, file = "", javaLine] = javaFrame.exec(text) ?? [];
  if (method !== undefined) {
    const parts = method.split(".");
    const paths = ["", "src", "src/main/java", "src/main/kotlin", "src/main/scala"].map((root) =>
      join(root, ...parts.slice(0, -2), file),
    );
    return { paths, line: Number(javaLine), name: parts.at(-1) ?? "" };
  }
  const [, caller = "", module, moduleLine] = scriptFrame.exec(text) ?? [];
  if (module !== undefined) return { paths: [module], line: Number(moduleLine), name: caller };
  const [, path, line] = goFrame.exec(text) ?? rustFrame.exec(text) ?? [];
  return path === undefined ? undefined : { paths: [path], line: Number(line), name: "" };
}
