import { readFile } from "node:fs/promises";
import type axe from "axe-core";
import type { Frame, Page } from "playwright-core";

/** Each page must receive and compile this script, which is less than half as long as `axe.source`. */
const axeScript = await readFile(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");

/**
 * The faults that axe-core finds on the page, each with its first element. All themes have the same
 * elements, so all rules run only in the dark theme. In the other themes, only the rule about colours
 * runs. `measureContrast` checks the contrast of texts, because it also knows pictures.
 */
export async function findAxeViolations(page: Page, theme: string): Promise<readonly string[]> {
  if (await page.evaluate(() => Reflect.get(globalThis, "axe") === undefined)) {
    await page.evaluate(axeScript);
  }
  const options = {
    resultTypes: ["violations"],
    ...(theme === "dark"
      ? { rules: { "color-contrast": { enabled: false } } }
      : { runOnly: ["link-in-text-block"] }),
  };
  const violations: readonly { id: string; nodes: readonly { html: string }[] }[] =
    await page.evaluate(
      async (asked) => (await Reflect.get(globalThis, "axe").run(document, asked)).violations,
      options,
    );
  return violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`);
}

/** The faults of a page together with its frames. With `isColourOnly`, only the contrast of texts is checked. */
export async function findAxeViolationsInFrames(
  page: Page,
  isColourOnly: boolean,
): Promise<readonly string[]> {
  const options = isColourOnly ? { runOnly: ["color-contrast"] } : {};
  const parts = await partialResults(page.mainFrame(), undefined, options);
  const { violations }: axe.AxeResults = await page.evaluate(
    (given) => Reflect.get(globalThis, "axe").finishRun(given.parts, given.options),
    { parts, options },
  );
  return violations.map(
    ({ id, nodes: [first] }) => `${id}: ${first?.html} ${first?.failureSummary}`,
  );
}

/** Our frames take no messages from other windows, so axe runs in each frame by itself. */
async function partialResults(frame: Frame, context: unknown, options: object): Promise<unknown[]> {
  if (await frame.evaluate(() => Reflect.get(globalThis, "axe") === undefined)) {
    await frame.evaluate(axeScript);
  }
  const {
    own,
    inner,
  }: { own: unknown; inner: { frameSelector: string; frameContext: unknown }[] } =
    await frame.evaluate(
      async (given) => {
        const { runPartial, utils } = Reflect.get(globalThis, "axe");
        const scope = given.context ?? document;
        return {
          inner: utils.getFrameContexts(scope),
          own: await runPartial(scope, given.options),
        };
      },
      { context, options },
    );
  const results = [own];
  for (const { frameSelector, frameContext } of inner) {
    const child = await (await frame.locator(frameSelector).elementHandle())?.contentFrame();
    if (child != null) results.push(...(await partialResults(child, frameContext, options)));
  }
  return results;
}
