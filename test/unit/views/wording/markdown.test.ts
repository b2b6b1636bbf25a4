import assert from "node:assert/strict";
import { test } from "node:test";
import { escapeMarkdown, fenceAround } from "../../../../src/views/wording/index.ts";

function assertSources(cases: readonly (readonly [text: string, source: string])[]): void {
  for (const [text, source] of cases) assert.equal(escapeMarkdown(text, "source"), source);
}

test("a text that is only seen rendered has no bare punctuation", () => {
  for (const mark of "!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~") {
    assert.equal(escapeMarkdown(`a${mark}b`, "rendered"), `a\\${mark}b`);
  }
});

test("a source keeps the punctuation that is no markup", () => {
  const text = "node1 (term 2): 127.0.0.1_8000.log has x=1, entry #3 - and 1.5 more!";
  assert.equal(escapeMarkdown(text, "source"), text);
});

test("in a source, no text becomes emphasis, code, a link, HTML, a formula or a cell", () => {
  assertSources([
    ["*a* _b_ ~c~ `d`", "\\*a\\* \\_b\\_ \\~c\\~ \\`d\\`"],
    ["a__b", String.raw`a\_\_b`],
    ["[x](command:a)", String.raw`\[x\](command:a)`],
    ["<b>&lt; $x$ | \\", String.raw`\<b\>\&lt; \$x\$ \| \\`],
  ]);
});

test("in a source, no text begins a heading or a list, or closes a heading", () => {
  assertSources([
    ["# a", String.raw`\# a`],
    ["  - a", String.raw`  \- a`],
    ["+ a", String.raw`\+ a`],
    ["===", String.raw`\===`],
    ["12. a", String.raw`12\. a`],
    [" 1) a", String.raw` 1\) a`],
    ["Lab ## ", String.raw`Lab #\# `],
  ]);
});

test("in a source, an address is not written as one", () => {
  assertSources([
    ["https://a.example", "https&#58;//a.example"],
    ["WWW.a.example", "WWW&#46;a.example"],
    ["1http://a.example", "1http&#58;//a.example"],
    ["a_www.b.example", "a_www&#46;b.example"],
    ["me@", "me&#64;"],
  ]);
});

test("line breaks and marks that turn the direction of writing are written out", () => {
  for (const seenAs of ["rendered", "source"] as const) {
    assert.equal(escapeMarkdown("a\nb\u202e", seenAs), String.raw`a\\nb\\u202e`);
  }
});

test("a fence is longer than every row of backticks in the code", () => {
  assert.equal(fenceAround("a"), "`");
  assert.equal(fenceAround("a ` b `` c"), "```");
  assert.equal(fenceAround("`", 3), "```");
  assert.equal(fenceAround("````", 3), "`````");
});
