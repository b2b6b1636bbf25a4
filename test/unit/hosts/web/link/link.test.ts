import assert from "node:assert/strict";
import { test } from "node:test";
import { linkLimits, readLink, serializeLink } from "../../../../../src/hosts/web/link/link.ts";

function written(text: string): string {
  const link = readLink(text);
  return typeof link === "string" ? link : serializeLink(link);
}

const link = "v=1&check=abc123&seed=7&do=5230s1:crash:n3,6000:pause&select=link:n1:n2&at=40:510.5";

test("a link is read as it was written, also after a mail program or a chat has changed it", () => {
  for (const sent of [
    link,
    encodeURIComponent(link),
    encodeURIComponent(encodeURIComponent(link)),
    link.replaceAll(":", "%3A").replaceAll(",", "%2C"),
    link.replaceAll("&", "&amp;"),
    `${link.slice(0, 30)}%0D%0A%20${link.slice(30)}`,
    `${link}).`,
    `${link}%3E`,
    `${link}&source=mail`,
  ]) {
    assert.equal(written(sent), link, sent);
  }
});

test("a link that is typed by hand needs no version, and an exercise may have any name", () => {
  assert.equal(written("lesson=split-vote"), "v=1&lesson=split-vote");
  const puzzle = "week 2/größe&1";
  assert.deepEqual(readLink(serializeLink({ puzzle })), { puzzle });
});

test("a text that is no link is damaged", () => {
  for (const text of [
    "top",
    "%E0%A4%A",
    "v=0&seed=1",
    "lesson=terms&seed=1",
    "lesson=terms&puzzle=a",
    "lesson=terms&branch=4",
    "beat=2&tour=2",
    "beat=2&seed=1",
    "beat=2&puzzle=a",
    "do=1:pause",
    "nodes=3&branch=4",
  ]) {
    assert.equal(written(text), "damaged", text);
  }
});

test("a wrong value is known by its key", () => {
  for (const pair of [
    "lesson=../secret",
    "seed=-1",
    "seed=4294967296",
    "nodes=0",
    "without=no-op-first,everything",
    "at=1e3",
    "do=1:explode",
    "do=1:crash",
    "do=Infinity:pause",
    "do=1:submit::*",
    "select=node:<b",
  ]) {
    assert.equal(written(`seed=1&${pair}`), pair.split("=")[0], pair);
  }
});

test("settings without a seed are a simulation, unless the link has another location", () => {
  for (const setting of ["nodes=3", "timing=paper", "lossy=1", "without=no-op-first"]) {
    assert.equal(written(setting), `v=1&seed=1&${setting}`);
  }
  assert.equal(written("nodes=3&at=9"), "v=1&seed=1&nodes=3&at=9");
  assert.equal(written("seed=7&nodes=3"), "v=1&seed=7&nodes=3");
  assert.equal(written("lesson=terms&nodes=3"), "v=1&lesson=terms&nodes=3");
});

test("a link beyond a limit is too large, and one at the limit is not", () => {
  const withActions = (count: number) => `seed=1&do=${Array(count).fill("1:healAll").join(",")}`;
  assert.equal(typeof readLink(withActions(linkLimits.actions)), "object");
  assert.equal(written(withActions(linkLimits.actions + 1)), "tooLarge");
  assert.equal(written(`seed=1&do=${linkLimits.millis + 1}:pause`), "tooLarge");
  assert.equal(written(`seed=1&x=${"a".repeat(linkLimits.characters)}`), "tooLarge");
});
