import { context, type BuildOptions, type BuildResult, type Message, type Plugin } from "esbuild";

/**
 * Runs each build now, and again whenever one of its files changes. Returns the function that ends this.
 *
 * .vscode/tasks.json reads the printed lines. F5 waits for the line that ends a round, so that line comes only
 * when no build runs any more. VS Code forgets all problems when a round begins, so each round prints them all.
 */
export async function watchBuilds(
  builds: readonly BuildOptions[],
  print: (line: string) => void,
): Promise<() => Promise<unknown>> {
  const results = new Map<BuildOptions, BuildResult>();
  const running = new Set<BuildOptions>();
  let began = 0;

  const begin = (build: BuildOptions): void => {
    if (running.size === 0) {
      began = performance.now();
      print("watch: building");
    }
    running.add(build);
  };
  const end = (build: BuildOptions, result: BuildResult): void => {
    results.set(build, result);
    running.delete(build);
    if (running.size > 0) return;
    const latest = [...results.values()];
    for (const line of new Set(latest.flatMap(problemsOf))) print(line);
    const outcome = latest.some(({ errors }) => errors.length > 0) ? "failed" : "built";
    print(`watch: ${outcome} in ${((performance.now() - began) / 1000).toFixed(1)} s`);
  };

  const watch = async (build: BuildOptions) => {
    const report: Plugin = {
      name: "report",
      setup(setup) {
        setup.onStart(() => begin(build));
        setup.onEnd((result) => end(build, result));
      },
    };
    const plugins = [...(build.plugins ?? []), report];
    const watcher = await context({ ...build, plugins, logLevel: "silent" });
    await watcher.watch();
    return watcher;
  };
  // Otherwise a quick build could end the first round before a slow one has begun.
  for (const build of builds) begin(build);
  const watchers = await Promise.all(builds.map(watch));
  return () => Promise.all(watchers.map((watcher) => watcher.dispose()));
}

function problemsOf({ errors, warnings }: BuildResult): readonly string[] {
  return [
    ...errors.map((message) => lineOf("error", message)),
    ...warnings.map((message) => lineOf("warning", message)),
  ];
}

function lineOf(severity: "error" | "warning", { location, text }: Message): string {
  // A problem without a location, such as a missing entry, is one of the build itself.
  const { file, line, column } = location ?? { file: "build.ts", line: 1, column: 0 };
  return `${file}:${line}:${column + 1}: ${severity}: ${text}`;
}
