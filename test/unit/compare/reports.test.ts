import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { reportOf } from "../../compare/reports.ts";
import { visibleText } from "../../compare/visible-text.ts";
import { folderWith } from "../../support/vault-logs.ts";

const picture = (svg: string) =>
  `<img src="data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}">`;

const cases = [
  ["each block is a line", "<h2>A</h2><p>b\n <b>c</b>d &#62; e</p>", "A\nb cd > e"],
  [
    "each row of a table is a line, with its empty cells",
    "<table><tr><th>a</th><td></td>\n<td>1 of 3</td></tr><tr><td>b</td></tr></table>",
    "a | | 1 of 3 |\nb |",
  ],
  [
    "styles and hidden elements have no text",
    "<style>p {}</style><div hidden><div>a</div>b</div><p>c</p>",
    "c",
  ],
  [
    "each label in a picture is a line",
    picture("<svg><desc>a</desc><text>b<tspan>c</tspan></text><text>d</text></svg>"),
    "bc\nd",
  ],
] as const;

for (const [name, html, expected] of cases)
  test(name, () => assert.equal(visibleText(html), expected));

test("a page that cannot be read whole is an error", () => {
  assert.throws(() => visibleText("<p>a</p>".repeat(160_000)), /too many tags/);
  assert.throws(() => visibleText('<img src="a.png">'), /not an embedded SVG/);
});

test("the temporary folder is masked, but no date, time or number", async (t) => {
  const temporary = await folderWith(t, {});
  const source = { subject: "lab", path: join(temporary, "lab"), temporary };
  const { text } = await reportOf(source, async ([, , , out = ""]) => {
    await writeFile(out, `<p>${temporary}/lab, 2026-12-29, 0:01.34, 0.11.0</p>`);
    return { exitCode: 0, stdout: "", stderr: `${temporary} has a remark\n` };
  });
  assert.equal(text, "TEMPORARY has a remark\nTEMPORARY/lab, 2026-12-29, 0:01.34, 0.11.0");
});

test("a version that writes no report does not get the report of the other", async (t) => {
  const temporary = await folderWith(t, { "report.html": "<p>earlier</p>" });
  const source = { subject: "lab", path: join(temporary, "lab"), temporary };
  await assert.rejects(
    reportOf(source, async () => ({ exitCode: 0, stdout: "", stderr: "" })),
    /ENOENT/,
  );
});
