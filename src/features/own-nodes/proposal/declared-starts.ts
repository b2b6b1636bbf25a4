import { posix } from "node:path";
import { isCode, shortLinesOf, type ProjectFile } from "./project-files.ts";

/** How the project itself starts a file of its code. */
export interface DeclaredStart {
  /** The folder in which the command runs, from the project's folder. */
  readonly folder: string;
  /** The words of the command. */
  readonly words: readonly string[];
  /** The word that names the file, such as `server.js`, `dist/index.js` or `main:app`. */
  readonly target: string;
}

/** The files that a Dockerfile, a package.json or a file of Docker Compose starts. */
export function findDeclaredStarts(
  files: readonly ProjectFile[],
): ReadonlyMap<ProjectFile, DeclaredStart> {
  const code = new Map(files.filter(isCode).map((file) => [file.path, file]));
  const starts = new Map<ProjectFile, DeclaredStart>();
  for (const manifest of files) {
    for (const command of commandsIn(manifest)) {
      const words = command.split(/[\s"'\\]/).filter((word) => word !== "");
      for (const [at, target] of words.entries()) {
        // The context of a Dockerfile may be the whole project.
        for (const folder of [posix.dirname(manifest.path), "."]) {
          const sources = sourcesOf(target, words.slice(0, at));
          const file = sources.map((path) => code.get(posix.join(folder, path))).find(Boolean);
          if (file === undefined) continue;
          // A command that needs no build is better.
          const known = starts.get(file);
          if (known === undefined || (isBuilt(file, known) && !isBuilt(file, { target })))
            starts.set(file, { folder, words, target });
          break;
        }
      }
    }
  }
  return starts;
}

/** Whether the command starts what the compiler of TypeScript makes of the file. */
export function isBuilt({ kind }: ProjectFile, { target }: Pick<DeclaredStart, "target">): boolean {
  return kind === "ts" && !target.endsWith(".ts");
}

/** Writes a command that is a list, as in `CMD ["node", "server.js"]`, as a shell has it. */
export function withoutListSyntax(line: string): string {
  const isList = /^(?:CMD|ENTRYPOINT|command:) ?\[/.test(line.trim());
  return isList ? line.replaceAll(/", ?"/g, '" "').replaceAll(/[[\]]/g, " ") : line;
}

function commandsIn({ path, text }: ProjectFile): readonly string[] {
  const name = posix.basename(path);
  const start =
    name === "package.json"
      ? /"(?:start|dev)[\w:-]*": ?("(?:[^"\\]|\\.)+")/g
      : /^(?:dockerfile|docker-compose|compose\.)/i.test(name)
        ? /^\s*(?:CMD|ENTRYPOINT|command:) (.+)/g
        : undefined;
  if (start === undefined) return [];
  return shortLinesOf(text).flatMap((line) =>
    Array.from(withoutListSyntax(line).matchAll(start), ([, command = ""]) => command),
  );
}

/** The paths that a word of a command may stand for. `before` has the earlier words. */
function sourcesOf(word: string, before: readonly string[]): readonly string[] {
  const [module = "", application] = word.split(":");
  if (application !== undefined && before.includes("uvicorn"))
    return [`${module.replaceAll(".", "/")}.py`];
  if (!/\.(?:[cm]?js|ts|py)$/.test(word)) return [];
  const [, built] = /^(?:\.\/)?(?:dist|build)\/(.+)\.js$/.exec(word) ?? [];
  return built === undefined ? [word] : [`src/${built}.ts`, `${built}.ts`, word];
}
