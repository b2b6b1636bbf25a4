import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";

const colours = v.object({
  contributes: v.object({
    colors: v.optional(
      v.array(v.object({ id: v.string(), defaults: v.record(v.string(), v.string()) })),
      [],
    ),
  }),
});
const manifestFile = join(import.meta.dirname, "../../package.json");
const manifest = v.parse(colours, JSON.parse(readFileSync(manifestFile, "utf8")));

/**
 * The four default themes of VS Code. For each, this file has the variables that VS Code gives to a
 * webview, as far as the panel uses them.
 */
export type PreviewTheme = "dark" | "light" | "hc-dark" | "hc-light";

const sheet = readFileSync(join(import.meta.dirname, "../../media/web/theme.css"), "utf8");

/** The web page has the light and the dark theme. `side` is the position of a theme's colour in `light-dark(…)`. */
function ofWebPage(side: 0 | 1): Readonly<Record<string, string>> {
  const [root = ""] = sheet.split("@media");
  const declared = [...root.matchAll(/--vscode-([\w-]+):\s*([^;]+);/g)];
  return Object.fromEntries(
    declared.map(([, name = "", value = ""]) => [
      name,
      /^light-dark\((.+), (.+)\)$/.exec(value)?.[side + 1] ?? value,
    ]),
  );
}

const fonts = Object.fromEntries(
  Object.entries(ofWebPage(0)).filter(([name]) => name.includes("font")),
);

const themes: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  light: ofWebPage(0),
  dark: ofWebPage(1),
  "hc-dark": {
    foreground: "#FFFFFF",
    "editor-background": "#000000",
    "editor-foreground": "#FFFFFF",
    "sideBar-background": "#000000",
    "panel-background": "#000000",
    "charts-green": "#89D185",
    "panel-border": "#6FC3DF",
    focusBorder: "#F38518",
    "textLink-foreground": "#21A6FF",
    "badge-background": "#000000",
    "badge-foreground": "#FFFFFF",
    "button-background": "#000000",
    "button-foreground": "#FFFFFF",
    "button-secondaryBackground": "#000000",
    "button-secondaryForeground": "#FFFFFF",
    "toolbar-hoverBackground": "#383a49",
    "list-activeSelectionBackground": "#000000",
    "list-activeSelectionForeground": "#FFFFFF",
    "list-hoverBackground": "#000000",
    "editorError-foreground": "#F48771",
    "editorWarning-foreground": "#FFD370",
    "editorWidget-background": "#0C141F",
    "keybindingLabel-background": "#000000",
    contrastBorder: "#6FC3DF",
  },
  "hc-light": {
    foreground: "#292929",
    "editor-background": "#FFFFFF",
    "editor-foreground": "#292929",
    "sideBar-background": "#FFFFFF",
    "panel-background": "#FFFFFF",
    "charts-green": "#374e06",
    "panel-border": "#0F4A85",
    focusBorder: "#006BBD",
    "textLink-foreground": "#0F4A85",
    "badge-background": "#0F4A85",
    "badge-foreground": "#FFFFFF",
    "button-background": "#0F4A85",
    "button-foreground": "#FFFFFF",
    "button-secondaryBackground": "#FFFFFF",
    "button-secondaryForeground": "#292929",
    "toolbar-hoverBackground": "#dddddd",
    "list-activeSelectionBackground": "#0F4A851A",
    "list-activeSelectionForeground": "#292929",
    "list-hoverBackground": "#0F4A851A",
    "editorError-foreground": "#B5200D",
    "editorWarning-foreground": "#895503",
    "editorWidget-background": "#FFFFFF",
    "keybindingLabel-background": "#FFFFFF",
    contrastBorder: "#0F4A85",
  },
};

/** The colours that Raft Lab adds, from package.json: id → theme → colour. */
const contributed: Readonly<Record<string, Readonly<Record<string, string>>>> = Object.fromEntries(
  manifest.contributes.colors.map(({ id, defaults }) => [
    id,
    {
      dark: defaults["dark"] ?? "",
      light: defaults["light"] ?? "",
      "hc-dark": defaults["highContrast"] ?? "",
      "hc-light": defaults["highContrastLight"] ?? "",
    },
  ]),
);

/** A style sheet with the variables of a theme, and with the colours from our package.json. */
export function themeVariables(theme: string): string {
  const own = Object.entries(contributed).map(([id, values]) => [id, values[theme] ?? ""]);
  const all = [...Object.entries({ ...fonts, ...themes[theme] }), ...own];
  const lines = all.map(
    ([name = "", value = ""]) => `--vscode-${name.replace(".", "-")}: ${value};`,
  );
  return `:root { ${lines.join(" ")} }`;
}
