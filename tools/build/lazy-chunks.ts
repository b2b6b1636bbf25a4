/** Lets the web page's main script load a part of its code only when it is needed, although the page is one file. */
import { basename } from "node:path";
import { transform, type Metafile, type OutputFile } from "esbuild";

/** The id of the inert element that holds the lazy part. */
export const lazyScriptName = "lazy.js";

/** Runs a chunk once. A chunk that is not known yet is in the lazy part, which the page's policy allows by its hash. */
const loader = `
const loaded = {};
const load = (path) => {
  const name = path.slice(path.lastIndexOf("/") + 1);
  if (!(name in pageChunks)) {
    const textContent = document.getElementById("${lazyScriptName}").textContent;
    document.head.append(Object.assign(document.createElement("script"), { textContent }));
  }
  if (!(name in loaded)) pageChunks[name](load, (loaded[name] = { exports: {} }));
  return loaded[name].exports;
};`;

/**
 * Turns the modules that esbuild has split into two plain scripts. `main` has the entry and all that it imports
 * statically, and `lazy` has the rest.
 */
export async function mainAndLazyScripts(
  entry: string,
  {
    outputFiles,
    metafile,
  }: { readonly outputFiles: readonly OutputFile[]; readonly metafile: Metafile },
  target: string[],
): Promise<{ readonly main: string; readonly lazy: string }> {
  const eager = new Set([entry]);
  for (const name of eager) {
    const output = Object.entries(metafile.outputs).find(([path]) => basename(path) === name)?.[1];
    for (const { path, kind } of output?.imports ?? []) {
      if (kind === "import-statement") eager.add(basename(path));
    }
  }
  let [main, lazy] = ["globalThis.pageChunks={};", ""];
  for (const { path, text } of outputFiles) {
    const options = {
      format: "cjs",
      target,
      minify: true,
      supported: { "dynamic-import": false },
    } as const;
    const { code } = await transform(text, options);
    const chunk = `pageChunks["${basename(path)}"]=(require,module)=>{"use strict";${code}};`;
    if (eager.has(basename(path))) main += chunk;
    else lazy += chunk;
  }
  return { main: `${main}{${loader}load("${entry}");}`, lazy };
}
