import assert from "node:assert/strict";
import { test } from "node:test";
import { WordSearch } from "../../../../../src/sources/other-logs/node/word-search.ts";

test("the first word is found from every position, as the regular expression finds it", () => {
  const words = /ote|leader|lead\(|\.go:|\xe9\x80\x89/g;
  const search = new WordSearch([/ote|leader|lead\(/, /ote|\.go:|选/]);
  const text = "ote leaks xgo: lead( \xe9\x80\x89 a.go: leadeleader vote";
  for (let from = 0; from <= text.length; from++) {
    words.lastIndex = from;
    assert.equal(search.find(text, from), words.exec(text)?.index ?? -1, `from ${from}`);
  }
});

test("a pattern that is more than a list of words is refused", () => {
  assert.throws(() => new WordSearch([/vote[sd]/]), /no plain word/);
  assert.throws(() => new WordSearch([/to/]), /too short/);
});
