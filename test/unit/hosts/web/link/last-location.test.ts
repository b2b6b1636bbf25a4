import assert from "node:assert/strict";
import { test } from "node:test";
import { lastLocation, rememberLocation } from "../../../../../src/hosts/web/link/last-location.ts";
import { serializeLink } from "../../../../../src/hosts/web/link/link.ts";

/** The last location of a new browser that has been at these addresses. */
function locationAfter(addresses: readonly string[], isBlocked = false): string | undefined {
  const items = new Map<string, string>();
  const storage = {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
  };
  const get = () => (isBlocked ? assert.fail("blocked") : storage);
  Object.defineProperty(globalThis, "localStorage", { get, configurable: true });
  for (const address of addresses) rememberLocation(address);
  const location = lastLocation();
  return location && serializeLink(location);
}

test("the browser keeps the last location, without its moment, its branch or its actions", () => {
  assert.equal(locationAfter(["tour=2", "beat=5"]), "v=1&beat=5");
  assert.equal(locationAfter(["lesson=terms&beat=2&at=9"]), "v=1&lesson=terms&beat=2");
  assert.equal(locationAfter(["beat=5&branch=9&seed=1&do=5:pause"]), "v=1&beat=5");
  assert.equal(locationAfter(["beat=5", "seed=7&do=5:pause"]), serializeLink({}));
});

test("a slide and a damaged link are not kept, and without a storage every visitor is new", () => {
  assert.equal(locationAfter(["beat=5&slide", "top"]), undefined);
  assert.equal(locationAfter(["beat=5"], true), undefined);
});
