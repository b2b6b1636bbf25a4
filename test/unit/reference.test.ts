import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { withFeatureFolders } from "../support/source-folders.ts";

// The tables of docs/reference.md come from package.json. UPDATE=1 writes them again. Only the arguments of
// commands are written in the page itself.

type Row = readonly string[];

const root = join(import.meta.dirname, "../..");
const pageFile = join(root, "docs/reference.md");
const read = (path: string) => readFileSync(join(root, path), "utf8");

const texts = v.parse(v.record(v.string(), v.string()), JSON.parse(read("package.nls.json")));
const translated = v.pipe(
  v.string(),
  v.transform((key) => texts[key.slice(1, -1)] ?? key),
);
const Setting = v.object({
  default: v.unknown(),
  order: v.number(),
  markdownDescription: translated,
  enum: v.optional(v.array(v.string()), []),
  markdownEnumDescriptions: v.optional(v.array(translated), []),
});
const Contributes = v.object({
  commands: v.array(v.object({ command: v.string(), title: translated })),
  keybindings: v.array(v.object({ command: v.string(), key: v.string(), when: v.string() })),
  configuration: v.object({ properties: v.record(v.string(), Setting) }),
});
const { commands, keybindings, configuration } = v.parse(
  Contributes,
  JSON.parse(read("package.json")).contributes,
);

const tablePattern = /^(?:\|.*\n)+/gm;
const listHeading = "### Commands without an argument\n\n";

test("docs/reference.md has the keys, settings and commands of package.json", () => {
  const page = readFileSync(pageFile, "utf8");
  const described = argumentsIn(page);
  const tables = [keyTable(), settingTable(), commandTable(described)];
  const list = listWithoutArgument(described);
  if (process.env["UPDATE"] === "1") {
    const written = tables.map(tableText);
    const [head = ""] = page.replace(tablePattern, () => written.shift() ?? "").split(listHeading);
    writeFileSync(pageFile, head + listHeading + list);
  }
  const stored = readFileSync(pageFile, "utf8");
  assert.deepEqual(tablesIn(stored), tables);
  assert.equal(stored.split(listHeading)[1], list);
});

test("docs/reference.md names the argument of every command, or says that it has none", () => {
  const described = argumentsIn(readFileSync(pageFile, "utf8"));
  assert.deepEqual(
    commands
      .map(({ command }) => command)
      .filter((id) => (described.get(`\`${id}\``) ?? "") === ""),
    [],
  );
});

test("the fields of arguments in docs/reference.md are those that the commands read", () => {
  // VS Code, the tree and the panel pass these. A user has no need to.
  const internal = [
    "authority",
    "calledBy",
    "id",
    "isTreeItem",
    "path",
    "plays",
    "scheme",
    "webviewSection",
  ];
  const source = ["src/commands", "src/hosts/vscode"]
    .flatMap(withFeatureFolders)
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).map((name) =>
        join(folder, name),
      ),
    )
    .filter((name) => name.endsWith(".ts"))
    .map((name) => read(name))
    .join("\n");
  const readFields = [
    ...fieldsIn(source, /const \{([^{}]*)\} = argumentFields\(/g),
    ...fieldsIn(source, /argumentFields\(\w+\)\["(\w+)"\]/g),
  ];
  const named = fieldsIn(readFileSync(pageFile, "utf8"), /`\{([^{}`]*)\}`/g);
  assert.deepEqual(new Set([...named, ...internal]), new Set(readFields));
});

/** The first word of each item in the lists that the pattern finds. */
function fieldsIn(text: string, lists: RegExp): readonly string[] {
  return [...text.matchAll(lists)]
    .flatMap(([, list = ""]) => list.split(","))
    .flatMap((item) => /\w+/.exec(item)?.[0] ?? []);
}

function keyTable(): readonly Row[] {
  const keysOf = (id: string, isOfPanel: boolean) =>
    keybindings
      .filter(
        ({ command, when }) =>
          command === id && when.includes("raftLab.panel.focused") === isOfPanel,
      )
      .map(({ key }) => key.replace("ctrl+alt+r ", ""))
      .map((key) => `\`${key.replace(/\b[a-z]/g, (letter) => letter.toUpperCase())}\``)
      .join(", ");
  const rows = commands
    .filter(({ command }) => keybindings.some((binding) => binding.command === command))
    .map(({ command, title }) => [title, keysOf(command, true), keysOf(command, false)]);
  return [["command", "in the panel", "after `Ctrl+Alt+R`"], ...rows];
}

function settingTable(): readonly Row[] {
  const rows = Object.entries(configuration.properties)
    .toSorted(([, one], [, other]) => one.order - other.order)
    .map(([name, setting]) => {
      const values = setting.enum.map(
        (value, at) => `<br>\`${value}\`: ${setting.markdownEnumDescriptions[at]}`,
      );
      // The formatter writes emphasis with underscores, and only VS Code knows links to settings and commands.
      const text = [setting.markdownDescription, ...values]
        .join("")
        .replace(/\*([^*]+)\*/g, "_$1_")
        .replace(/ \[[^\]]{1,80}\]\(command:[\w.]{1,80}\)/g, "")
        .replace(/`#([\w.]+)#`/g, "`$1`");
      return [`\`${name}\``, `\`${JSON.stringify(setting.default)}\``, text];
    });
  return [["setting", "default", "what it does"], ...rows];
}

function commandTable(described: ReadonlyMap<string, string>): readonly Row[] {
  const rows = commands.map(({ command, title }) => {
    const id = `\`${command}\``;
    return [title, id, described.get(id) ?? ""];
  });
  return [["command", "id", "argument"], ...rows.filter(([, , argument]) => argument !== "none")];
}

function listWithoutArgument(described: ReadonlyMap<string, string>): string {
  return commands
    .filter(({ command }) => described.get(`\`${command}\``) === "none")
    .map(({ command, title }) => `- ${title}: \`${command}\`\n`)
    .join("");
}

/** The argument of each command in the page, by the cell with the command's id. */
function argumentsIn(page: string): ReadonlyMap<string, string> {
  const rows = tablesIn(page).at(-1) ?? [];
  const [, list = ""] = page.split(listHeading);
  return new Map([
    ...Array.from(list.matchAll(/`[\w.]+`/g), ([id]) => [id, "none"] as const),
    ...rows.map(([, id = "", argument = ""]) => [id, argument] as const),
  ]);
}

/** The cells of each table, without the line below its head. */
function tablesIn(page: string): readonly (readonly Row[])[] {
  return [...page.matchAll(tablePattern)].map(([table]) =>
    table
      .trimEnd()
      .split("\n")
      .toSpliced(1, 1)
      .map((line) =>
        line
          .split("|")
          .slice(1, -1)
          .map((cell) => cell.trim()),
      ),
  );
}

/** A table as the formatter writes it. */
function tableText(rows: readonly Row[]): string {
  const [head = [], ...body] = rows;
  const widths = head.map((_, at) => Math.max(...rows.map((row) => row[at]?.length ?? 0)));
  return [head, widths.map((width) => "-".repeat(width)), ...body]
    .map((row) => `| ${row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join(" | ")} |\n`)
    .join("");
}
