import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { format } from "oxfmt";
import * as sizes from "../../../../src/views/panel/drawing/sizes.ts";
import { resolveCssValue } from "../../../../src/views/pictures/colour.ts";
import { lightThemeVariables, styleRules } from "../../../../src/views/pictures/style-rules.ts";
import { monoFonts, sansFonts } from "../../../../src/views/pictures/text-width.ts";
import { themeVariables } from "../../../panel/themes.ts";

// A picture in its own file has no style sheet. So src/views/pictures/style-rules.ts has the rules of
// media/panel.css that the elements of pictures need. UPDATE=1 writes that file again, and also
// media/panel/sizes.css, which has the sizes of src/views/panel/drawing/sizes.ts.

const root = join(import.meta.dirname, "../../../..");
const file = join(root, "src/views/pictures/style-rules.ts");
const { unitless, breakpoints, ...pixels } = sizes;
const variableOf = (name: string) => `--${name.replaceAll(/[A-Z]/g, "-$&").toLowerCase()}`;
const sizeVariables = new Map([
  ...Object.entries(pixels).map(([name, size]) => [variableOf(name), `${size}px`] as const),
  ...Object.entries(unitless).map(([name, value]) => [variableOf(name), `${value}`] as const),
]);
const source = (path: string) => readFileSync(join(root, "media", path), "utf8");
/** A style sheet without comments, and with the sizes in place of their variables. */
const read = (path: string) =>
  source(path)
    .replaceAll(/\/\*[\s\S]*?\*\//g, "")
    .replaceAll(/var\((--[\w-]+)\)/g, (whole, name: string) => sizeVariables.get(name) ?? whole);
/** The style sheets of the panel, in their order. */
const paths = [...read("panel.css").matchAll(/^@import "(.+)";$/gm)]
  .map(([, path = ""]) => path)
  .filter((path) => !path.endsWith("/sizes.css"));

/** Style sheets that only the page needs: a picture has none of their elements. */
const left =
  /\/(?:page|stage|status|diagnosis|toolbar|beats|sketch|events|inspector|program|failed|closed|browser)\.css$/;
/** Selectors that apply only with a pointer, a keyboard or another theme. */
const unseen =
  /:hover|:focus|::|\[|^body|^:root|^svg$|\.section|\.stage|\.scroll|\.group-bar|\.timeline-(?:flag|note|live)/;
const painted =
  /^(?:fill|stroke(?:-\w+)?|opacity|paint-order|font-(?:size|weight|family)|display|--\w+)$/;

type Declarations = Record<string, string>;

function declarationsIn(body: string): Declarations {
  const all = body.split(";").flatMap((line): [string, string][] => {
    const [, name = "", value = ""] = /^\s*([\w-]+):\s*([\s\S]+?)\s*$/.exec(line) ?? [];
    if (name === "font") return fontIn(value);
    return name === "" ? [] : [[name, value]];
  });
  return Object.fromEntries(all);
}

/** Splits a font like `600 11px var(--mono)` into its parts. */
function fontIn(value: string): [string, string][] {
  const [, weight = "400", size = "", family = ""] =
    /^(?:(\d+) )?([\d.]+px)(?:\/\S+)? (.+)$/.exec(value) ?? [];
  return [
    ["font-weight", weight],
    ["font-size", size],
    ["font-family", family],
  ];
}

function rulesIn(sheet: string): (readonly [string, Declarations])[] {
  return [...sheet.matchAll(/([^{}]+)\{([^{}]*)\}/g)].flatMap(([, selectors = "", body = ""]) => {
    const declarations = Object.fromEntries(
      Object.entries(declarationsIn(body)).filter(
        ([name, value]) => painted.test(name) && !value.includes("flex"),
      ),
    );
    if (Object.keys(declarations).length === 0) return [];
    return selectors
      .split(/,(?![^(]*\))/)
      .map((selector) => selector.trim())
      .filter((selector) => !unseen.test(selector))
      .map((selector) => [selector, declarations] as const);
  });
}

/** The values of the page's variables in the light theme, on white paper. */
function variablesIn(all: readonly string[]): Declarations {
  const bodies = [...all, themeVariables("light")].flatMap((sheet) => [
    ...sheet.matchAll(/^:root \{([^}]*)\}/gm),
  ]);
  const values = new Map([
    ...bodies.flatMap(([, body = ""]) => Object.entries(declarationsIn(body))),
    ["--vscode-sideBar-background", "#ffffff"],
    ["--vscode-font-family", sansFonts],
    ["--vscode-editor-font-family", monoFonts],
  ]);
  const valueOf = (name: string): string | undefined => {
    const value = values.get(name);
    return value?.startsWith("#") === true ? value.toLowerCase() : value;
  };
  const names = [...values.keys()].filter(
    (name) => !name.startsWith("--vscode-") || name === "--vscode-font-family",
  );
  return Object.fromEntries(
    names.map((name) => [name, resolveCssValue(valueOf(name) ?? "", valueOf)]),
  );
}

test("the style sheets have the sizes with which the layouts compute", () => {
  const lines = Array.from(sizeVariables, ([name, value]) => `  ${name}: ${value};\n`);
  const wanted = `/* Written from src/views/panel/drawing/sizes.ts by UPDATE=1 npm run check. */\n:root {\n${lines.join("")}}\n`;
  if (process.env["UPDATE"] === "1") writeFileSync(join(root, "media/panel/sizes.css"), wanted);
  assert.equal(source("panel/sizes.css"), wanted, "UPDATE=1 npm run check writes it again");
});

test("the container queries have the widths at which the layouts change", () => {
  const widths = new Map(Object.entries(breakpoints));
  const unused = new Set(widths.keys());
  for (const path of paths) {
    const wanted = source(path).replaceAll(
      /\((min|max)-width: \d+px \/\* (\w+) \*\/\)/g,
      (_, bound: string, name: string) => {
        const width = widths.get(name) ?? assert.fail(`${path}: sizes.ts has no width ${name}`);
        unused.delete(name);
        return `(${bound}-width: ${bound === "min" ? width : width - 1}px /* ${name} */)`;
      },
    );
    if (process.env["UPDATE"] === "1" && wanted !== source(path))
      writeFileSync(join(root, "media", path), wanted);
    assert.equal(source(path), wanted, "UPDATE=1 npm run check writes them again");
  }
  assert.deepEqual([...unused], []);
});

test("the style sheets use each size, and define none a second time", () => {
  const all = paths.map(source).join("");
  const names = [...sizeVariables.keys()];
  assert.deepEqual(
    names.filter((name) => !all.includes(`var(${name})`) || all.includes(`${name}:`)),
    [],
  );
});

test("the rules of the pictures are those of the page", async () => {
  const expected = {
    variables: variablesIn(paths.map(read)),
    rules: paths
      .filter((path) => !left.test(path))
      .map(read)
      .flatMap(rulesIn),
  };
  if (process.env["UPDATE"] === "1") {
    const text = `// Written from media/panel.css by UPDATE=1 node --test test/unit/views/pictures/style-rules.test.ts.

/** The variables of the page in the light theme, on white paper. */
export const lightThemeVariables: Readonly<Record<string, string>> = ${JSON.stringify(expected.variables)};

/** What the style sheets of the page say of the elements of a picture: selector and declarations. */
export const styleRules: readonly (readonly [string, Readonly<Record<string, string>>])[] = ${JSON.stringify(expected.rules)};
`;
    const { code } = await format(file, text, { printWidth: 100 });
    writeFileSync(file, code);
    return;
  }
  assert(styleRules.length > 100, `only ${styleRules.length} rules`);
  assert.deepEqual({ variables: lightThemeVariables, rules: styleRules }, expected);
  // The selectors of a picture have no `:is()`.
  assert.deepEqual(
    styleRules.filter(([selector]) => selector.includes(":is(")),
    [],
  );
});

test("every text of a picture has a colour", () => {
  const variables = { ...lightThemeVariables, "--term": "#000000", "--leader": "#000000" };
  const valueOf = (name: string) => new Map(Object.entries(variables)).get(name);
  const invisible = styleRules.filter(
    ([selector, { fill }]) =>
      /\btext\b/.test(selector) &&
      fill?.startsWith("var(") === true &&
      resolveCssValue(fill, valueOf) === "none",
  );
  // Only the page draws the timeline's handle.
  assert.deepEqual(
    invisible.map(([selector]) => selector),
    ["svg text.timeline-plate-text"],
  );
});
