import { readdir } from "node:fs/promises";
import { join, posix } from "node:path";
import { pathExists } from "../../../platform/node/index.ts";
import { isBuilt, type DeclaredStart } from "./declared-starts.ts";
import type { NodeProgram } from "./node-programs.ts";
import type { ProjectFiles } from "./project-files.ts";

/** The beginning of a command: all that stands before the node's own arguments. */
export interface StartCommandPrefix {
  readonly words: readonly string[];
  /** Where the command runs, from the project's folder. */
  readonly folder: string;
  readonly environment?: Readonly<Record<string, string>>;
  /** What the student must do before the first start. */
  readonly advice?: string | undefined;
}

/** A project, and the Python that is best for it unless it has an environment of its own. */
export interface ScannedProject extends ProjectFiles {
  readonly python?: string | undefined;
}

/** How a program of its language is started. */
export async function guessStartCommand(
  program: NodeProgram,
  known: ScannedProject,
  project: string,
): Promise<StartCommandPrefix> {
  const { path, kind, text } = program.main;
  const above = (...names: readonly string[]) =>
    foldersAbove(path).find((each) =>
      names.some((name) => known.paths.has(posix.join(each, name))),
    );
  if (kind === "go") {
    const folder = above("go.mod");
    if (folder === undefined) return { words: ["go", "run", path], folder: "." };
    const inside = posix.relative(folder, posix.dirname(path));
    const mains = program.code.filter((file) => /^func main\(/m.test(file.text));
    const target = mains.length > 1 ? posix.relative(folder, path) : inside ? `./${inside}` : ".";
    return { words: ["go", "run", target], folder };
  }
  if (kind === "rs") {
    const bin = path.includes("bin/") ? ["--bin", posix.parse(path).name] : [];
    return { words: ["cargo", "run", "--quiet", ...bin, "--"], folder: above("Cargo.toml") ?? "." };
  }
  if (kind === "java") {
    const folder = above("pom.xml", "build.gradle", "build.gradle.kts") ?? ".";
    const [, inside] = /^package ([\w.]{1,200});/m.exec(text) ?? [];
    const main = [inside, posix.parse(path).name].filter(Boolean).join(".");
    const advice = "Build the program first, and check that -cp names its classes and libraries.";
    return { words: ["java", "-cp", await classPathIn(project, folder), main], folder, advice };
  }
  if (kind === "cpp") {
    const built = known.files.find(
      (file) => file.kind === "built" && !file.path.includes("client"),
    );
    const advice = built
      ? undefined
      : "Build the program first, and put its name into the command.";
    return { words: [`./${built?.path ?? posix.parse(path).name}`], folder: ".", advice };
  }
  const declared = program.starts.get(program.main);
  const folder = declared?.folder ?? folderOfScript(program, known);
  const script = posix.relative(folder, path);
  if (kind === "py") return pythonStart(program, script, folder, known, project);
  if (kind === "ts") return { ...typeScriptStart(program, script, declared), folder };
  return { words: [kind === "js" ? "node" : "ruby", script], folder };
}

/** A watcher such as nodemon is left out, because it would hide the end of its node. */
function typeScriptStart(
  { main }: NodeProgram,
  script: string,
  declared: DeclaredStart | undefined,
): Omit<StartCommandPrefix, "folder"> {
  if (declared !== undefined && isBuilt(main, declared))
    return { words: ["node", declared.target], advice: "Build the program first." };
  if (declared?.words.some((word) => word.startsWith("ts-node")) === true)
    return { words: ["node", "--require", "ts-node/register", script] };
  const hasTsx = declared?.words.includes("tsx") === true;
  const advice = hasTsx ? undefined : "This command needs the package tsx in your project.";
  return { words: ["node", "--import", "tsx", script], advice };
}

async function pythonStart(
  program: NodeProgram,
  script: string,
  folder: string,
  known: ScannedProject,
  project: string,
): Promise<StartCommandPrefix> {
  const python = await pythonFor(program.main.path, folder, known, project);
  const lacksStubs =
    program.code.some(({ text }) => text.includes("_pb2")) &&
    ![...known.paths].some((path) => path.endsWith("_pb2.py"));
  const proto = posix.relative(
    folder,
    known.files.find(({ kind }) => kind === "proto")?.path ?? "raft.proto",
  );
  const advice = lacksStubs
    ? `Generate the stubs first: ${python} -m grpc_tools.protoc -I. --python_out=. --grpc_python_out=. ${proto}`
    : undefined;
  const { target = script } = program.starts.get(program.main) ?? {};
  if (target.includes(":")) {
    const address = ["--host", "{host}", "--port", "{port}"];
    return { words: [python, "-m", "uvicorn", target, ...address], folder, advice };
  }
  if (!script.includes("/")) return { words: [python, script], folder, advice };
  if (/^from \./m.test(program.main.text)) {
    const module = script.replace(/\.py$/, "").replaceAll("/", ".");
    return { words: [python, "-m", module], folder, advice };
  }
  // Python looks for imports beside the script, and not in the current folder.
  const importsFromTop = [...program.main.text.matchAll(/^(?:from|import) (\w{1,60})\./gm)].some(
    ([, name = ""]) => known.paths.has(posix.join(folder, name)),
  );
  const environment = importsFromTop ? { PYTHONPATH: "." } : {};
  return { words: [python, script], folder, environment, advice };
}

/** The Python of the nearest virtual environment, or else that of the system. */
async function pythonFor(
  main: string,
  folder: string,
  { paths, python: best }: ScannedProject,
  project: string,
): Promise<string> {
  const isWindows = process.platform === "win32";
  for (const above of foldersAbove(main)) {
    for (const path of [...paths].filter(
      (each) => posix.dirname(each) === above && /env|conda/i.test(each),
    )) {
      const python = posix.join(path, isWindows ? "Scripts/python.exe" : "bin/python");
      if (await pathExists(join(project, python))) return posix.relative(folder, python);
    }
  }
  return best ?? (isWindows ? "python" : "python3");
}

/** A script runs in its own folder if it names a file that lies there. */
function folderOfScript({ main, code }: NodeProgram, { files, paths }: ProjectFiles): string {
  const folder = posix.dirname(main.path);
  const namesNeighbour = files.some(({ path, kind }) => {
    const name = posix.basename(path);
    if (kind !== "config" || posix.dirname(path) !== folder || paths.has(name)) return false;
    return code.some(({ text }) => text.includes(name));
  });
  return namesNeighbour ? folder : ".";
}

async function classPathIn(project: string, folder: string): Promise<string> {
  for (const buildFolder of ["target", "build/libs"]) {
    const names = await readdir(join(project, folder, buildFolder)).catch(() => []);
    if (names.some((name) => name.endsWith(".jar"))) return `${buildFolder}/*`;
  }
  return "target/classes";
}

/** The folders that hold a file, from the nearest to the project's own. */
function foldersAbove(path: string): readonly string[] {
  const folder = posix.dirname(path);
  return folder === "." ? ["."] : [folder, ...foldersAbove(folder)];
}
