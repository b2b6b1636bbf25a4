/**
 * Reads the contexts that the extension has set in a window. They arrive a moment after the change that they
 * describe. Until then, VS Code ignores the keys that depend on them, and hides their commands.
 */
import type { Page } from "playwright-core";
import type { ContextKey } from "../../src/hosts/vscode/ui/manifest.ts";
import { until } from "./until.ts";

/** Call this before the page loads. No API reads a context, so we note each call when the window parses it. */
export async function recordContexts(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const contexts = new Map<unknown, unknown>();
    Reflect.set(globalThis, "recordedContexts", contexts);
    const { parse } = JSON;
    JSON.parse = (text, reviver) => {
      const call: unknown = parse(text, reviver);
      if (Array.isArray(call) && call[0] === "_setContext") contexts.set(call[1][0], call[1][1]);
      return call;
    };
  });
}

export async function untilContext(page: Page, key: ContextKey, value = true): Promise<void> {
  const read = () => page.evaluate(`recordedContexts.get(${JSON.stringify(key)})`);
  await until(`${key} to be ${value}`, async () => (await read()) === value || undefined);
}
