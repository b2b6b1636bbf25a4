/** Makes `raft-lab.html`: the web host, the pages that it shows, and their styles, in one file. */
import { createHash } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { build, transform, type BuildOptions, type Plugin } from "esbuild";
import manifest from "../../package.json" with { type: "json" };
import { codicons, iconStyles } from "./icon-font.ts";
import { lazyScriptName, mainAndLazyScripts } from "./lazy-chunks.ts";
import { bundledReportStyles, reportStylesModule } from "./report-styles.ts";
import { noticesFor, packagesOf } from "./notices.mjs";
import { sharedScript, useSharedModules } from "./shared-modules.ts";
import { contributedToPanel } from "./web-menus.ts";

const root = join(import.meta.dirname, "../..");

/** The oldest browsers that show our pages. */
export const browserTargets = ["chrome123", "firefox128", "safari17.5"];

const description =
  "Learn the Raft consensus algorithm in seven minutes. A real Raft runs in your browser: crash its leader, split its network, and see what survives.";

/** The main module of lit also has the web components, which we do not use, and which no minifier removes. */
export const onlyTemplatesOfLit = { lit: "lit-html" };

const frames = ["panel", "practice", "checklist"];

export async function webPage(): Promise<string> {
  const { texts, inputs } = await bundled();
  const textOf = (name: string) => texts.get(name) ?? "";
  const shared = await sharedScript(browserTargets);
  const [script, lazy] = [textOf("shell.js"), textOf(lazyScriptName)];
  const icons = await transform(await iconStyles([...texts.values()].join("\n")), {
    loader: "css",
    minify: true,
  });
  const parts = new Map([
    ["shared.css", icons.code + textOf("theme.css") + ownColours()],
    ["scenarios.json", await scenarioTexts()],
    ...["shell.css", ...frames.flatMap((name) => [`${name}.css`, `${name}.js`])].map(
      (name) => [name, textOf(name)] as const,
    ),
  ]);
  const hashes = (ending: string, before = "") =>
    [...parts]
      .flatMap(([name, text]) => (name.endsWith(ending) ? hashOf(before + text) : []))
      .join(" ");
  const policy = [
    "default-src 'none'",
    `script-src ${hashOf(shared)} ${hashOf(script)} ${hashOf(lazy)} ${hashes(".js", shared)}`,
    `style-src ${hashOf(textOf("unready.css"))} ${hashes(".css")}`,
    // The thread that draws a picture. This policy holds there too.
    "worker-src blob:",
    "font-src data:",
    "img-src data:",
    // `default-src` does not apply to these.
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
  const notices = await noticesFor(packagesOf([codicons, ...inputs]));
  const inert = [...parts, [lazyScriptName, lazy] as const, ["notices.txt", notices] as const].map(
    ([name, text]) => `<script type="text/plain" id="${name}">${inScript(text)}</script>`,
  );
  // The scripts must come last. From a disk, Chromium may give a very early script an empty `localStorage` that
  // is never saved.
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="description" content="${description}">
<meta property="og:type" content="website">
<meta property="og:site_name" content="Raft Lab">
<meta property="og:title" content="Raft: how servers agree, even when some fail">
<meta property="og:description" content="${description}">
<meta name="twitter:card" content="summary">
<link rel="icon" href="${await iconAddress()}">
<title>Raft Lab</title>
<style>${textOf("unready.css")}</style>
</head>
<body>
<p id="unready">Raft Lab is loading. If this text stays, the file is damaged or incomplete, or this browser cannot run it.
Raft Lab needs JavaScript, and at least Chrome 123, Firefox 128 or Safari 17.5.
If you see it inside another page, open it in its own tab.</p>
${inert.join("\n")}
<script id="shared.js">${inScript(shared)}</script>
<script>${inScript(script)}</script>
</body>
</html>
`;
}

const holdReportStyles: Plugin = {
  name: "report styles",
  setup: (bundler) =>
    bundler.onLoad({ filter: reportStylesModule }, ({ path }) => bundledReportStyles(path)),
};

async function bundled(): Promise<{
  texts: ReadonlyMap<string, string>;
  inputs: readonly string[];
}> {
  const options = {
    absWorkingDir: root,
    bundle: true,
    platform: "browser",
    target: browserTargets,
    define: { contributedToPanel: JSON.stringify(contributedToPanel()) },
    alias: onlyTemplatesOfLit,
    plugins: [useSharedModules, holdReportStyles],
    outdir: "out",
    write: false,
    minify: true,
    metafile: true,
    logLevel: "warning",
  } satisfies BuildOptions;
  const [shell, others] = await Promise.all([
    build({
      ...options,
      format: "esm",
      splitting: true,
      entryPoints: [{ in: "src/entries/web/main.ts", out: "shell" }],
    }),
    build({
      ...options,
      format: "iife",
      entryPoints: [
        { in: "media/web.css", out: "shell" },
        { in: "media/web/shared.css", out: "theme" },
        { in: "media/web/unready.css", out: "unready" },
        { in: "tools/pictures/web-panel.cjs", out: "panel" },
        { in: "media/panel.css", out: "panel" },
        { in: "src/features/teaching/pages/practice/main.ts", out: "practice" },
        { in: "media/practice.css", out: "practice" },
        { in: "src/features/teaching/pages/checklist/main.ts", out: "checklist" },
        { in: "media/checklist.css", out: "checklist" },
      ],
    }),
  ]);
  const { main, lazy } = await mainAndLazyScripts("shell.js", shell, browserTargets);
  const texts = new Map(others.outputFiles.map(({ path, text }) => [basename(path), text]));
  return {
    texts: texts.set("shell.js", main).set(lazyScriptName, lazy),
    inputs: [shell, others].flatMap(({ metafile }) => Object.keys(metafile.inputs)),
  };
}

/** The extension's icon, in a blue that light and dark tabs both show. */
async function iconAddress(): Promise<string> {
  const icon = await readFile(join(root, "media/icon.svg"), "utf8");
  return `data:image/svg+xml;base64,${btoa(icon.replaceAll("#c5c5c5", "#2f7fe0"))}`;
}

/** The scenarios that come with Raft Lab, by their names. The script has the puzzles. */
async function scenarioTexts(): Promise<string> {
  const folder = join(root, "scenarios");
  const texts: Record<string, string> = {};
  for (const file of (await readdir(folder)).filter((name) => name.endsWith(".raft")).toSorted()) {
    texts[basename(file, ".raft")] = await readFile(join(folder, file), "utf8");
  }
  return JSON.stringify(texts);
}

/** The colours that package.json adds to VS Code's themes. */
function ownColours(): string {
  const lines = manifest.contributes.colors.map(({ id, defaults: { light, dark } }) => {
    return `--vscode-${id.replace(".", "-")}:light-dark(${light},${dark})`;
  });
  return `:root{${lines.join(";")}}`;
}

function hashOf(text: string): string {
  return `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
}

/** HTML ends a script at its closing tag. After an opening tag in a comment, it may overlook that end. */
function inScript(text: string): string {
  if (/<\/?script/i.test(text)) throw new Error("a part of the web page contains a script tag");
  return text;
}
